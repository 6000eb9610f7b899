"""A snapshot reads a replica that runs and has the history."""

import msgspec
import pytest

from common.sdk import timestamp
from prom_operator.backup.job_results import SnapshotResult, SnapshotSummary
from prom_operator.backup.jobs.backup import parser
from prom_operator.backup.observation import DiscardJob
from prom_operator.backup.referral import Referral
from tests.support.prom.deployed import actions, condition
from tests.support.prom.observations import applied
from tests.support.prom.operations import accepted, request_snapshot
from tests.unit.prom_operator.backup.test_analyze import job, pod_of

MAIN = "s-snapshot-shard-0"
FALLBACK = "s-snapshot-shard-0-fallback-1"
SUMMARY = SnapshotSummary("default/x/shard-0/a.tar", "2026-01-01T00:00:00Z", 9, 1000, 2000, "3.5.0")
TAKEN = SnapshotResult(bucket="backups", taken=SUMMARY, newest=(SUMMARY,))
REFERRED = Referral(reason="FullerReplica", message="Replica 0 has less history", fuller=1)
SKIPPED = Referral(message="The snapshot is left to replica 0")
DENIED = SnapshotResult(reason="AccessDenied", message="Check the Secret")


@pytest.fixture
def world():
    world = accepted()
    world.time = 1767225730.0  # just after the Jobs of `job` have ended
    for name, pod in world.pods.items():
        pod["spec"] = {**pod["spec"], "nodeName": name}
        world.put(pod)
    return world


def scheduled(world):
    return request_snapshot(world, schedule="@daily")


def options(manifest):
    return parser().parse_args(pod_of(manifest)["containers"][0]["args"][2:])


def replica(manifest):
    pvc = next(v for v in pod_of(manifest)["volumes"] if v["name"] == "data")["persistentVolumeClaim"]["claimName"]
    assert f"//prometheus-x-{pvc[-1]}." in options(manifest).url
    return int(pvc[-1])


def replicas(plan):
    return {manifest["metadata"]["name"]: replica(manifest) for manifest in applied(plan)}


def finish(world, manifest, result):
    for created in job({**manifest, "kind": "Job"}, msgspec.json.encode(result), succeeded=not result.reason):
        world.put(created)


def lose_disk(world):
    pvc = world.pvcs["prometheus-x-0"]
    world.put({**pvc, "metadata": {**pvc["metadata"], "uid": "new", "creationTimestamp": timestamp(world.time)}})


def crash(world):
    world.crash("prometheus-x-0")


def delete_pvc(world):
    world.delete_pvc("prometheus-x-0")


def stay_unready(world):
    pod = world.pods["prometheus-x-0"]
    metadata = {**pod["metadata"], "creationTimestamp": timestamp(world.time - 90)}
    world.put({**pod, "metadata": metadata, "status": {"phase": "Running"}})


def test_each_replica_has_a_cron_job_that_compares_all(world):
    plan = scheduled(world)
    assert replicas(plan) == {MAIN: 0, FALLBACK: 1}
    main, fallback = map(options, applied(plan))
    assert main.peer == fallback.peer == [(0, main.url), (1, fallback.url)]
    assert main.peer_volume_uid == [fallback.volume_uid]
    assert main.label != fallback.label


@pytest.mark.parametrize("fault", [lose_disk, crash, delete_pvc, stay_unready])
def test_snapshots_move_to_the_other_replica(world, fault):
    fault(world)
    assert replicas(scheduled(world)) == {MAIN: 1, FALLBACK: 0}
    assert not applied(scheduled(world))[0]["spec"]["suspend"]
    (step,) = request_snapshot(world).steps
    assert replica(step.action.object) == 1
    assert world.operator.blocker(step.admission, world.world) is None


def test_no_job_leaves_the_snapshot_to_a_replica_that_cannot_be_mounted(world):
    delete_pvc(world)
    main, fallback = applied(scheduled(world))
    assert options(main).peer == []
    assert fallback["spec"]["suspend"]


def test_the_schedule_does_not_return_to_a_replica_that_was_down(world):
    crash(world)
    for cron_job in applied(scheduled(world)):
        world.put(cron_job)
    world.put(world.pods["prometheus-x-0"])
    assert replicas(scheduled(world))[MAIN] == 1


@pytest.mark.parametrize(
    ("results", "reason"),
    [
        ((TAKEN, SKIPPED), "Verified"),
        ((REFERRED, TAKEN), "Verified"),
        ((DENIED, SKIPPED), "AccessDenied"),
        ((REFERRED, DENIED), "AccessDenied"),
        ((REFERRED, SKIPPED), "FullerReplica"),
    ],
)
def test_a_run_succeeds_if_any_replica_has_stored_a_snapshot(world, results, reason):
    for cron_job, result in zip(applied(scheduled(world)), results, strict=True):
        finish(world, cron_job, result)
    plan = scheduled(world)
    assert condition(plan, "SnapshotsSucceed").reason == reason
    assert (f"{MAIN}-fuller" in replicas(plan)) == (reason == "FullerReplica")


