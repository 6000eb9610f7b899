"""Snapshot schedules, repository verification and pre-upgrade snapshots."""

from __future__ import annotations

from typing import Any

import msgspec

from common.control.plan import Apply, Delete, Plan
from common.features.backups.schedules.observation import ObservedCronJob, ObservedRun, SnapshotOutcome
from common.features.backups.schedules.rules import SNAPSHOT_RETRY_SECONDS
from common.features.backups.workloads.jobs import cron_job_name, drill_name
from es_operator.analyze import analyze
from es_operator.api.snapshots import SnapshotSummary
from es_operator.api.versions import Version
from es_operator.backup.observation import BackupObservation
from es_operator.backup.rules import pre_upgrade_snapshot
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import KeyOrigin, KeystoreState
from tests.support.actions import action_name
from tests.support.es.observations import NOW, new, replaced, running, spec_of, with_cluster

KEYS = KeystoreState(formats=frozenset({7}), origins={"s3": KeyOrigin(version="1", client="s3-a1")})


def schedule(name: str = "hourly", when: str = "@hourly", **more: Any) -> dict[str, Any]:
    place = {"bucket": "backups", "endpoint": "http://s3:7070", "pathStyle": True, "secretName": "s3"}
    return {"name": name, "schedule": when, "destination": place, **more}


def cluster(*schedules: dict[str, Any], **more: Any) -> Observation:
    known: dict[str, Any] = {"keystore": KEYS, "s3_secrets": {"s3": "1"}, "snapshots": BackupObservation(image="triad")}
    return running(spec_of(snapshots=list(schedules)), **{**known, **more})


def made(plan: Plan, kind: str) -> dict[str, Any]:
    applied = [s.action.object for s in plan.steps if isinstance(s.action, Apply)]
    return {o["metadata"]["name"]: o for o in applied if o["kind"] == kind}


def arguments(manifest: Any) -> list[str]:
    spec = manifest["spec"].get("jobTemplate", manifest)["spec"]
    found: list[str] = spec["template"]["spec"]["containers"][0]["args"]
    return found


def condition(observed: Observation, type_: str = "SnapshotsSucceed") -> tuple[str, str, str]:
    found = next((c for c in analyze(observed).conditions if c.type == type_), None)
    return (found.status, found.reason, found.message) if found is not None else ("", "", "")


def test_cron_job_names_do_not_collide_with_an_etcd_cluster() -> None:
    """Two operators that shared a CronJob would overwrite each other's version forever."""
    names = made(analyze(cluster(schedule(drill="@daily"))), "CronJob").keys()
    assert len(names) == 2
    assert not names & {cron_job_name("c", "hourly"), drill_name("c", "hourly")}


def test_a_schedule_becomes_a_cron_job_that_needs_no_operator() -> None:
    plan = analyze(cluster(schedule(indices=["logs-*"], retention={"count": 24, "maxAge": "48h"})))
    found = made(plan, "CronJob")["c-es-snapshot-hourly"]
    args = arguments(found)
    assert args[:2] == ["es_operator", "snapshot"]
    assert {"--host=c-es.ns.svc", "--base-path=ns/c/u-1", "--client=s3-a1", "--index=logs-*"} <= set(args)
    assert {"--keep=24", "--max-age=172800", "--schedule=hourly", "--path-style"} <= set(args)
    assert found["spec"]["concurrencyPolicy"] == "Forbid"
    assert found["metadata"]["ownerReferences"][0]["name"] == "c"


def test_repository_is_verified_as_soon_as_the_cluster_responds() -> None:
    """Otherwise a wrong bucket would go unnoticed until the first scheduled snapshot."""
    observed = cluster(schedule())
    ((name, trial),) = made(analyze(observed), "Job").items()
    assert "--only-repository" in arguments(trial)
    assert made(analyze(replaced(observed, cluster=None)), "Job") == {}
    other_keys = msgspec.structs.replace(KEYS, origins={"s3": KeyOrigin(version="1", client="s3-b2")})
    assert set(made(analyze(replaced(observed, keystore=other_keys)), "Job")) != {name}, (
        "new credentials are verified again"
    )


