"""Keeps the volumeClaimTemplates of an existing StatefulSet as an admission policy left them. Pure."""

from __future__ import annotations

import msgspec

from common.json_types import JsonDict, JsonMapping
from common.kube.compare import Manifest, covers
from common.kube.objects import StatefulSet

_FIELD = "volumeClaimTemplates"
_SPEC_DEFAULTS = {"volumeMode": "Filesystem"}


class _Spec(msgspec.Struct, rename="camel"):
    volume_claim_templates: list[JsonDict] = []


def with_live_claim_templates(manifest: Manifest, live: StatefulSet | None) -> Manifest:
    """Return a StatefulSet's manifest with the live templates, if they differ by more than defaults.

    The list is immutable and an apply replaces it whole, so the API server would reject an apply that lacks a label
    that a policy added. To change the templates, a rule recreates the StatefulSet.
    """
    desired = manifest["spec"].get(_FIELD)
    if not desired or live is None or not isinstance(live.spec, msgspec.Raw):
        return manifest
    stored = msgspec.json.decode(live.spec, type=_Spec).volume_claim_templates
    ours, theirs = ([_normalized(template) for template in templates] for templates in (desired, stored))
    if not theirs or (covers(theirs, ours) and covers(ours, theirs)):
        return manifest
    return {**manifest, "spec": {**manifest["spec"], _FIELD: theirs}}


def _normalized(template: JsonMapping) -> JsonDict:
    metadata = {name: value for name, value in template.get("metadata", {}).items() if value is not None}
    spec = {**_SPEC_DEFAULTS, **template.get("spec", {})}
    return {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": spec}
