"""The API server's access, and a node for the pods of all tests."""

from __future__ import annotations

import uuid
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from common.kube.client import Client
from common.kube.config import Access, access_from
from common.resources.crd import crds_of
from common.resources.register import register
from deploy.local.builds import BUILDS, build_all
from es_operator.operator import OPERATOR as ELASTICSEARCH
from etcd_operator.operator import OPERATOR as ETCD
from tests.integration.faults.etcds import VERSIONS, EtcdStage
from tests.integration.faults.plays import Made
from tests.support.kubelet.node import Node
from tests.support.servers import S3


@pytest.fixture(scope="session")
def access(kubeconfig: str) -> Access:
    return access_from(kubeconfig)


@pytest.fixture
async def node(access: Access) -> AsyncIterator[str]:
    """Its name. The types are there too: a start that registers them is no part of what is compared."""
    async with Client(access) as client:
        for operator in (ETCD, ELASTICSEARCH):
            await register(client, crds_of((*operator.kinds, *operator.dependents)), operator.name)
    async with Node(access, f"faults-{uuid.uuid4().hex[:8]}") as node:
        yield node.name


@pytest.fixture(scope="session")
def members() -> None:
    """What the played kubelet starts is built before anything waits for it."""
    build_all(BUILDS[f"etcd-{version}"] for version in VERSIONS)


@pytest.fixture
def made(access: Access, node: str, members: None, tmp_path: Path) -> Made:
    return lambda: EtcdStage(access, node, tmp_path)


@pytest.fixture
async def s3(tmp_path: Path) -> AsyncIterator[S3]:
    s3 = S3(tmp_path)
    s3.start()
    yield s3
    s3.stop()