def test_a_manual_run_that_refers_to_another_replica_is_followed_up_once(world):
    finish(world, applied(scheduled(world))[0], REFERRED)
    plan = scheduled(world)
    assert replicas(plan) == {MAIN: 1, FALLBACK: 0, f"{MAIN}-fuller": 1}
    finish(world, applied(plan)[-1], TAKEN)
    assert replicas(scheduled(world)) == {MAIN: 1, FALLBACK: 0}
    assert condition(scheduled(world), "SnapshotsSucceed").status == "True"


def test_an_on_demand_snapshot_follows_a_referral(world):
    (first,) = applied(request_snapshot(world))
    finish(world, first, REFERRED)
    (second,) = applied(request_snapshot(world))
    assert replica(second) == 1
    assert options(second).peer == []
    finish(world, second, TAKEN)
    assert request_snapshot(world).status["phase"] == "Succeeded"


def test_a_job_that_waits_for_a_lost_replica_does_not_block_its_cron_job(world):
    started, pod = job({**applied(scheduled(world))[0], "kind": "Job"}, b"", ended=False)
    world.put(started)
    world.put({**pod, "status": {"conditions": [{"type": "PodScheduled", "status": "False", "reason": "No node"}]}})
    assert actions(scheduled(world), DiscardJob) == []
    crash(world)
    assert [gone.name for gone in actions(scheduled(world), DiscardJob)] == [MAIN]


def test_the_live_replica_keeps_its_fallback_while_a_job_on_a_failed_node_blocks_the_main_cron_job(world):
    started, pod = job({**applied(scheduled(world))[0], "kind": "Job"}, b"", ended=False)
    world.put({**started, "status": {"startTime": timestamp(world.time), "active": 1}})
    world.put({**pod, "status": {"phase": "Running"}})
    crash(world)
    plan = scheduled(world)
    assert replicas(plan) == {MAIN: 1, FALLBACK: 1}
    fallback = applied(plan)[1]
    assert not fallback["spec"]["suspend"]
    assert options(fallback).peer == []


def test_a_skipped_job_releases_its_pvc(world):
    finish(world, applied(scheduled(world))[1], SKIPPED)
    world.time += 60
    assert [gone.name for gone in actions(scheduled(world), DiscardJob)] == [FALLBACK]


def test_every_replica_gets_the_format_the_ancestry_and_the_size_of_the_largest_volume(world):
    assert {options(cron_job).format for cron_job in applied(scheduled(world))} == {"Archive"}
    pvc = world.pvcs["prometheus-x-1"]
    pvc["metadata"]["annotations"] = {"triad.dev/ancestry": '{"forks":[[["lost"]]]}'}
    pvc["spec"]["resources"] = {"requests": {"storage": "3Gi"}}
    pvc["status"]["capacity"] = {"storage": "3Gi"}
    world.put(pvc)
    world.annotate({"triad.dev/release-backups-until": "2026-01-01T00:00:00Z"})
    main, fallback = map(options, applied(request_snapshot(world, schedule="@daily", format="Incremental")))
    for parsed in (main, fallback):
        assert (parsed.format, parsed.volume_bytes, parsed.shards) == ("Incremental", 3 << 30, 1)
        assert parsed.ancestry.forks[0].ids == ("lost",)
        assert parsed.released_until


def test_shrunken_coverage_is_reported_whichever_replica_was_read(world):
    shrunken = msgspec.structs.replace(TAKEN, warning="CoverageShrank: shard-0 lacks a day")
    finish(world, applied(scheduled(world))[1], shrunken)
    reported = condition(scheduled(world), "SnapshotsSucceed")
    assert (reported.status, reported.reason) == ("False", "CoverageShrank")


def test_a_backup_pvc_is_mounted_on_another_node_only_while_the_first_replica_is_down(world):
    spec = {"schedule": "@daily", "destination": {"volume": {"claimName": "backups"}}}
    crash(world)
    plan = request_snapshot(world, **spec)
    assert replicas(plan) == {MAIN: 1}
    world.put(*applied(plan))
    world.put(world.pods["prometheus-x-0"])
    assert replicas(request_snapshot(world, **spec)) == {MAIN: 0}


def test_every_replica_counts_while_a_move_has_deleted_the_stateful_set(world):
    lose_disk(world)
    world.orphan_pods()
    world.remove_pod("prometheus-x-1")
    assert replicas(scheduled(world))[MAIN] == 1
