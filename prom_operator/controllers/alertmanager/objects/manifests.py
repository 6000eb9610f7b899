"""The objects an Alertmanager is made of, as they are wanted now."""

from __future__ import annotations

from collections.abc import Iterator

from prom_operator.api.alertmanager import ALERTMANAGER
from prom_operator.controllers.alertmanager import names
from prom_operator.controllers.alertmanager.objects import pod
from prom_operator.controllers.alertmanager.objects.arguments import CLUSTER_TLS_FILE
from prom_operator.controllers.alertmanager.objects.files import AlertmanagerFiles
from prom_operator.controllers.alertmanager.observation import Observation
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


def files(observed: Observation, rendered: AlertmanagerFiles) -> Iterator[Manifest]:
    """What the pods mount: it is there before them."""
    owned = _metadata(observed)
    yield secret(names.config_secret(observed.name), {"alertmanager.yaml.gz": rendered.configuration}, owned)
    for n, chunk in enumerate(rendered.assets):
        if chunk:
            yield secret(names.assets_secret(observed.name, n), chunk, owned)


def web_files(observed: Observation, rendered: AlertmanagerFiles) -> Iterator[Manifest]:
    """What our pods mount too; in those of prometheus-operator the certificates that they name are elsewhere."""
    owned = _metadata(observed)
    yield secret(names.web_secret(observed.name), {WEB_CONFIG_FILE: rendered.web_config.text}, owned)
    if rendered.gossip is not None:
        yield secret(names.cluster_tls_secret(observed.name), {CLUSTER_TLS_FILE: rendered.gossip.text}, owned)


def governing_service(observed: Observation) -> Iterator[Manifest]:
    """The Service by which members find each other; none where the resource names one of its own."""
    if not observed.spec.service_name:
        yield TEMPLATES.render(
            "alertmanager_service",
            namespace=observed.meta.namespace,
            port=observed.spec.port_name or "web",
            owners=service_owners(observed, ALERTMANAGER),
        )


def stateful_set(observed: Observation, rendered: AlertmanagerFiles) -> Manifest:
    """The members."""
    assert observed.version is not None  # noqa: S101 - refused before
    assets = [names.assets_secret(observed.name, n) for n in range(len(rendered.assets))]
    template = pod.pod_template(
        observed.meta.namespace,
        observed.name,
        observed.spec,
        observed.version,
        assets,
        rendered.web_config,
        rendered.gossip,
    )
    name, selector = names.stateful_set(observed.name), names.pod_selector(observed.name)
    return render_stateful_set(observed, name, observed.version, _metadata(observed), selector, template)


def _metadata(observed: Observation) -> OwnedMetadata:
    return owned_metadata(observed, ALERTMANAGER, names.owned_labels(observed.name))
