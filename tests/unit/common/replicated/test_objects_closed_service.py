import pytest
from msgspec.structs import replace

from common.control.objects.closed_service import CLOSED_LABEL, ServiceState
from common.replicated.objects import supporting_objects
from common.replicated.observation import BOOTSTRAP
from tests.support.sample_application import CACHE
from tests.unit.common.replicated.test_analyze import cluster


def is_closed(**changes):
    client, members, _ = supporting_objects(CACHE, replace(cluster([None, None, None]), **changes))
    assert CLOSED_LABEL not in members["spec"]["selector"]
    return CLOSED_LABEL in client["spec"]["selector"]


@pytest.mark.parametrize("state", [{}, {BOOTSTRAP: "db-0"}], ids=["state deleted", "earlier release"])
def test_an_open_service_closes_only_before_the_statefulset_exists(state):
    assert not is_closed(state=state, _client_service=ServiceState.OPEN)
    assert is_closed(state=state, _client_service=ServiceState.OPEN, workload=None)


@pytest.mark.parametrize("service", [ServiceState.MISSING, ServiceState.CLOSED])
def test_the_service_opens_once_no_member_may_start_empty(service):
    assert is_closed(state={BOOTSTRAP: "db-0"}, _client_service=service)
    assert not is_closed(state={BOOTSTRAP: ""}, _client_service=service)
