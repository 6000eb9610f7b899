"""Errors that exclude a single resource from a generated configuration."""

from __future__ import annotations

import traceback
from pathlib import Path
from typing import NamedTuple, Protocol

from msgspec import Struct

from common.sdk import Refused, SpecFinding


class ResourceRef(NamedTuple):
    """A resource that a Prometheus or an Alertmanager selects."""

    kind: str
    namespace: str
    name: str

    def __str__(self) -> str:
        return f"{self.kind} {self.namespace}/{self.name}"


class Selected(Protocol):
    """A decoded monitor, PrometheusRule or AlertmanagerConfig."""

    @property
    def ref(self) -> ResourceRef:
        """The kind, namespace and name of the resource."""

    @property
    def ignored_fields(self) -> tuple[str, ...]:
        """The paths of the fields that are set but have no effect."""


class ConfigError(Exception):
    """A resource is invalid. It is skipped and reported, and all other resources stay in effect.

    `code` is a CamelCase reason. The message says what to change and never contains a secret value.
    """

    def __init__(self, code: str, message: str, path: str = "") -> None:
        super().__init__(message)
        self.code = code
        self.message = message
        self.path = path
        """The field with which the message starts, with or without `spec.`; empty if it is not about one field."""

    @classmethod
    def at(cls, code: str, path: str, problem: str) -> ConfigError:
        """Return an error about one field. The root of a file has the empty path."""
        path = path.removeprefix(".")
        return cls(code, f"{path}: {problem}" if path else problem, path)

    @property
    def field(self) -> str:
        """The path from the root of the resource; empty if it is not about one field."""
        return self.path if self.path.partition(".")[0] in ("", "spec") else f"spec.{self.path}"

    def without_traceback(self) -> ConfigError:
        """Return a copy for a cache, which would keep the frames of the traceback."""
        return ConfigError(self.code, self.message, self.path)

    def skipping(self, ref: ResourceRef) -> Skipped:
        """Return the record of a selected resource that is skipped because of this error."""
        return Skipped(ref, self.code, self.message, self.field)

    def refusal(self) -> Refused:
        """Return the rejection of the server whose own spec has this error, at a path without `spec.`."""
        return Refused(self.code, f"spec.{self.message}" if self.path else f"spec: {self.message}", field=self.field)


def as_config_error(error: Exception) -> ConfigError:
    """Convert any exception to a ConfigError, so that a bug triggered by one resource does not block the others.

    Only the type and location of an unexpected exception are reported: its message may contain a secret value.
    """
    if isinstance(error, ConfigError):
        return error
    at = traceback.extract_tb(error.__traceback__)[-1]
    location = f"{type(error).__name__} in {Path(at.filename).name}, line {at.lineno}"
    return ConfigError("NotUnderstood", f"internal operator error ({location}); please report this as a bug")


def crd_name(spec: Struct, attribute: str) -> str:
    """Return the name that an attribute of `spec` has in the CRD, for use in a message."""
    return spec.__struct_encode_fields__[spec.__struct_fields__.index(attribute)]


class Skipped(NamedTuple):
    """A selected resource that was excluded from the configuration."""

    ref: ResourceRef
    code: str
    message: str
    field: str = ""

    def __str__(self) -> str:
        return f"{self.ref}: {self.message}"

    @property
    def finding(self) -> SpecFinding:
        """The same as a finding about the skipped resource."""
        return SpecFinding(self.code, self.message, self.field, subject=self.ref)
