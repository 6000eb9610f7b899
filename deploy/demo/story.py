"""The full demo. Each part returns the seconds that its pieces took."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from deploy.demo.applications import Alertmanager, Application, Elasticsearch, Etcd, Prometheus
from deploy.demo.busy_day import BusyDay
from deploy.demo.hard_day import HardDay
from deploy.demo.look_back import LookBack
from deploy.demo.script import Part, Script
from deploy.demo.targets import Scraped
from deploy.install.cluster import manifests_of
from deploy.install.images import make_images
from deploy.install.kubeconfig import ROOT

EXAMPLES = tuple(
    ROOT / "deploy" / example
    for example in (
        "etcd/examples/2017.yaml",
        "elasticsearch/examples/2017.yaml",
        "prometheus/examples/prometheus.yaml",
        "prometheus/examples/alertmanager.yaml",
    )
)
MONITORS = sorted((ROOT / "deploy").glob("*/pod-monitor.yaml"))
ALERTS = sorted((ROOT / "deploy" / "monitoring").glob("*.yaml"))
KINDS = ("Cluster", "ElasticsearchCluster", "Prometheus", "Alertmanager")
WITNESS = ("demo/witness", "written before the resize")


@dataclass
class Story(Script):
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
        self.scraped = Scraped(self.prometheus, self.etcd, self.elasticsearch)
        self.hard_day = HardDay(self.cluster, self.say, self._settle)
        self.busy_day = BusyDay(self.elasticsearch, self.say, self._settle)
        self.look_back = LookBack(self.prometheus, self.say, self._settle)

    def parts(self) -> Iterator[Part]:
        """The steps in order."""
        yield Part("Their applications, from legacy and current manifests", "ready", self.create)
        yield Part("Prometheus scrapes the others, and its alerts arrive", "there", self.scrape)
        yield Part("A resize of each", "resized", self.resize)
        yield Part("Prometheus follows the resize", "", self.follow)
        etcd, elasticsearch = self.hard_day, self.busy_day
        yield Part("Another etcd, with snapshots to S3; a client writes to it", "ready", etcd.create)
        if not self.brief:
            yield Part(
                "Elasticsearch gets the snapshots of its example; a client indexes", "tried", elasticsearch.schedule
            )
        yield Part("etcd is upgraded by a minor", "upgraded", etcd.upgrade)
        yield Part("It is snapshotted", "snapshotted", etcd.snapshot)
        yield Part("All its pods and volumes are gone", "reported", etcd.burn)
        yield Part("It is restored", "restored", etcd.restore)
        yield Part("Prometheus is snapshotted while it runs", "snapshotted", self.look_back.snapshot)
        yield Part("Another one looks back on its data", "restored", self.look_back.restore)
        if not self.brief:
            yield Part("Elasticsearch's snapshots have arrived", "in S3", elasticsearch.arrivals)
            yield Part("It shrinks", "shrunk", elasticsearch.shrink)
            yield Part("It is upgraded to another major", "upgraded", elasticsearch.upgrade)
            yield Part("A second one is made of a snapshot", "restored", elasticsearch.copy)

    def create(self) -> dict[str, float]:
        """The examples, all at once."""
        make_images(self.cluster.kubeconfig, "default")
        for file in EXAMPLES:
            self.say(f"  kubectl apply -f {file.relative_to(ROOT)}")
            self.cluster.apply_file(file)
        return self._settle({a.title: a.state for a in self.applications})

    def scrape(self) -> dict[str, float]:
        """Prometheus sees the others, and the operators; its alerts reach Alertmanager.

        Monitors and alerts are a choice of whoever installs.
        """
        for file in (*MONITORS, *ALERTS):
            self.say(f"  kubectl apply -f {file.relative_to(ROOT)}")
            self.cluster.apply_file(file)
        return self.follow()

    def follow(self) -> dict[str, float]:
        """What Prometheus scrapes is what is there."""
        return self._settle(
            {
                "etcd": self.scraped.etcd_members,
                "Elasticsearch": self.scraped.elasticsearch_health,
                "operators": self.scraped.operators,
                "no target is down": self.scraped.nothing_down,
                "alerts": self.alertmanager.alerts,
            }
        )

    def resize(self) -> dict[str, float]:
        """One edit of each resource, all at once, and what was written before is still there."""
        self.etcd.put(*WITNESS)
        for application in self.applications:
            edit, words = application.larger(application.resource()["spec"])
            self.say(f"  {application.kind} {application.name}: {words}")
            application.edit(edit)
        took = self._settle({a.title: a.state for a in self.applications})
        if self.etcd.read(WITNESS[0]) != WITNESS[1]:
            raise AssertionError("etcd lost the key that was written before the resize")
        return took


def _resource(file: Path) -> dict[str, Any]:
    """The custom resource of an example file, which may bring a ServiceAccount and the like beside it."""
    return next(m for m in manifests_of(file) if m["kind"] in KINDS)
