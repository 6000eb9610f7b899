"""Reads the request of a cluster from `spec.restoreFrom`, or from the annotation that takes its place. Pure."""

from collections.abc import Iterable
from contextlib import suppress
from typing import Any

import msgspec
from msgspec import Struct

from common.control.annotations.values import parse_restore_from
from common.features.backups.api import Destination
from common.features.backups.lineage.request import Request, Seed
from common.features.backups.workloads.arguments import key_prefix
from common.keys import DECLARED, user_keys
from common.kube.objects import ObjectMeta
from common.resources.kind import CustomResource
from common.text import epoch
from common.workload.manifests import json_digest

Place = tuple[Destination, str]
"""A destination and a prefix in it."""
_SELECTORS = ("key", "before", "beforeRevision", "toRevision", "toTime")


def read_request(resource: CustomResource, own: Iterable[Place] = ()) -> Request:
    """Return what a resource asks for, given the places of its own backups."""
    restore_from = _restore_from(resource)
    if restore_from is None:
        return Request()
    meta = resource.metadata
    fields = {name: value for name, value in msgspec.to_builtins(restore_from).items() if value}
    if fields.get("optional"):
        return Request(
            digest="optional",
            optional=True,
            branch=fields.get("branch", ""),
            ignored_promotion=fields.get("ignorePromotion", ""),
        )
    place = seed_place(resource)
    if place is not None:
        # New credentials or a new endpoint do not make a new request.
        fields["destination"] = place[0].url(place[1])
    empty = fields.get("empty")
    return Request(
        digest=json_digest(fields),
        empty=empty,
        seed=None if empty else _seed(fields, place, own, meta),
        id=fields.get("id", ""),
        is_new=empty == "Always" or fields.get("id") == meta.uid,
    )


def seed_place(resource: CustomResource) -> Place | None:
    """Return the place that the request of a resource names, if it names one."""
    restore_from = _restore_from(resource)
    destination: Destination | None = getattr(restore_from, "destination", None)
    if destination is None:
        return None
    folder = (getattr(restore_from, "key", None) or "").rpartition("/")[0]
    return destination, folder or key_prefix(destination, resource.metadata.namespace, resource.metadata.name)


def uses_annotation(resource: CustomResource) -> bool:
    """Whether the kind states its request in an annotation."""
    return resource.kind.resource.kind in DECLARED[user_keys.RESTORE_FROM].on


def _restore_from(resource: CustomResource) -> Struct | None:
    if not uses_annotation(resource):
        return getattr(resource.spec, "restore_from", None)
    text = resource.metadata.annotations.get(user_keys.RESTORE_FROM)
    parsed = None if text is None else parse_restore_from(text)
    return None if isinstance(parsed, str) else parsed


def _seed(fields: dict[str, Any], place: Place | None, own: Iterable[Place], meta: ObjectMeta) -> Seed:
    if place is None:
        is_own = "snapshotName" not in fields and fields.get("clusterName", meta.name) == meta.name
    else:
        url = f"{place[0].url(place[1])}/"
        is_own = any(url.startswith(f"{destination.url(prefix)}/") for destination, prefix in own)
    time = 0.0
    with suppress(ValueError):  # the restore reports an impossible date
        time = epoch(fields.get("toTime") or fields.get("before") or "")
    return Seed(
        is_own=is_own,
        has_location=place is not None and not is_own,
        is_latest=not any(name in fields for name in _SELECTORS),
        time=time,
        revision=fields.get("toRevision", 0),
    )
