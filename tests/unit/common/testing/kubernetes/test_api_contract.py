"""The contract that tests/integration/kube/test_contract.py checks on a real control plane, on the in-memory one."""

import pytest

from common.testing.kubernetes import volumes
from common.testing.kubernetes.api import NAMESPACE
from common.testing.kubernetes.workloads import sync_workloads
from tests.support.kube.api_server import ApiServer
from tests.support.kube.contract.apply import Apply
from tests.support.kube.contract.deletion import Deletion
from tests.support.kube.contract.reads import Lists, Streams
from tests.support.kube.contract.session import WIDGET, Session
from tests.support.kube.contract.workloads import Volumes, Workloads
from tests.support.kube.contract.writes import Writes
from tests.support.kube.in_memory import client_of, new_api


def session(api, client):
    """The controllers are those of a control plane without nodes, and take one step in each pause."""
    provisioner = volumes.Volumes(api)

    async def run_controllers():
        version = api.version
        api.collect_garbage()
        sync_workloads(api)
        provisioner.sync()
        assert api.version != version, "The controllers are idle, so the awaited state will never come"

    return Session(client, NAMESPACE, run_controllers)


class TestInProcess(Writes, Apply, Deletion, Lists, Volumes, Workloads):
    @pytest.fixture
    def kube(self):
        api = new_api(NAMESPACE)
        return session(api, client_of(api))


class TestOverHttp(Writes, Apply, Deletion, Lists, Streams):
    @pytest.fixture
    async def kube(self):
        server = ApiServer(NAMESPACE)
        server.served.append(WIDGET)
        async with server.client() as client:
            yield session(server.storage, client)
