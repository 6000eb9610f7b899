"""The full demo, and the guarantees that involve all three operators.

The tests share one cluster and depend on their order: the demo creates everything, and the last cluster test deletes
the operators and then the applications.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from common.helm.keep import PRUNE_PROTECTION
from deploy.demo.applications import Application
from deploy.demo.full import EXAMPLES, FullDemo
from deploy.install.cluster import Cluster, manifests_of, pod_is_ready
from deploy.install.kubeconfig import ROOT
from deploy.install.operators import Installation
from deploy.install.waiting import State, eventually
from tests.e2e.conftest import Kubectl
from tests.e2e.dump import dump
from tests.support.dashboards import panels
from tests.support.writes import IGNORED_RESOURCES, write_requests

READY_TIMEOUT_SECONDS = 600
IDLE_SECONDS = 60
IDLE_TRIES = 5
ACTIVITY_RESOURCES = frozenset({"pods", "endpoints", "endpointslices", "jobs"})
"""A write to one of these means that the cluster was not idle: a probe failed, a pod started or a Job ran."""
QUIET_TIMEOUT_SECONDS = 240  # for the status updates and events of earlier changes to be written
DEMO_SECONDS = 800 if os.environ.get("SHORT") else 1700
OPERATOR_DOWNTIME_SECONDS = 30  # longer than any probe period
PLATFORM = ("kubernetes.io/", "k8s.io")


@pytest.fixture(scope="module")
def demo(cluster: Cluster, operators: tuple[Installation, ...], request: pytest.FixtureRequest) -> Iterator[FullDemo]:
    """The full demo, with its examples applied and ready."""
    from rich.console import Console

    demo = FullDemo(cluster, Console(file=sys.stderr), READY_TIMEOUT_SECONDS)
    for file in EXAMPLES:
        cluster.apply_file(file)
    _wait_until_ready(demo.applications)
    failed_before = request.session.testsfailed
    yield demo
    if request.session.testsfailed > failed_before:
        dump(cluster, operators, ("default",), "tests/e2e/test_all_three.py")


def _wait_until_ready(applications: tuple[Application, ...]) -> None:
    for application in applications:
        eventually(application.state, READY_TIMEOUT_SECONDS, f"{application.kind} {application.name} to be ready")


@pytest.mark.timeout(DEMO_SECONDS + 60)
def test_full_demo_succeeds_and_prints_a_summary(kubeconfig: str, operators: tuple[Installation, ...]) -> None:
    """SHORT=1 skips the slow Elasticsearch steps."""
    result = subprocess.run(
        [sys.executable, "-m", "deploy.demo", "--brief" if os.environ.get("SHORT") else "--full"],
        cwd=ROOT, env={**os.environ, "KUBECONFIG": kubeconfig}, capture_output=True, text=True, timeout=DEMO_SECONDS,
    )  # fmt: skip
    Path(".out").mkdir(exist_ok=True)
    Path(".out/demo.txt").write_text(result.stdout + result.stderr)
    assert result.returncode == 0, result.stdout[-4000:] + result.stderr[-2000:]
    summary = result.stdout.partition("Summary")[2]
    assert all(name in summary for name in ("etcd", "Elasticsearch", "Prometheus"))


def test_dashboard_panels_have_data(demo: FullDemo) -> None:
    """The demo set up scraping. Panels that need a failure or a long uptime may be empty."""
    may_be_empty = {
        "Blocked clusters",
        "Age of the last successful snapshot",
        "gRPC request rate",
        "TSDB block size",
        "Notification rate",
    }

    def panels_have_data() -> State:
        without_exporter = (panel for panel in panels() if panel.dashboard != "elasticsearch-nodes")
        required = [panel for panel in without_exporter if panel.title not in may_be_empty]
        without_data = [str(p) for p in required if not any(demo.prometheus.query(query) for query in p.queries)]
        return State(not without_data, f"empty: {', '.join(without_data)}")

    eventually(panels_have_data, 60, "a series in every panel")


def test_printer_columns_show_status(demo: FullDemo, kubectl: Kubectl) -> None:
    for resources in (
        "etcdclusters,elasticsearchclusters,prometheuses",
        "clusters.etcd.coreos.com,elasticsearchclusters.enterprises.upmc.com",
    ):
        for heading in (line for line in kubectl("get", resources, "-A").splitlines() if line.startswith("NAMESPACE")):
            assert heading.split()[-1] == "AGE"
            assert len(heading.split()) >= 5, f"expected status columns besides name and age: {heading}"
    for application in demo.applications:
        line = kubectl("-n", application.namespace, "get", application.typed_name, "--no-headers")
        assert any(word.partition("/")[0].isdigit() for word in line.split()), f"members, nodes or replicas: {line}"


def test_each_application_has_events(demo: FullDemo, kubectl: Kubectl) -> None:
    for application in demo.applications:
        described = kubectl("-n", application.namespace, "describe", application.typed_name)
        events = described.partition("Events:")[2]
        assert "<none>" not in events, described[-2000:]
        assert len(events.strip().splitlines()) > 2, described[-2000:]


def test_no_object_has_a_finalizer(demo: FullDemo, cluster: Cluster) -> None:
    """A finalizer would block the deletion of an object while its operator is down."""
    finalizers: list[str] = []
    checked = 0
    for api_version, kind in _listable_kinds(cluster):
        for found in cluster.list_(api_version, kind):
            checked += 1
            metadata = found["metadata"]
            finalizers += [
                f"{kind} {metadata.get('namespace', '')}/{metadata['name']}: {finalizer}"
                for finalizer in metadata.get("finalizers", [])
                if not any(mark in finalizer for mark in PLATFORM)
            ]
    assert checked > 50
    assert finalizers == []


def _listable_kinds(cluster: Cluster) -> Iterator[tuple[str, str]]:
    """Yield every kind that can be listed, in the preferred version of its group."""
    groups = json.loads(cluster.request("GET", "/apis"))["groups"]
    for api_version in ("v1", *(g["preferredVersion"]["groupVersion"] for g in groups)):
        root = f"/apis/{api_version}" if "/" in api_version else f"/api/{api_version}"
        for resource in json.loads(cluster.request("GET", root))["resources"]:
            if "list" in resource["verbs"] and "/" not in resource["name"] and resource["kind"] != "ComponentStatus":
                yield api_version, resource["kind"]


def test_idle_operators_write_nothing(demo: FullDemo, cluster: Cluster) -> None:
    """With all examples applied, the API server counts no write in 60 idle seconds, apart from Leases."""
    files = sorted((ROOT / "deploy").glob("*/examples/*.yaml"))
    everything = [_scaled_down(manifest) for file in files for manifest in manifests_of(file)]
    for manifest in everything:
        cluster.apply(manifest)
    try:
        eventually(lambda: _quiet(cluster), QUIET_TIMEOUT_SECONDS, "15 s without a write")
        during = _written_while_idle(cluster)
    finally:
        in_demo = {(m["kind"], m["metadata"]["name"]) for file in EXAMPLES for m in manifests_of(file)}
        for manifest in everything:
            if (manifest["kind"], manifest["metadata"]["name"]) not in in_demo:
                cluster.delete_manifest(manifest)
    assert during == {}


def _scaled_down(manifest: dict[str, Any]) -> dict[str, Any]:
    """Reduce each node set to one node. With six more JVMs, a machine with two cores never becomes idle."""
    for node_set in manifest.get("spec", {}).get("nodeSets", []):
        node_set["count"] = 1
    return manifest


def _written_while_idle(cluster: Cluster) -> dict[tuple[str, str], int]:
    """Count the writes in a minute in which no probe failed and no scheduled Job ran.

    A minute with such activity is retried. If an operator causes the activity, no minute is idle and the test fails.
    """
    for _ in range(IDLE_TRIES):
        before = write_requests(cluster)
        events = _operator_events(cluster)
        time.sleep(IDLE_SECONDS)
        during = write_requests(cluster) - before
        if _operator_events(cluster) == events:
            during = Counter({what: count for what, count in during.items() if what[1] != "events"})
        if not any(resource in ACTIVITY_RESOURCES for _, resource in during):
            return dict(during)
    raise AssertionError(f"no idle minute in {IDLE_TRIES}; in the last one: {dict(during)}")


def _operator_events(cluster: Cluster) -> dict[str, str]:
    """Return the versions of the operators' events, ignoring others such as the kubelet's about slow probes."""
    events = cluster.list_("v1", "Event", None)
    ours = (e["metadata"] for e in events if (e.get("reportingComponent") or "").endswith("-operator"))
    return {metadata["uid"]: metadata["resourceVersion"] for metadata in ours}


def _quiet(cluster: Cluster) -> State:
    before = write_requests(cluster)
    time.sleep(15)
    written = write_requests(cluster) - before
    return State(not written, f"{dict(written)} in 15 s")


def test_applications_run_and_can_be_deleted_without_operators(
    demo: FullDemo, cluster: Cluster, operators: tuple[Installation, ...]
) -> None:
    """Delete the operators and then the applications. Only retained volumes and their credentials remain."""
    _wait_until_ready(demo.applications)
    before = {a.title: _pod_identities(a) for a in demo.applications}
    try:
        for installation in operators:
            assert installation.delete_deployment(cluster)
        for installation in operators:
            eventually(
                lambda i=installation: State(not i.pods(cluster), f"{len(i.pods(cluster))} pods"),
                120, f"the deletion of {installation.deployment}",
            )  # fmt: skip
        time.sleep(OPERATOR_DOWNTIME_SECONDS)
        assert {a.title: _pod_identities(a) for a in demo.applications} == before
        demo.etcd.put("promise/five", "kept")
        assert demo.etcd.read("promise/five") == "kept"
        for application in demo.applications:
            assert application.state().ready, application.state().text
            patch = {"metadata": {"annotations": {"example.org/edited": "without the operator"}}}
            cluster.patch(application.api_version, application.kind, application.namespace, application.name, patch)
            assert cluster.delete(
                application.api_version, application.kind, application.namespace, application.name
            )  # fmt: skip
        for application in demo.applications:
            eventually(
                lambda a=application: State(not _remaining_objects(a), ", ".join(_remaining_objects(a))),
                300, f"the deletion of {application.title}",
            )  # fmt: skip
    finally:
        for installation in operators:
            installation.apply(cluster)
        for installation in operators:
            installation.wait(cluster)


def _pod_identities(application: Application) -> dict[str, Any]:
    """Return pod UIDs and restart counts, which change on any restart."""
    return {
        pod["metadata"]["uid"]: [
            (c["name"], c["restartCount"]) for c in pod["status"].get("containerStatuses", []) if pod_is_ready(pod)
        ]
        for pod in application.pods()
    }


def _remaining_objects(application: Application) -> list[str]:
    """Owned objects that are still there. PVCs, and the credentials of their data, follow the retention policy."""
    selector = f"app.kubernetes.io/instance={application.name},app.kubernetes.io/name={application.label}"
    return [
        f"{kind} {found['metadata']['name']}"
        for api_version, kind in (
            ("v1", "Pod"),
            ("v1", "Service"),
            ("v1", "ConfigMap"),
            ("v1", "Secret"),
            ("apps/v1", "StatefulSet"),
            ("apps/v1", "Deployment"),
            ("policy/v1", "PodDisruptionBudget"),
        )
        for found in application.cluster.list_(api_version, kind, application.namespace, selector)
        if not _is_retained_credential(kind, found["metadata"])
    ]


def _is_retained_credential(kind, metadata):
    protected = PRUNE_PROTECTION.items() <= metadata.get("annotations", {}).items()
    return kind == "Secret" and protected and not metadata.get("ownerReferences")


def test_write_count_excludes_no_resource_that_operators_write() -> None:
    """The write count ignores only resources that Kubernetes itself writes."""
    assert IGNORED_RESOURCES.isdisjoint({"statefulsets", "services", "configmaps", "secrets", "events", "pods"})
