"""What a restore may overwrite, its safety snapshot, and which paths it searches for a recreated cluster."""

from contextlib import asynccontextmanager, nullcontext

import msgspec
import pytest

from common.control.reporting import one_shot
from common.features.backups.formats.manifest import Owner
from common.features.backups.one_time.restore import CREATED_BY_RESTORE
from common.features.backups.programs.entrypoint import request_from
from common.features.backups.schedules.observation import ObservedJob
from common.storage.failure import Failure
from common.workload.copies import COPY_OF
from es_operator.api import v1, v1_restore, v1_snapshot
from es_operator.api.versions import Version
from es_operator.client.snapshots import SnapshotClient
from es_operator.restore import controller as restore_controller
from es_operator.restore.jobs import restore as restore_job
from es_operator.restore.jobs import safety
from es_operator.restore.jobs.restore import RestoreRequest, parser
from es_operator.restore.observation import RestoreResult
from tests.support.es.snapshot_api import error
from tests.unit.es_operator.restore.jobs.test_restore import Bucket, holding, make_request
from tests.unit.es_operator.restore.test_controller import PLACE, FakeCaches

SAFETY = "before-restore-u"
TAKE = f"PUT _snapshot/own/{SAFETY}"
RESTORE = "POST _snapshot/restore-u/one/_restore"


def cluster(*closed):
    env = holding(one="SUCCESS")
    env.repositories["own"] = {"settings": {}}
    env.snapshots["one"]["indices"] += [".security-7"]
    env.snapshots["one"]["feature_states"] = [{"feature_name": "security", "indices": [".security-7"]}]
    env.target.system[".security-7"] = "security"
    env.closed = set(closed)
    return env


async def restore(env, version=(8, 19, 0), **options):
    desired = make_request(safety_repository="own", **options)
    return await restore_job.restore_from_path(SnapshotClient(env, Version(*version)), desired, "ns/c/u-1")


def body_with(env, field):
    return next(body for body in env.bodies if field in body)


@pytest.mark.parametrize(
    ("version", "sent"),
    [((7, 12, 0), ["none"]), ((8, 19, 0), ["none"]), ((9, 2, 0), ["none"]), ((7, 11, 2), None), ((2, 19, 6), None)],
)
async def test_global_state_leaves_system_indices_alone(version, sent):
    env = holding(one="SUCCESS")
    env.target.version = Version(*version)
    await restore_job.restore_from_path(
        SnapshotClient(env, Version(*version)), make_request(global_state=True), "ns/c/u-1"
    )
    assert body_with(env, "ignore_index_settings").get("feature_states") == sent


async def test_feature_states_are_restored_when_the_resource_names_them():
    objects = FakeCaches()
    objects.cluster(place=PLACE)
    args = await objects.job_args(objects.restore(featureStates=["security"]))
    options = request_from(RestoreRequest, parser().parse_args([word for word in args if word.startswith("--")]))
    env = cluster()
    await restore(env, feature_states=options.feature_states)
    assert body_with(env, "ignore_index_settings")["feature_states"] == ["security"]


async def test_feature_states_are_rejected_where_the_version_has_none():
    env = cluster()
    with pytest.raises(Failure, match=r"7\.12"):
        await restore(env, (6, 8, 23), feature_states=("security",))
    assert RESTORE not in env.log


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
    env = cluster(*closed)
    result = await restore(env, **options)
    assert env.log.index(TAKE) < env.log.index(RESTORE)
    assert next(b for b in env.bodies if "include_global_state" in b)["indices"] == saved
    assert (result.key, result.safety_snapshot) == ("one", SAFETY)

    again = await restore(env, **options)
    assert (again.key, again.safety_snapshot) == ("one", SAFETY), "a second pod must not pick the safety snapshot"
    assert (env.log.count(TAKE), env.log.count(RESTORE)) == (1, 1)


async def test_a_restore_that_overwrites_nothing_takes_no_snapshot():
    env = cluster("unrelated")
    result = await restore(env)
    assert (result.indices, result.safety_snapshot, result.unprotected) == (2, "", False)
    assert TAKE not in env.log


