"""Empty volumes form no second cluster while an initial master may hold one that was never observed."""

import pytest

from es_operator.analyze import analyze
from es_operator.api.versions import Version
from es_operator.cluster.calls import ResumeBootstrap
from es_operator.cluster.elasticsearch import ClusterState
from es_operator.cluster.state import BootstrapState, ClusterRecord
from es_operator.membership.bootstrap import bootstrap_state, initial_masters
from es_operator.workload.observation import Pvc
from tests.support.es.observations import NOW, next_calls, pod, replaced, running, waits_for
from tests.unit.es_operator.membership.test_bootstrap import THREE, settings

SUSPENDED = BootstrapState(suspended=True)
RESTART = BootstrapState(restart="uid-c-es-all-0")
LIST = "cluster.initial_master_nodes"


def forming(state=None, answering=THREE, **first):
    """Three initial masters without a known cluster. `first` changes the pod of the first."""
    return replaced(
        running(),
        pods=(pod(THREE[0], "c-es-all", **first), *running().pods[1:]),
        record=ClusterRecord(THREE, bootstrap=state or BootstrapState()),
        cluster=ClusterState(uuid="", unbootstrapped=answering) if answering else None,
    )


def test_list_is_left_out_of_the_settings_once_a_running_master_does_not_respond():
    for observed in (forming(answering=()), forming(answering=THREE[1:])):
        assert LIST not in settings(observed)
        assert (bootstrap_state(observed), initial_masters(observed)) == (SUSPENDED, THREE)


def test_list_stays_while_the_masters_start_or_report_no_cluster():
    assert LIST in settings(forming())
    assert LIST in settings(forming(answering=THREE[1:], ready_since=NOW - 5))
    assert LIST in settings(forming(answering=THREE[1:], ready=False))


def test_bootstrap_stays_suspended_while_a_master_that_may_have_run_is_away():
    down = forming(SUSPENDED, THREE[1:], ready=False)
    only_volume = replaced(down, pods=down.pods[1:], claims=(Pvc(name="data", uid="u", node=THREE[0], capacity=1),))
    for observed in (down, only_volume):
        assert bootstrap_state(observed) == SUSPENDED
        assert waits_for(observed) == "Forming"
        assert "Waiting for c-es-all-0 to respond" in analyze(observed).reasons[0].message


def test_master_that_never_ran_is_not_waited_for():
    observed = forming(SUSPENDED, THREE[1:], ready=False, started=False, failure_reason="Unschedulable")
    assert bootstrap_state(observed) == BootstrapState(restart="uid-c-es-all-1")


def test_one_master_is_restarted_once_when_all_report_no_cluster():
    """They may all have started without the list."""
    for state in (SUSPENDED, RESTART):
        assert LIST in settings(forming(state))
        assert bootstrap_state(forming(state)) == RESTART
        assert next_calls(forming(state)) == [ResumeBootstrap(THREE[0], RESTART.restart)]
    assert waits_for(forming(BootstrapState(restart="uid-of-its-predecessor"))) == "Forming"


@pytest.mark.parametrize("again", [{"restarted": True}, {"created": NOW - 100}], ids=["container", "pod"])
def test_an_older_master_is_not_believed_after_a_restart(again):
    def observed(version, **fields):
        pvc = Pvc(name="data", uid="u", node=THREE[0], capacity=1, created=NOW - 200)
        return replaced(forming(SUSPENDED, version=version, **{"created": pvc.created, **fields}), claims=(pvc,))

    old = Version(7, 17, 29)
    assert bootstrap_state(observed(old, **again)) == SUSPENDED
    assert "delete each such pod and its PVC" in analyze(observed(old, **again)).reasons[0].message
    assert bootstrap_state(observed(old)) == bootstrap_state(observed(Version(8, 19, 0), **again)) == RESTART


def test_state_is_removed_once_the_uuid_is_known():
    assert bootstrap_state(replaced(forming(SUSPENDED), cluster=running().cluster)) == BootstrapState()
