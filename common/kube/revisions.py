"""Reads the pod templates that a StatefulSet has had."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress

from msgspec import Struct

from common.json_types import JsonDict, JsonMapping
from common.kube.lookup import Lookup, LookupForbidden
from common.kube.resource import CONTROLLER_REVISION

REVISION_LABEL = "controller-revision-hash"


class _Revision(Struct):
    data: JsonDict


async def read_revisions(lookup: Lookup | None, namespace: str, names: Iterable[str]) -> dict[str, JsonMapping]:
    """Return the pod templates of a StatefulSet's revisions by name, as far as RBAC allows."""
    found: dict[str, JsonMapping] = {}
    if lookup is None:
        return found
    for name in set(names) - {""}:
        with suppress(LookupForbidden):
            if revision := await lookup.get(CONTROLLER_REVISION, namespace, name, _Revision):
                found[name] = {part: revision.data["spec"]["template"][part] for part in ("metadata", "spec")}
    return found
