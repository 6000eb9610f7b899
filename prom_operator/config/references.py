"""References in a configuration: keys of Secrets and ConfigMaps, and `$(NAME)` variables of the config reloader."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Literal, NamedTuple

import msgspec
from msgspec import Struct

from common.sdk import JsonMapping
from common.sdk.workload import NOT_READ
from prom_operator.api.shared import SecretKey, SecretOrConfigMap
from prom_operator.config.errors import ConfigError

ReferenceKind = Literal["Secret", "ConfigMap"]
Value = str | None
"""None means that the object or the key does not exist."""
ALL_KEYS = "*"
"""In place of a key: the whole object, whose value `decode_all_keys` reads."""


class Reference(NamedTuple):
    """A key of a Secret or ConfigMap."""

    source: ReferenceKind
    namespace: str
    name: str
    key: str

    @property
    def asset(self) -> str:
        """The file name among the TLS assets, in the same format as prometheus-operator."""
        return f"{'0' if self.source == 'Secret' else '1'}_{self.namespace}_{self.name}_{self.key}"

    def __str__(self) -> str:
        return f"{self.source} {self.namespace}/{self.name}, key {self.key}"


def decode_all_keys(value: Value) -> dict[str, bytes]:
    """Return the data of an object by key. It is empty if the object does not exist."""
    return msgspec.json.decode(value or "{}", type=dict[str, bytes])


def references_in(part: object, namespace: str) -> Iterator[Reference]:
    """Yield every Secret and ConfigMap key that a part of a spec references."""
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
    """Whether the selector names a Secret or ConfigMap."""
    return next(references_in(key, ""), None) is not None


class Resolver:
    """Resolves the references of one resource, and records the values that become TLS files."""

    def __init__(self, namespace: str, known: Mapping[Reference, Value]) -> None:
        self.namespace = namespace
        self._known = known
        self.assets: dict[str, str] = {}

    def secret(self, key: SecretKey, path: str) -> str:
        """Return the value of a Secret key, or raise ConfigError if it is missing."""
        return self._get(Reference("Secret", self.namespace, key.name, key.key), path)

    def either(self, key: SecretOrConfigMap, path: str) -> str:
        """Return the value of a Secret or ConfigMap key, or raise ConfigError if it is missing."""
        return self._get(self._reference(key, path), path)

    def file(self, key: SecretKey | SecretOrConfigMap, path: str) -> str:
        """Record the value as a TLS file and return the file name."""
        reference = self._reference(key, path)
        self.assets[reference.asset] = self._get(reference, path)
        return reference.asset

    def text(self, key: SecretKey | SecretOrConfigMap) -> str | None:
        """Return the value of a key, or None if it is missing or was not read."""
        value = self._known.get(next(references_in(key, self.namespace)))
        return None if value == NOT_READ else value

    def _reference(self, key: SecretKey | SecretOrConfigMap, path: str) -> Reference:
        if isinstance(key, SecretOrConfigMap) and key.secret is not None and key.config_map is not None:
            raise ConfigError.at("InvalidReference", path, "set only one of secret and configMap")
        found = next(references_in(key, self.namespace), None)
        if found is None:
            raise ConfigError.at("InvalidReference", path, "must reference a Secret or a ConfigMap")
        return found

    def _get(self, reference: Reference, path: str) -> str:
        value = self._known.get(reference)
        if value is None:
            raise ConfigError.at("ReferenceMissing", path, f"{reference} not found; create it or remove the reference")
        return value


def reloader_variables(containers: Iterable[JsonMapping]) -> frozenset[str]:
    """Return the names of the environment variables that the user added to the config reloader."""
    own = [c for c in containers if c.get("name") == "config-reloader"]
    return frozenset(str(e.get("name")) for c in own for e in c.get("env") or () if isinstance(e, dict))
