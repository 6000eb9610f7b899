"""Each shard has a restore drill, and one that passes hides no other's failure."""

import msgspec

from common.sdk import JOB, Delete
from prom_operator.backup.job_results import DrillResult
from prom_operator.restore.jobs import drill, restore
from tests.support.prom.deployed import actions, condition
from tests.support.prom.observations import applied
from tests.support.prom.operations import accepted, request_snapshot
from tests.unit.prom_operator.backup.test_analyze import PLACE, job, pod_of
from tests.unit.prom_operator.backup.test_observe import TAKEN
from tests.unit.prom_operator.server.rollout.test_hibernation import hibernated


def plan(world, status=None, **spec):
    return request_snapshot(world, status, **{"schedule": "@daily", "drill": "@weekly", **spec})


def drills(found):
    return [manifest for manifest in applied(found) if "-drill-" in manifest["metadata"]["name"]]


def finish(world, cron_job, result):
    for created in job({**cron_job, "kind": "Job"}, msgspec.json.encode(result), succeeded=not result.reason):
        world.put(created)


def test_a_drill_runs_the_image_of_the_server_on_a_temporary_volume():
    world = accepted(image="registry.example.com/mine:v3.5.0")
    world.secret_there("s3")
    pod = pod_of(*drills(plan(world, destination=PLACE)))
    download, server = pod["initContainers"]
    (check,) = pod["containers"]
    options = restore.parser().parse_args(download["args"][2:])
    assert (options.schedule, options.hold) == ("s", False)
    assert server["image"] == "registry.example.com/mine:v3.5.0"
    assert drill.parser().parse_args(check["args"][2:]).data == options.data
    assert [mount["name"] for mount in server["volumeMounts"]] == ["data"]
    assert not any("persistentVolumeClaim" in volume for volume in pod["volumes"])


def test_a_drill_waits_for_the_first_snapshot_of_its_shard_and_for_hibernation():
    assert [one["spec"]["suspend"] for one in drills(plan(accepted(shards=2), TAKEN))] == [False, True]
    assert [one["spec"]["suspend"] for one in drills(plan(hibernated(enableAdminAPI=True), TAKEN))] == [True]


def test_the_condition_needs_every_shard_and_outlives_the_jobs():
    world = accepted(shards=2)
    first, second = drills(plan(world))
    finish(world, second, DrillResult(key="b.tar"))
    assert condition(plan(world), "DrillFailed").reason == "NoneYet"
    finish(world, first, DrillResult(reason="ChecksumMismatch", message="a.tar is damaged"))
    status = dict(plan(world).status)
    world.world.store(JOB).discard("default", first["metadata"]["name"])
    assert condition(plan(world, status), "DrillFailed").reason == "ChecksumMismatch"
    finish(world, first, DrillResult(key="a.tar"))
    assert condition(plan(world, status), "DrillFailed").status == "False"


def test_a_failed_job_that_expired_unseen_is_reported():
    world = accepted(shards=2)
    first, second = drills(plan(world))
    finish(world, first, DrillResult(key="a.tar"))
    world.put({**second, "status": {"lastScheduleTime": "2026-11-25T00:00:00Z"}})
    found = condition(plan(world), "DrillFailed")
    assert (found.status, found.reason) == ("True", "Failed")
    assert "shard-1" in found.message


def test_only_a_removed_drill_loses_its_cron_job():
    world = accepted()
    world.put(*drills(plan(world)))
    invalid = plan(world, drill="61 * * * *")
    assert condition(invalid, "DrillFailed").findings[0].field == "spec.drill"
    assert actions(invalid, Delete) == []
    assert [gone.name for gone in actions(plan(world, drill=None), Delete)] == ["s-drill-snapshot-shard-0"]
