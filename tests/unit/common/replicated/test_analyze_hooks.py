import dataclasses

import pytest
from msgspec.structs import replace

from common import sdk
from common.kube.resource import PVC
from tests.support.sample_application import CACHE
from tests.unit.common.replicated.test_analyze import CLOSED, cluster

SERVICE = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "db-read"}}
SWITCHOVER = sdk.Operation(sdk.OperationType.SWITCHOVER, "a switchover")


def plan(observed, **hooks):
    return sdk.plan_example(dataclasses.replace(CACHE, **hooks), observed)


def progress(planned):
    return next((c.status, c.reason) for c in planned.conditions if c.type == "Progressing")


def test_rules_that_only_apply_or_report_do_not_stop_a_rollout():
    lag = sdk.Condition("Lagging", "False", "InSync")
    rules = (lambda _: sdk.Plan(sdk.apply_all([SERVICE], "Applying")), lambda _: sdk.Plan(conditions=(lag,)))
    planned = plan(cluster(version="2"), rules=rules)
    assert [type(step.action) for step in planned.steps] == [sdk.Apply, sdk.Delete]
    assert lag in planned.conditions


@pytest.mark.parametrize("edit", [{"version": "2"}, {"size": 2}])
def test_an_edit_that_a_silent_rule_postpones_is_in_progress(edit):
    planned = plan(cluster(**edit), rules=(lambda _: sdk.Plan(),))
    assert (planned.steps, progress(planned)) == ((), ("True", "OperationWaits"))


def test_an_own_operation_waits_for_the_window_and_delays_others_once_started():
    def switch_over(observed):
        return sdk.when_admitted(observed, SWITCHOVER, sdk.record(observed, "Switching", "Switching", LEADER="db-1"))

    hooks = {"rules": (switch_over,), "operations": lambda _: [SWITCHOVER]}
    assert progress(plan(cluster(), **hooks)) == ("True", "Switching")
    assert progress(plan(cluster(maintenance_windows=CLOSED), **hooks)) == ("False", "MaintenancePending")
    started = plan(cluster(hibernated=True), operations=lambda _: [replace(SWITCHOVER, started=True)])
    assert (started.steps, started.operations[-1].waits_for) == ((), "Switchover")


def test_a_rule_can_still_defer():
    planned = plan(cluster(maintenance_windows=CLOSED), rules=(lambda _: sdk.defer("a compaction"),))
    assert progress(planned) == ("False", "MaintenancePending")


def test_an_own_status_field_named_operations_is_kept():
    class Status(sdk.ClusterStatus, frozen=True, kw_only=True):
        operations: int = 0

    kind = sdk.cluster_kind(CACHE.kind.resource, sdk.ClusterSpec, Status)
    planned = plan(cluster(version="2"), kind=kind, status=lambda _: Status(operations=5))
    assert (planned.status["operations"], planned.operations) == (5, ())


@pytest.mark.parametrize("change", [{"kind": "LimitRange"}, {"metadata": {"name": "db-members"}}])
def test_an_extra_object_needs_a_declared_kind_and_a_free_name(change):
    with pytest.raises(sdk.Refused, match="cannot add"):
        plan(cluster(), objects=lambda _: [SERVICE | change])


def test_a_pvc_cannot_be_an_extra_object():
    with pytest.raises(ValueError, match="PersistentVolumeClaim"):
        sdk.build_operator(dataclasses.replace(CACHE, object_kinds=(PVC,)))
