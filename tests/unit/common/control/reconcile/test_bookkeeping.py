"""What the controller writes around a reconcile, and in which order."""

import json
from dataclasses import replace

import msgspec
from aiohttp import web

from common.control.plan import Plan, Step
from common.control.reconcile import controller as loop
from common.control.reporting import one_shot
from common.control.spec import accepted_spec
from common.kube.objects import RawObject
from common.kube.resource import CONFIG_MAP
from common.resources.decode import decode
from common.workload.rehearsal_copy import REHEARSAL_UID, copy_name
from tests.support.kube.api_server import ApiServer, until
from tests.support.vault.builders import accepted, key_of
from tests.support.vault.operator import OPERATOR, RESTORE, VAULT
from tests.toy.operator import BOX, Ring
from tests.unit.common.control.reconcile.test_controller import KEY, RECONCILED, box, running_controller

HEALTHY = {"replicas": 3, "observedGeneration": 1, "conditions": [{"type": "Available", "status": "True"}]}


async def submit(api, controller, world, kind, spec, status, **more):
    """Enqueue a resource at generation 2."""
    metadata = {"name": "db", "namespace": "a", **more}
    await api.put(kind.resource.plural, {"metadata": metadata})
    manifest = await api.put(kind.resource.plural, {"metadata": metadata, "spec": spec, "status": status})
    found = decode(kind, json.dumps(manifest).encode())
    world.custom[kind.key].put(found)
    controller.queue.add(key_of(found))


def live(api, kind):
    return api.objects[kind.resource.plural]["a", "db"]


def one_call(act):
    return replace(OPERATOR, analyze=lambda _: Plan((Step(Ring(1), "Ringing"),), status={"replicas": 2}), act=act)


async def test_an_edit_is_recorded_before_its_first_step():
    api = ApiServer()
    at_first_step = []

    async def act(*_):
        at_first_step.append(live(api, VAULT)["status"][accepted_spec.FIELD])

    async with running_controller(api, one_call(act)) as (controller, world):
        await submit(api, controller, world, VAULT, {"size": 5}, accepted(VAULT, {"size": 3}))
        await until(lambda: at_first_step)
    assert at_first_step[0] == accepted(VAULT, {"size": 5})[accepted_spec.FIELD]


async def test_a_provisional_plan_does_not_replace_the_accepted_spec():
    api = ApiServer()
    three = accepted(VAULT, {"size": 3})
    operator = replace(OPERATOR, analyze=lambda _: Plan(provisional=True))
    async with running_controller(api, operator) as (controller, world):
        await submit(api, controller, world, VAULT, {"size": 5}, dict(three))
        await until(lambda: "observedGeneration" in live(api, VAULT)["status"])
    assert live(api, VAULT)["status"].items() >= three.items()


async def test_the_annotations_of_a_plan_are_written_before_the_first_status():
    """After a restart, the first status may already report a running cluster."""
    api = ApiServer()
    operator = replace(OPERATOR, analyze=lambda _: Plan(annotations={"triad.dev/release": "1.2"}))
    async with running_controller(api, operator) as (controller, world):
        await submit(api, controller, world, VAULT, {}, {})
        await until(lambda: "observedGeneration" in live(api, VAULT)["status"])
    assert live(api, VAULT)["metadata"].get("annotations") == {"triad.dev/release": "1.2"}


async def test_a_restore_is_marked_before_its_first_step():
    api = ApiServer()
    at_first_step = []

    async def act(*_):
        at_first_step.append(dict(live(api, RESTORE)["metadata"].get("annotations", {})))

    async with running_controller(api, one_call(act)) as (controller, world):
        await submit(api, controller, world, RESTORE, {}, {})
        await until(lambda: at_first_step)
    assert one_shot.ANNOTATION in at_first_step[0]


async def test_a_restore_reports_its_result_without_the_permission_to_annotate():
    def forbid_annotations(written):
        if one_shot.ANNOTATION in written["metadata"].get("annotations", {}):
            raise web.HTTPForbidden(text=json.dumps({"code": 403, "reason": "Forbidden", "message": "no"}))

    api = ApiServer()
    api.mutate = forbid_annotations
    async with running_controller(api, OPERATOR) as (controller, world):
        await submit(api, controller, world, RESTORE, {}, {})
        await until(lambda: live(api, RESTORE)["status"].get("phase") == "Succeeded")


