"""Reads the servers that may select an object, and asks their pods. Each read happens once."""

from __future__ import annotations

from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import cache, cached_property
from typing import TYPE_CHECKING, Any
from urllib.parse import urlencode

import msgspec

from common.sdk import ApiError, CustomResource
from common.sdk.cli import (
    Cluster,
    CommandError,
    Endpoint,
    get_from_pod,
    is_ready,
    member_pods,
    read_endpoint,
    resource_in_effect,
    value,
)
from common.sdk.doctor import Reads, Unreadable
from common.sdk.kube import NAMESPACE
from common.sdk.rehearsal import is_copy
from prom_operator.cli import APPLICATION
from prom_operator.cli.why.inventory import LiveInventory
from prom_operator.config.errors import ResourceRef
from prom_operator.server.names import ALL_SERVERS, SHARD
from prom_operator.server.selection.selectors import Labels

if TYPE_CHECKING:
    from common.sdk.cli import Object

TIMEOUT_SECONDS = 30.0
MAX_RESPONSE_BYTES = 256 << 20  # a target takes about 3 KiB
MAX_CONCURRENT_SHARDS = 16


class Server:
    """A Prometheus, agent, Alertmanager or ThanosRuler. Its methods raise Unreadable."""

    def __init__(self, reads: Reads, cluster: Cluster, resource: CustomResource) -> None:
        self.reads = reads
        self.cluster = cluster
        self.resource = resource
        self.ref = ResourceRef(cluster.kind.resource.kind, cluster.namespace, cluster.name)
        self.spec: Any = resource.spec
        self._answers: dict[str, list[bytes] | str] = {}

    @cached_property
    def ready_pods(self) -> list[Object]:
        """Its ready pods, of which there is at least one."""
        try:
            pods = [pod for pod in member_pods(self.reads.api, self.cluster) if is_ready(pod)]
        except ApiError as error:
            raise Unreadable(f"Cannot list the pods of {self.ref}: {error.message}") from None
        if not pods:
            raise Unreadable(f"{self.ref} has no ready pod; see `triad why {self.cluster.argument}`")
        return pods

    def ask(self, path: str, parameters: Mapping[str, object] | None = None) -> list[bytes]:
        """Return the response of one ready pod of each shard."""
        target = f"{path}?{urlencode(parameters, doseq=True)}" if parameters else path
        if target not in self._answers:
            try:
                by_shard = {pod["metadata"]["labels"].get(SHARD): pod["metadata"]["name"] for pod in self.ready_pods}
                with ThreadPoolExecutor(MAX_CONCURRENT_SHARDS) as pool:
                    self._answers[target] = list(pool.map(lambda pod: self.ask_pod(pod, target), by_shard.values()))
            except Unreadable as error:
                self._answers[target] = str(error)
        if isinstance(answers := self._answers[target], str):
            raise Unreadable(answers)
        return answers

    def ask_json[Answer](
        self, type_: type[Answer], path: str, parameters: Mapping[str, object] | None = None
    ) -> list[Answer]:
        """Return the decoded response of one ready pod of each shard."""
        try:
            return [msgspec.json.decode(body, type=type_) for body in self.ask(path, parameters)]
        except msgspec.DecodeError as error:
            raise Unreadable(f"{self.ref} gives an unexpected answer to {path}: {error}") from None

    def ask_pod(self, pod: str, target: str) -> bytes:
        """Return the response of one pod to a path with its query."""
        api = self.reads.api
        try:
            return get_from_pod(
                api, self.ref.namespace, pod, self._endpoint, target, TIMEOUT_SECONDS, MAX_RESPONSE_BYTES
            )
        except (CommandError, ApiError) as error:
            raise Unreadable(f"Cannot ask {self.ref}: {error}") from None

    @cached_property
    def _endpoint(self) -> Endpoint:
        return read_endpoint(self.reads.api, self.cluster)


class Inspection:
    """What one command knows about the servers. `home` is the namespace to list if the user may not list all."""

    def __init__(self, reads: Reads, home: str | None, *, is_survey: bool = False) -> None:
        self.reads = reads
        self.is_survey = is_survey
        """Whether many objects are diagnosed, so that one large request costs less than one for each."""
        self.unlisted: set[str] = set()
        """The kinds of which `servers` has returned only those at home, or none."""
        self.inventory = LiveInventory(reads, in_bulk=is_survey)
        self.namespace_labels = cache(self._read_namespace_labels)
        self._home = home
        self._servers = cache(self._read_servers)

    def servers(self, *kinds: str) -> list[Server]:
        """Return the servers of kinds such as `Prometheus`, except for copies and those without a valid spec."""
        return [server for kind in kinds for server in self._servers(kind)]

    def _read_servers(self, name: str) -> list[Server]:
        kind = next(kind for kind in APPLICATION.clusters if kind.resource.kind == name)
        listed: dict[str, list[Object]] = {}
        try:
            listed = self.reads.by_namespace(kind.resource, None)
        except Unreadable:
            if self.reads.serves(kind.resource):
                self.unlisted.add(name)
            with suppress(Unreadable):
                listed = self.reads.by_namespace(kind.resource, self._home)
        servers = []
        for cluster in (Cluster(APPLICATION, kind, item) for items in listed.values() for item in items):
            with suppress(CommandError):
                resource = resource_in_effect(cluster, ALL_SERVERS[kind.key].kind)
                if not is_copy(resource.metadata):
                    servers.append(Server(self.reads, cluster, resource))
        return servers

    def _read_namespace_labels(self, name: str) -> Labels | None:
        """Return None if the namespace does not exist yet, or the user may not read it."""
        try:
            found = self.reads.get(NAMESPACE, "", name)
        except Unreadable:
            return None
        return None if found is None else value(found, dict, "metadata", "labels")
