"""A new cluster is closed to clients until its UUID is recorded, and no other cluster is."""

import pytest

from common.control.objects.closed_service import CLOSED_LABEL
from es_operator.cluster.state import AWAITS_UUID_KEY, ClusterRecord
from es_operator.membership.bootstrap import desired_config_map
from es_operator.upgrade.rules import target_release
from es_operator.workload.observation import Pvc
from es_operator.workload.services import services
from tests.support.es.observations import Environment, condition, new, replaced, running, spec_of

SPECS = {
    "v1": spec_of(extraServices=[{"name": "extra"}]),
    "2017": {"master-node-replicas": 3, "data-node-replicas": 2, "elastic-search-image": "elasticsearch:7.17.29"},
}
CLIENT_SERVICES = {"v1": ["c-es", "extra"], "2017": ["elasticsearch-c"]}
MARKED = ClusterRecord(awaits_uuid=True)


def closed(observed):
    return [s["metadata"]["name"] for s in services(observed) if CLOSED_LABEL in s["spec"]["selector"]]


def is_marked(observed):
    return AWAITS_UUID_KEY in desired_config_map(observed, target_release(observed))["data"]


@pytest.mark.parametrize("kind", SPECS)
def test_client_services_are_closed_until_the_uuid_is_known(kind):
    formed = replaced(running(SPECS[kind], kind), record=MARKED)
    for observed in (new(SPECS[kind], kind), replaced(formed, cluster=None)):
        assert closed(observed) == CLIENT_SERVICES[kind]
        assert is_marked(observed)
    assert closed(formed) == []
    assert not is_marked(formed)


@pytest.mark.parametrize("kind", SPECS)
@pytest.mark.parametrize(
    "changes",
    [
        pytest.param({"record": ClusterRecord(initial_masters=("c-es-all-0",))}, id="created by an earlier release"),
        pytest.param({"record": None}, id="ConfigMap deleted"),
        pytest.param({"record": None, "workloads": ()}, id="orphaned pods"),
        pytest.param({"record": None, "workloads": (), "pods": (), "claims": (Pvc(name="a", uid="1"),)}, id="PVCs"),
    ],
)
def test_existing_cluster_stays_open_although_it_was_never_reached(kind, changes):
    observed = replaced(running(SPECS[kind], kind), cluster=None, **changes)
    assert not observed.cluster_uuid
    assert closed(observed) == []
    assert not is_marked(observed)


def test_takeover_closes_nothing():
    observed = new(spec_of(takeover={}, extraServices=[{"name": "extra"}]))
    assert closed(observed) == []
    assert not is_marked(observed)


def test_green_cluster_behind_a_closed_service_is_unavailable_but_not_degraded():
    observed = running(environment=Environment(service_closed=True))
    assert condition(observed, "Available").reason == "ServiceClosed"
    assert condition(observed, "Available").status == "False"
    assert condition(observed, "Degraded").status == "False"
