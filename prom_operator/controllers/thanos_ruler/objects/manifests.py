"""Build the desired objects of a ThanosRuler."""

from __future__ import annotations

from collections.abc import Iterator

from prom_operator.controllers.thanos_ruler.objects import pod
from prom_operator.controllers.thanos_ruler.objects.arguments import REMOTE_WRITE_FILE
from prom_operator.controllers.thanos_ruler.objects.files import RulerFiles
from prom_operator.controllers.thanos_ruler.observation import Observation
from prom_operator.server.names import RULER
from prom_operator.server.objects import manifests as shared
from prom_operator.server.objects.manifests import Manifest


def files(observed: Observation, rendered: RulerFiles) -> Iterator[Manifest]:
    """Build the Secrets and ConfigMaps that all pods mount."""
    if rendered.remote_write:
        yield shared.secret(observed, RULER.config_secret(observed.name), {REMOTE_WRITE_FILE: rendered.remote_write})
    for n, chunk in enumerate(rendered.assets):
        yield shared.secret(observed, RULER.assets_secret(observed.name, n), chunk)
    yield from shared.rule_config_maps(observed, rendered.rules)


def stateful_set(observed: Observation, rendered: RulerFiles) -> Manifest:
    """Build the StatefulSet."""
    name, template = observed.name, pod.pod_template(observed, rendered)
    return shared.render_stateful_set(observed, RULER.stateful_set(name), RULER.selector(name), template)
