"""What `triad plan` can prove about the effect of monitors, rules and routes before they are applied."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import cache
from typing import TYPE_CHECKING, Any, NamedTuple

from common.sdk import CustomResource, JsonDict, SpecFinding
from common.sdk.cli import Document, value
from common.sdk.control import Diagnosis
from common.sdk.doctor import Reads
from common.sdk.resources import decode
from prom_operator.api.rules import PrometheusRuleSpec
from prom_operator.api.shared import LabelSelector
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.cli.why.chain import KINDS
from prom_operator.cli.why.inspection import Inspection
from prom_operator.config.errors import ResourceRef
from prom_operator.config.rule_files.generate import SelectedRule
from prom_operator.diagnosis.discovery import check_discovery, discovery_context, search_of
from prom_operator.diagnosis.inventory import Inventory, Listed, Pod, Unknown, converted
from prom_operator.diagnosis.pools import without_endpoints
from prom_operator.diagnosis.rules.enforcement import diagnose_enforcement, enforced_label_of
from prom_operator.diagnosis.scrape_job import MonitorSpec, jobs_of
from prom_operator.diagnosis.selection import SELECTING_KINDS, diagnose_selection
from prom_operator.server.names import ALL_SERVERS
from prom_operator.server.selection.selectors import Labels, matches

if TYPE_CHECKING:
    from common.sdk.cli import Api


class _Server(NamedTuple):
    ref: ResourceRef
    spec: Any


def check_effects(documents: Sequence[Document], namespace: str, api: Api | None) -> list[SpecFinding]:
    """Return a warning for each object that would have no effect. `api` is None offline."""
    planned = _Planned(documents, namespace, None if api is None else Inspection(Reads(api), namespace, is_survey=True))
    findings: list[SpecFinding] = []
    for name, kind in KINDS.items():
        for manifest in planned.manifests(kind.resource.group, name):
            if (found := decode(kind, manifest)).problem is None:
                ref = ResourceRef(name, found.metadata.namespace, found.metadata.name)
                links = dict.fromkeys(_links(ref, found, planned))
                findings += (link.finding(ref) for link in links if link.is_problem)
    return findings


def _links(ref: ResourceRef, found: CustomResource, planned: _Planned) -> Iterator[Diagnosis]:
    kinds = SELECTING_KINDS[ref.kind]
    servers = [server for kind in kinds for server in planned.servers(kind)]
    selecting, selection = diagnose_selection(found, servers, planned.namespace_labels(ref.namespace))
    if planned.live is None or planned.live.unlisted.isdisjoint(kinds):
        yield from selection
    if isinstance(found.spec, PrometheusRuleSpec):
        source = SelectedRule(ref.namespace, ref.name, found.metadata.uid, found.spec)
        for server in selecting:
            yield from diagnose_enforcement(source, server.ref, enforced_label_of(source, server.spec))
    if not isinstance(found.spec, MonitorSpec):
        return
    if not (jobs := jobs_of(ref, found.spec)):
        yield without_endpoints(found.spec)
    context = discovery_context(ref.namespace, selecting[0].spec if selecting else PrometheusSpec())
    for job in jobs:
        if (search := search_of(job, context)) is not None:
            yield from check_discovery(job, search, planned)


class _Planned(Inventory):
    """The objects of the files, on top of those of the cluster if there is one.

    It has no pods, and is never complete: what is missing may come from other files.
    """

    def __init__(self, documents: Sequence[Document], namespace: str, live: Inspection | None) -> None:
        self.live = live
        self.servers = cache(self._servers)
        self._objects = cache(self._list)
        self._by_kind = defaultdict[tuple[str, str], dict[tuple[str, str], JsonDict]](dict)
        for document in (document for document in documents if document.name):
            home = document.namespace or namespace
            metadata = value(document.object, dict, "metadata") | {"namespace": home}
            group = document.api_version.rpartition("/")[0]
            self._by_kind[group, document.kind][home, document.name] = {**document.object, "metadata": metadata}

    @property
    def is_complete(self) -> bool:
        return False

    def manifests(self, group: str, kind: str) -> list[JsonDict]:
        return list(self._by_kind[group, kind].values())

    def namespace_labels(self, name: str) -> Labels | None:
        given = [item for item in self.manifests("", "Namespace") if item["metadata"]["name"] == name]
        live = None if self.live is None else self.live.namespace_labels(name)
        return {**(live or {}), **value(given[-1], dict, "metadata", "labels")} if given else live

    def find[T: Listed](self, type_: type[T], namespace: str | None, selector: LabelSelector) -> Sequence[T]:
        objects = [] if type_ is Pod else self._objects(type_, namespace)
        return [item for item in objects if matches(selector, item.metadata.labels)]

    def _list(self, type_: type[Listed], namespace: str | None) -> list[Any]:
        found: list[Listed] = []
        if self.live is not None:
            with suppress(Unknown):
                found += self.live.inventory.find(type_, namespace, LabelSelector())
        given = converted(type_, self.manifests(type_.RESOURCE.group, type_.RESOURCE.kind))
        found += (item for item in given if namespace in (None, item.metadata.namespace))
        return list({str(item): item for item in found}.values())

    def _servers(self, name: str) -> list[_Server]:
        live = [] if self.live is None else self.live.servers(name)
        by_ref = {server.ref: server.spec for server in live}
        kind = next(names.kind for names in ALL_SERVERS.values() if names.resource.kind == name)
        for found in (decode(kind, manifest) for manifest in self.manifests(kind.resource.group, name)):
            if found.problem is None:
                by_ref[ResourceRef(name, found.metadata.namespace, found.metadata.name)] = found.spec
        return [_Server(ref, spec) for ref, spec in by_ref.items()]
