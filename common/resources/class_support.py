"""What a cluster kind declares so that its resources can have a class. Pure."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any


def _size(spec: Any) -> tuple[str, int]:
    return "spec.size", spec.size


def _volumes(spec: Any) -> Mapping[str, str | int]:
    return {"spec.storage.size": spec.storage.size}


@dataclass(frozen=True, kw_only=True)
class ClassSupport:
    """A path is the names of nested fields of the spec, joined by dots."""

    size: Callable[[Any], tuple[str, int]] = _size
    """Returns the field that sets the number of members of a spec, and that number."""
    running_size: Callable[[Sequence[int]], int] = sum
    """Returns the same number from the replicas of the cluster's StatefulSets."""
    image_fields: tuple[str, ...] = ()
    """The fields that choose an image whatever the version is."""
    omits: Callable[[Any], str] = lambda schedule: ""
    """Describes the data that a schedule does not ask for."""
    backup_obstacle: Callable[[Any], str] = lambda spec: ""
    """Says why no schedule can take a snapshot of a cluster with this spec."""
    volumes: Callable[[Any], Mapping[str, str | int]] = _volumes
    """Returns the size of each member's volume in a spec, by the field that sets it."""
    unstored_defaults: tuple[str, ...] = ()
    """The `defaulted` paths whose default the CRD omits, because a stored one would hide the class's."""
    own_fields: tuple[str, ...] = ()
    """The fields that a class cannot set, because the CRD has to store their default."""
    merged_lists: tuple[str, ...] = ()
    """The paths of lists whose items inherit from the class's item of the same name."""
    excluded_by: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """The paths that are not inherited if the spec sets one of certain others.

    Either the default would overrule that value, or an admission policy guards the two together and sees only one.
    """
    adoption_fields: tuple[str, ...] = ()
    """The fields with which a resource takes over a cluster that already runs."""
