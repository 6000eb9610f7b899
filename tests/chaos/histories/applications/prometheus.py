"""Prometheus in a history. Each pod has its own data and its own client, and a restore creates another Prometheus."""

from __future__ import annotations

import json
import ssl
import threading
import time
from collections.abc import Callable, Iterator
from functools import cache, partial
from typing import Any

import aiohttp

from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.spec import Subject
from deploy.install.cluster import pod_is_ready
from tests.chaos.histories.actions import Desired
from tests.chaos.histories.applications.application import (
    CLOSED_WINDOWS,
    NAME,
    PASSWORD_SECRET,
    Application,
    Json,
    conditions_of,
)
from tests.chaos.histories.timeline import Spec, Status
from tests.chaos.writer import Writer
from tests.e2e.nodes.remote_write import HEADERS, request_body
from tests.e2e.recreation.destinations import manifest

METRIC = "item"
TLS_SECRET = "web-tls"
CERTIFICATE_SECONDS = 90 * 86400
_CERTIFICATE_LOCK = threading.Lock()


class Prometheus(Application):
    api_version = "monitoring.coreos.com/v1"
    kind = "Prometheus"
    deployment = "prom-operator"
    versions = ("v3.5.0", "v3.14.0")
    images = ("prometheus-3.5.0", "prometheus", "config-reloader")
    cluster_field = "prometheusName"
    stateful_set = f"prometheus-{NAME}"
    ca_secret = TLS_SECRET

    def spec(self, desired: Desired) -> Json:
        template = self.member_spec(desired)["podTemplate"]
        spec = {
            **self._server(desired),
            **template.get("spec", {}),
            "podMetadata": template["metadata"],
            "replicas": desired.size,
            "shards": desired.shards,
            "paused": desired.paused,
            "enableRemoteWriteReceiver": True,
            "externalLabels": {"configuration": str(desired.configurations)},
        }
        if desired.mounts_secret:
            spec["secrets"] = [PASSWORD_SECRET["name"]]
        if desired.tls:
            certificate = {"secret": {"name": TLS_SECRET, "key": "tls.crt"}}
            spec["web"] = {"tlsConfig": {"cert": certificate, "keySecret": {"name": TLS_SECRET, "key": "tls.key"}}}
        return spec

    def _server(self, desired: Desired) -> Json:
        requests = {"storage": f"{desired.mebibytes}Mi"}
        claim = {"resources": {"requests": requests}}
        if desired.names_class:
            claim["storageClassName"] = desired.storage_class
        return {
            "version": self.versions[desired.upgraded],
            "resources": self.resources(desired),
            "podMonitorSelector": {},
            "storage": {"volumeClaimTemplate": {"spec": claim}},
        }

    def annotations(self, desired: Desired) -> dict[str, str]:
        annotations = {"triad.dev/hibernated": "true"} if desired.hibernated else {}
        if self.recovers:
            annotations["triad.dev/restore-from"] = "optional"
        if desired.window_closed:
            annotations["triad.dev/maintenance-windows"] = json.dumps(CLOSED_WINDOWS)
        return annotations

    def manifests(self, desired: Desired) -> list[Json]:
        """The operator issues no certificates, so the user rotates the CA by replacing the Secret."""
        found = [manifest("Secret", TLS_SECRET, stringData=_certificate(desired.rotations))] if desired.tls else []
        if self.recovers:
            for schedule in self.schedules(desired):
                name = schedule.pop("name")
                spec = {**schedule, "prometheusName": NAME}
                found.append(manifest(self.snapshot_kind, name, self.run_api_version, spec=spec))
        elif "schedule" in self.options:
            spec = {**self.snapshot_spec("regular"), "schedule": "* * * * *"}
            found.append(manifest(self.snapshot_kind, "regular", self.run_api_version, spec=spec))
        return [*found, *super().manifests(desired)]

    def snapshot_spec(self, name: str) -> Json:
        """A restore needs as many shards as its prefix has, so each snapshot has its own."""
        return {"prometheusName": NAME, "destination": {**self.destination.spec, "prefix": name}}

    def restore_spec(self, name: str, snapshot: str, desired: Desired) -> Json | None:
        if (status := self.succeeded(snapshot)) is None:
            return None
        template = {**self._server(desired), "shards": len(status["snapshots"])}
        return {"prometheusName": name, "source": {"snapshotName": snapshot}, "template": template}

    def writers(self, desired: Desired) -> list[str]:
        """A recovery gives all replicas the data of one, so there they share a writer."""
        if self.recovers:
            return ["+".join(self._replicas(shard, desired.size)) for shard in range(desired.shards)]
        return self._pods(desired)

    def _pods(self, desired: Desired) -> list[str]:
        return [pod for shard in range(desired.shards) for pod in self._replicas(shard, desired.size)]

    def _replicas(self, shard: int, count: int) -> list[str]:
        stateful_set = f"{self.stateful_set}-shard-{shard}" if shard else self.stateful_set
        return [f"{stateful_set}-{ordinal}" for ordinal in range(count)]

    def saved(self, resource: Json) -> Iterator[tuple[str, str]]:
        if "schedule" in resource["spec"]:
            for entry in resource.get("status", {}).get("snapshots", ()):
                yield self._replicas(entry.get("shard", 0), 1)[0], entry["time"]

    def expected(self, desired: Desired) -> Spec:
        return super().expected(desired)._replace(members=frozenset(self._pods(desired)), retains_removed=True)

    def status(self, resource: Json) -> Status:
        """The kind has no Ready condition, and its condition for operations names only one type."""
        conditions = conditions_of(resource)
        true = {type_ for type_, condition in conditions.items() if condition["status"] == "True"}
        operation = conditions["OperationsInProgress"]["reason"] if "OperationsInProgress" in true else ""
        serves = {"Available", "Reconciled"} <= true and not operation and not resource["spec"]["paused"]
        described = (conditions.get(type_, {}) for type_ in ("Available", "Reconciled", "OperationsInProgress"))
        return (
            super()
            .status(resource)
            ._replace(
                ready=serves or ("Hibernated" in true and not resource["spec"]["paused"]),
                running=() if operation in ("", "Waiting") else (operation,),
                message="; ".join(filter(None, (condition.get("message") for condition in described))),
            )
        )

    def client(self, writer: str, restore: str = "") -> Writer:
        if restore:
            return SampleWriter(partial(self._url, "http", f"prometheus-{restore}-0"))
        scheme = "https" if "tls" in self.options else "http"
        replicas = {pod: SampleWriter(partial(self._url, scheme, pod)) for pod in writer.split("+")}
        return ReplicaWriter(replicas, self.emptied_members)

    def _url(self, scheme: str, name: str) -> str:
        pod = self.recorder.get("Pod", name)
        if not pod or not pod_is_ready(pod):
            raise ConnectionError(f"{name} is not ready")
        return f"{scheme}://{pod['status']['podIP']}:9090"


