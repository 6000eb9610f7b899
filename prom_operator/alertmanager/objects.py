"""The objects an Alertmanager is made of, as they are wanted now."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from prom_operator.alertmanager import names, pods
from prom_operator.alertmanager.arguments import CLUSTER_TLS_FILE
from prom_operator.alertmanager.built import Built
from prom_operator.alertmanager.observation import Observation
from prom_operator.api.alertmanager import ALERTMANAGER
from prom_operator.names import MADE_BY, OPERATOR
from prom_operator.servers import governing
from prom_operator.servers.objects import Common, common, notes, secret
from prom_operator.servers.templates import TEMPLATES
from prom_operator.servers.web import FILE, text

Manifest = dict[str, Any]


def files(seen: Observation, built: Built) -> Iterator[Manifest]:
    """What the pods mount: it is there before them."""
    owned = _common(seen)
    yield secret(names.config_secret(seen.name), {"alertmanager.yaml.gz": built.configuration}, owned)
    for n, portion in enumerate(built.assets):
        if portion:
            yield secret(names.assets_secret(seen.name, n), portion, owned)


def web_files(seen: Observation, built: Built) -> Iterator[Manifest]:
    """What our pods mount too; in those of prometheus-operator the certificates that they name are elsewhere."""
    owned = _common(seen)
    yield secret(names.web_secret(seen.name), {FILE: text(built.answers.said)}, owned)
    if built.gossip is not None:
        yield secret(names.cluster_tls_secret(seen.name), {CLUSTER_TLS_FILE: text(built.gossip.said)}, owned)


def governing_service(seen: Observation) -> Iterator[Manifest]:
    """The Service by which members find each other; none where the resource names one of its own."""
    if not seen.spec.service_name:
        yield TEMPLATES.render(
            "alertmanager_service",
            namespace=seen.meta.namespace,
            port=seen.spec.port_name or "web",
            owners=governing.owners(seen, ALERTMANAGER),
        )


def stateful_set(seen: Observation, built: Built) -> Manifest:
    """The members."""
    assert seen.version is not None  # noqa: S101 - refused before
    spec, owned = seen.spec, _common(seen)
    assets = [names.assets_secret(seen.name, n) for n in range(len(built.assets))]
    pod = pods.template(seen.meta.namespace, seen.name, spec, seen.version, assets, built.answers, built.gossip)
    template = seen.registry.pod_template(pod)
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
        claim_retention=spec.persistent_volume_claim_retention_policy,
    )


def _common(seen: Observation) -> Common:
    return common(seen, ALERTMANAGER, names.owned_labels(seen.name))
