"""What the functions of a RehearsalApplication return. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec import Struct

from common.json_types import JsonMapping

NO_BACKUP = "NoBackup"


class RestoredBackup(Struct, frozen=True):
    """The backup whose data a copy has."""

    name: str
    time: str = ""
    unchecked: tuple[str, ...] = ()
    """What the backup lacks, or the restore skipped."""


class Comparison(Struct, frozen=True):
    """Whether a copy has the same data after the edit. The message says what was compared, or what differs."""

    matches: bool | None
    """None if the data cannot be compared."""
    message: str
    unchecked: tuple[str, ...] = ()


class CheckAccess(Struct, frozen=True, kw_only=True):
    """What the pod of the user's check needs to connect to the copy."""

    env: Sequence[JsonMapping]
    """As in a container. Credentials are references to Secrets."""
    volumes: Sequence[JsonMapping] = ()
    mounts: Sequence[JsonMapping] = ()
    pod_template: JsonMapping = {}
    """The user's pod template of the copy, whose placement the check inherits as other Jobs do."""
