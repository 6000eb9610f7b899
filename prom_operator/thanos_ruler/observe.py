"""Observe a ThanosRuler from the caches: what it selects, what it references, and what runs."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import CustomResource, Key, World
from prom_operator.api.thanos_ruler import ThanosRulerSpec
from prom_operator.config.prometheus.unsupported import unsupported_fields
from prom_operator.config.references import references_in
from prom_operator.server.defaults.settings import ruler_defaults
from prom_operator.server.observe import observe_workload
from prom_operator.server.observe_views import PrometheusRuleView
from prom_operator.server.selection.observe import Selection, reported_bindings
from prom_operator.server.selection.observe_references import ReferenceCache
from prom_operator.settings import settings_of
from prom_operator.thanos_ruler.arguments import secret_files
from prom_operator.thanos_ruler.observation import Observation


async def observe(
    key: Key, resource: CustomResource[ThanosRulerSpec], world: World, cache: ReferenceCache
) -> Observation:
    """Observe one ThanosRuler."""
    spec = ruler_defaults(resource.hub.spec, settings_of(world))
    selection = Selection(key, spec, world)
    rule_sets = selection.decoded(selection.matching(PrometheusRuleView))
    references = references_in((spec.remote_write, spec.web, *(file.key for file in secret_files(spec))), key.namespace)
    observed = Observation(
        key=key,
        meta=resource.metadata,
        spec=spec,
        rule_sets=rule_sets,
        unreadable=tuple(selection.unreadable),
        bindings=reported_bindings(key, world, cache),
    )
    if observed.version is not None and spec.remote_write:
        omitted = unsupported_fields(spec, observed.context.version, "a Thanos that embeds Prometheus")
        observed = replace(observed, ignored_fields=omitted)
    return await observe_workload(observed, resource, world, cache, references)
