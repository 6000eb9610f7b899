"""Works out how the tool that manages an object would apply a manifest to it. Pure.

Sources: Kubernetes, "Declarative Management of Kubernetes Objects" and "Server-Side Apply".
"""

from __future__ import annotations

import base64
import json
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from common.json_types import JsonDict, JsonMapping

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
HELM_MANAGERS = ("helm", "helm-controller")
FLUX = "kustomize-controller"
REVERTED_BY_FLUX = ("kubectl", "before-first-apply")
"""Flux takes over the fields of the managers with these prefixes, and so removes those that are not in Git."""
TOOL_MARKERS = (
    "kustomize.toolkit.fluxcd.io/name",
    "helm.toolkit.fluxcd.io/name",
    "meta.helm.sh/release-",
    "argocd.argoproj.io/instance",
    "argocd.argoproj.io/tracking-id",
    "app.kubernetes.io/instance",
    "app.kubernetes.io/managed-by",
)
"""Prefixes of the labels and annotations that tools add to a manifest as they apply it."""
_NOT_CONTENT = ("apiVersion", "kind", "metadata", "status")


@dataclass(frozen=True)
class Update:
    """The request that applies a manifest to an existing object."""

    manifest: JsonDict
    patch: JsonDict
    """A JSON merge patch with the same effect, apart from defaults."""
    manager: str = ""
    """The field manager if the tool uses server-side apply, for which the API server needs the manifest itself."""


def plan_update(live: JsonDict, manifest: JsonDict) -> Update:
    """Return the update by the tool that owns most of the object, which removes the fields that it no longer sets."""
    entries = [e for e in live["metadata"].get("managedFields") or () if e.get("subresource") != "status"]
    last_applied = _last_applied(live)
    tools = (e for e in entries if _applies(e, last_applied is not None))
    tool = max(tools, key=lambda entry: _count(_content(_owned([entry]))), default=None)
    name = "" if tool is None else tool["manager"]
    manifest = _with_markers(manifest, live, keep=bool(name) and not name.startswith("kubectl"))
    if tool is None or (tool["operation"] == "Update" and name not in HELM_MANAGERS):
        return Update(manifest, _with_removals(manifest, _removable(last_applied or {}), {}))
    own = [e for e in entries if e is tool or (name == FLUX and _is_reverted_by_flux(e))]
    patch = _with_removals(manifest, _removable(_owned(own)), _owned(e for e in entries if e not in own))
    return Update(manifest, patch, name if tool["operation"] == "Apply" and len(own) == 1 else "")


def merge_patch(target: object, patch: object) -> Any:
    """Return the target with a JSON merge patch applied (RFC 7386)."""
    if not isinstance(patch, dict):
        return patch
    merged = dict(target) if isinstance(target, dict) else {}
    for name, value in patch.items():
        if value is None:
            merged.pop(name, None)
        else:
            merged[name] = merge_patch(merged.get(name), value)
    return merged


def merge_locally(live: JsonDict, patch: JsonDict, schema: JsonDict) -> JsonDict:
    """Return what the API server would store without admission, given the OpenAPI schema of the kind."""
    merged = _with_defaults(merge_patch(live, {k: v for k, v in patch.items() if k != "status"}), schema)
    if merged["kind"] == "Secret" and isinstance(texts := merged.pop("stringData", None), dict):
        encoded = {name: base64.b64encode(str(text).encode()).decode() for name, text in texts.items()}
        merged["data"] = merge_patch(merged.get("data"), encoded)
    generation = live["metadata"].get("generation", 0)
    if _content(merged) != _content(live):
        generation += 1
    kept = {name: live["metadata"][name] for name in ("uid", "creationTimestamp")}
    return {**merged, "metadata": {**merged["metadata"], **kept, "generation": generation}}


