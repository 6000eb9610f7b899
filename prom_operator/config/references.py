"""References in a configuration: keys of Secrets and ConfigMaps, and `$(NAME)` variables of the config reloader."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any, Literal, NamedTuple

from msgspec import Struct

from prom_operator.api.shared import SecretKey, SecretOrConfigMap
from prom_operator.config.errors import ConfigError

ReferenceKind = Literal["Secret", "ConfigMap"]
Value = str | None
"""None: the object or the key is not there."""
NOT_READ = "(read from its Secret when this is applied)"
"""Stands for every value under `plan`, which reads no Secret."""
_VARIABLE = re.compile(r"\$\(([a-zA-Z_0-9]+)\)")
_BUILTIN_VARIABLES = frozenset({"POD_NAME", "STATEFULSET_ORDINAL_NUMBER", "HOSTNAME"})
"""From its container, from itself, and from whatever runs containers."""
ANY_VARIABLE = "*"
"""Stands for variables that come from a ConfigMap or Secret as a whole: nobody knows their names here."""


class Reference(NamedTuple):
    """One key of one object."""

    source: ReferenceKind
    namespace: str
    name: str
    key: str

    @property
    def asset(self) -> str:
        """Its file name among the TLS assets, the same as prometheus-operator's."""
        return f"{'0' if self.source == 'Secret' else '1'}_{self.namespace}_{self.name}_{self.key}"

    def __str__(self) -> str:
        return f"{self.source} {self.namespace}/{self.name}, key {self.key}"


def references_in(part: Any, namespace: str) -> Iterator[Reference]:
    """Every key that a piece of a specification refers to."""
    if isinstance(part, SecretKey):
        if part.name:
            yield Reference("Secret", namespace, part.name, part.key)
    elif isinstance(part, SecretOrConfigMap):
        if part.secret is not None:
            yield Reference("Secret", namespace, part.secret.name, part.secret.key)
        elif part.config_map is not None:
            yield Reference("ConfigMap", namespace, part.config_map.name, part.config_map.key)
    elif isinstance(part, Struct):
        for name in part.__struct_fields__:
            yield from references_in(getattr(part, name), namespace)
    elif isinstance(part, tuple):
        for item in part:
            yield from references_in(item, namespace)
    elif isinstance(part, dict):
        for item in part.values():
            yield from references_in(item, namespace)


def is_reference(key: SecretKey | SecretOrConfigMap) -> bool:
    """False for a reference that names nothing."""
    return next(references_in(key, ""), None) is not None


class Resolver:
    """The values for one monitor, or for the Prometheus itself; remembers which became TLS files."""

    def __init__(self, namespace: str, known: Mapping[Reference, Value]) -> None:
        self.namespace = namespace
        self._known = known
        self.assets: dict[str, str] = {}

    def secret(self, key: SecretKey, path: str) -> str:
        """The value of a Secret's key. Raises LeftOut where it is missing."""
        return self._get(Reference("Secret", self.namespace, key.name, key.key), path)

    def either(self, key: SecretOrConfigMap, path: str) -> str:
        """The value of a Secret's or ConfigMap's key. Raises LeftOut where it is missing."""
        return self._get(self._reference(key, path), path)

    def file(self, key: SecretKey | SecretOrConfigMap, path: str) -> str:
        """Makes a TLS file of it, and returns its name."""
        reference = self._reference(key, path)
        self.assets[reference.asset] = self._get(reference, path)
        return reference.asset

    def text(self, key: SecretKey | SecretOrConfigMap) -> str | None:
        """What a key holds, where that was read."""
        value = self._known.get(next(references_in(key, self.namespace)))
        return None if value == NOT_READ else value

    def _reference(self, key: SecretKey | SecretOrConfigMap, path: str) -> Reference:
        if isinstance(key, SecretOrConfigMap) and key.secret is not None and key.config_map is not None:
            raise ConfigError("InvalidReference", f"{path}: names a Secret and a ConfigMap; keep one")
        found = next(references_in(key, self.namespace), None)
        if found is None:
            raise ConfigError("InvalidReference", f"{path}: names neither a Secret nor a ConfigMap")
        return found

    def _get(self, reference: Reference, path: str) -> str:
        value = self._known.get(reference)
        if value is None:
            raise ConfigError(
                "ReferenceMissing", f"{path}: {reference}: it is not there; create it or remove the reference"
            )
        return value


def check_variables(text: str, spec: Collection[str]) -> None:
    """Refuse a variable that the config reloader does not have. Raises LeftOut.

    It stops at the first one, for ever: one monitor would keep every later change from its Prometheuses.
    """
    if ANY_VARIABLE in spec:
        return
    for name in _VARIABLE.findall(text):
        if name not in _BUILTIN_VARIABLES and name not in spec:
            raise ConfigError(
                "UnknownVariable",
                f"$({name}) would be expanded by the config reloader, which has no such variable",
            )


def reloader_variables(containers: Iterable[Mapping[str, Any]]) -> frozenset[str]:
    """Variables that the user gave to the config reloader."""
    own = [c for c in containers if c.get("name") == "config-reloader"]
    names = frozenset(str(e.get("name")) for c in own for e in c.get("env") or () if isinstance(e, dict))
    return names | {ANY_VARIABLE} if any(c.get("envFrom") for c in own) else names
