"""Fixtures for a cluster with the three operators, and a separate namespace for each test.

The cluster is that of KUBECONFIG, or the local one, which is started in the production profile unless PROFILE=plain is
set. A failed setup fails the test and never skips it. Diagnostics of failed tests are written to .out/.

With OPERATORS=outside nothing is installed. The etcd tests then run their operator from the working tree, one process
per namespace (see tests/support/operator_process.py).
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
from deploy.local import settings
from tests.e2e.bucket import Bucket
from tests.e2e.dump import dump
from tests.support import operator_process
from tests.support.cli.installed import scripts  # noqa: F401 - a fixture

pytest.register_assert_rewrite("tests.e2e.rehearsal.harness")

NAMESPACE_DELETION_SECONDS = 180  # includes the pods' grace periods
KUBECTL_SECONDS = 120
TEST_SECONDS = 900  # three times the longest test; a stuck test must not use up the whole run
FAILED = pytest.StashKey[bool]()

Kubectl = Callable[..., str]


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Give exclusive use of the cluster to tests that stop an operator, measure, or need the whole machine.

    With SHORT=1, tests that take minutes are reported as deselected.
    """
    for item in items:
        if item.get_closest_marker("timeout") is None:
            item.add_marker(pytest.mark.timeout(TEST_SECONDS))
        is_etcd = item.path.parent.name == "etcd" and item.path.stem != "test_under_load"
        shares = is_etcd or item.path.stem == "test_two_losses"
        if not shares or (isinstance(item, pytest.Function) and "operator" in signature(item.function).parameters):
            item.add_marker("alone")
    if os.environ.get("SHORT"):
        long = [item for item in items if item.get_closest_marker("long")]
        config.hook.pytest_deselected(items=long)
        items[:] = [item for item in items if item not in long]


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Say what the tests ran on, because a cluster that was already running keeps its profile."""
    given = settings.given_kubeconfig()
    if instance := settings.instance_of(given) if given else settings.find(settings.instance_name()):
        terminalreporter.line(f"Cluster {instance.name}: Kubernetes {instance.kubernetes}, {instance.profile} profile")


@pytest.fixture(scope="session")
def kubeconfig() -> str:
    """The path of the kubeconfig, also exported as KUBECONFIG for subprocesses."""
    if settings.find(settings.instance_name()) is None:
        os.environ.setdefault("PROFILE", "production")
    path = find_kubeconfig()
    os.environ["KUBECONFIG"] = path
    return path


@pytest.fixture(scope="session")
def cluster(kubeconfig: str) -> Iterator[Cluster]:
    """The API server, accessed through the official client."""
    cluster = Cluster(kubeconfig)
    yield cluster
    cluster.close()


@pytest.fixture(scope="session")
def operators(cluster: Cluster) -> tuple[Installation, ...]:
    """The three operators, installed from their manifests and available."""
    if operator_process.outside_requested():
        return ()
    installations = all_operators()
    for installation in installations:
        installation.apply(cluster)
    for installation in installations:
        installation.wait(cluster)
    return installations


@pytest.fixture(scope="session")
def kubectl(kubeconfig: str) -> Kubectl:
    """`kubectl(*arguments, stdin="")` returns the standard output, or raises CalledProcessError."""
    own = Path(kubeconfig).parent / "bin" / "kubectl"  # the local cluster provides a matching kubectl
    program = str(own) if own.exists() else shutil.which("kubectl")
    assert program, "kubectl is not on the PATH"

    def run(*arguments: str, stdin: str = "") -> str:
        try:
            return subprocess.run(
                [program, f"--kubeconfig={kubeconfig}", *arguments],
                input=stdin, check=True, capture_output=True, text=True, timeout=KUBECTL_SECONDS,
            ).stdout  # fmt: skip
        except subprocess.CalledProcessError as error:
            error.add_note(error.stderr)
            raise

    return run


@pytest.fixture(scope="session")
def leaving(cluster: Cluster) -> Iterator[list[str]]:
    """The deleted namespaces. Deletion takes several seconds, so they are all awaited at the end."""
    names: list[str] = []
    yield names

    def gone() -> State:
        there = [found for name in names if (found := cluster.get("v1", "Namespace", None, name)) is not None]
        why = [c["message"] for one in there for c in one["status"].get("conditions", []) if c["status"] == "True"]
        return State(not there, "; ".join([*(one["metadata"]["name"] for one in there), *why]))

    eventually(gone, NAMESPACE_DELETION_SECONDS, "the deletion of all namespaces")


@pytest.fixture
def namespace(
    cluster: Cluster, operators: tuple[Installation, ...], leaving: list[str], request: pytest.FixtureRequest
) -> Iterator[str]:
    """A namespace for one test. It is deleted afterwards, and the next test starts when its pods are gone."""
    name = f"e2e-{re.sub(r'[^a-z0-9]+', '-', request.node.name.lower())[:40].strip('-')}-{os.urandom(2).hex()}"
    cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
    yield name
    if request.node.stash.get(FAILED, False):
        dump(cluster, operators, (name,), request.node.nodeid)
    cluster.delete("v1", "Namespace", None, name)
    leaving.append(name)
    eventually(lambda: _empty(cluster, name), NAMESPACE_DELETION_SECONDS, f"the deletion of all pods in {name}")


def _empty(cluster: Cluster, namespace: str) -> State:
    pods = [pod["metadata"]["name"] for pod in cluster.list_("v1", "Pod", namespace)]
    return State(not pods, f"{pods} remain")


@pytest.fixture
def bucket(cluster: Cluster, namespace: str) -> Iterator[Bucket]:
    """A bucket in the cluster's S3 server, with its credentials Secret in the test's namespace."""
    bucket = Bucket(cluster, namespace[:63].strip("-"))
    bucket.create()
    bucket.give_access(cluster, namespace)
    yield bucket
    bucket.remove()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(
    item: pytest.Item, call: pytest.CallInfo[None]
) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Record a failure for the fixture teardown, so that the namespace is dumped before it is deleted."""
    report = yield
    if report.failed:
        item.stash[FAILED] = True
    return report
