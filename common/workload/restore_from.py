"""The fields of `restoreFrom` that all applications share. Pure."""

from typing import Annotated, Literal

from msgspec import Meta, Struct

from common.resources.fields import ObjectName, doc

OPTIONAL = "optional"
"""The short form of `{optional: true}` in the annotation that takes the place of the field."""
EmptyStart = Annotated[
    Literal["Once", "Always"] | None,
    doc(
        "Start empty, although there are earlier backups. After Once, a later loss recovers what was written since. "
        "With Always, every new cluster is empty."
    ),
]
RequestId = Annotated[
    Annotated[str, Meta(min_length=1, max_length=63)] | None,
    doc("Any text. A source, or empty: Once, applies only once; change this to have it apply to the next new cluster."),
]
BranchChoice = Annotated[
    Annotated[str, Meta(min_length=1, max_length=128)] | None,
    doc("The ID of the branch that a recovery restores if the cluster's backups have diverged."),
]
PredecessorName = Annotated[
    ObjectName | None,
    doc("The cluster's former name in this namespace. It starts from that cluster's backups once that one is deleted."),
]
_CHOICES = ("branch", "ignorePromotion")


class RestoreAnnotation(Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The request of a kind whose spec has no room for `restoreFrom`."""

    optional: bool = False
    empty: EmptyStart = None
    id: RequestId = None
    branch: BranchChoice = None
    predecessor: PredecessorName = None

    def __post_init__(self) -> None:
        if not (self.optional or self.empty or self.predecessor):
            raise ValueError("set optional, empty or predecessor")
        check_restore_from(self)


def check_restore_from(restore_from: Struct, with_optional: tuple[str, ...] = ()) -> None:
    """Raise ValueError if the fields contradict each other. `with_optional` names those that select no source."""
    fields = zip(restore_from.__struct_fields__, restore_from.__struct_encode_fields__, strict=True)
    given = [name for attribute, name in fields if getattr(restore_from, attribute)]
    if "empty" in given:
        choices = _CHOICES if getattr(restore_from, "empty", None) == "Once" else ()
        _require_only(given, ("empty", "id", *choices), "empty restores nothing")
    elif "optional" in given:
        allowed = ("optional", *_CHOICES, *with_optional)
        _require_only(given, allowed, "optional restores the newest backup of the cluster's schedules")
    elif "predecessor" in given:
        _require_only(given, ("predecessor", *_CHOICES), "predecessor restores the newest backup of that cluster")
    elif given and set(given) <= set(_CHOICES):
        raise ValueError(f"{given[0]} requires optional or a source; set optional: true, or remove {given[0]}")


def _require_only(given: list[str], allowed: tuple[str, ...], meaning: str) -> None:
    if others := [name for name in given if name not in allowed]:
        raise ValueError(f"{meaning}, and excludes {others[0]}; remove one of them")
