"""The Prometheus steps of the full demo: a snapshot of the running server, and a restore into a new one."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime
from typing import Any

from deploy.demo import on_demand
from deploy.demo.applications import Prometheus
from deploy.demo.waiting import Wait
from deploy.install.waiting import State

SNAPSHOT = "until-now"
COPY = "look-back"
S3_SECRET = "orders-s3"  # created by the etcd example
DESTINATION = {
    "bucket": "triad",
    "endpoint": "http://s3.kube-system.svc:7070",
    "region": "us-east-1",
    "pathStyle": True,
    "secretName": S3_SECRET,
}
SERIES = 'count(last_over_time({__name__=~".+"}[1h]))'


class PrometheusSteps:
    """Steps for the example Prometheus. Each returns the seconds that it took."""

    def __init__(self, prometheus: Prometheus, say: Callable[[str], None], settle: Wait) -> None:
        self.prometheus = prometheus
        self.copy = Prometheus(prometheus.cluster, prometheus.api_version, prometheus.kind, prometheus.namespace, COPY)
        self._say = say
        self._settle = settle

    def snapshot(self) -> dict[str, float]:
        """Take a snapshot on demand."""
        self._say(f"  PrometheusSnapshot {SNAPSHOT} of {self.prometheus.name}")
        spec = {"prometheusName": self.prometheus.name, "destination": DESTINATION}
        on_demand.create(self.prometheus, "PrometheusSnapshot", SNAPSHOT, spec)
        return self._settle(
            {"Prometheus": lambda: on_demand.succeeded(self.prometheus, "PrometheusSnapshot", SNAPSHOT)}
        )

    def restore(self) -> dict[str, float]:
        """Restore into a new Prometheus. It scrapes nothing, so all of its data comes from the snapshot."""
        self._settle({COPY: self._delete_previous_copy})
        self._say(f"  PrometheusRestore {COPY}: snapshot {SNAPSHOT} into a new Prometheus with that name")
        spec = self.prometheus.resource()["spec"]
        template = {field: spec[field] for field in ("version", "serviceAccountName", "storage", "resources")}
        restore = {"prometheusName": COPY, "source": {"snapshotName": SNAPSHOT}, "template": template}
        on_demand.create(self.prometheus, "PrometheusRestore", COPY, restore)
        done = lambda: on_demand.succeeded(self.prometheus, "PrometheusRestore", COPY)  # noqa: E731
        took = self._settle({"restored": done, COPY: self.copy.state})
        self._compare()
        return {f"Prometheus {COPY}": took[COPY]}

    def _delete_previous_copy(self) -> State:
        """Delete the copy of an earlier run and its PVCs, because a restore never overwrites data."""
        cluster = self.copy.cluster
        namespace = self.copy.namespace
        cluster.delete(self.copy.api_version, self.copy.kind, namespace, COPY)
        claims = [c["metadata"]["name"] for c in cluster.list_("v1", "PersistentVolumeClaim", namespace)]
        remaining = [name for name in claims if name.endswith(f"-{self.copy.first_pod}")]
        for name in remaining:
            cluster.delete("v1", "PersistentVolumeClaim", namespace, name)
        text = "deleting the previous copy" if remaining else "no previous copy"
        return State(not remaining and not self.copy.pods(), text)

    def _compare(self) -> None:
        """Raise AssertionError unless both servers have the same number of series at the time of the snapshot."""
        taken = self._snapshot_status()
        at = str(datetime.fromisoformat(taken["samplesUntil"]).timestamp())
        original, restored = (self._series(prometheus, at) for prometheus in (self.prometheus, self.copy))
        self._say(
            f"  series in the hour before the snapshot: {original} in {self.prometheus.name}, {restored} in {COPY}"
        )
        if not original or original != restored:
            raise AssertionError("The restored Prometheus does not have the series of the original")

    def _snapshot_status(self) -> Any:
        found = (
            self.prometheus.cluster.get(on_demand.API, "PrometheusSnapshot", self.prometheus.namespace, SNAPSHOT) or {}
        )
        (taken,) = found["status"]["snapshots"]
        return taken

    def _series(self, prometheus: Prometheus, at: str) -> int:
        query = {"query": SERIES, "time": at}
        answer = prometheus.ask(prometheus.first_pod, 9090, "/api/v1/query", query=query)
        return sum(int(sample["value"][1]) for sample in answer["data"]["result"])
