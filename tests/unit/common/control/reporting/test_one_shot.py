import msgspec
import pytest

from common.control.reporting import one_shot
from common.kube.objects import ObjectMeta, PersistentVolumeClaim, RawObject
from common.kube.resource import CONFIG_MAP, PVC
from common.workload.names import INSTANCE_LABEL
from tests.support.vault.builders import plan_of, resource, world_with
from tests.support.vault.operator import LEGACY_RESTORE, RESTORE, SNAPSHOT, VAULT


def exported(kind, status, spec=None, **annotations):
    """Return the annotations of an exported resource with this status."""
    earlier = resource(kind, spec, uid="old", annotations=annotations)
    return {**annotations, one_shot.ANNOTATION: one_shot.annotation(earlier, status)}


def with_history(world, restore):
    data = msgspec.Raw(msgspec.json.encode({one_shot.identity(restore): "2026-01-05T08:00:00Z"}))
    metadata = ObjectMeta(name=one_shot.history_name(restore.kind), namespace="a")
    world.store(CONFIG_MAP).put(RawObject(metadata=metadata, data=data))
    return world


async def outcome(found, world=None):
    plan = await plan_of(found, world)
    return "runs" if plan.steps else plan.reasons[0].code if plan.reasons else plan.status["phase"]


@pytest.mark.parametrize("kind", [SNAPSHOT, RESTORE])
@pytest.mark.parametrize("phase", ["Succeeded", "Failed"])
async def test_a_final_status_survives_an_import(kind, phase):
    assert await outcome(resource(kind, annotations=exported(kind, {"phase": phase}))) == phase


async def test_a_record_cannot_plant_an_unfinished_status():
    record = exported(SNAPSHOT, {"phase": "Succeeded"})[one_shot.ANNOTATION].replace("Succeeded", "Running")
    assert await outcome(resource(SNAPSHOT, annotations={one_shot.ANNOTATION: record})) == "runs"


async def test_a_restore_exported_while_running_is_blocked_until_confirmed():
    annotations = exported(RESTORE, {"phase": "Running"})
    assert await outcome(resource(RESTORE, annotations=annotations)) == "Imported"
    assert await outcome(resource(RESTORE, annotations={**annotations, one_shot.RUN_ANNOTATION: "2"})) == "runs"


async def test_an_imported_confirmation_is_ignored():
    annotations = exported(RESTORE, {"phase": "Running"}, **{one_shot.RUN_ANNOTATION: "2"})
    assert await outcome(resource(RESTORE, annotations=annotations)) == "Imported"


async def test_a_confirmation_added_after_the_run_does_not_repeat_it():
    finished = {"phase": "Succeeded"}
    earlier = resource(RESTORE, uid="old", annotations={**exported(RESTORE, finished), one_shot.RUN_ANNOTATION: "2"})
    annotations = {one_shot.RUN_ANNOTATION: "2", one_shot.ANNOTATION: one_shot.annotation(earlier, finished)}
    assert await outcome(resource(RESTORE, annotations=annotations)) == "Succeeded"


async def test_an_edited_copy_is_blocked_and_a_renamed_one_runs():
    annotations = exported(RESTORE, {"phase": "Succeeded"})
    assert await outcome(resource(RESTORE, {"source": "other"}, annotations=annotations)) == "Imported"
    assert await outcome(resource(RESTORE, name="again", annotations=annotations)) == "runs"


async def test_a_restore_from_a_velero_backup_without_a_record_is_blocked():
    assert await outcome(resource(RESTORE, labels={"velero.io/restore-name": "move"})) == "Imported"


async def test_the_history_blocks_only_while_there_is_data_to_overwrite():
    restore = resource(RESTORE)
    world = with_history(world_with(restore), restore)
    assert await outcome(restore, world) == "runs"
    world.store(PVC).put(
        PersistentVolumeClaim(metadata=ObjectMeta(name="data-db-0", namespace="a", labels={INSTANCE_LABEL: "db"}))
    )
    assert await outcome(restore, world) == "AlreadyRestored"
    assert not one_shot.may_run(restore, world)


async def test_a_restore_that_creates_its_cluster_is_not_blocked_half_way():
    started = resource(RESTORE, annotations={one_shot.ANNOTATION: one_shot.annotation(resource(RESTORE), {})})
    assert await outcome(started, with_history(world_with(started, resource(VAULT)), started)) == "runs"


@pytest.mark.parametrize(
    ("metadata", "expected"),
    [
        ({}, "runs"),
        ({"labels": {"kustomize.toolkit.fluxcd.io/name": "apps"}}, "AlreadyRestored"),
        ({"annotations": {"argocd.argoproj.io/tracking-id": "app:x/y:a/db"}}, "AlreadyRestored"),
    ],
)
async def test_a_legacy_restore_is_blocked_only_if_a_tool_recreated_it(metadata, expected):
    restore = resource(LEGACY_RESTORE, **metadata)
    assert await outcome(restore, with_history(world_with(restore, resource(VAULT)), restore)) == expected


def test_defaults_do_not_change_the_identity_and_the_source_does():
    plain, defaulted, other = (resource(RESTORE, spec) for spec in ({}, {"source": "latest"}, {"source": "x"}))
    assert one_shot.identity(plain) == one_shot.identity(defaulted) != one_shot.identity(other)