@pytest.mark.parametrize(("state", "closed"), [("FAILED", "a"), ("PARTIAL", "a"), ("SUCCESS", "not-saved")])
async def test_nothing_is_overwritten_if_the_safety_snapshot_is_incomplete(state, closed):
    env = cluster(closed)
    env.state = state
    env.unsaved = {"not-saved"}
    with pytest.raises(Failure) as failed:
        await restore(env, rename_pattern="x", rename_replacement="y")
    assert (failed.value.reason, "skipSafetySnapshot" in failed.value.message) == (safety.SAFETY_SNAPSHOT_FAILED, True)
    assert RESTORE not in env.log


async def test_a_restore_that_fails_halfway_names_its_safety_snapshot():
    env = cluster("a")
    env.damaged = {"a"}
    with pytest.raises(Failure, match=SAFETY):
        await restore(env)


async def test_a_cluster_without_a_repository_is_restored_and_the_status_says_so():
    env = holding(one="SUCCESS")
    result = await restore(env, global_state=True)
    assert (result.safety_snapshot, result.unprotected) == ("", True)
    assert "cannot be undone" in (await final_status(result))["undo"]


async def job_request(objects, key):
    """Return the request of the Job that the controller creates for a restore."""
    args = await objects.job_args(key)
    request = request_from(RestoreRequest, parser().parse_args([word for word in args if word.startswith("--")]))
    return msgspec.structs.replace(request, repository="restore-u", client=make_request().client)


@pytest.mark.parametrize("exemption", [None, "skipped", "new cluster", "no schedule"])
async def test_nothing_is_overwritten_without_a_repository_unless_exempt(exemption, monkeypatch):
    monkeypatch.setattr(safety, "REGISTRATION_POLL_SECONDS", 0, raising=False)
    objects = FakeCaches()
    objects.cluster(place=None if exemption == "no schedule" else PLACE)
    key = objects.restore(source={"destination": PLACE}, skipSafetySnapshot=exemption == "skipped")
    if exemption == "new cluster":
        (target,) = objects.world.custom[v1.KIND.key].of(key.namespace)
        target.metadata.annotations[CREATED_BY_RESTORE] = objects.world.resource(key).metadata.uid
        target.status["nodes"] = 99
    env = cluster("a")
    request = await job_request(objects, key)
    with nullcontext() if exemption else pytest.raises(Failure, match="skipSafetySnapshot"):
        await restore_job.restore_from_path(SnapshotClient(env, Version(8, 19, 0)), request, "ns/c/u-1")
    assert (RESTORE in env.log) == bool(exemption)


async def request_without_schedule(**annotations):
    objects = FakeCaches()
    objects.cluster()
    key = objects.restore(source={"destination": PLACE})
    (target,) = objects.world.custom[v1.KIND.key].of(key.namespace)
    target.metadata.annotations.update(annotations)
    return await job_request(objects, key)


async def restore_with(env, request):
    return await restore_job.restore_from_path(SnapshotClient(env, Version(8, 19, 0)), request, "ns/c/u-1")


async def test_cluster_without_a_schedule_saves_in_a_repository_of_its_own_below_the_source():
    request = await request_without_schedule()
    env = cluster("a")
    result = await restore_with(env, request)
    assert env.log.index(f"PUT _snapshot/{SAFETY}/{SAFETY}") < env.log.index(RESTORE)
    settings = [body["settings"] for body in env.bodies if "settings" in body]
    assert {one["base_path"] for one in settings if "readonly" not in one} == {"ns/c/u-1/before-restore/u"}
    assert env.repositories.keys() == {"own"}
    assert "prefix: ns/c/u-1/before-restore/u" in (await final_status(result))["undo"]

    resumed = await restore_with(env, request)
    assert (resumed.safety_snapshot, resumed.safety_prefix) == (SAFETY, result.safety_prefix)


async def test_copy_writes_nothing_to_the_destination_of_its_original():
    env = cluster("a")
    result = await restore_with(env, await request_without_schedule(**{COPY_OF: "original"}))
    assert result.unprotected
    assert all(body["settings"]["readonly"] for body in env.bodies if "settings" in body)


