"""When the client Service closes and opens, and in which order with the member list."""

import pytest
from msgspec.structs import replace

from common.control.objects.closed_service import CLOSED_LABEL, ServiceState
from common.sdk import Apply
from etcd_operator.analyze import analyze
from etcd_operator.cluster.record import placeholder_record
from etcd_operator.restore.recovery import RecoveryState
from tests.support.etcd.observations import applied, cluster, new
from tests.unit.etcd_operator.restore.test_stages import under_way


def is_closed(observed):
    return CLOSED_LABEL in applied(observed, "Service", ["db-client"])["spec"]["selector"]


def unrecorded(service, **symptoms):
    observed = cluster(**symptoms)
    return replace(observed, record=replace(observed.record, existing=False), client_service=service)


def assert_applied_before(observed, first, second):
    steps = [step for step in analyze(observed).steps if isinstance(step.action, Apply)]
    names = [step.action.object["metadata"]["name"] for step in steps]
    assert names.index(first) < names.index(second)
    assert steps[names.index(first)].alone


@pytest.mark.parametrize("service", ServiceState)
def test_new_cluster_is_closed(service):
    assert is_closed(replace(new(), client_service=service))


@pytest.mark.parametrize("service", [ServiceState.MISSING, ServiceState.CLOSED])
def test_ready_pods_do_not_open_it(service):
    assert is_closed(unrecorded(service, known=False))


def test_ready_pods_behind_a_closed_service_are_reported():
    (reported,) = analyze(unrecorded(ServiceState.CLOSED, known=False)).reasons
    assert "Service db-client is closed" in reported.message


def test_it_opens_after_the_member_list_is_stored():
    observed = unrecorded(ServiceState.CLOSED)
    assert not is_closed(observed)
    assert_applied_before(observed, "db-members", "db-client")


def test_it_closes_before_members_may_start_over_on_empty_volumes():
    observed = replace(cluster(known=False, lost="abc"), client_service=ServiceState.OPEN)
    state = RecoveryState(awaits=True, empty_volumes=tuple(pvc.uid for pvc in observed.claims))
    observed = replace(observed, record=replace(placeholder_record(observed), recovery=state))
    assert is_closed(observed)
    assert_applied_before(observed, "db-client", "db-members")


def test_a_restore_stops_no_member_unless_it_has_closed():
    observed = replace(under_way(cluster(), "Stopping"), client_service=ServiceState.OPEN)
    assert is_closed(observed)
    assert_applied_before(observed, "db-client", "db")


@pytest.mark.parametrize("down", ["", "abc"])
def test_cluster_of_an_earlier_release_stays_open_although_it_was_never_reached(down):
    assert not is_closed(unrecorded(ServiceState.OPEN, known=False, down=down))


@pytest.mark.parametrize("service", ServiceState)
def test_cluster_on_retained_volumes_is_open(service):
    assert not is_closed(replace(cluster(known=False), record=None, stateful_set=None, pods=(), client_service=service))


def test_restored_members_that_deny_the_operator_serve_their_clients():
    observed = replace(under_way(cluster(known=False), "Restoring"), client_service=ServiceState.CLOSED)
    assert is_closed(observed)
    assert not is_closed(replace(observed, denying=("db-0",)))


@pytest.mark.parametrize(
    ("lost", "service", "reason", "advice"),
    [
        (1, ServiceState.CLOSED, "Creating", "Waiting"),
        (2, ServiceState.CLOSED, "FirstStartFailed", "save a snapshot"),
        (2, ServiceState.OPEN, "FirstStartFailed", "save a snapshot"),
        (3, ServiceState.CLOSED, "Creating", "Waiting"),
    ],
)
def test_survivors_that_block_a_second_start_are_reported(lost, service, reason, advice):
    observed = unrecorded(service, known=False)
    pods = tuple(replace(pod, lost_initial_data=pod.ordinal < lost) for pod in observed.pods)
    (reported,) = analyze(replace(observed, pods=pods)).reasons
    assert reported.code == reason
    assert advice in reported.message


def test_deleted_record_is_no_evidence_that_the_cluster_never_formed():
    assert not replace(cluster(known=False), record=None, claims=(), pods=()).never_had_volumes
