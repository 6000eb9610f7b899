"""Observe a ThanosRuler from the caches: what it selects, what it references, and what runs."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.key import Key
from common.control.operator import World
from common.resources.kind import CustomResource
from prom_operator.config.errors import ConfigError, ResourceRef
from prom_operator.config.prometheus.unsupported import unsupported_fields
from prom_operator.config.references import references_in
from prom_operator.controllers.thanos_ruler.objects.arguments import secret_files
from prom_operator.controllers.thanos_ruler.observation import Observation
from prom_operator.server.names import RULER
from prom_operator.server.observation.defaults import ruler_defaults
from prom_operator.server.observe import selection, workload
from prom_operator.server.observe.references import ReferenceCache
from prom_operator.settings import settings_of


async def observe(key: Key, resource: CustomResource, world: World, cache: ReferenceCache) -> Observation:
    """Observe one ThanosRuler."""
    spec = ruler_defaults(resource.hub.spec, settings_of(world))
    unreadable: list[tuple[ResourceRef, ConfigError]] = []
    known = selection.namespace_labels(spec, world)
    rule_sets = selection.selected_rules(key, spec, world, known, unreadable)
    references = references_in((spec.remote_write, spec.web, *(file.key for file in secret_files(spec))), key.namespace)
    observed = Observation(
        **workload.observe_workload(key, resource, world, cache, references, RULER.governing_service),
        spec=spec,
        rule_sets=rule_sets,
        unreadable=tuple(unreadable),
        bindings=selection.reported_bindings(key, world, cache),
    )
    if observed.version is not None and spec.remote_write:
        omitted = unsupported_fields(spec, observed.context.version, "a Thanos that embeds Prometheus")
        observed = replace(observed, ignored_fields=omitted)
    return await workload.observe_pvcs(observed, world)