@pytest.mark.parametrize(
    ("cause", "restored"),
    [("Access Denied (Status Code: 403)", True), ("Read-only file system", True), ("Read timed out", False)],
)
async def test_only_a_source_that_refuses_writes_is_restored_from_without_a_safety_snapshot(cause, restored):
    env = cluster("a")
    verify = env._verify
    failure = error(500, "repository_verification_exception", "path is not accessible on master node", cause)
    env._verify = lambda name: failure if name.startswith(SAFETY) else verify(name)
    with nullcontext() if restored else pytest.raises(Failure, match="skipSafetySnapshot"):
        assert (await restore_with(env, await request_without_schedule())).unprotected
    assert (RESTORE in env.log) == restored


async def test_restore_waits_for_the_repository_of_a_cluster_that_has_just_started(monkeypatch):
    objects = FakeCaches()
    objects.cluster(place=PLACE)
    request = await job_request(objects, objects.restore())
    env = cluster("a")

    async def register(_seconds):
        env.repositories[request.safety_repository] = {"settings": {}}

    monkeypatch.setattr("asyncio.sleep", register)
    result = await restore_job.restore_from_path(SnapshotClient(env, Version(8, 19, 0)), request, "ns/c/u-1")
    assert result.safety_snapshot == SAFETY


async def final_status(result, **spec):
    env = FakeCaches()
    env.cluster(place=PLACE)
    key = env.restore(**spec)
    observed = await restore_controller.observe(key, env.world.resource(key), env.world)
    return restore_controller.analyze(
        msgspec.structs.replace(observed, run=ObservedJob(ended=True, succeeded=True, result=result))
    ).status


async def test_the_status_says_how_to_undo_the_restore():
    status = await final_status(
        RestoreResult(safety_snapshot=SAFETY), includeGlobalState=True, featureStates=["kibana"]
    )
    assert status["safetySnapshot"] == SAFETY
    for args in (f"source.key: {SAFETY}", "includeGlobalState: true", "featureStates: [kibana]"):
        assert args in status["undo"]


async def test_the_job_is_given_the_repository_of_the_first_schedule_unless_the_user_opts_out():
    env = FakeCaches()
    env.cluster(place=PLACE)
    for skip in (False, True):
        args = await env.job_args(env.restore(skipSafetySnapshot=skip))
        assert any(word.startswith("--safety-repository=backups-") for word in args) is not skip


class Marked(Bucket):
    """A bucket in which each path is named after the cluster UUID that owns it."""

    def read(self, key):
        return msgspec.json.encode(Owner(uid="", cluster_id=key.split("/")[2].partition("-")[0]))


async def test_snapshots_from_before_a_re_creation_are_found_and_those_of_another_cluster_are_not(monkeypatch):
    objects = FakeCaches()
    objects.cluster(place=PLACE)
    assert "--earlier-paths" in await objects.job_args(objects.restore())

    env = holding(one="SUCCESS")
    env.paths_with_snapshots = {"ns/c/same-1", "ns/c/other-1"}
    ages = {"same-1": 1.0, "same-2": 2.0, "other-1": 3.0, "same-3": 4.0}
    bucket = Marked(**{f"ns__c__{path}__.owner.json": at for path, at in ages.items()})

    @asynccontextmanager
    async def asked(*_):
        yield SnapshotClient(env, Version(8, 19, 0)), "same"

    monkeypatch.setattr(restore_job, "connect_when_ready", asked)
    monkeypatch.setattr(restore_job, "open_storage", lambda _: bucket)
    assert (await restore_job.run_restore(make_request(base_path="ns/c/same-3", earlier_paths=True))).key == "one"
    tried = dict.fromkeys(body["settings"]["base_path"] for body in env.bodies if "settings" in body)
    assert list(tried) == ["ns/c/same-3", "ns/c/same-2", "ns/c/same-1"]


@pytest.mark.parametrize("kind", [v1_restore.KIND, v1_snapshot.KIND])
async def test_an_imported_copy_of_a_finished_resource_does_not_run_again(kind):
    env = FakeCaches()
    env.cluster(place=PLACE)
    key = env.add(kind, "once", {"clusterName": "c"})
    original = env.world.resource(key)
    assert (await env.plan(key)).steps
    record = {one_shot.ANNOTATION: one_shot.annotation(original, {"phase": "Succeeded", "key": "k"})}
    metadata = msgspec.structs.replace(original.metadata, uid="another", annotations=record)
    env.world.custom[kind.key].put(msgspec.structs.replace(original, metadata=metadata))
    plan = await env.plan(key)
    assert (plan.steps, plan.status["phase"]) == ((), "Succeeded")