def test_schedule_follows_a_cluster_that_was_bootstrapped_again() -> None:
    observed = with_cluster(cluster(schedule()), uuid="second")
    recorded = made(analyze(observed), "ConfigMap")["c-es-config"]["data"]["current-uuid"]
    unreachable = replaced(
        observed, cluster=None, record=msgspec.structs.replace(observed.record, current_uuid=recorded)
    )
    for state in (observed, unreachable):
        assert "--cluster-id=second" in arguments(made(analyze(state), "CronJob")["c-es-snapshot-hourly"])


def test_each_destination_is_verified_once() -> None:
    other = schedule("other", destination={"bucket": "other", "secretName": "s3"})
    plan = analyze(cluster(schedule("nightly"), schedule(indices=["orders"]), other))
    jobs = [s.action.object for s in plan.steps if isinstance(s.action, Apply) and s.action.object["kind"] == "Job"]
    assert [job["metadata"]["labels"]["triad.dev/schedule"] for job in jobs] == ["nightly", "other"]


def test_failed_verification_is_retried() -> None:
    observed = cluster(schedule())
    (name,) = made(analyze(observed), "Job")

    def after(seconds: float, *others: Any) -> Observation:
        failed = ObservedRun(
            name=name, uid="j", schedule="hourly", started=1.0, ended=NOW - seconds, reason="BucketMissing"
        )
        return replaced(observed, snapshots=BackupObservation(runs=(failed, *others)))

    def deleted(observed: Observation) -> list[str]:
        return [s.action.name for s in analyze(observed).steps if isinstance(s.action, Delete)]

    assert condition(after(10.0))[:2] == ("False", "BucketMissing")
    assert deleted(after(10.0)) == []
    assert deleted(after(SNAPSHOT_RETRY_SECONDS + 1)) == [name]
    good = ObservedRun(
        name="later", schedule="hourly", started=NOW - 5, ended=NOW - 1, succeeded=True, outcome=SnapshotOutcome()
    )
    assert deleted(after(SNAPSHOT_RETRY_SECONDS + 1, good)) == []


def test_no_job_runs_without_credentials_in_the_keystore() -> None:
    observed = cluster(schedule(), keystore=KeystoreState(formats=frozenset({7})), s3_secrets={})
    missing = BackupObservation(missing_secrets=("s3",))
    assert made(analyze(observed), "CronJob") == {}
    assert condition(replaced(observed, snapshots=missing))[1] == "SecretMissing"
    empty = KeystoreState(
        formats=frozenset({7}), origins={"s3": KeyOrigin(version="1", complaint="the Secret s3 holds no")}
    )
    assert condition(replaced(observed, keystore=empty, s3_secrets={"s3": "1"}))[1] == "SecretIncomplete"


def test_invalid_schedule_does_not_block_the_cluster() -> None:
    there = BackupObservation(schedules=(ObservedCronJob("c-es-snapshot-hourly", "uid", "hourly"),))
    observed = cluster(schedule(when="61 * * * *"), snapshots=there)
    plan = analyze(observed)
    assert made(plan, "StatefulSet")
    assert not [s for s in plan.steps if isinstance(s.action, Delete)], "the existing CronJob keeps running"
    assert condition(observed)[1] == "InvalidSchedule"


def test_cron_job_of_a_removed_schedule_is_deleted() -> None:
    there = BackupObservation(schedules=(ObservedCronJob("c-es-snapshot-hourly", "uid", "hourly"),))
    deleted = [s.action for s in analyze(cluster(snapshots=there)).steps if isinstance(s.action, Delete)]
    assert [d.name for d in deleted] == ["c-es-snapshot-hourly"]
    assert condition(cluster(snapshots=there)) == ("", "", "")


