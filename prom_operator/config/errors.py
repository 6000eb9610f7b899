"""Why one monitor or rule is not part of the configuration."""

from __future__ import annotations

import traceback
from pathlib import Path
from typing import NamedTuple


class ResourceRef(NamedTuple):
    """A resource that a Prometheus or an Alertmanager selects."""

    kind: str
    namespace: str
    name: str

    def __str__(self) -> str:
        return f"{self.kind} {self.namespace}/{self.name}"


class ConfigError(Exception):
    """This one resource is wrong; it is left out and named, and everything else stays live.

    `code` is for machines (CamelCase); the message says what to change, and never holds a secret's value.
    """

    def __init__(self, code: str, message: str) -> None:
        super().__init__(message)
        self.code = code
        self.message = message


def as_config_error(error: Exception) -> ConfigError:
    """Why a resource is left out that made this error: what nobody thought of must not hold up all others.

    Of such an error only the place is told; its own words may hold a secret's value.
    """
    if isinstance(error, ConfigError):
        return error
    at = traceback.extract_tb(error.__traceback__)[-1]
    location = f"{type(error).__name__} in {Path(at.filename).name}, line {at.lineno}"
    return ConfigError("NotUnderstood", f"the operator cannot make sense of it ({location}): please report that")


class Skipped(NamedTuple):
    """A resource that was selected and is left out."""

    ref: ResourceRef
    code: str
    message: str

    def __str__(self) -> str:
        return f"{self.ref}: {self.message}"
