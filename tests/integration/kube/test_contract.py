"""The contract of the in-memory Kubernetes, on the real API server and controller manager."""

import asyncio

import pytest

from common.kube.resource import CRD, SERVICE_ACCOUNT
from common.testing.kubernetes.documents import condition_of
from tests.support.kube.contract.apply import Apply
from tests.support.kube.contract.deletion import Deletion
from tests.support.kube.contract.reads import Lists, Streams
from tests.support.kube.contract.session import WIDGET, Session
from tests.support.kube.contract.workloads import Volumes, Workloads
from tests.support.kube.contract.writes import Writes

WIDGET_DEFINITION = {
    "group": WIDGET.group,
    "scope": "Namespaced",
    "names": {"kind": WIDGET.kind, "plural": WIDGET.plural},
    "versions": [
        {
            "name": WIDGET.version,
            "served": True,
            "storage": True,
            "subresources": {"status": {}},
            "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}},
        }
    ],
}


@pytest.fixture
async def kube(client, namespace):
    session = Session(client, namespace, lambda: asyncio.sleep(0.05))
    await session.apply(CRD, WIDGET.qualified_name, spec=WIDGET_DEFINITION)
    await session.until(
        CRD, WIDGET.qualified_name, lambda found: condition_of(found, "Established").get("status") == "True"
    )
    await session.until(SERVICE_ACCOUNT, "default")  # no pod is admitted without it
    yield session
    await session.close()


class TestReal(Writes, Apply, Deletion, Lists, Streams, Volumes, Workloads):
    """Every test of the contract."""
