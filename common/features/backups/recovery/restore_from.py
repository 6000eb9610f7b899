"""Reads the request of a cluster from `spec.restoreFrom`, or from what takes its place. Pure."""

from collections.abc import Iterable, Mapping
from contextlib import suppress
from typing import Any, NamedTuple

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from common.control.annotations.values import parse_restore_from
from common.features.backups.api import Destination
from common.features.backups.lineage.request import CLONE_MARK, Request, Seed
from common.features.backups.workloads.arguments import key_prefix
from common.keys import DECLARED, user_keys
from common.kube.objects import ObjectMeta
from common.resources.kind import CustomResource
from common.text import epoch
from common.workload.manifests import json_digest

Place = tuple[Destination, str]
"""A destination and a prefix in it."""
_SELECTORS = ("key", "keys", "before", "beforeRevision", "toRevision", "toTime")


class RestoreFields(NamedTuple):
    """A request as the user has written it."""

    values: Mapping[str, Any]
    place: tuple[Destination, str] | None = None
    """Where its source is, if that is known."""


def restore_fields(resource: CustomResource) -> RestoreFields | None:
    """Return the `restoreFrom` of a cluster, if it has one."""
    restore_from = _restore_from(resource)
    if restore_from is None:
        return None
    values = msgspec.to_builtins(restore_from)
    destination: Destination | None = getattr(restore_from, "destination", None)
    if destination is None:
        return RestoreFields(values)
    folder = (values.get("key") or "").rpartition("/")[0]
    meta = resource.metadata
    return RestoreFields(values, (destination, folder or key_prefix(destination, meta.namespace, meta.name)))


def read_request(fields: RestoreFields | None, meta: ObjectMeta, own: Iterable[Place] = ()) -> Request:
    """Return what a resource asks for, given the places of the cluster's own backups."""
    if fields is None:
        return Request()
    values = {name: value for name, value in fields.values.items() if value}
    choices = Request(branch=values.pop("branch", ""), ignored_promotion=values.pop("ignorePromotion", ""))
    if values.get("optional"):
        return replace(choices, digest="optional", optional=True)
    # A name means the same with its own namespace as without it.
    if predecessor := values.get("predecessor", "").removeprefix(f"{meta.namespace}/"):
        return replace(choices, digest=json_digest({"predecessor": predecessor}), predecessor=predecessor)
    id_ = values.pop("id", "")
    if clone := values.get("clone", "").removeprefix(f"{meta.namespace}/"):
        return replace(
            choices,
            digest=_with_id(CLONE_MARK + json_digest(clone), id_),
            clone=clone,
            id=id_,
            schedule=values.get("schedule", ""),
            time_zone=values.get("timeZone"),
        )
    if "destination" in values and fields.place is not None:
        # New credentials or a new endpoint do not make a new request.
        values["destination"] = _url(fields.place)
    empty = values.get("empty")
    return replace(
        choices,
        digest=_with_id("empty" if empty else json_digest(values), id_),
        empty=empty,
        seed=None if empty else _seed(values, fields.place, own, meta),
        id=id_,
        is_new=empty == "Always" or id_ == meta.uid != "",
    )


def _with_id(source: str, id_: str) -> str:
    return f"{source}/{json_digest(id_)}" if id_ else source


def uses_annotation(resource: CustomResource) -> bool:
    """Whether the kind states its request in an annotation."""
    return resource.kind.resource.kind in DECLARED[user_keys.RESTORE_FROM].on


def _restore_from(resource: CustomResource) -> Struct | None:
    if not uses_annotation(resource):
        return getattr(resource.spec, "restore_from", None)
    text = resource.metadata.annotations.get(user_keys.RESTORE_FROM)
    parsed = None if text is None else parse_restore_from(text)
    return None if isinstance(parsed, str) else parsed


def _url(place: Place) -> str:
    destination, prefix = place
    return destination.url(prefix)


def _seed(values: Mapping[str, Any], place: Place | None, own: Iterable[Place], meta: ObjectMeta) -> Seed:
    if place is None:
        is_own = "snapshotName" not in values and values.get("clusterName", meta.name) == meta.name
    else:
        is_own = any(f"{_url(place)}/".startswith(f"{_url(one)}/") for one in own)
    time = 0.0
    with suppress(ValueError):  # the restore reports an impossible date
        time = epoch(values.get("toTime") or values.get("before"))
    return Seed(
        is_own=is_own,
        has_location=place is not None and not is_own,
        is_latest=not any(name in values for name in _SELECTORS),
        time=time,
        revision=values.get("toRevision", 0),
    )
