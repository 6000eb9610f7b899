"""What the rules know about a cluster's volumes. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from msgspec import Struct

from common.control.plan import Reason
from common.workload.group import Group


class StorageClasses(Struct, frozen=True, kw_only=True):
    """What is known about StorageClasses, by name. One that may not be read is in no set: the API server decides."""

    expandable: frozenset[str] = frozenset()
    fixed: frozenset[str] = frozenset()
    """These allow no expansion, or do not exist."""
    static: frozenset[str] = frozenset()
    """These provision no volumes, so a PVC needs an existing PersistentVolume. Such a class needs no object."""
    missing: frozenset[str] = frozenset()
    """These do not exist, and nothing shows that they are static."""


class Usage(Struct, frozen=True, kw_only=True):
    """How full a volume is, as its application judges it."""

    used: int | None = None
    """The bytes that it holds, or must keep free for the application to work; None if that is unknown."""
    nearly_full: bool = False
    full: bool = False
    """Whether its member cannot write, or has exited for that reason."""
    required: int = 0
    """For a new volume, the size in bytes that the data of its predecessor needs."""


class Volumes(Struct, frozen=True, kw_only=True):
    """The volumes of a cluster. Each application supplies them with one pure function, `volumes(observed)`."""

    groups: Sequence[Group]
    classes: StorageClasses = StorageClasses()
    usage: Mapping[str, Usage] = {}
    """By PVC name."""
    size_limit: int = 0
    """The bytes beyond which the cluster's class lets no volume grow automatically; 0 if there is no such limit."""
    move_problems: Sequence[Reason] = ()
    """Why requested moves cannot go on: the result of `moves.move_problem`, or a reason of the application's own."""
