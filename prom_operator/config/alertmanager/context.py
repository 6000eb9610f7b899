"""The Alertmanager settings that affect how an AlertmanagerConfig is converted."""

from __future__ import annotations

from functools import cached_property

from msgspec import Raw, Struct

from common.sdk import Version
from prom_operator.config.alertmanager.file_access import FileReference, loaded_references

UTF8_NAMES_SINCE = (0, 27)
"""First version with UTF-8 label names. Source: Alertmanager's CHANGELOG, "UTF-8 support"."""
UTF8_EQUAL_SINCE = (0, 28)
"""First version with UTF-8 names in an inhibition rule's `equal`. Source: Alertmanager #4177."""


class AlertmanagerContext(Struct, frozen=True, kw_only=True, dict=True):
    """The settings of the Alertmanager that selects an AlertmanagerConfig."""

    namespace: str
    version: Version
    strategy: str = ""
    """The value of `alertmanagerConfigMatcherStrategy.type`."""
    features: tuple[str, ...] = ()
    file_system_mode: str | None = None
    variables: frozenset[str] = frozenset()
    """The environment variables of the config reloader."""
    generated: bytes | Raw = b"{}"
    """The data of the generated Secret, as JSON."""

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

    def allows_file(self, reference: FileReference, namespace: str, *, is_base: bool) -> bool:
        """Whether an AlertmanagerConfig in `namespace` may read a file.

        Without a mode, a receiver keeps a file that it already reads. Earlier releases of both operators allowed all
        files, and an upgrade must not stop its notifications.
        """
        if self.file_system_mode in ("AllowAll", "DenyAll"):
            return self.file_system_mode == "AllowAll"
        if is_base or not self.enforces_namespace(namespace):
            return True
        return self.file_system_mode is None and reference in self._loaded_references

    @cached_property
    def _loaded_references(self) -> frozenset[FileReference]:
        return loaded_references(self.generated)
