"""Prometheus' data goes to S3 while it runs, and another Prometheus looks back on it."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime
from typing import Any

from deploy.demo import once
from deploy.demo.applications import Prometheus
from deploy.demo.hard_day import Settle
from deploy.install.waiting import State

SNAPSHOT, COPY = "until-now", "look-back"
KEYS = "orders-s3"  # of the etcd example
DESTINATION = {
    "bucket": "triad",
    "endpoint": "http://s3.kube-system.svc:7070",
    "region": "us-east-1",
    "pathStyle": True,
    "secretName": KEYS,
}
SERIES = 'count(last_over_time({__name__=~".+"}[1h]))'


class LookBack:
    """Two parts, each of which returns the seconds that it took."""

    def __init__(self, prometheus: Prometheus, say: Callable[[str], None], settle: Settle) -> None:
        self.prometheus = prometheus
        self.copy = Prometheus(
            prometheus.cluster, prometheus.api_version, prometheus.kind, prometheus.namespace, COPY
        )  # fmt: skip
        self._say = say
        self._settle = settle

    def snapshot(self) -> dict[str, float]:
        """All that it has until now."""
        self._say(f"  PrometheusSnapshot {SNAPSHOT} of {self.prometheus.name}")
        wish = {"prometheusName": self.prometheus.name, "destination": DESTINATION}
        once.ask(self.prometheus, "PrometheusSnapshot", SNAPSHOT, wish)
        return self._settle({"Prometheus": lambda: once.done(self.prometheus, "PrometheusSnapshot", SNAPSHOT)})

    def restore(self) -> dict[str, float]:
        """Into a new one, which scrapes nothing: all that it knows is from the snapshot."""
        self._settle({COPY: self._is_gone})
        self._say(f"  PrometheusRestore {COPY}: snapshot {SNAPSHOT} into a Prometheus of that name, which it makes")
        spec = self.prometheus.resource()["spec"]
        template = {word: spec[word] for word in ("version", "serviceAccountName", "storage", "resources")}
        wish = {"prometheusName": COPY, "source": {"snapshotName": SNAPSHOT}, "template": template}
        once.ask(self.prometheus, "PrometheusRestore", COPY, wish)
        done = lambda: once.done(self.prometheus, "PrometheusRestore", COPY)  # noqa: E731
        took = self._settle({"restored": done, COPY: self.copy.state})
        self._compare()
        return {f"Prometheus {COPY}": took[COPY]}

    def _is_gone(self) -> State:
        """One from an earlier demo makes room: a restore never touches data that is there."""
        cluster, namespace = self.copy.cluster, self.copy.namespace
        cluster.delete(self.copy.api_version, self.copy.kind, namespace, COPY)
        claims = [c["metadata"]["name"] for c in cluster.list_("v1", "PersistentVolumeClaim", namespace)]
        left = [name for name in claims if name.endswith(f"-{self.copy.first_pod}")]
        for name in left:
            cluster.delete("v1", "PersistentVolumeClaim", namespace, name)
        return State(not left and not self.copy.pods(), "makes room" if left else "nothing in the way")

    def _compare(self) -> None:
        """Raises AssertionError where the two do not answer alike about the time until the snapshot."""
        taken = self._taken()
        at = str(datetime.fromisoformat(taken["samplesUntil"]).timestamp())
        here, there = (self._series(prometheus, at) for prometheus in (self.prometheus, self.copy))
        self._say(f"  series in the hour before the snapshot: {here} in {self.prometheus.name}, {there} in {COPY}")
        if not here or here != there:
            raise AssertionError("the copy does not know what the first one knew")

    def _taken(self) -> Any:
        found = self.prometheus.cluster.get(once.API, "PrometheusSnapshot", self.prometheus.namespace, SNAPSHOT) or {}
        (taken,) = found["status"]["snapshots"]
        return taken

    def _series(self, prometheus: Prometheus, at: str) -> int:
        query = {"query": SERIES, "time": at}
        answer = prometheus.ask(prometheus.first_pod, 9090, "/api/v1/query", query=query)
        return sum(int(sample["value"][1]) for sample in answer["data"]["result"])
