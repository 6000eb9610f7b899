"""What is seen of one Alertmanager at one moment, and the questions that rules ask of it."""

from __future__ import annotations

from functools import cached_property

from prom_operator.api.alertmanager import DEFAULT_VERSION, AlertmanagerSpec
from prom_operator.api.shared import SecretKey
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.fragment import SelectedConfig
from prom_operator.config.errors import ConfigError
from prom_operator.config.references import references_in, reloader_variables
from prom_operator.server.names import ALERTMANAGER, ServerNames
from prom_operator.server.observation.workload import Workload

CONFIG_KEY = "alertmanager.yaml"


class Observation(Workload, frozen=True, kw_only=True, dict=True):
    """One Alertmanager at one moment."""

    DEFAULT_VERSION = DEFAULT_VERSION

    names: ServerNames = ALERTMANAGER
    spec: AlertmanagerSpec
    am_configs: tuple[SelectedConfig, ...] = ()
    """Selected AlertmanagerConfigs, by namespace and name."""
    base: SelectedConfig | ConfigError | None = None
    """The AlertmanagerConfig that takes the place of the configuration Secret; None where none is asked for."""
    mounted: str = ""
    """State of the Secret that is mounted as it is, with templates in it."""

    @property
    def configuration(self) -> SecretKey:
        """Where the user's configuration is."""
        return config_secret_key(self.name, self.spec)

    @cached_property
    def user_config(self) -> str:
        """The user's configuration; empty where there is none."""
        (reference,) = references_in(self.configuration, self.meta.namespace)
        text = self.values.get(reference) or ""
        return text if text.strip() else ""

    @cached_property
    def context(self) -> AlertmanagerContext:
        """What AlertmanagerConfigs take over from the Alertmanager. Only for a version that is known."""
        assert self.version is not None  # noqa: S101 - refused before
        return AlertmanagerContext(
            namespace=self.meta.namespace,
            version=self.version,
            strategy=self.spec.alertmanager_config_matcher_strategy.type,
            features=self.spec.enable_features,
            variables=reloader_variables(self.spec.containers),
        )


def config_secret_key(name: str, spec: AlertmanagerSpec) -> SecretKey:
    """The Secret with the user's configuration."""
    return SecretKey(name=spec.config_secret or ALERTMANAGER.stateful_set(name), key=CONFIG_KEY, optional=True)
