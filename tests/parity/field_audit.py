"""Find declared fields that no code reads, by changing one field at a time and comparing the plans.

A field is tried in every example that has its parent, and then under a generated parent, until it changes a plan.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import msgspec
import yaml

from common.control.key import Key
from common.control.plan import Apply
from common.control.reconcile.planner import compute_plan
from common.resources.kind import Kind
from common.resources.shapes import Shape
from common.workload.yaml_loader import Loader
from prom_operator.api.ignored import SHAPES
from prom_operator.api.values import values_of
from prom_operator.operator import OPERATOR
from tests.parity.alertmanager import cases as alertmanager_cases
from tests.parity.cases import CONFIG_MAP, SECRET, cases
from tests.parity.credentials import credentials
from tests.support.prom.observations import Cluster, resource

KINDS = {
    kind.resource.kind: kind
    for kind in (*OPERATOR.kinds, *OPERATOR.dependents)
    if kind.resource.group == "monitoring.coreos.com" and kind.storage
}
EXAMPLES = yaml.load(Path(__file__).with_suffix(".yaml").read_text(), Loader)
URLS = ("http://a.example.com/p", "http://b.example.com/p", "a:80", "b:80")
TEXTS = ("1m", "5s", "abc", "def", *URLS, "10MB", "20MB", "/a", "/b")
KEYS = {"ca": "ca", "client_ca": "ca", "cert": "cert", "keySecret": "key"}
CREDENTIALS = ("authorization", "basicAuth", "oauth2")  # mutually exclusive
MAX_ATTEMPTS = 20  # for each field

Location = tuple[str | int, ...]


class Site(NamedTuple):
    """A place where a field can be set."""

    spec: dict[str, Any]
    at: Location
    shape: Shape
    siblings: dict[str, Shape]
    generated: int
    """How many of its parents are not in an example."""

    @property
    def path(self) -> str:
        """The path without indexes."""
        return ".".join(("spec", *(step for step in self.at if isinstance(step, str))))


def _examples(name: str) -> Iterator[dict[str, Any]]:
    server = EXAMPLES["servers"].get(name, {})
    yield from ({**server, **spec} for spec in EXAMPLES["specs"].get(name, [{}]))
    newest = {"version": server["version"]} if server else {}
    kinds = (name, "Prometheus") if name in ("PrometheusAgent", "ThanosRuler") else (name,)
    manifests = [item for case in cases() for item in case.manifests]
    manifests += (item for case in alertmanager_cases.cases() for item in case.manifests("default"))
    for manifest in manifests:
        if manifest["kind"] in kinds and "spec" in manifest:
            yield {**server, **manifest["spec"], **newest}


def _sites(parent: Site, owner: Any) -> Iterator[tuple[Any, Site]]:
    """Yield the leaves. A field of a shared type counts once for each field that has this type."""
    for name, shape in (parent.shape.fields or {}).items():
        site = parent._replace(at=(*parent.at, name), shape=shape, siblings=parent.shape.fields)
        listed = "array" in shape.json_types and shape.inner is not None
        struct = shape.inner if listed and shape.inner else shape
        if struct.fields is None or struct is parent.shape or _is_reference(struct):
            yield (owner, parent.shape, name), site
            continue
        if not _get(site):
            spec = site.spec
            for rival in CREDENTIALS if name in CREDENTIALS else ():
                spec = _with(spec, (*parent.at, rival), None)
            site = site._replace(spec=_with(spec, site.at, _values(shape, site.path)[0]), generated=site.generated + 1)
        for at in ((*site.at, index) for index in range(len(_get(site)))) if listed else [site.at]:
            yield from _sites(site._replace(at=at, shape=struct), (parent.shape, name))


def _is_reference(shape: Shape) -> bool:
    return set(shape.fields or ()) in ({"name", "key", "optional"}, {"secret", "configMap"})


def _reference(shape: Shape, secret: str, key: str) -> dict[str, Any]:
    reference = {"name": secret, "key": key}
    return reference if "key" in (shape.fields or ()) else {"secret": reference}


@cache
def _values(shape: Shape, path: str) -> list[Any]:
    """Return values to try, the most likely first."""
    name = path.rpartition(".")[2]
    if name in EXAMPLES["values"] and not (_is_reference(shape) and isinstance(EXAMPLES["values"][name][0], str)):
        return list(EXAMPLES["values"][name])
    if _is_reference(shape):
        return [_reference(shape, SECRET, KEYS.get(name, "url" if "url" in name.lower() else "token"))]
    if shape.fields is not None:
        return [{field: _values(shape.fields[field], f"{path}.{field}")[0] for field in sorted(shape.required)}]
    if shape.inner is not None:
        return [[item] if "array" in shape.json_types else {"k": item} for item in _values(shape.inner, path)]
    if "boolean" in shape.json_types:
        return [True, False]
    if "integer" in shape.json_types:
        return [2, 1, 600]
    if "object" in shape.json_types:
        return [{"name": "abc"}]
    texts = URLS if "url" in name.lower() else TEXTS
    return [value for value in shape.values or values_of(path).accepted if value] or list(texts)


def _rank(site: Site) -> tuple[int, bool]:
    return site.generated, _get(site) is None


def _ready(site: Site) -> dict[str, Any]:
    """Return the spec with the fields that must be set beside this one."""
    spec = site.spec
    for name in EXAMPLES["needs"].get(site.at[-1], ()):
        sibling = site._replace(at=(*site.at[:-1], name))
        if name in site.siblings and _get(sibling) is None:
            spec = _with(spec, sibling.at, _values(site.siblings[name], sibling.path)[0])
    return spec


def _get(site: Site) -> Any:
    node: Any = site.spec
    for step in site.at:
        node = node[step] if isinstance(step, int) else node.get(step)
    return node


def _with(node: Any, at: Location, value: Any) -> Any:
    if not at:
        return value
    step = at[0]
    rest = at[1:]
    if isinstance(step, int):
        return [_with(item, rest, value) if index == step else item for index, item in enumerate(node)]
    return {**node, step: _with(node.get(step), rest, value)}


class Audit(asyncio.Runner):
    """Plans the examples of a kind, under a server that selects them if it is not one itself."""

    def __init__(self, name: str) -> None:
        super().__init__()
        self._kind = KINDS[name]
        server = name if name in EXAMPLES["servers"] else EXAMPLES["selected by"].get(name, "Prometheus")
        self._key = Key(KINDS[server].key, "default", "p")
        selected = [_manifest(KINDS[other], spec) for other, spec in EXAMPLES["selected"].items()]
        self._cluster = Cluster(*selected, _manifest(KINDS[server], EXAMPLES["servers"][server]))
        self._outputs: dict[bytes, int | None] = {}
        sites: dict[Any, dict[bytes, Site]] = {}
        for spec in _examples(name):
            if self._output(spec) is not None:
                for identity, site in _sites(Site(spec, (), SHAPES.of(self._kind.spec), {}, 0), None):
                    context = [spec.get("version"), site.at, site.spec[site.at[0]] if site.at[1:] else spec]
                    sites.setdefault(identity, {}).setdefault(msgspec.json.encode(context), site)
        self._fields = [sorted(found.values(), key=_rank) for found in sites.values()]
        assert self._fields, f"no example of a {name} is accepted"

    def unread_fields(self) -> list[str]:
        """Return the paths of the fields that should have an effect, but change no accepted plan."""
        return sorted(sites[0].path for sites in self._fields if not any(map(self._reacts, sites[:MAX_ATTEMPTS])))

    def rejected_values(self) -> list[str]:
        """Return the values that should be accepted, but are not in any field with that enum."""
        enums: dict[Any, list[Site]] = {}
        for sites in self._fields:
            enums.setdefault(values_of(sites[0].path).accepted, []).extend(sites)
        return [
            f"{sites[0].path}: {value}"
            for values, sites in enums.items()
            for value in values
            if value and not any(self._accepts(site, value) for site in sites)
        ]

    def _accepts(self, site: Site, value: str) -> bool:
        return self._output(_with(_ready(site), site.at, [value] if site.shape.inner else value)) is not None

    def _reacts(self, site: Site) -> bool:
        """Whether two accepted values give different objects. For a reference, whether a missing Secret matters."""
        spec = _ready(site)
        results = set()
        for value in (_get(site), None, *_values(site.shape, site.path)):
            results.add(self._output(_with(spec, site.at, value)))
            if len(results - {None}) > 1:
                return True
        if not _is_reference(site.shape) or results == {None}:
            return False
        return self._output(_with(spec, site.at, _reference(site.shape, "missing", "token"))) is None

    def _output(self, spec: dict[str, Any]) -> int | None:
        """Return a digest of the applied objects, or None if the spec is rejected or skipped."""
        text = msgspec.json.encode(spec)
        if text not in self._outputs:
            world = self._cluster.world
            secret, config_map = credentials("default")  # each time, because the cache drops unreferenced values
            self._cluster.secret(SECRET, **secret["stringData"], url=URLS[0], jobs="[{job_name: a}]")
            self._cluster.secret("urls", **alertmanager_cases.URLS)
            self._cluster.config_map(CONFIG_MAP, **config_map["data"])
            self._cluster.put(_manifest(self._kind, spec))
            plan = self.run(compute_plan(self._cluster.operator, self._key, world.resource(self._key), world))
            skipped = any((c.type, c.status) == ("ConfigurationComplete", "False") for c in plan.conditions)
            objects = [step.action.object for step in plan.steps if isinstance(step.action, Apply)]
            self._outputs[text] = None if plan.refused or skipped or not objects else hash(msgspec.json.encode(objects))
        return self._outputs[text]


def _manifest(kind: Kind, spec: dict[str, Any]) -> dict[str, Any]:
    return {**resource(kind.resource.kind, "p", spec, team="a"), "apiVersion": kind.resource.api_version}
