"""The validation, objects and status of PrometheusSnapshot and PrometheusRestore, against a real API server."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest
from kubernetes import client as official

from tests.integration.prom.conftest import Process, Space
from tests.support.waiting import eventually

GROUP = "data.triad.dev"
PLACE = {"bucket": "backups", "endpoint": "http://s3:7070", "pathStyle": True, "secretName": "s3"}
STORAGE = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}
SERVER = {"replicas": 1, "storage": STORAGE}


class DataResources:
    """The data.triad.dev resources of one namespace."""

    def __init__(self, api: Any, space: Space) -> None:
        self.batch = official.BatchV1Api(api)
        self.space = space
        self._custom = official.CustomObjectsApi(api)

    def create(self, kind: str, name: str, **spec: Any) -> None:
        body = {"apiVersion": f"{GROUP}/v1", "kind": kind, "metadata": {"name": name}, "spec": spec}
        self._custom.create_namespaced_custom_object(GROUP, "v1", self.space.name, f"{kind.lower()}s", body)

    def status(self, kind: str, name: str) -> dict[str, Any]:
        found = self._custom.get_namespaced_custom_object(GROUP, "v1", self.space.name, f"{kind.lower()}s", name)
        return dict(found.get("status") or {})

    def jobs(self) -> list[str]:
        return sorted(j.metadata.name for j in self.batch.list_namespaced_job(self.space.name).items)

    def cron_jobs(self) -> list[str]:
        return sorted(c.metadata.name for c in self.batch.list_namespaced_cron_job(self.space.name).items)


@pytest.fixture
def resources(api: Any, space: Space, start: Callable[..., Process]) -> DataResources:
    start(space)
    return DataResources(api, space)


def test_snapshot_waits_with_a_reason_and_continues_once_it_is_fixed(resources: DataResources) -> None:
    space = resources.space
    space.create("Prometheus", "p", {**SERVER, "listenLocal": True})
    resources.create("PrometheusSnapshot", "one", prometheusName="p", destination=PLACE)
    # The operator may see the Prometheus after its snapshot, which is requeued every 30 seconds.
    eventually(
        lambda: "listenLocal" in resources.status("PrometheusSnapshot", "one").get("message", ""),
        lambda: resources.status("PrometheusSnapshot", "one"), 60,
    )  # fmt: skip
    eventually(
        lambda: any(e.startswith("Warning ListensLocally") for e in space.events("one")), lambda: space.events("one")
    )
    assert resources.jobs() == []
    space.core.create_namespaced_secret(space.name, {"metadata": {"name": "s3"}, "stringData": {"access-key": "a"}})
    space.edit("Prometheus", "p", {"spec": {"listenLocal": False}})
    waits = "Waiting for prometheus-p-0 to be ready"  # there is no node
    eventually(lambda: resources.status("PrometheusSnapshot", "one")["message"] == waits, seconds=60)


def test_api_server_accepts_the_objects_of_a_schedule_and_a_restore(resources: DataResources) -> None:
    space = resources.space
    space.core.create_namespaced_secret(space.name, {"metadata": {"name": "s3"}, "stringData": {"access-key": "a"}})
    space.create("Prometheus", "p", {**SERVER, "shards": 2})
    resources.create("PrometheusSnapshot", "nightly", prometheusName="p", destination=PLACE, schedule="@every 6h")
    eventually(
        lambda: resources.cron_jobs() == ["nightly-snapshot-shard-0", "nightly-snapshot-shard-1"],
        lambda: resources.status("PrometheusSnapshot", "nightly"), 60,
    )  # fmt: skip
    source = {"snapshotName": "nightly"}
    resources.create("PrometheusRestore", "r", prometheusName="q", source=source, template={**SERVER, "shards": 2})
    # The schedule also starts a search for earlier backups, whose Job has the name of the Prometheus.
    eventually(lambda: sum(not job.startswith("p-search-") for job in resources.jobs()) == 2, resources.jobs, 60)
    claims = {c.metadata.name for c in space.core.list_namespaced_persistent_volume_claim(space.name).items}
    assert {"prometheus-q-db-prometheus-q-0", "prometheus-q-db-prometheus-q-shard-1-0"} <= claims
    assert space.stateful_set("prometheus-q") is None, "it must not start before its data is restored"


@pytest.mark.parametrize(
    "wrong",
    [
        {"destination": {"bucket": "Capital"}},
        {"prometheusName": "$(x)\n"},
        {"prometheusName": None},
        {"retention": {"count": 0}},
    ],
)
def test_schema_rejects_invalid_specs(resources: DataResources, wrong: dict[str, Any]) -> None:
    with pytest.raises(official.ApiException) as refused:
        resources.create("PrometheusSnapshot", "one", **{"prometheusName": "p", "destination": PLACE, **wrong})
    assert refused.value.status == 422
