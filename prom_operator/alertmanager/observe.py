"""Observe an Alertmanager from the caches: what it selects, what it references, and what runs."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import CustomResource, Key, World
from prom_operator.alertmanager.arguments import zero_durations
from prom_operator.alertmanager.observation import Observation, config_secret_key
from prom_operator.alertmanager.pod import user_mounts
from prom_operator.api.alertmanager import AlertmanagerSpec
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.config.alertmanager.base import template_paths
from prom_operator.config.alertmanager.compat import unsupported_fields
from prom_operator.config.alertmanager.fragment import SelectedConfig
from prom_operator.config.alertmanager.generate import template_patterns
from prom_operator.config.alertmanager.template_files import template_references
from prom_operator.config.errors import ConfigError, crd_name
from prom_operator.config.references import Reference, references_in
from prom_operator.server.defaults.settings import alertmanager_defaults
from prom_operator.server.names import ALERTMANAGER
from prom_operator.server.observe import observe_workload, resolve_references, secret_data
from prom_operator.server.observe_views import AlertmanagerConfigView, SelectableView, find_referenced
from prom_operator.server.selection.observe import Selection, reported_bindings
from prom_operator.server.selection.observe_references import ReferenceCache
from prom_operator.settings import settings_of


async def observe(
    key: Key, resource: CustomResource[AlertmanagerSpec], world: World, cache: ReferenceCache
) -> Observation:
    """Observe one Alertmanager."""
    spec = alertmanager_defaults(resource.hub.spec, settings_of(world))
    selection = Selection(key, spec, world)
    am_configs = selection.decoded(_selected(key, spec, selection))
    base = _base_config(key, spec, world)
    references = set(_references(key, spec))
    references.update(r for c in (*am_configs, base) if isinstance(c, SelectedConfig) for r in c.references)
    observed = Observation(
        key=key,
        meta=resource.metadata,
        spec=spec,
        am_configs=am_configs,
        unreadable=tuple(selection.unreadable),
        base=base,
        bindings=reported_bindings(key, world, cache, [V1ALPHA1]),
        mounted=_secret_revision(key, spec, world),
        generated=secret_data(key.namespace, ALERTMANAGER.config_secret(key.name), world),
    )
    if observed.version is not None:
        zero = (f"spec.{crd_name(spec, name)} (must be positive)" for name in zero_durations(spec))
        observed = replace(observed, ignored_fields=(*unsupported_fields(spec, observed.version, "spec"), *zero))
    if patterns := _template_patterns(key, spec, world, cache):
        observed = replace(observed, template_patterns=patterns, mounts=user_mounts(observed))
        references |= template_references(patterns, observed.mounts)
    return await observe_workload(observed, resource, world, cache, references)


def _template_patterns(key: Key, spec: AlertmanagerSpec, world: World, cache: ReferenceCache) -> tuple[str, ...]:
    """Those in the user's Secret are known once it has been read, so their files take a second read."""
    if spec.alertmanager_configuration is not None:
        return template_paths(spec.alertmanager_configuration)
    (reference,) = references_in(config_secret_key(key.name, spec), key.namespace)
    values, _ = resolve_references(key, [reference], world, cache, keep_previous=True)
    return template_patterns(values.get(reference) or "")


def _selected(key: Key, spec: AlertmanagerSpec, selection: Selection) -> Iterator[SelectableView[SelectedConfig]]:
    """Yield the selected AlertmanagerConfigs in prometheus-operator's route order."""
    found = selection.matching(AlertmanagerConfigView)
    base = spec.alertmanager_configuration
    for item in sorted(found, key=lambda o: f"{o.metadata.namespace}/{o.metadata.name}"):
        if base is None or (item.metadata.namespace, item.metadata.name) != (key.namespace, base.name):
            yield item


def _base_config(key: Key, spec: AlertmanagerSpec, world: World) -> SelectedConfig | ConfigError | None:
    if spec.alertmanager_configuration is None:
        return None
    name = spec.alertmanager_configuration.name
    found: AlertmanagerConfigView | None = world.store(V1ALPHA1.resource).get(key.namespace, name)
    if found is None and world.offline and world.lookup is None:
        return None
    if found is None:
        return ConfigError("ReferenceMissing", f"AlertmanagerConfig {key.namespace}/{name} not found")
    return found.decoded


def _references(key: Key, spec: AlertmanagerSpec) -> Iterator[Reference]:
    """Yield the references in the Alertmanager's own spec."""
    if spec.alertmanager_configuration is None:
        yield from references_in(config_secret_key(key.name, spec), key.namespace)
    yield from references_in((spec.alertmanager_configuration, spec.web, spec.cluster_tls), key.namespace)


def _secret_revision(key: Key, spec: AlertmanagerSpec, world: World) -> str:
    """Return the revision of the user's configuration Secret. A change triggers a volume refresh."""
    found = find_referenced("Secret", key.namespace, config_secret_key(key.name, spec).name, world)
    return "" if found is None else f"{found.metadata.uid} {found.metadata.resource_version}"
