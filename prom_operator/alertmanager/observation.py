"""The observed state of an Alertmanager."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property

from msgspec import Raw
from msgspec.structs import replace

from prom_operator.api.alertmanager import DEFAULT_VERSION, AlertmanagerSpec
from prom_operator.api.shared import SecretKey
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.fragment import SelectedConfig
from prom_operator.config.alertmanager.mounts import Mount
from prom_operator.config.errors import ConfigError, ResourceRef, Selected
from prom_operator.config.references import references_in, reloader_variables
from prom_operator.server.names import ALERTMANAGER, ServerNames
from prom_operator.server.observation import Workload
from prom_operator.server.selection.bindings import BindingState

CONFIG_KEY = "alertmanager.yaml"


class Observation(Workload, frozen=True, kw_only=True, dict=True):
    """One Alertmanager, with the AlertmanagerConfigs that it selects."""

    DEFAULT_VERSION = DEFAULT_VERSION

    names: ServerNames = ALERTMANAGER
    spec: AlertmanagerSpec
    am_configs: tuple[SelectedConfig, ...] = ()
    """Sorted by namespace and name."""
    base: SelectedConfig | ConfigError | None = None
    """The AlertmanagerConfig that spec.alertmanagerConfiguration names; None if it names none, or an offline plan
    does not have it."""
    bindings: Mapping[ResourceRef, BindingState] = {}
    """The bindings that this Alertmanager has reported on AlertmanagerConfigs."""
    mounted: str = ""
    """The UID and resourceVersion of the user's configuration Secret, which the pods mount for its templates."""
    generated: bytes | Raw = b"{}"
    """The data of the generated Secret, as JSON."""
    template_patterns: tuple[str, ...] = ()
    """The `templates` of the base configuration."""
    mounts: tuple[Mount, ...] = ()
    """The volumes in which they may match files."""

    @property
    def selected(self) -> tuple[Selected, ...]:
        """The AlertmanagerConfigs, including the base configuration. Their ignored fields depend on the version."""
        found = (self.base, *self.am_configs) if isinstance(self.base, SelectedConfig) else self.am_configs
        if self.version is None:
            return found
        return tuple(replace(item, ignored_fields=item.ignored_with(self.version)) for item in found)

    @property
    def file_patterns(self) -> tuple[str, ...]:
        """The notification templates."""
        return self.template_patterns

    @property
    def configuration(self) -> SecretKey:
        """The Secret key that contains the user's configuration."""
        return config_secret_key(self.name, self.spec)

    @cached_property
    def user_config(self) -> str:
        """The user's configuration; empty if there is none."""
        (reference,) = references_in(self.configuration, self.meta.namespace)
        text = self.values.get(reference) or ""
        return text if text.strip() else ""

    @cached_property
    def context(self) -> AlertmanagerContext:
        """The inputs of the configuration generator. Requires a valid version."""
        return AlertmanagerContext(
            namespace=self.meta.namespace,
            version=self.valid_version,
            strategy=self.spec.alertmanager_config_matcher_strategy.type,
            features=self.spec.enable_features,
            file_system_mode=self.spec.alertmanager_config_file_system_mode,
            variables=reloader_variables(self.spec.containers) | {"POD_NAME"},
            generated=self.generated,
        )


def config_secret_key(name: str, spec: AlertmanagerSpec) -> SecretKey:
    """Return the Secret key that contains the user's configuration."""
    return SecretKey(name=spec.config_secret or ALERTMANAGER.stateful_set(name), key=CONFIG_KEY, optional=True)
