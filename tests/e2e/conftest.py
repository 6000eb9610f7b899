"""A cluster with the three operators on it, and a namespace of its own for each test.

The cluster is the one of KUBECONFIG, or a local one (`make cluster`). Nothing is ever skipped: what cannot be set up
fails. What a failed test leaves to be looked at is written to .out/. With OPERATORS=outside nothing is installed:
etcd's tests then run their operator from the working tree, one process for each namespace (see tests/outside.py).
"""

from __future__ import annotations

import os
import re
import shutil
import subprocess
from collections.abc import Callable, Generator, Iterator
from inspect import signature
from pathlib import Path

import pytest

from deploy.install.cluster import Cluster
from deploy.install.kubeconfig import kubeconfig as find_kubeconfig
from deploy.install.operators import Installation
from deploy.install.operators import operators as all_operators
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import Bucket
from tests.e2e.dump import dump
from tests.support import operator_process

NAMESPACE_GONE_WITHIN = 180  # seconds: pods end with their own grace period
KUBECTL_SECONDS = 120
TEST_SECONDS = 900  # the longest takes a third of it; a stuck one must not use a whole run's time up
FAILED = pytest.StashKey[bool]()

Kubectl = Callable[..., str]


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """What takes an operator away, measures, or fills the machine has the cluster for itself; the rest may share it.

    With SHORT=1 what takes minutes is left out, and said to be.
    """
    for item in items:
        item.add_marker(pytest.mark.timeout(TEST_SECONDS))
        shares = item.path.parent.name == "etcd" and item.path.stem != "test_figures"
        if not shares or (isinstance(item, pytest.Function) and "operator" in signature(item.function).parameters):
            item.add_marker("alone")
    if os.environ.get("SHORT"):
        long = [item for item in items if item.get_closest_marker("long")]
        config.hook.pytest_deselected(items=long)
        items[:] = [item for item in items if item not in long]


@pytest.fixture(scope="session")
def kubeconfig() -> str:
    """The path of the kubeconfig; the environment's KUBECONFIG from here on, for whatever a test starts."""
    path = find_kubeconfig()
    os.environ["KUBECONFIG"] = path
    return path


@pytest.fixture(scope="session")
def cluster(kubeconfig: str) -> Iterator[Cluster]:
    """The API server through the official client."""
    cluster = Cluster(kubeconfig)
    yield cluster
    cluster.close()


@pytest.fixture(scope="session")
def operators(cluster: Cluster) -> tuple[Installation, ...]:
    """The three operators, installed by their manifests and available."""
    if operator_process.asked_for():
        return ()
    installations = all_operators()
    for installation in installations:
        installation.apply(cluster)
    for installation in installations:
        installation.wait(cluster)
    return installations


@pytest.fixture(scope="session")
def kubectl(kubeconfig: str) -> Kubectl:
    """`kubectl(*arguments, stdin="")`: its standard output. Raises CalledProcessError where it fails."""
    own = Path(kubeconfig).parent / "bin" / "kubectl"  # the local cluster brings the one of its version
    program = str(own) if own.exists() else shutil.which("kubectl")
    assert program, "kubectl is not on the PATH"

    def run(*arguments: str, stdin: str = "") -> str:
        return subprocess.run(
            [program, f"--kubeconfig={kubeconfig}", *arguments],
            input=stdin, check=True, capture_output=True, text=True, timeout=KUBECTL_SECONDS,
        ).stdout  # fmt: skip

    return run


@pytest.fixture(scope="session")
def leaving(cluster: Cluster) -> Iterator[list[str]]:
    """Namespaces that were deleted. Kubernetes looks at each only every few seconds: all are waited for together."""
    names: list[str] = []
    yield names

    def gone() -> State:
        there = [found for name in names if (found := cluster.get("v1", "Namespace", None, name)) is not None]
        why = [c["message"] for one in there for c in one["status"].get("conditions", []) if c["status"] == "True"]
        return State(not there, "; ".join([*(one["metadata"]["name"] for one in there), *why]))

    eventually(gone, NAMESPACE_GONE_WITHIN, "the end of all namespaces")


@pytest.fixture
def namespace(
    cluster: Cluster, operators: tuple[Installation, ...], leaving: list[str], request: pytest.FixtureRequest
) -> Iterator[str]:
    """A namespace for one test, deleted with all in it afterwards; the next begins when its pods are gone."""
    name = f"e2e-{re.sub(r'[^a-z0-9]+', '-', request.node.name.lower())[:40].strip('-')}-{os.urandom(2).hex()}"
    cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
    yield name
    if request.node.stash.get(FAILED, False):
        dump(cluster, operators, (name,), request.node.nodeid)
    cluster.delete("v1", "Namespace", None, name)
    leaving.append(name)
    eventually(lambda: _empty(cluster, name), NAMESPACE_GONE_WITHIN, f"the end of all pods of {name}")


def _empty(cluster: Cluster, namespace: str) -> State:
    pods = [pod["metadata"]["name"] for pod in cluster.list_("v1", "Pod", namespace)]
    return State(not pods, f"{pods} are there")


@pytest.fixture
def bucket(cluster: Cluster, namespace: str) -> Iterator[Bucket]:
    """In the cluster's own S3 server, with the Secret for it in the namespace."""
    bucket = Bucket(cluster, namespace[:63].strip("-"))
    bucket.create()
    bucket.give_access(cluster, namespace)
    yield bucket
    bucket.remove()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(
    item: pytest.Item, call: pytest.CallInfo[None]
) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Remember a failure until the fixtures are taken down, so that the namespace is dumped before it goes."""
    report = yield
    if report.failed:
        item.stash[FAILED] = True
    return report
