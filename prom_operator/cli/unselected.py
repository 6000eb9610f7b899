"""Checks monitors, rules and AlertmanagerConfigs that no known server selects, as a server would that allows most."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from common.sdk import SpecFinding, Version, World
from common.sdk.cli import Document, Position
from common.sdk.control import build_world, compute_plan, condition_findings, rejection_finding
from common.sdk.workload import as_mapping
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.config.alertmanager.compat import NEWEST_KNOWN as NEWEST_ALERTMANAGER
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.fragment import SelectedConfig
from prom_operator.config.prometheus.compat import NEWEST_KNOWN
from prom_operator.config.promql.dialect import FEATURE_FLAGS
from prom_operator.diagnosis.routes.resource import Membership, spec_problems
from prom_operator.operator import operator as new_operator

_LAST_OF_V2 = (2, 55)
_SELECTED = ("serviceMonitor", "podMonitor", "probe", "scrapeConfig", "rule")


async def check_unselected(documents: Sequence[Document], namespace: str) -> list[SpecFinding]:
    """Return why the newest release would skip a resource, unless Prometheus 2 would take it, and useless routes."""
    found = await _skipped(documents, namespace, NEWEST_KNOWN)
    confirmed = {finding.subject for finding in await _skipped(documents, namespace, _LAST_OF_V2)} if found else ()
    return [finding for finding in found if finding.subject in confirmed]


async def _skipped(documents: Sequence[Document], namespace: str, release: tuple[int, int]) -> list[SpecFinding]:
    named = (as_mapping(document.object.get("spec")).get("scrapeClass") for document in documents)
    classes = [{"name": name} for name in sorted({name for name in named if name and isinstance(name, str)})]
    servers = (
        _server(
            "Prometheus",
            release,
            _SELECTED,
            enableFeatures=list(FEATURE_FLAGS),
            scrapeInterval="100y",
            scrapeClasses=classes,
        ),
        _server(
            "Alertmanager",
            NEWEST_ALERTMANAGER,
            ("alertmanagerConfig",),
            alertmanagerConfigMatcherStrategy={"type": "None"},
        ),
    )
    operator = new_operator()
    world, keys = build_world(operator, [*documents, *servers], namespace)
    found = []
    for key in keys:
        if (resource := world.resource(key)) is not None:
            plan = await compute_plan(operator, key, resource, world)
            found += [f for f in condition_findings(plan.conditions) if f.subject]
            if (refusal := rejection_finding(plan)) is not None:
                subjects = ((d.kind, d.namespace or namespace, d.name) for d in documents)
                message = f"Not checked, because one server cannot hold all of the input: {refusal.message}"
                found += (SpecFinding(refusal.reason, message, error=False, subject=subject) for subject in subjects)
    skipped = {finding.subject for finding in found if finding.error}
    return [*found, *(finding for finding in _route_warnings(world) if finding.subject not in skipped)]


def _route_warnings(world: World) -> Iterator[SpecFinding]:
    """Yield what holds with any matcher strategy."""
    context = AlertmanagerContext(namespace="", version=Version(*NEWEST_ALERTMANAGER, 0), strategy="None")
    for config in (item.decoded for item in world.store(V1ALPHA1.resource).all()):
        if isinstance(config, SelectedConfig):
            yield from (problem.finding(config.ref) for problem in spec_problems(Membership(config, "any", context)))


def _server(kind: str, release: tuple[int, int], selected: Sequence[str], **spec: object) -> Document:
    selectors: dict[str, object] = {f"{name}{part}Selector": {} for name in selected for part in ("", "Namespace")}
    spec |= {"version": f"v{release[0]}.{release[1]}.0", **selectors}
    manifest = {"apiVersion": "monitoring.coreos.com/v1", "kind": kind, "metadata": {"name": "any"}, "spec": spec}
    return Document(manifest, "", Position(0))
