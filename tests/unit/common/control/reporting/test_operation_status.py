import pytest

from common.control.admission import OperationStatus, OperationType
from common.control.plan import Plan
from common.control.reporting.operation_status import is_reported_running, with_operation_status
from common.control.reporting.status import build_status, unobserved_status
from common.kube.objects import ObjectMeta
from common.resources.kind import CustomResource
from etcd_operator.api import coreos_v1beta2, v1
from prom_operator.api.v1 import KIND as PROMETHEUS
from tests.toy.operator import OPERATOR

PLAN = Plan(
    operations=(
        OperationStatus(type="VolumeGrowth", state="Running", message="Expanding a PVC"),
        OperationStatus(type="Resume", state="Running", message="The start"),
        OperationStatus(type="Snapshot", state="Waiting", waits_for="Resume", message="Snapshot s waits for the start"),
    )
)


def resource(kind, status):
    return CustomResource(metadata=ObjectMeta(name="db"), kind=kind, spec=None, status=status)


def reported(kind, plan=PLAN):
    return resource(kind, build_status(OPERATOR, resource(kind, {}), with_operation_status(plan, kind), 0.0))


@pytest.mark.parametrize("kind", [v1.KIND, PROMETHEUS], ids=["field", "condition"])
def test_the_next_reconcile_reads_what_was_running(kind):
    assert is_reported_running(reported(kind), OperationType.RESUME)
    assert not is_reported_running(reported(kind), OperationType.SNAPSHOT)
    paused = Plan(operations=(OperationStatus(type="Resume", state="Waiting", waits_for="Pause"),))
    assert is_reported_running(reported(kind, paused), OperationType.RESUME)


def test_a_kind_of_another_project_gets_a_condition_until_it_cannot_be_observed():
    server = reported(PROMETHEUS)
    assert "operations" not in server.status
    assert server.condition("OperationsInProgress")["message"].endswith("The start. Snapshot s waits for the start.")
    assert "OperationsInProgress" not in str(unobserved_status(server, "", 0.0))


def test_a_rehearsal_does_not_hide_an_operation_on_the_original():
    plan = Plan(operations=tuple(OperationStatus(type=type_, state="Running") for type_ in ("Rehearsal", "Upgrade")))
    assert is_reported_running(reported(PROMETHEUS, plan), OperationType.UPGRADE)


def test_a_legacy_kind_is_unchanged():
    assert with_operation_status(PLAN, coreos_v1beta2.KIND) == PLAN


def test_an_applications_own_field_of_that_name_is_not_misread():
    assert not is_reported_running(resource(v1.KIND, {"operations": 7}), OperationType.RESUME)
