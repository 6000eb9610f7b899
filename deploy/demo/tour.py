"""The basic life cycle of each application: create, scale, snapshot and restore, with its data verified.

The default demo and the installation and upgrade tests share these steps. A step raises AssertionError when it
times out or finds data missing.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any

from deploy.demo import on_demand
from deploy.demo.applications import Application, Elasticsearch, Etcd, Prometheus
from deploy.install.cluster import Cluster, manifests_of
from deploy.install.waiting import State, eventually
from deploy.local import packaged
from deploy.local.images.prebuilt import DEBIAN_ETCD_IMAGE
from deploy.local.images.programs import DEBIAN_PROMETHEUS

MANIFESTS = Path(__file__).parent / "manifests"
SNAPSHOT = "first"
RECORDS = 50
TIMEOUT_SECONDS = 600

Wait = Callable[[dict[str, Callable[[], State]]], object]


def wait_quietly(checks: dict[str, Callable[[], State]]) -> None:
    """Wait for each check in turn, without output."""
    for name, check in checks.items():
        eventually(check, TIMEOUT_SECONDS, name)


class Tour[A: Application](ABC):
    """One application in one namespace, and the copy that is restored from its snapshot."""

    application_type: type[A]
    images: tuple[str, ...]
    """The images that the local cluster has to build for it."""
    kind_prefix: str
    """The prefix of its snapshot and restore kinds."""
    name_field = "clusterName"
    template_fields: tuple[str, ...]
    """The spec fields that the copy shares with the original."""

    def __init__(self, cluster: Cluster, namespace: str, wait: Wait = wait_quietly) -> None:
        self.file = MANIFESTS / f"{self.application_type.label}.yaml"
        *self._dependencies, self._manifest = manifests_of(self.file)
        self.application = self.application_type.of(cluster, self._manifest, namespace)
        self.copy = replace(self.application, name=f"{self.application.name}-copy")
        self._wait = wait

    def create(self, **spec: Any) -> None:
        """Apply the manifest, with these additional spec fields, and wait until the application is ready."""
        for manifest in (*self._dependencies, self._manifest | {"spec": self._manifest["spec"] | spec}):
            self.application.cluster.apply(manifest, self.application.namespace)
        self._wait({self.application.name: self.application.state})

    @abstractmethod
    def write(self) -> None:
        """Store the data that `has_data` checks."""

    @abstractmethod
    def has_data(self, application: A) -> State:
        """Whether the application or its copy serves all data of `write`."""

    def verify(self, application: A) -> None:
        """Wait until the application or its copy is ready and serves the data."""
        self._wait({application.name: application.state})
        self._wait({"data": partial(self.has_data, application)})

    def scaled_manifest(self) -> dict[str, Any]:
        """Return the manifest with more members."""
        edit, _ = self.application.scale_up_patch(self._manifest["spec"])
        return self._manifest | {"spec": self._manifest["spec"] | edit}

    def copy_manifest(self) -> dict[str, Any]:
        """Return the manifest of the copy."""
        spec = {field: self._manifest["spec"][field] for field in self.template_fields}
        return self._manifest | {"metadata": {"name": self.copy.name}, "spec": spec}

    def snapshot(self, destination: Mapping[str, Any], name: str = SNAPSHOT) -> None:
        """Take a snapshot on demand."""
        self._run("Snapshot", name, {self.name_field: self.application.name, "destination": destination})

    def restore(self, snapshot: str = SNAPSHOT) -> None:
        """Restore a snapshot into the copy."""
        template = self.copy_manifest()["spec"]
        spec = {self.name_field: self.copy.name, "source": {"snapshotName": snapshot}, "template": template}
        self._run("Restore", self.copy.name, spec)
        self.verify(self.copy)

    def _run(self, operation: str, name: str, spec: dict[str, Any]) -> None:
        kind = self.kind_prefix + operation
        on_demand.create(self.application, kind, name, spec)
        self._wait({kind: partial(on_demand.succeeded, self.application, kind, name)})


class EtcdTour(Tour[Etcd]):
    """Its data is a range of keys."""

    application_type = Etcd
    images: tuple[str, ...] = ("etcd-3.6.16",)
    kind_prefix = "Etcd"
    template_fields = ("size", "version", "storage", "resources")
    _keys = frozenset(f"tour/{number}" for number in range(RECORDS))

    def use_prebuilt_image(self) -> str:
        """Select the version that the local cluster need not compile, and return it."""
        self.images = (DEBIAN_ETCD_IMAGE,)
        self._manifest["spec"]["version"] = packaged.ETCD.version
        return packaged.ETCD.version

    def write(self) -> None:
        """Put the keys."""
        for key in self._keys:
            self.application.put(key, key)

    def has_data(self, application: Etcd) -> State:
        """Compare the keys."""
        found = application.keys("tour/")
        return State(found == self._keys, f"{len(found)} of {RECORDS} keys in {application.name}")


class ElasticsearchTour(Tour[Elasticsearch]):
    """Its data is one index."""

    application_type = Elasticsearch
    images = ("elasticsearch-8.19.0",)
    kind_prefix = "Elasticsearch"
    template_fields = ("version", "nodeSets")

    def write(self) -> None:
        """Index the documents. A new JVM can exceed the request timeout, so the requests are repeatable."""
        self._wait({"data": self._index})

    def _index(self) -> State:
        for number in range(RECORDS):
            self.application.call("PUT", f"/tour/_doc/{number}", {"number": number})
        # A fixed replica count would leave a single node yellow.
        self.application.call("PUT", "/tour/_settings", {"auto_expand_replicas": "0-1"})
        return self.has_data(self.application)

    def has_data(self, application: Elasticsearch) -> State:
        """Count the documents."""
        found = application.count("tour")
        return State(found == RECORDS, f"{found} of {RECORDS} documents in {application.name}")


class PrometheusTour(Tour[Prometheus]):
    """Its data is the first samples that it scrapes. The copy scrapes nothing."""

    application_type = Prometheus
    images: tuple[str, ...] = ("prometheus", "config-reloader")
    kind_prefix = "Prometheus"
    name_field = "prometheusName"
    template_fields = ("version", "storage", "resources")
    _recorded: frozenset[tuple[str, float]] = frozenset()

    def use_prebuilt_image(self) -> str:
        """Select the version that the local cluster need not compile, and return it."""
        self.images = (f"prometheus-{DEBIAN_PROMETHEUS}", "config-reloader")
        self._manifest["spec"]["version"] = f"v{DEBIAN_PROMETHEUS}"
        return f"v{DEBIAN_PROMETHEUS}"

    def write(self) -> None:
        """Wait for successful scrapes, and record their times."""
        self._wait({"data": self._record})

    def _record(self) -> State:
        self._recorded = _successful_scrapes(self.application)
        return State(len(self._recorded) >= 3, f"{len(self._recorded)} scrapes")

    def has_data(self, application: Prometheus) -> State:
        """Find the recorded scrapes."""
        found = self._recorded & _successful_scrapes(application)
        text = f"{len(found)} of {len(self._recorded)} scrapes in {application.name}"
        return State(bool(found) and found == self._recorded, text)


def _successful_scrapes(prometheus: Prometheus) -> frozenset[tuple[str, float]]:
    """Return the target and time of each successful scrape by the replica that snapshots are taken of."""
    series = prometheus.query("up[6h]", prometheus.first_pod)
    return frozenset((one["metric"]["instance"], at) for one in series for at, up in one["values"] if up == "1")


def tours(cluster: Cluster, namespace: str, wait: Wait = wait_quietly) -> tuple[Tour[Any], ...]:
    """Return a tour of each application."""
    return (
        EtcdTour(cluster, namespace, wait),
        ElasticsearchTour(cluster, namespace, wait),
        PrometheusTour(cluster, namespace, wait),
    )
