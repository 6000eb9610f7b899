"""The objects that a spec names. Pure.

`triad plan` finds those of the fields that all applications have. Each application's `cli.references` module adds its
own with `def references(manifest: JsonDict) -> Iterable[ObjectReference]`, for a manifest of any of its kinds.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Literal, NamedTuple

from common.cli.features.values import value
from common.json_types import JsonDict
from common.kube.resource import Resource
from common.resources.validate import FieldPath

IfMissing = Literal["rules", "waits", "no pods", "note"]
"""What follows if the object does not exist: the operator's rules report it; they wait for it, as for a cluster; the
API server creates no pod; or nothing reports it, so the plan adds a note."""


class ObjectReference(NamedTuple):
    """A field that names another object."""

    path: FieldPath
    resources: tuple[Resource, ...]
    """The kinds that the object may have. One without a plural cannot be read."""
    name: str
    namespace: str = ""
    """Empty for the namespace of the spec."""
    if_missing: IfMissing = "rules"


def named_at(
    manifest: JsonDict, resource: Resource, *path: str, if_missing: IfMissing = "rules"
) -> Iterator[ObjectReference]:
    """Yield the reference in a field that holds a name, if it is set."""
    if name := value(manifest, str, *path):
        yield ObjectReference(path, (resource,), name, if_missing=if_missing)
