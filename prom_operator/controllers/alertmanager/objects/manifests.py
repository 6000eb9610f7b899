"""Build the desired objects of an Alertmanager."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from prom_operator.config.alertmanager.file_access import GENERATED_KEY
from prom_operator.controllers.alertmanager.objects import pod
from prom_operator.controllers.alertmanager.objects.arguments import CLUSTER_TLS_FILE
from prom_operator.controllers.alertmanager.objects.files import AlertmanagerFiles
from prom_operator.controllers.alertmanager.observation import Observation
from prom_operator.server.names import ALERTMANAGER
from prom_operator.server.objects import manifests as shared
from prom_operator.server.objects.manifests import Manifest


def files(observed: Observation, rendered: AlertmanagerFiles) -> Iterator[Manifest]:
    """Build the Secrets that all pods mount."""
    data = {GENERATED_KEY: rendered.configuration}
    yield shared.secret(observed, ALERTMANAGER.config_secret(observed.name), data)
    yield from shared.asset_secrets(observed, rendered.assets)


def web_files(observed: Observation, rendered: AlertmanagerFiles, for_probes: Mapping[str, str]) -> Iterator[Manifest]:
    """Build the Secrets that adopted pods cannot use."""
    yield shared.web_secret(observed, rendered.web_config, for_probes)
    if rendered.gossip is not None:
        data = {CLUSTER_TLS_FILE: rendered.gossip.text}
        yield shared.secret(observed, ALERTMANAGER.cluster_tls_secret(observed.name), data)


def stateful_set(observed: Observation, rendered: AlertmanagerFiles, *, corrected: bool = True) -> Manifest:
    """Build the StatefulSet. Unless `corrected`, its flags and probes are those of 0.1.0."""
    assert observed.version is not None  # noqa: S101 - validated earlier
    name, version = observed.name, observed.version
    assets = [ALERTMANAGER.assets_secret(name, n) for n in range(len(rendered.assets))]
    template = pod.pod_template(
        observed.meta.namespace,
        name,
        observed.spec,
        version,
        assets,
        rendered.web_config,
        rendered.gossip,
        corrected=corrected,
    )
    return shared.render_stateful_set(observed, ALERTMANAGER.stateful_set(name), ALERTMANAGER.selector(name), template)
