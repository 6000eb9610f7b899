"""Fixtures for a local cluster with three workers. `make nodes-test` starts one and runs these tests."""

from __future__ import annotations

import os
from collections.abc import Iterator

import pytest

from deploy.install.cluster import Cluster
from deploy.install.operators import operators as all_operators
from deploy.install.waiting import State, eventually
from deploy.local import settings
from tests.e2e.conftest import FAILED, NAMESPACE_DELETION_SECONDS
from tests.e2e.dump import dump
from tests.e2e.nodes.workers import Workers

# `make e2e` runs the parent folder on a one-node cluster.
collect_ignore_glob = [] if os.environ.get("NODES") else ["test_*.py"]


@pytest.fixture(scope="module")
def workers(kubeconfig: str, cluster: Cluster) -> Workers:
    """Three workers at the start of each file. A file's last test may remove one."""
    instance = settings.instance_of(kubeconfig)
    assert instance and instance.multi_node, "These tests need a local multi-node cluster; run `make nodes-test`"
    workers = Workers(instance, cluster)
    workers.replace_removed()
    return workers


@pytest.fixture(scope="module")
def namespace(cluster: Cluster, workers: Workers) -> Iterator[str]:
    """One namespace for all tests of a file, which share a deployment of their application."""
    name = f"nodes-{os.urandom(2).hex()}"
    cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
    yield name
    cluster.delete("v1", "Namespace", None, name)
    eventually(lambda: State(not cluster.list_("v1", "Pod", name), f"{name} has pods"), NAMESPACE_DELETION_SECONDS)


@pytest.fixture(autouse=True)
def repair_after_failure(
    cluster: Cluster, workers: Workers, namespace: str, request: pytest.FixtureRequest
) -> Iterator[None]:
    yield
    if request.node.stash.get(FAILED, False):
        dump(cluster, all_operators(), (namespace,), request.node.nodeid)
        workers.repair()
