"""The fields of `restoreFrom` that all applications share. Pure."""

from typing import Annotated, Literal

from msgspec import Meta, Struct

from common.resources.fields import CronSchedule, TimeZone, doc, matching
from common.workload.schedule import is_never_due, schedule_error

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
    doc("Any text. A source, a clone or empty: Once applies only once; change this to repeat it for a new cluster."),
]
BranchChoice = Annotated[
    Annotated[str, Meta(min_length=1, max_length=128)] | None,
    doc("The ID of the branch that a recovery restores if the cluster's backups have diverged."),
]
_ClusterReference = Annotated[
    str,
    matching(
        r"([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?/)?[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?",
        "a name such as orders, or a namespace and a name such as production/orders",
    ),
    Meta(max_length=317),
]
PredecessorName = Annotated[
    _ClusterReference | None,
    doc("The cluster's former NAME or NAMESPACE/NAME. It starts from that cluster's backups once that one is deleted."),
]
CloneSource = Annotated[
    _ClusterReference | None, doc("NAME or NAMESPACE/NAME of a cluster whose newest backup this one starts from.")
]
RefreshSchedule = Annotated[
    CronSchedule | None,
    doc("With clone, when to replace the data with the newest backup of that cluster again, such as @daily."),
]
_CHOICES = ("branch", "ignorePromotion")
_REFRESH = ("schedule", "timeZone")


class RestoreAnnotation(Struct, rename="camel", frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The request of a kind whose spec has no room for `restoreFrom`."""

    optional: bool = False
    empty: EmptyStart = None
    id: RequestId = None
    branch: BranchChoice = None
    predecessor: PredecessorName = None
    clone: CloneSource = None
    schedule: RefreshSchedule = None
    time_zone: TimeZone = None

    def __post_init__(self) -> None:
        if not (self.optional or self.empty or self.predecessor or self.clone):
            raise ValueError("set optional, empty, predecessor or clone")
        check_restore_from(self)


def split_reference(reference: str, own_namespace: str) -> tuple[str, str]:
    """Return the namespace and the name of a predecessor, or of the source of a clone."""
    namespace, _, name = reference.rpartition("/")
    return namespace or own_namespace, name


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
    elif "clone" in given:
        _require_only(given, ("clone", "id", *_REFRESH, *_CHOICES), "clone restores the newest backup of that cluster")
        _check_refresh(**{name: getattr(restore_from, name) for name in ("schedule", "time_zone")})
    elif misplaced := [name for name in given if name in _REFRESH]:
        raise ValueError(f"{misplaced[0]} requires clone; name the cluster to clone, or remove {misplaced[0]}")
    elif given and set(given) <= set(_CHOICES):
        raise ValueError(f"{given[0]} requires optional or a source; set optional: true, or remove {given[0]}")


def _check_refresh(schedule: str | None, time_zone: str | None) -> None:
    if schedule is None:
        if time_zone is not None:
            raise ValueError("timeZone requires schedule; add one, or remove timeZone")
    elif problem := schedule_error(schedule, time_zone):
        raise ValueError(f"schedule is not valid: {problem}")
    elif is_never_due(schedule):
        raise ValueError("schedule names only days that do not exist; use one such as @daily")


def _require_only(given: list[str], allowed: tuple[str, ...], meaning: str) -> None:
    if others := [name for name in given if name not in allowed]:
        raise ValueError(f"{meaning}, and excludes {others[0]}; remove one of them")
