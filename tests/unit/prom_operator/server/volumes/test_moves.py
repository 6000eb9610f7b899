"""When a volume move starts. tests/conformance/prom carries moves out."""

import pytest

from common.sdk import Delete
from common.workload.move_record import recorded_moves
from prom_operator.server.calls import CreateMoveClaim
from tests.support.prom.deployed import Deployed, actions, condition, storage
from tests.support.prom.observations import find_applied

NEW = ("512Mi", "fast")
POD = "prometheus-x-1"
CLAIM = f"prometheus-x-db-{POD}"


def accepted(kind="Prometheus", **spec):
    world = Deployed(kind, **{"storage": storage(), **spec})
    world.accept()
    return world


def starts_move(plan):
    return not plan.rejects_spec and bool(actions(plan, CreateMoveClaim))


def test_a_move_starts_although_the_operator_stopped_while_it_recorded_the_edit():
    world = accepted()
    status = world.status
    world.annotate(dict(world.edit(storage=storage(*NEW)).annotations))
    world.accept()
    world.status = status  # with the digest of the previous spec
    world.write_resource()
    assert starts_move(world.next_plan())


@pytest.mark.parametrize(("phase", "deleted"), [("Pending", [CLAIM, POD]), ("Running", [CLAIM])])
def test_an_unbound_pvc_is_replaced_without_a_copy(phase, deleted):
    world = accepted()
    world.put({**world.pvcs[POD], "spec": storage()["volumeClaimTemplate"]["spec"], "status": {"phase": "Pending"}})
    world.put({**world.pods[POD], "status": {"phase": phase}})
    plan = world.edit(storage=storage(*NEW))
    assert [item.kind for item in actions(plan, Delete)] == ["StatefulSet"], "it would create the same PVC again"
    world.annotate(dict(plan.annotations))
    world.accept()
    world.orphan_pods()
    recreated = find_applied(world.next_plan(), "StatefulSet", world.name)
    world.change_stateful_set(annotations=recreated["metadata"]["annotations"], spec=recreated["spec"])
    plan = world.next_plan()
    assert [item.name for item in actions(plan, Delete)] == deleted
    assert not starts_move(plan)


def test_a_pvc_that_the_old_stateful_set_recreated_at_the_start_of_a_move_is_moved_too():
    world = accepted()
    plan = world.edit(storage=storage(*NEW))
    (staging,) = actions(plan, CreateMoveClaim)
    world.put({**staging.claim, "metadata": {**staging.claim["metadata"], "uid": "staging"}})
    world.annotate(dict(plan.annotations))
    world.accept()
    world.orphan_pods()
    old = world.pvcs[POD]
    world.put({**old, "metadata": {**old["metadata"], "uid": "recreated"}})
    assert "recreated" in recorded_moves(world.next_plan().annotations)[world.name].pvcs


def test_a_pvc_that_merely_differs_from_the_spec_stays():
    world = accepted()
    chosen = storage("2Gi", "chosen")["volumeClaimTemplate"]["spec"]
    world.put({**world.pvcs[POD], "spec": chosen, "status": {"phase": "Bound", "capacity": {"storage": "2Gi"}}})
    plan = world.edit(retention="3d")
    assert not plan.rejects_spec
    assert not actions(plan, Delete, CreateMoveClaim)


def test_a_size_that_an_earlier_release_rejected_starts_a_move_only_after_another_edit():
    world = accepted()
    world.edit(storage=storage(*NEW))
    rejected = {
        "type": "Accepted",
        "status": "False",
        "reason": "StorageShrinks",
        "observedGeneration": world.generation,
    }
    world.status["conditions"].append(rejected)
    world.write_resource()
    plan = world.next_plan()
    assert condition(plan, "Accepted").reason == "StorageShrinks"
    assert not actions(plan, Delete, CreateMoveClaim)
    assert starts_move(world.edit())
