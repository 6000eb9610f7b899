"""The full demo. Each step returns the seconds that its components took."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from deploy.demo.applications import Alertmanager, Application, Elasticsearch, Etcd, Prometheus
from deploy.demo.elasticsearch_steps import ElasticsearchSteps
from deploy.demo.etcd_steps import EtcdSteps
from deploy.demo.prometheus_steps import PrometheusSteps
from deploy.demo.script import Demo, Step
from deploy.demo.targets import TargetChecks
from deploy.install.cluster import manifests_of
from deploy.install.images import make_images
from deploy.install.kubeconfig import ROOT
from deploy.install.monitoring import ALERTS, MONITORS

EXAMPLES = tuple(
    ROOT / "deploy" / example
    for example in (
        "etcd/examples/2017.yaml",
        "elasticsearch/examples/2017.yaml",
        "prometheus/examples/prometheus.yaml",
        "prometheus/examples/alertmanager.yaml",
    )
)
KINDS = ("Cluster", "ElasticsearchCluster", "Prometheus", "Alertmanager")
TEST_ENTRY = ("demo/witness", "written before the resize")


@dataclass
class FullDemo(Demo):
    """Legacy kinds, monitoring, upgrades under load, and recovery from the loss of all volumes."""

    brief: bool = False
    """Skip Elasticsearch's snapshots, scale-down and upgrade."""

    def __post_init__(self) -> None:
        etcd, elasticsearch, prometheus, alertmanager = (_resource(file) for file in EXAMPLES)
        self.etcd = Etcd.of(self.cluster, etcd)
        self.elasticsearch = Elasticsearch.of(self.cluster, elasticsearch)
        self.prometheus = Prometheus.of(self.cluster, prometheus)
        self.alertmanager = Alertmanager.of(self.cluster, alertmanager)
        self.applications: tuple[Application, ...] = (
            self.etcd, self.elasticsearch, self.prometheus, self.alertmanager,
        )  # fmt: skip
        self.targets = TargetChecks(self.prometheus, self.etcd, self.elasticsearch)
        self.etcd_steps = EtcdSteps(self.cluster, self.say, self._settle)
        self.elasticsearch_steps = ElasticsearchSteps(self.elasticsearch, self.say, self._settle)
        self.prometheus_steps = PrometheusSteps(self.prometheus, self.say, self._settle)

    def steps(self) -> Iterator[Step]:
        """Yield the steps in order."""
        yield Step("Create the applications from legacy and current manifests", "ready", self.create)
        yield Step("Prometheus: scrape the applications and send alerts", "monitored", self.scrape)
        yield Step("Scale up each application", "scaled up", self.scale_up)
        yield Step("Prometheus: discover the new pods", "", self.check_targets)
        etcd = self.etcd_steps
        elasticsearch = self.elasticsearch_steps
        yield Step("etcd: create a second cluster with continuous backup, and start a client", "ready", etcd.create)
        if not self.brief:
            yield Step(
                "Elasticsearch: schedule snapshots, and start a client", "scheduled", elasticsearch.enable_schedule
            )
        yield Step("etcd: upgrade to the next minor version", "upgraded", etcd.upgrade)
        yield Step("etcd: take a snapshot", "snapshotted", etcd.snapshot)
        yield Step("etcd: delete all pods and volumes", "loss reported", etcd.delete_all_data)
        yield Step("etcd: restore the continuous backup in place", "restored", etcd.restore)
        yield Step("etcd: delete all keys by accident, and recover the moment before", "recovered", etcd.undo_accident)
        yield Step("Prometheus: take a snapshot", "snapshotted", self.prometheus_steps.snapshot)
        yield Step("Prometheus: restore the snapshot into a copy", "restored", self.prometheus_steps.restore)
        if not self.brief:
            yield Step("Elasticsearch: wait for a scheduled snapshot", "in S3", elasticsearch.wait_for_snapshot)
            yield Step("Elasticsearch: scale down", "scaled down", elasticsearch.scale_down)
            yield Step("Elasticsearch: upgrade to the next major version", "upgraded", elasticsearch.upgrade)
            yield Step("Elasticsearch: restore a snapshot into a copy", "restored", elasticsearch.restore)

    def create(self) -> dict[str, float]:
        """Apply all examples and wait until they are ready."""
        make_images(self.cluster.kubeconfig, "default")
        for file in EXAMPLES:
            self.say(f"  kubectl apply -f {file.relative_to(ROOT)}")
            self.cluster.apply_file(file)
        return self._settle({a.title: a.state for a in self.applications})

    def scrape(self) -> dict[str, float]:
        """Apply the optional PodMonitors and alerts, and wait until they take effect."""
        for file in (*MONITORS, *ALERTS):
            self.say(f"  kubectl apply -f {file.relative_to(ROOT)}")
            self.cluster.apply_file(file)
        return self.check_targets()

    def check_targets(self) -> dict[str, float]:
        """Wait until Prometheus scrapes every current target and its alerts reach Alertmanager."""
        return self._settle(
            {
                "etcd": self.targets.etcd_members,
                "Elasticsearch": self.targets.elasticsearch_health,
                "operators": self.targets.operators,
                "targets down": self.targets.nothing_down,
                "alerts": self.alertmanager.alerts,
            }
        )

    def scale_up(self) -> dict[str, float]:
        """Scale all applications up at once, and verify that etcd keeps its data."""
        self.etcd.put(*TEST_ENTRY)
        for application in self.applications:
            edit, description = application.scale_up_patch(application.resource()["spec"])
            self.say(f"  {application.kind} {application.name}: {description}")
            application.edit(edit)
        took = self._settle({a.title: a.state for a in self.applications})
        if self.etcd.read(TEST_ENTRY[0]) != TEST_ENTRY[1]:
            raise AssertionError("etcd lost a key that was written before the scale-up")
        return took


def _resource(file: Path) -> dict[str, Any]:
    """Return the custom resource of an example file, which may also contain RBAC objects."""
    return next(m for m in manifests_of(file) if m["kind"] in KINDS)
