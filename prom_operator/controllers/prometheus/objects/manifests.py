"""The objects a Prometheus is made of, as they are wanted now."""

from __future__ import annotations

from collections.abc import Iterator

from prom_operator.controllers.prometheus.objects import pod
from prom_operator.controllers.prometheus.objects.files import PrometheusFiles
from prom_operator.controllers.prometheus.observation import Observation
from prom_operator.server import names
from prom_operator.server.objects.manifests import (
    TEMPLATES,
    Manifest,
    OwnedMetadata,
    owned_metadata,
    render_stateful_set,
    secret,
    service_owners,
)
from prom_operator.server.objects.web import WEB_CONFIG_FILE


def files(observed: Observation, rendered: PrometheusFiles) -> Iterator[Manifest]:
    """What the pods mount: it is there before them."""
    owned = _metadata(observed)
    if rendered.configuration:
        for name, part in zip(config_secrets(observed, rendered), rendered.configuration, strict=True):
            yield config_secret(observed, name, part)
    for n, chunk in enumerate(rendered.assets):
        if chunk:
            yield secret(observed.names.assets_secret(observed.name, n), chunk, owned)
    labelled = {**owned, "labels": {**owned["labels"], names.RULES_LABEL: observed.name}}
    for n, chunk in enumerate(rendered.rules):
        name = observed.names.rules_config_map(observed.name, n)
        yield TEMPLATES.render("rules_config_map", object=name, data=chunk, **labelled)


def web_files(observed: Observation, rendered: PrometheusFiles) -> Iterator[Manifest]:
    """What our pods mount too; in those of prometheus-operator the certificates that it names are elsewhere."""
    if rendered.web_config.content:
        yield secret(
            observed.names.web_secret(observed.name), {WEB_CONFIG_FILE: rendered.web_config.text}, _metadata(observed)
        )


def config_secrets(observed: Observation, rendered: PrometheusFiles) -> list[str]:
    """Names of the Secrets from which pods read the configuration, whoever writes it."""
    return observed.names.config_secrets(observed.name, len(rendered.configuration[1:]))


def config_secret(observed: Observation, name: str, compressed: bytes) -> Manifest:
    """A Secret with the configuration, or with a part of it."""
    return secret(name, {"prometheus.yaml.gz": compressed}, _metadata(observed))


def governing_service(observed: Observation) -> Iterator[Manifest]:
    """The Service that gives pods their names; none where the resource names one of its own."""
    if not observed.spec.service_name:
        yield TEMPLATES.render(
            "governing_service",
            service=observed.names.governing_service,
            application=observed.names.application,
            namespace=observed.meta.namespace,
            port=observed.spec.port_name or "web",
            sidecars=observed.sidecars,
            owners=service_owners(observed, observed.names.resource),
        )


def stateful_sets(observed: Observation, rendered: PrometheusFiles) -> Iterator[Manifest]:
    """One for each shard."""
    rule_maps = [observed.names.rules_config_map(observed.name, n) for n in range(len(rendered.rules))]
    assets = [observed.names.assets_secret(observed.name, n) for n in range(len(rendered.assets))]
    configs, owned = config_secrets(observed, rendered), _metadata(observed)
    for shard, name in enumerate(observed.stateful_sets):
        selector = observed.names.pod_selector(observed.name, shard)
        template = pod.pod_template(observed, shard, configs, rule_maps, assets, rendered.web_config)
        labels = {names.SHARD: str(shard), names.NAME: observed.name, names.MODE: observed.names.mode}
        yield render_stateful_set(observed, name, observed.version, owned, selector, template, labels=labels)


def _metadata(observed: Observation) -> OwnedMetadata:
    return owned_metadata(observed, observed.names.resource, observed.names.owned_labels(observed.name))
