"""Build the desired objects of a Prometheus."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import Manifest
from prom_operator.prometheus import pod
from prom_operator.prometheus.files import CONFIG_KEY, PrometheusFiles
from prom_operator.prometheus.observation import Observation
from prom_operator.prometheus.sidecar_secrets import with_secrets_digest
from prom_operator.rehearsal import copy_objects
from prom_operator.server import names
from prom_operator.server.workload import objects as shared


def files(observed: Observation, rendered: PrometheusFiles) -> Iterator[Manifest]:
    """Build the Secrets and ConfigMaps that the pods mount."""
    if rendered.configuration:
        for name, part in zip(config_secrets(observed, rendered), rendered.configuration, strict=True):
            yield config_secret(observed, name, part)
    if observed.is_copy:
        yield copy_objects.offline_secret(observed, rendered.offline)
    yield from shared.asset_secrets(observed, rendered.assets)
    yield from shared.rule_config_maps(observed, rendered.rules)


def config_secrets(observed: Observation, rendered: PrometheusFiles) -> list[str]:
    """Return the names of the Secrets from which the pods read the configuration, even if the user manages it."""
    return observed.names.config_secrets(observed.name, len(rendered.configuration[1:]))


def config_secret(observed: Observation, name: str, compressed: bytes) -> Manifest:
    """Build a Secret with the configuration or one part of it."""
    return shared.secret(observed, name, {CONFIG_KEY: compressed})


def governing_service(observed: Observation) -> Iterator[Manifest]:
    """Build the governing Service, unless spec.serviceName names another one."""
    if observed.is_copy:
        return iter([copy_objects.copy_service(observed)])
    values = {"service": observed.names.governing_service, "application": observed.names.application}
    return shared.governing_service(observed, "governing_service", sidecars=observed.sidecars, **values)


def stateful_sets(observed: Observation, rendered: PrometheusFiles) -> Iterator[Manifest]:
    """Build one StatefulSet for each shard."""
    rule_maps = [observed.names.rules_config_map(observed.name, n) for n in range(len(rendered.rules))]
    assets = [observed.names.assets_secret(observed.name, n) for n in range(len(rendered.assets))]
    configs = config_secrets(observed, rendered)
    for shard in range(observed.shard_count):
        template = pod.pod_template(observed, shard, configs, rule_maps, assets, rendered.web_config)
        template = with_secrets_digest(template, observed, shard)
        if observed.is_copy:
            template = copy_objects.offline_pod(template, observed, len(configs) - 1)
        labels = {names.SHARD: str(shard), names.NAME: observed.name, names.MODE: observed.names.mode}
        yield shared.render_stateful_set(observed, template, shard, **labels)
