"""The objects a Prometheus is made of, as they are wanted now."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from prom_operator import names, pods
from prom_operator.built import Built
from prom_operator.observation import Observation
from prom_operator.servers import governing
from prom_operator.servers.objects import Common, common, notes, secret
from prom_operator.servers.templates import TEMPLATES
from prom_operator.servers.web import FILE, text

Manifest = dict[str, Any]


def files(seen: Observation, built: Built) -> Iterator[Manifest]:
    """What the pods mount: it is there before them."""
    owned = _common(seen)
    if built.configuration:
        for name, part in zip(config_secrets(seen, built), built.configuration, strict=True):
            yield configuration(seen, name, part)
    for n, portion in enumerate(built.assets):
        if portion:
            yield secret(seen.names.assets_secret(seen.name, n), portion, owned)
    labelled = {**owned, "labels": {**owned["labels"], names.RULES_OF: seen.name}}
    for n, portion in enumerate(built.rules):
        name = seen.names.rules_config_map(seen.name, n)
        yield TEMPLATES.render("rules_config_map", object=name, data=portion, **labelled)


def web_files(seen: Observation, built: Built) -> Iterator[Manifest]:
    """What our pods mount too; in those of prometheus-operator the certificates that it names are elsewhere."""
    if built.answers.said:
        yield secret(seen.names.web_secret(seen.name), {FILE: text(built.answers.said)}, _common(seen))


def config_secrets(seen: Observation, built: Built) -> list[str]:
    """Names of the Secrets from which pods read the configuration, whoever writes it."""
    return seen.names.config_secrets(seen.name, len(built.configuration[1:]))


def configuration(seen: Observation, name: str, compressed: bytes) -> Manifest:
    """A Secret with the configuration, or with a part of it."""
    return secret(name, {"prometheus.yaml.gz": compressed}, _common(seen))


def governing_service(seen: Observation) -> Iterator[Manifest]:
    """The Service that gives pods their names; none where the resource names one of its own."""
    if not seen.spec.service_name:
        yield TEMPLATES.render(
            "governing_service",
            service=seen.names.governing_service,
            application=seen.names.application,
            namespace=seen.meta.namespace,
            port=seen.spec.port_name or "web",
            sidecars=seen.sidecars,
            owners=governing.owners(seen, seen.names.resource),
        )


def stateful_sets(seen: Observation, built: Built) -> Iterator[Manifest]:
    """One for each shard."""
    assert seen.version is not None  # noqa: S101 - refused before
    spec = seen.spec
    rule_maps = [seen.names.rules_config_map(seen.name, n) for n in range(len(built.rules))]
    assets = [seen.names.assets_secret(seen.name, n) for n in range(len(built.assets))]
    owned = _common(seen)
    for shard in range(seen.shard_count):
        selector = seen.names.pod_selector(seen.name, shard)
        pod = pods.template(seen, shard, config_secrets(seen, built), rule_maps, assets, built.answers)
        template = seen.registry.pod_template(pod)
        yield TEMPLATES.render(
            "stateful_set",
            object=seen.names.stateful_set(seen.name, shard),
            namespace=owned["namespace"],
            labels={**seen.meta.labels, **owned["labels"], **_shard_labels(seen, shard)},
            owner=owned["owner"],
            annotations=notes(seen, seen.version, template),
            replicas=spec.replicas,
            service_name=seen.governing_service,
            management=seen.pod_management,
            update_strategy=spec.update_strategy or {"type": "RollingUpdate"},
            min_ready_seconds=spec.min_ready_seconds or 0,
            selector=selector,
            template=template,
            claim=seen.claim,
            claim_retention=spec.persistent_volume_claim_retention_policy,
        )


def _shard_labels(seen: Observation, shard: int) -> dict[str, str]:
    return {
        names.SHARD: str(shard), names.NAME: seen.name, names.MODE: seen.names.mode, names.MADE_BY: names.OPERATOR,
    }  # fmt: skip


def _common(seen: Observation) -> Common:
    return common(seen, seen.names.resource, seen.names.owned_labels(seen.name))