@cache
def _trusted() -> ssl.SSLContext:
    """Trusts every CA of `_certificate`. No certificate lists a pod's address."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    return context


def _certificate(rotation: int) -> dict[str, str]:
    """Histories run in threads, and `cache` alone would let each make a context that only it has loaded."""
    with _CERTIFICATE_LOCK:
        return _issue_certificate(rotation)


@cache
def _issue_certificate(rotation: int) -> dict[str, str]:
    ca = generate_ca(f"CA {rotation}", time.time())
    subject = Subject(common_name=NAME, names=("localhost",), server=True)
    pair = issue_certificate(ca, subject, time.time(), CERTIFICATE_SECONDS)
    _trusted().load_verify_locations(cadata=ca.certificate.decode())
    return {"tls.crt": pair.certificate.decode(), "tls.key": pair.key.decode()}


class SampleWriter(Writer):
    """Sends each item to one pod, as a sample for the remote write receiver."""

    def __init__(self, url: Callable[[], str]) -> None:
        super().__init__()
        self._url = url
        self._session: aiohttp.ClientSession | None = None

    async def open(self) -> None:
        if self._session is None:
            self._session = aiohttp.ClientSession(raise_for_status=True)

    async def _post(self, path: str, **request: Any) -> bytes:
        url = self._url() + path
        await self.open()
        async with self._session.post(url, ssl=_trusted(), **request) as answer:
            return await answer.read()

    async def write(self, number: int) -> None:
        await self._post("/api/v1/write", data=request_body(number, METRIC), headers=HEADERS)

    async def reconnect(self) -> None:
        await self.close()

    async def stored(self) -> set[int]:
        found = json.loads(await self._post("/api/v1/query", data={"query": f"{METRIC}[1d]"}))
        return {int(value) for series in found["data"]["result"] for _, value in series["values"]}

    async def close(self) -> None:
        session = self._session
        self._session = None
        if session is not None:
            await session.close()


class ReplicaWriter(Writer):
    """Sends each item to all of its replicas. It counts as stored if each has it that has kept its disk."""

    def __init__(self, replicas: dict[str, SampleWriter], emptied: set[str]) -> None:
        super().__init__()
        self._replicas = replicas
        self._emptied = emptied

    async def open(self) -> None:
        for replica in self._replicas.values():
            await replica.open()

    async def write(self, number: int) -> None:
        for replica in self._replicas.values():
            await replica.write(number)

    async def reconnect(self) -> None:
        await self.close()

    async def stored(self) -> set[int]:
        found = [await replica.stored() for pod, replica in self._replicas.items() if pod not in self._emptied]
        return set.intersection(*found)

    async def close(self) -> None:
        for replica in self._replicas.values():
            await replica.close()
