"""The settings of an operator instance, which apply to all its resources. `flags` reads them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Protocol

from msgspec import Struct

from prom_operator.api.shared import LabelSelector

CONTROLLER_ID = "operator.prometheus.io/controller-id"
"""The annotation that assigns a resource to the operator with that --controller-id."""


def copy_controller_id(controller_id: str) -> str:
    """Return the ID of a rehearsal's copy. Operators that would run it with its full configuration do not accept it."""
    return f"{controller_id}/rehearsal"


class KindSettings(Struct, frozen=True, kw_only=True):
    """The settings for one kind of server."""

    namespaces: frozenset[str] = frozenset()
    """The namespaces of its resources. If there are any, they replace `Settings.namespaces` and the denied ones."""
    selector: LabelSelector = LabelSelector()
    base_image: str = ""
    """The image for a spec that names none. With a tag or a digest, it is used for every version."""

    def selected_labels(self, labels: Mapping[str, str]) -> dict[str, str]:
        """Return those of a resource's labels that the selector reads."""
        keys = {requirement.key for requirement in self.selector.match_expressions}
        return {key: value for key, value in labels.items() if key in keys}


class KubeletSettings(Struct, frozen=True, kw_only=True):
    """The Service through which Prometheus discovers the kubelets."""

    namespace: str
    name: str
    node_selector: str = ""
    prefer_external: bool = False
    endpoints: bool = True
    endpoint_slices: bool = False
    http_metrics: bool = True
    """Whether the Service has the kubelet's read-only port."""
    resync_seconds: float = 180.0


class Settings(Struct, frozen=True, kw_only=True):
    """Each empty value leaves the default in place."""

    controller_id: str = ""
    namespaces: frozenset[str] = frozenset()
    deny_namespaces: frozenset[str] = frozenset()
    alertmanager_config_namespaces: frozenset[str] = frozenset()
    prometheus: KindSettings = KindSettings()
    """Also for agents, snapshots and restores."""
    alertmanager: KindSettings = KindSettings()
    thanos_ruler: KindSettings = KindSettings()
    """Its base image is also that of Thanos sidecars."""
    reloader_image: str = ""
    reloader_resources: Mapping[str, Mapping[str, str | None]] = {}
    """A patch of the reloader's requests and limits, in which None removes a value."""
    always_generate_config: bool = False
    """Generate the configuration of a Prometheus without monitor selectors too."""
    kubelet: KubeletSettings | None = None

    def includes(self, namespace: str, own: frozenset[str]) -> bool:
        """Whether resources in a namespace are used. `own` holds the namespaces that are set for their kind."""
        if allowed := own or self.namespaces:
            return namespace in allowed
        return namespace not in self.deny_namespaces


DEFAULTS = Settings()


class _World(Protocol):
    settings: Settings | None


def settings_of(world: _World) -> Settings:
    """Return the settings of the operator that a World belongs to."""
    return world.settings or DEFAULTS
