"""What is seen of one Alertmanager at one moment, and the questions that rules ask of it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Any, ClassVar

from prom_operator.api.alertmanager import DEFAULT_VERSION, AlertmanagerSpec
from prom_operator.api.shared import SecretKey
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.fragment import SelectedConfig
from prom_operator.config.errors import ConfigError, ResourceRef
from prom_operator.config.references import references_in, reloader_variables
from prom_operator.config.version import Version, parse
from prom_operator.controllers.alertmanager import names
from prom_operator.server.observation.workload import Workload, pvc_template

CONFIG_KEY = "alertmanager.yaml"


class Observation(Workload, frozen=True, kw_only=True, dict=True):
    """One Alertmanager at one moment."""

    GOVERNING_SERVICE: ClassVar[str] = names.GOVERNING_SERVICE

    spec: AlertmanagerSpec
    am_configs: tuple[SelectedConfig, ...] = ()
    """Selected AlertmanagerConfigs, by namespace and name."""
    unreadable: tuple[tuple[ResourceRef, ConfigError], ...] = ()
    """Selected, but their spec is not what their type says."""
    base: SelectedConfig | ConfigError | None = None
    """The AlertmanagerConfig that takes the place of the configuration Secret; None where none is asked for."""
    mounted: str = ""
    """State of the Secret that is mounted as it is, with templates in it."""

    @cached_property
    def version(self) -> Version | None:
        """The version that is wanted; None where the text names none."""
        return parse(self.spec.version or DEFAULT_VERSION)

    @property
    def stateful_sets(self) -> Sequence[str]:
        """All members are in one."""
        return [names.stateful_set(self.name)]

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

    @property
    def merges_configs(self) -> bool:
        """Whether AlertmanagerConfigs are selected. Where not, the user's configuration is taken as it is."""
        return self.spec.alertmanager_config_selector is not None or self.spec.alertmanager_configuration is not None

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

    @property
    def pvc_template(self) -> Mapping[str, Any] | None:
        """The claim of each member; None where silences are not kept in one."""
        return pvc_template(self.spec.storage, names.data_volume(self.name))


def config_secret_key(name: str, spec: AlertmanagerSpec) -> SecretKey:
    """The Secret with the user's configuration."""
    return SecretKey(name=spec.config_secret or names.stateful_set(name), key=CONFIG_KEY, optional=True)