def visible(stored: JsonDict) -> JsonDict:
    """Return the parts of an object that a user sets and an operator reads."""
    metadata = stored["metadata"]
    annotations = {name: text for name, text in (metadata.get("annotations") or {}).items() if name != LAST_APPLIED}
    return {"metadata": {"labels": metadata.get("labels") or {}, "annotations": annotations}, **_content(stored)}


def _with_defaults(value: object, schema: JsonDict) -> Any:
    if isinstance(value, list):
        return [_with_defaults(item, schema.get("items", {})) for item in value]
    if not isinstance(value, dict):
        return value
    properties = schema.get("properties", {})
    other = schema.get("additionalProperties")
    defaults = {name: inner["default"] for name, inner in properties.items() if "default" in inner}
    return {
        name: _with_defaults(item, properties.get(name, other if isinstance(other, dict) else {}))
        for name, item in {**defaults, **value}.items()
    }


def _content(fields: JsonDict) -> JsonDict:
    return {name: value for name, value in fields.items() if name not in _NOT_CONTENT}


def _applies(entry: JsonDict, has_last_applied: bool) -> bool:
    """Whether a field manager applies whole manifests, unlike `kubectl scale`, `kubectl edit` or an operator."""
    if entry.get("subresource"):
        return False
    if entry["operation"] == "Apply" or entry["manager"] in HELM_MANAGERS:
        return True
    return has_last_applied and LAST_APPLIED in _owned([entry]).get("metadata", {}).get("annotations", {})


def _is_reverted_by_flux(entry: JsonDict) -> bool:
    return entry["manager"].startswith(REVERTED_BY_FLUX) and not entry.get("subresource")


def _last_applied(live: JsonDict) -> JsonDict | None:
    try:
        found = json.loads(live["metadata"]["annotations"][LAST_APPLIED])
    except KeyError, ValueError, RecursionError:
        return None
    return found if isinstance(found, dict) else None


def _owned(entries: Iterable[JsonDict]) -> JsonDict:
    """Return the fields of the managedFields entries as one tree. A list is a leaf, as it is for a merge patch."""

    def names(fields: JsonMapping) -> JsonDict:
        return {name.removeprefix("f:"): names(inner) for name, inner in fields.items() if name.startswith("f:")}

    tree: JsonDict = {}
    for entry in entries:
        tree = merge_patch(tree, names(entry.get("fieldsV1") or {}))
    return tree


def _count(tree: JsonDict) -> int:
    return sum(1 + _count(inner) for inner in tree.values())


def _removable(previous: JsonDict) -> JsonDict:
    metadata = previous.get("metadata")
    kept = {name: metadata.get(name) for name in ("labels", "annotations")} if isinstance(metadata, dict) else {}
    return {**_content(previous), "metadata": {name: value for name, value in kept.items() if value}}


def _with_removals(manifest: JsonDict, previous: JsonDict, others: JsonDict) -> JsonDict:
    """Add a null for each field of `previous` that the manifest lacks, unless `others` own it or a part of it."""
    patch = dict(manifest)
    for name, inner in previous.items():
        if name not in manifest and name not in others:
            patch[name] = None
        elif isinstance(inner, dict) and inner and isinstance(manifest.get(name, {}), dict):
            patch[name] = _with_removals(manifest.get(name, {}), inner, others.get(name, {}))
    return patch


def _with_markers(manifest: JsonDict, live: JsonDict, *, keep: bool) -> JsonDict:
    """Return the manifest with the tool's markers if `keep`. kubectl never removes the annotations as a whole."""
    metadata = {name: value for name, value in manifest["metadata"].items() if value is not None}
    metadata.setdefault("annotations", {})
    for part in ("labels", "annotations") if keep else ():
        markers = {k: v for k, v in (live["metadata"].get(part) or {}).items() if k.startswith(TOOL_MARKERS)}
        if markers:
            metadata[part] = merge_patch(markers, metadata.get(part, {}))
    return {**manifest, "metadata": metadata}
