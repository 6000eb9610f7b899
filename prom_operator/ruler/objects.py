"""The objects a ThanosRuler is made of, as they are wanted now."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from prom_operator.api.thanos_ruler import THANOS_RULER
from prom_operator.names import MADE_BY, OPERATOR
from prom_operator.ruler import names, pods
from prom_operator.ruler.arguments import REMOTE_WRITE_FILE
from prom_operator.ruler.built import Built
from prom_operator.ruler.observation import Observation
from prom_operator.servers import governing
from prom_operator.servers.objects import Common, common, notes, secret
from prom_operator.servers.templates import TEMPLATES
from prom_operator.servers.web import FILE, text

Manifest = dict[str, Any]


def files(seen: Observation, built: Built) -> Iterator[Manifest]:
    """What the pods mount: it is there before them."""
    owned = _common(seen)
    if built.remote_write:
        yield secret(names.config_secret(seen.name), {REMOTE_WRITE_FILE: built.remote_write}, owned)
    for n, portion in enumerate(built.assets):
        yield secret(names.assets_secret(seen.name, n), portion, owned)
    labelled = {**owned, "labels": {**owned["labels"], names.RULES_OF: seen.name}}
    for n, portion in enumerate(built.rules):
        name = names.rules_config_map(seen.name, n)
        yield TEMPLATES.render("rules_config_map", object=name, data=portion, **labelled)


def web_files(seen: Observation, built: Built) -> Iterator[Manifest]:
    """What our pods mount too; in those of prometheus-operator the certificates that it names are elsewhere."""
    if built.answers.said:
        yield secret(names.web_secret(seen.name), {FILE: text(built.answers.said)}, _common(seen))


def governing_service(seen: Observation) -> Iterator[Manifest]:
    """The Service that gives pods their names; none where the resource names one of its own."""
    if not seen.spec.service_name:
        yield TEMPLATES.render(
            "ruler_service",
            namespace=seen.meta.namespace,
            port=seen.spec.port_name or "web",
            owners=governing.owners(seen, THANOS_RULER),
        )


def stateful_set(seen: Observation, built: Built) -> Manifest:
    """The rulers."""
    spec, owned, template = seen.spec, _common(seen), seen.registry.pod_template(pods.template(seen, built))
    return TEMPLATES.render(
        "stateful_set",
        object=names.prefixed(seen.name),
        namespace=owned["namespace"],
        labels={**seen.meta.labels, **owned["labels"], MADE_BY: OPERATOR},
        owner=owned["owner"],
        annotations=notes(seen, seen.version, template),
        replicas=spec.replicas,
        service_name=seen.governing_service,
        management=seen.pod_management,
        update_strategy={"type": "RollingUpdate"},
        min_ready_seconds=spec.min_ready_seconds or 0,
        selector=names.pod_selector(seen.name),
        template=template,
        claim=seen.claim,
        claim_retention=None,
    )


def _common(seen: Observation) -> Common:
    return common(seen, THANOS_RULER, names.owned_labels(seen.name))