async def test_a_full_history_drops_its_oldest_entry(monkeypatch):
    monkeypatch.setattr(one_shot, "HISTORY_ENTRIES", 2)
    api = ApiServer()
    name = one_shot.history_name(RESTORE)
    data = {"older": "2001-01-01T00:00:00Z", "newer": "2001-02-01T00:00:00Z"}
    async with running_controller(api, OPERATOR) as (controller, world):
        metadata = {"name": name, "namespace": "a", "labels": {"app.kubernetes.io/managed-by": OPERATOR.name}}
        stored = await api.put("configmaps", {"metadata": metadata, "data": data})
        world.store(CONFIG_MAP).put(msgspec.json.decode(json.dumps(stored), type=RawObject))
        await submit(api, controller, world, RESTORE, {}, {})
        await until(lambda: live(api, RESTORE)["status"].get("phase") == "Succeeded")
    identity = one_shot.identity(decode(RESTORE, live(api, RESTORE)))
    assert set(api.objects["configmaps"]["a", name]["data"]) == {"newer", identity}


async def test_an_imported_result_does_not_create_the_history_before_the_import_does():
    api = ApiServer()
    async with running_controller(api, OPERATOR) as (controller, world):
        await submit(
            api, controller, world, RESTORE, {}, {"phase": "Succeeded", "completionTime": "2001-01-01T00:00:00Z"}
        )
        await until(lambda: "observedGeneration" in live(api, RESTORE)["status"])
    assert not api.objects["configmaps"]


async def test_the_restore_of_a_rehearsal_leaves_no_history():
    api = ApiServer()
    copy = {"name": copy_name("r"), "namespace": "a", "uid": "c", "annotations": {REHEARSAL_UID: "r"}}
    owner = {"apiVersion": VAULT.resource.api_version, "kind": VAULT.resource.kind, "name": copy["name"], "uid": "c"}
    async with running_controller(api, OPERATOR) as (controller, world):
        world.custom[VAULT.key].put(decode(VAULT, {"metadata": copy, "spec": {}}))
        await submit(api, controller, world, RESTORE, {}, {}, ownerReferences=[owner])
        await until(lambda: live(api, RESTORE)["status"].get("phase") == "Succeeded")
    assert ("a", one_shot.history_name(RESTORE)) not in api.objects["configmaps"]


async def test_a_failing_step_does_not_freeze_the_status():
    async def act(*_):
        raise ConnectionRefusedError

    api = ApiServer()
    async with running_controller(api, one_call(act)) as (controller, world):
        await submit(api, controller, world, VAULT, {}, HEALTHY)
        await until(lambda: live(api, VAULT)["status"]["replicas"] == 2)
    assert live(api, VAULT)["status"]["observedGeneration"] == 1


async def test_a_cluster_that_cannot_be_observed_is_not_reported_as_available(monkeypatch):
    async def observe(*_):
        raise OSError

    monkeypatch.setattr(loop, "STALE_SECONDS", 0)
    api = ApiServer()
    async with running_controller(api, replace(OPERATOR, observe=observe)) as (controller, world):
        await submit(api, controller, world, VAULT, {}, HEALTHY)
        await until(lambda: live(api, VAULT)["status"]["conditions"][0]["status"] == "Unknown")
    assert "replicas" not in live(api, VAULT)["status"]


async def test_an_orphaned_object_is_not_adopted_by_its_deleted_owner():
    api = ApiServer()
    async with running_controller(api) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box(**RECONCILED))))
        orphan = await api.put("configmaps", {"metadata": {"name": "x-contents", "namespace": "a"}})
        world.store(CONFIG_MAP).put(msgspec.json.decode(json.dumps(orphan), type=RawObject))
        await api.remove("boxes", "a", "x")
        controller.queue.add(KEY)
        await until(lambda: world.resource(KEY) is None)
    assert "ownerReferences" not in api.objects["configmaps"]["a", "x-contents"]["metadata"]
