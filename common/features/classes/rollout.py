"""The field `rollout` of a class, and the status that reports its progress."""

from __future__ import annotations

from typing import Annotated

from msgspec import Struct

from common.resources.fields import Conditions, ObservedGeneration, doc


class Rollout(Struct, rename="camel", frozen=True, kw_only=True):
    """How a new revision reaches the running clusters of the class."""


class ClassStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """Observed state of the class."""

    revision: Annotated[str, doc("Digest of the defaults and backups.")] = ""
    conditions: Conditions = []
    observed_generation: ObservedGeneration = 0
