"""One effect of an upgrade on one object. A failed diagnosis holds the upgrade, and the others are only shown."""

from __future__ import annotations

from typing import NamedTuple

from common.sdk.control import Diagnosis, Link
from prom_operator.config.errors import ResourceRef

BREAKING_CHANGES = "BreakingChanges"
UPGRADE = Link("upgrade")


class Change(NamedTuple):
    """The diagnosis of a server, or of an object that it selects."""

    subject: ResourceRef
    diagnosis: Diagnosis

    def __str__(self) -> str:
        return f"{self.subject}: {self.diagnosis.text.removesuffix('.')}"
