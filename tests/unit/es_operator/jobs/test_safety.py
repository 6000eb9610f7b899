"""What a restore may overwrite, its safety snapshot, and which paths it searches for a recreated cluster."""

from contextlib import asynccontextmanager

import msgspec
import pytest

from common.control import one_shot
from common.snapshot.entrypoint import request_from
from common.snapshot.failure import Failure
from common.snapshot.manifest import Owner
from common.snapshot.observation import ObservedJob
from es_operator.api import v1_restore, v1_snapshot
from es_operator.api.versions import Version
from es_operator.client.snapshots import SnapshotClient
from es_operator.controllers import restore as restore_controller
from es_operator.jobs import restore as restore_job
from es_operator.jobs import safety
from es_operator.jobs.restore import RestoreRequest, parser
from es_operator.observation.restore import RestoreResult
from tests.unit.es_operator.controllers.test_restore import PLACE, There
from tests.unit.es_operator.jobs.test_restore import Bucket, holding, wish

SAFETY = "before-restore-u"
TAKE, RESTORE = f"PUT _snapshot/own/{SAFETY}", "POST _snapshot/restore-u/one/_restore"


def cluster(*closed):
    there = holding(one="SUCCESS")
    there.repositories["own"] = {"settings": {}}
    there.closed = set(closed)
    return there


async def restore(there, version=(8, 19, 0), **options):
    wanted = wish(safety_repository="own", **options)
    return await restore_job.restore_from_path(SnapshotClient(there, Version(*version)), wanted, "ns/c/u-1")


def body_with(there, field):
    return next(body for body in there.bodies if field in body)


@pytest.mark.parametrize(
    ("version", "sent"),
    [((7, 12, 0), ["none"]), ((8, 19, 0), ["none"]), ((9, 2, 0), ["none"]), ((7, 11, 2), None), ((2, 19, 6), None)],
)
async def test_global_state_leaves_system_indices_alone(version, sent):
    there = holding(one="SUCCESS")
    await restore_job.restore_from_path(SnapshotClient(there, Version(*version)), wish(global_state=True), "ns/c/u-1")
    assert body_with(there, "ignore_index_settings").get("feature_states") == sent


async def test_feature_states_are_restored_when_the_resource_names_them():
    objects = There()
    objects.cluster(place=PLACE)
    words = await objects.words(objects.restore(featureStates=["security"]))
    options = request_from(RestoreRequest, parser().parse_args([word for word in words if word.startswith("--")]))
    there = cluster()
    await restore(there, feature_states=options.feature_states)
    assert body_with(there, "ignore_index_settings")["feature_states"] == ["security"]


async def test_feature_states_are_rejected_where_the_version_has_none():
    there = cluster()
    with pytest.raises(Failure, match=r"7\.12"):
        await restore(there, (6, 8, 23), feature_states=("security",))
    assert RESTORE not in there.log


@pytest.mark.parametrize(
    ("closed", "options", "saved"),
    [
        ((), {"global_state": True}, "-*"),
        ((), {"feature_states": ("security",)}, "-*"),
        (("a", "unrelated"), {}, "a"),
        (("old-a",), {"rename_pattern": "(.+)", "rename_replacement": "old-$1"}, "old-a"),
    ],
)
async def test_what_would_be_overwritten_is_saved_first(closed, options, saved):
    there = cluster(*closed)
    result = await restore(there, **options)
    assert there.log.index(TAKE) < there.log.index(RESTORE)
    assert next(b for b in there.bodies if "include_global_state" in b)["indices"] == saved
    assert (result.key, result.safety_snapshot) == ("one", SAFETY)

    again = await restore(there, **options)
    assert (again.key, again.safety_snapshot) == ("one", SAFETY), "a second pod must not pick the safety snapshot"
    assert (there.log.count(TAKE), there.log.count(RESTORE)) == (1, 1)


async def test_a_restore_that_overwrites_nothing_takes_no_snapshot():
    there = cluster("unrelated")
    assert await restore(there) == RestoreResult(key="one", indices=2)
    assert TAKE not in there.log


