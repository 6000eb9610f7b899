"""The spec of a cluster with a class, and where each value comes from. Pure."""

from __future__ import annotations

from typing import Literal

import msgspec

from common.cli.preview.diff import changes
from common.control.operator import World
from common.control.plan import Refused
from common.features.classes.choice import CLASS_NOT_FOUND, CLASS_UNREADABLE
from common.resources.class_merge import written_fields
from common.resources.class_meta import ClassedMeta
from common.resources.kind import CustomResource


class EffectiveValue(msgspec.Struct, frozen=True):
    """One field that is set. The others have the operator's defaults."""

    field: str
    value: object
    source: Literal["manifest", "class", "CRD"]


class EffectiveSpec(msgspec.Struct, frozen=True, rename="camel"):
    """The values in effect, without credentials."""

    class_name: str
    revision: str
    values: tuple[EffectiveValue, ...]


def effective_spec(cluster: CustomResource) -> EffectiveSpec | None:
    """Return the spec of a cluster, or None if no class contributes to it."""
    meta = cluster.metadata
    if not isinstance(meta, ClassedMeta) or cluster.class_name not in (None, meta.record.name):
        return None
    own = {"spec": written_fields(meta, cluster.own_fields), "metadata": {"annotations": meta.own_annotations}}
    annotations = {name: meta.annotations[name] for name in meta.record.annotations}
    merged = {"spec": msgspec.json.decode(cluster.spec_json), "metadata": {"annotations": annotations}}
    sources: dict[str, Literal["manifest", "class", "CRD"]] = {f"spec.{path}": "CRD" for path in meta.filled_in}
    sources = {change.field: sources.get(change.field, "manifest") for change in changes(None, own)}
    fields = (change for change in changes(None, merged) if change.field not in ("spec", "metadata.annotations"))
    values = tuple(EffectiveValue(one.field, one.after, sources.get(one.field, "class")) for one in fields)
    return EffectiveSpec(meta.record.name, meta.record.revision, values)


def unknown_class(refused: Refused, cluster: CustomResource, world: World) -> str:
    """Return why a rejection says nothing about a cluster: its class could not be seen. Otherwise return ""."""
    if cluster.kind.classes is None or cluster.class_name == "":
        return ""
    is_offline = world.lookup is None
    remedy = "Pass it with -f" if is_offline else "Ask for permission to read it"
    if refused.reason.code == CLASS_UNREADABLE or (is_offline and refused.reason.code == CLASS_NOT_FOUND):
        return f"Its class, or the Namespace that the class selects by label, is not known. {remedy}"
    if is_offline and cluster.problem is not None and cluster.class_record is None and not cluster.own_fields:
        return f"It has no spec, and the default class is not known. {remedy}"
    return ""
