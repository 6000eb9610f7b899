"""The Alertmanager settings that affect how an AlertmanagerConfig is converted."""

from __future__ import annotations

from msgspec import Struct

from common.workload.version import Version

UTF8_NAMES_SINCE = (0, 27)
"""First version with UTF-8 label names. Source: Alertmanager's CHANGELOG, "UTF-8 support"."""
UTF8_EQUAL_SINCE = (0, 28)
"""First version with UTF-8 names in an inhibition rule's `equal`. Source: Alertmanager #4177."""


class AlertmanagerContext(Struct, frozen=True, kw_only=True):
    """The settings of the Alertmanager that selects an AlertmanagerConfig."""

    namespace: str
    version: Version
    strategy: str = ""
    """The value of `alertmanagerConfigMatcherStrategy.type`."""
    features: tuple[str, ...] = ()
    variables: frozenset[str] = frozenset()
    """Additional environment variables of the config reloader."""

    @property
    def utf8_names(self) -> bool:
        """Whether UTF-8 label names are allowed."""
        return self.version >= UTF8_NAMES_SINCE and "classic-mode" not in self.features

    @property
    def utf8_equal(self) -> bool:
        """Whether UTF-8 label names are allowed in the `equal` list of an inhibition rule."""
        return self.utf8_names and self.version >= UTF8_EQUAL_SINCE

    def enforces_namespace(self, namespace: str) -> bool:
        """Whether routes and inhibition rules from `namespace` match only the alerts of that namespace."""
        if self.strategy == "OnNamespaceExceptForAlertmanagerNamespace":
            return namespace != self.namespace
        return self.strategy != "None"
