"""Observe one Prometheus: what it selects, what that refers to, and what runs. Reads caches only."""

from __future__ import annotations

from collections.abc import Iterable

from common.control.operator import Key, World
from common.resources.kind import CustomResource
from prom_operator import taken
from prom_operator.api.agent import PrometheusAgentSpec, as_server
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.configuration.fragment import Monitor
from prom_operator.configuration.left_out import LeftOut, Who
from prom_operator.configuration.references import Reference, references_in
from prom_operator.names import OF, Names
from prom_operator.observation import Observation
from prom_operator.reads import Reads
from prom_operator.seen import in_effect, referred
from prom_operator.servers import look


async def observe(key: Key, resource: CustomResource, world: World, reads: Reads) -> Observation:
    """Look at one Prometheus, be it a server or an agent."""
    names, wanted = OF[key.kind], resource.hub.spec
    spec: PrometheusSpec = as_server(wanted) if isinstance(wanted, PrometheusAgentSpec) else wanted
    known = taken.known_namespaces(spec, world)
    unreadable: list[tuple[Who, LeftOut]] = []
    monitors = taken.monitors(key, spec, world, known, unreadable)
    rule_sets = taken.rule_sets(key, spec, world, known, unreadable)
    seen = Observation(
        **look.servers(key, resource, world, reads, _references(key, spec, monitors), names.governing_service),
        names=names,
        spec=spec,
        mode=(wanted.mode or "") if isinstance(wanted, PrometheusAgentSpec) else "",
        monitors=monitors,
        rule_sets=rule_sets,
        unreadable=tuple(unreadable),
        told=taken.told(key, world, reads),
        configured=_configured(key, names, world),
        sidecars=any(_has_sidecar(one) for _, one in in_effect(key.kind, world) if _beside(key, one)),
    )
    return await look.with_claims(seen, world)


def _references(key: Key, spec: PrometheusSpec, monitors: Iterable[Monitor]) -> frozenset[Reference]:
    own = (
        spec.scrape_classes, spec.api_server_config, spec.alerting, spec.remote_write, spec.remote_read,
        spec.additional_scrape_configs, spec.additional_alert_relabel_configs, spec.additional_alert_manager_configs,
        spec.tracing_config, spec.web,
    )  # fmt: skip
    found = set(references_in(own, key.namespace))
    for monitor in monitors:
        found.update(monitor.references)
    return frozenset(found)


def _beside(key: Key, one: CustomResource) -> bool:
    return one.metadata.namespace == key.namespace and one.metadata.deletion_timestamp is None


def _has_sidecar(one: CustomResource) -> bool:
    return getattr(one.spec, "thanos", None) is not None


def _configured(key: Key, names: Names, world: World) -> bool:
    return referred("Secret", key.namespace, names.config_secret(key.name), world) is not None
