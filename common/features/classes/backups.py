"""The field `backups` of a class."""

from __future__ import annotations

from msgspec import Struct


class ClassBackups(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """Where the clusters of the class store their backups."""
