"""What an AlertmanagerConfig becomes depends on the Alertmanager that takes it."""

from __future__ import annotations

from msgspec import Struct

from common.workload.version import Version

UTF8_NAMES_SINCE = (0, 27)
"""From here on any text can be a label's name. Source: Alertmanager's CHANGELOG, "UTF-8 support"."""
UTF8_EQUAL_SINCE = (0, 28)
"""And from here on in `equal` of an inhibition rule too. Source: its #4177."""


class AlertmanagerContext(Struct, frozen=True, kw_only=True):
    """An Alertmanager as AlertmanagerConfigs see it."""

    namespace: str
    version: Version
    strategy: str = ""
    """Whether routes see alerts of other namespaces; the resource's own word."""
    features: tuple[str, ...] = ()
    variables: frozenset[str] = frozenset()
    """Further variables that the config reloader was given."""

    @property
    def utf8_names(self) -> bool:
        """Whether any text can be a label's name."""
        return self.version >= UTF8_NAMES_SINCE and "classic-mode" not in self.features

    @property
    def utf8_equal(self) -> bool:
        """Likewise, of the labels that source and target of an inhibition rule must have alike."""
        return self.utf8_names and self.version >= UTF8_EQUAL_SINCE

    def enforces_namespace(self, namespace: str) -> bool:
        """Whether routes and inhibition rules from a namespace only see alerts of that namespace."""
        if self.strategy == "OnNamespaceExceptForAlertmanagerNamespace":
            return namespace != self.namespace
        return self.strategy != "None"
