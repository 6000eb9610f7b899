"""The objects a ThanosRuler is made of, as they are wanted now."""

from __future__ import annotations

from collections.abc import Iterator

from prom_operator.api.thanos_ruler import THANOS_RULER
from prom_operator.controllers.thanos_ruler import names
from prom_operator.controllers.thanos_ruler.objects import pod
from prom_operator.controllers.thanos_ruler.objects.arguments import REMOTE_WRITE_FILE
from prom_operator.controllers.thanos_ruler.objects.files import RulerFiles
from prom_operator.controllers.thanos_ruler.observation import Observation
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


def files(observed: Observation, rendered: RulerFiles) -> Iterator[Manifest]:
    """What the pods mount: it is there before them."""
    owned = _metadata(observed)
    if rendered.remote_write:
        yield secret(names.config_secret(observed.name), {REMOTE_WRITE_FILE: rendered.remote_write}, owned)
    for n, chunk in enumerate(rendered.assets):
        yield secret(names.assets_secret(observed.name, n), chunk, owned)
    labelled = {**owned, "labels": {**owned["labels"], names.RULES_LABEL: observed.name}}
    for n, chunk in enumerate(rendered.rules):
        name = names.rules_config_map(observed.name, n)
        yield TEMPLATES.render("rules_config_map", object=name, data=chunk, **labelled)


def web_files(observed: Observation, rendered: RulerFiles) -> Iterator[Manifest]:
    """What our pods mount too; in those of prometheus-operator the certificates that it names are elsewhere."""
    if rendered.web_config.content:
        yield secret(names.web_secret(observed.name), {WEB_CONFIG_FILE: rendered.web_config.text}, _metadata(observed))


def governing_service(observed: Observation) -> Iterator[Manifest]:
    """The Service that gives pods their names; none where the resource names one of its own."""
    if not observed.spec.service_name:
        yield TEMPLATES.render(
            "ruler_service",
            namespace=observed.meta.namespace,
            port=observed.spec.port_name or "web",
            owners=service_owners(observed, THANOS_RULER),
        )


def stateful_set(observed: Observation, rendered: RulerFiles) -> Manifest:
    """The rulers."""
    template = pod.pod_template(observed, rendered)
    name, selector = names.stateful_set(observed.name), names.pod_selector(observed.name)
    return render_stateful_set(observed, name, observed.version, _metadata(observed), selector, template)


def _metadata(observed: Observation) -> OwnedMetadata:
    return owned_metadata(observed, THANOS_RULER, names.owned_labels(observed.name))