@pytest.mark.parametrize(("state", "closed"), [("FAILED", "a"), ("PARTIAL", "a"), ("SUCCESS", "not-saved")])
async def test_nothing_is_overwritten_if_the_safety_snapshot_is_incomplete(state, closed):
    there = cluster(closed)
    there.state, there.unsaved = state, {"not-saved"}
    with pytest.raises(Failure) as failed:
        await restore(there, rename_pattern="x", rename_replacement="y")
    assert (failed.value.reason, "skipSafetySnapshot" in failed.value.message) == (safety.SAFETY_SNAPSHOT_FAILED, True)
    assert RESTORE not in there.log


async def test_a_restore_that_fails_halfway_names_its_safety_snapshot():
    there = cluster("a")
    there.damaged = {"a"}
    with pytest.raises(Failure, match=SAFETY):
        await restore(there)


async def test_a_cluster_without_a_repository_is_restored_and_the_status_says_so():
    there = holding(one="SUCCESS")
    result = await restore(there, global_state=True)
    assert (result.safety_snapshot, result.unprotected) == ("", True)
    assert "cannot be undone" in (await final_status(result))["undo"]


async def final_status(result, **spec):
    there = There()
    there.cluster(place=PLACE)
    key = there.restore(**spec)
    observed = await restore_controller.observe(key, there.world.resource(key), there.world)
    return restore_controller.analyze(
        msgspec.structs.replace(observed, run=ObservedJob(ended=True, succeeded=True, result=result))
    ).status


async def test_the_status_says_how_to_undo_the_restore():
    status = await final_status(
        RestoreResult(safety_snapshot=SAFETY), includeGlobalState=True, featureStates=["kibana"]
    )
    assert status["safetySnapshot"] == SAFETY
    for words in (f"source.key: {SAFETY}", "includeGlobalState: true", "featureStates: [kibana]"):
        assert words in status["undo"]


async def test_the_job_is_given_the_repository_of_the_first_schedule_unless_the_user_opts_out():
    there = There()
    there.cluster(place=PLACE)
    for skip in (False, True):
        words = await there.words(there.restore(skipSafetySnapshot=skip))
        assert any(word.startswith("--safety-repository=backups-") for word in words) is not skip


class Marked(Bucket):
    """A bucket in which each path is named after the cluster UUID that owns it."""

    def read(self, key):
        return msgspec.json.encode(Owner(uid="", cluster_id=key.split("/")[2].partition("-")[0]))


async def test_snapshots_from_before_a_re_creation_are_found_and_those_of_another_cluster_are_not(monkeypatch):
    objects = There()
    objects.cluster(place=PLACE)
    assert "--earlier-paths" in await objects.words(objects.restore())

    there = holding(one="SUCCESS")
    there.paths_with_snapshots = {"ns/c/same-1", "ns/c/other-1"}
    ages = {"same-1": 1.0, "same-2": 2.0, "other-1": 3.0, "same-3": 4.0}
    bucket = Marked(**{f"ns__c__{path}__.owner.json": at for path, at in ages.items()})

    @asynccontextmanager
    async def asked(*_):
        yield SnapshotClient(there, Version(8, 19, 0)), "same"

    monkeypatch.setattr(restore_job, "connect_when_ready", asked)
    monkeypatch.setattr(restore_job, "Bucket", lambda _: bucket)
    assert (await restore_job.run_restore(wish(base_path="ns/c/same-3", earlier_paths=True))).key == "one"
    tried = dict.fromkeys(body["settings"]["base_path"] for body in there.bodies if "settings" in body)
    assert list(tried) == ["ns/c/same-3", "ns/c/same-2", "ns/c/same-1"]


@pytest.mark.parametrize("kind", [v1_restore.KIND, v1_snapshot.KIND])
async def test_an_imported_copy_of_a_finished_resource_does_not_run_again(kind):
    there = There()
    there.cluster(place=PLACE)
    key = there.add(kind, "once", {"clusterName": "c"})
    original = there.world.resource(key)
    assert (await there.plan(key)).steps
    record = {one_shot.ANNOTATION: one_shot.annotation(original, {"phase": "Succeeded", "key": "k"})}
    metadata = msgspec.structs.replace(original.metadata, uid="another", annotations=record)
    there.world.custom[kind.key].put(msgspec.structs.replace(original, metadata=metadata))
    plan = await there.plan(key)
    assert (plan.steps, plan.status["phase"]) == ((), "Succeeded")
