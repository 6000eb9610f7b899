"""Fixtures for API server access and for the node that runs all test pods."""

from __future__ import annotations

import uuid
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from common.kube.client import Client
from common.kube.config import ClientConfig, load_client_config
from common.resources.crd import build_crds
from common.resources.register import register
from deploy.local.builds import BUILDS, build_all
from es_operator.operator import OPERATOR as ELASTICSEARCH
from etcd_operator.operator import OPERATOR as ETCD
from tests.integration.faults.etcd_harness import VERSIONS, EtcdHarness
from tests.integration.faults.scenarios import HarnessFactory
from tests.support.kubelet.node import Node
from tests.support.servers import S3


@pytest.fixture(scope="session")
def access(kubeconfig: str) -> ClientConfig:
    return load_client_config(kubeconfig)


@pytest.fixture
async def node(access: ClientConfig) -> AsyncIterator[str]:
    """The node's name. The CRDs are installed first, so that their registration is not part of any comparison."""
    async with Client(access) as client:
        for operator in (ETCD, ELASTICSEARCH):
            await register(client, build_crds((*operator.kinds, *operator.dependents)), operator.name)
    async with Node(access, f"faults-{uuid.uuid4().hex[:8]}") as node:
        yield node.name


@pytest.fixture(scope="session")
def members() -> None:
    """Build the programs that the fake kubelet runs, before any timeout starts."""
    build_all(BUILDS[f"etcd-{version}"] for version in VERSIONS)


@pytest.fixture
def made(access: ClientConfig, node: str, members: None, tmp_path: Path) -> HarnessFactory:
    return lambda: EtcdHarness(access, node, tmp_path)


@pytest.fixture
async def s3(tmp_path: Path) -> AsyncIterator[S3]:
    s3 = S3(tmp_path)
    s3.start()
    yield s3
    s3.stop()