def test_upgrade_takes_a_snapshot_if_there_is_a_destination() -> None:
    desired = Version(9, 2, 0)
    assert pre_upgrade_snapshot(cluster(), desired) is None
    observed = cluster(schedule())
    missing = pre_upgrade_snapshot(observed, desired)
    assert missing is not None and missing.job is not None
    name = missing.job["metadata"]["name"]
    assert name == "c-before-9-2-0-1-1"
    taken = ObservedRun(name=name, started=1.0, ended=2.0, succeeded=True)
    assert pre_upgrade_snapshot(replaced(observed, snapshots=BackupObservation(runs=(taken,))), desired) is None
    failed = msgspec.structs.replace(taken, succeeded=False, ended=NOW, reason="SnapshotPartial", message="a[0]")
    waits = pre_upgrade_snapshot(replaced(observed, snapshots=BackupObservation(runs=(failed,))), desired)
    assert waits is not None
    assert (waits.job, "SnapshotPartial" in waits.why) == (None, True)


OLD = {
    "master-node-replicas": 3, "data-node-replicas": 2, "elastic-search-image": "elasticsearch:8.19.0",
    "snapshot": {
        "scheduler-enabled": True, "bucket-name": "old-snaps", "cron-schedule": "@every 2m", "repo-region": "eu-west-1",
        "repo-authentication": {"access-key": "AKIA", "secret-key": "hidden"},
    },
}  # fmt: skip


def test_legacy_schedule_keeps_its_names() -> None:
    keys = KeystoreState(formats=frozenset({7}), origins={"elastic-c-snapshot": KeyOrigin(version="1", client="k")})
    observed = running(OLD, "2017", keystore=keys, s3_secrets={"elastic-c-snapshot": "1"})
    found = made(analyze(observed), "CronJob")["elastic-c-snapshot"]
    assert found["spec"]["schedule"] == "@every 2m"
    args = arguments(found)
    assert {"--repository=old-snaps", "--style=2017", "--region=eu-west-1", "--host=elasticsearch-c.ns.svc"} <= set(
        args
    )
    assert not [w for w in args if w.startswith("--base-path")], "the repository is at the root of the bucket"
    assert condition(observed, "CredentialsInSecrets")[0] == "False"
    (message,) = [c.message for c in analyze(observed).conditions if c.type == "CredentialsInSecrets"]
    assert "instance role" in message, "removing the credentials must not stop snapshots"


def test_legacy_schedule_supports_a_custom_endpoint() -> None:
    elsewhere = {"scheduler-enabled": True, "bucket-name": "old-snaps", "repo-endpoint": "http://s3:7070"}
    observed = running(OLD | {"snapshot": elsewhere}, "2017", keystore=KeystoreState(formats=frozenset({7})))
    args = arguments(made(analyze(observed), "CronJob")["elastic-c-snapshot"])
    assert {"--s3-endpoint=http://s3:7070", "--path-style"} <= set(args)


def test_reported_snapshots_are_read_from_the_status_of_either_api() -> None:
    """Otherwise every reconcile would report the same snapshot again."""
    taken = SnapshotSummary(key="k", schedule="snapshot", time="2026-11-25T12:00:00Z")
    run = ObservedRun(name="r", schedule="snapshot", started=1.0, ended=2.0, succeeded=True, taken=taken)
    for kind, spec in (("v1", spec_of()), ("2017", OLD)):
        plan = analyze(running(spec, kind, snapshots=BackupObservation(runs=(run,), catalogue=(taken,))))
        assert [n.reason for n in plan.events] == ["SnapshotTaken"]
        assert [s["key"] for s in plan.status["snapshots"]] == ["k"]


def test_plaintext_credentials_go_into_a_secret_and_never_into_a_plan() -> None:
    plan = analyze(replaced(new(OLD, "2017"), keys_to_move="elastic-c-snapshot"))
    assert "MoveKeys" in [action_name(s.action) for s in plan.steps]
    assert "hidden" not in str(plan)
