"""Merges the user's podTemplate over the generated one, as the strategic merge of `kubectl patch` does.

Maps are merged, lists with a merge key are merged by that key, other values are replaced, and null removes a field.
`$patch: delete` and `$patch: replace` work in maps and list items. No input raises an error: invalid parts are passed
through, so that the API server rejects them with the path of the field.

Sources: Kubernetes, "Strategic merge patch", and the patchMergeKey tags of k8s.io/api/core/v1.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Mapping
from typing import Final

from common.json_types import JsonDict, JsonMapping
from common.workload.manifests import to_unstructured

MergeKey = Callable[[JsonMapping], Hashable]


def merge_pod_template(generated: JsonMapping, user: JsonMapping | None) -> JsonDict:
    """Return the merged pod template. Neither argument is changed, and the result shares nothing with `user`.

    The operator's labels cannot be overridden, because selectors and ownership depend on them.
    """
    if not user:
        return dict(generated)
    # Ignore a null at the top level, such as an empty `spec:`, which would remove the whole pod spec.
    patch = {key: value for key, value in to_unstructured(user).items() if value is not None}
    merged = _merge_maps(generated, patch, ())
    _allow_requested_root(merged, patch)
    base = generated.get("metadata", {}).get("labels")
    if base:
        metadata = as_mapping(merged.get("metadata"))
        merged["metadata"] = {**metadata, "labels": {**as_mapping(metadata.get("labels")), **base}}
    return merged


def _allow_requested_root(merged: JsonDict, patch: JsonMapping) -> None:
    """Lift the operator's runAsNonRoot where the user asks for UID 0. The kubelet would never start that container."""
    spec = as_mapping(merged.get("spec"))
    requested = as_mapping(patch.get("spec"))
    pod = as_mapping(spec.get("securityContext"))
    own = as_mapping(requested.get("securityContext"))
    if not pod.get("runAsNonRoot") or "runAsNonRoot" in own:
        return
    if own.get("runAsUser") == 0:
        merged["spec"] = {**spec, "securityContext": {**pod, "runAsNonRoot": False}}
        return
    for container in (c for field in _CONTAINERS for c in as_mappings(spec.get(field))):
        context = container.get("securityContext")
        if isinstance(context, dict) and context.get("runAsUser") == 0:
            context.setdefault("runAsNonRoot", False)


def as_mapping(value: object) -> JsonMapping:
    """Return a map of a user's pod template, or an empty one if it is missing or malformed."""
    return value if isinstance(value, Mapping) else {}


def as_mappings(value: object) -> list[JsonMapping]:
    """Return the maps in a list of a user's pod template, which may be missing or malformed."""
    return [item for item in value if isinstance(item, Mapping)] if isinstance(value, list) else []


def find_container(template: JsonMapping, name: str) -> JsonMapping:
    """Return a container of a user's pod template, or an empty map."""
    containers = as_mappings(as_mapping(template.get("spec")).get("containers"))
    return next((container for container in containers if container.get("name") == name), {})


def _by(*fields: str, **defaults: str) -> MergeKey:
    return lambda item: tuple(item.get(f, defaults.get(f)) for f in fields)


_CONTAINERS: Final = ("containers", "initContainers", "ephemeralContainers")
_NAME: Final = _by("name")
_MERGE_KEYS: Final[dict[tuple[str, ...], MergeKey]] = {
    **{("spec", c): _NAME for c in _CONTAINERS},
    **{("spec", c, "env"): _NAME for c in _CONTAINERS},
    **{("spec", c, "ports"): _by("containerPort", "protocol", protocol="TCP") for c in _CONTAINERS},
    **{("spec", c, "volumeMounts"): _by("mountPath") for c in _CONTAINERS},
    **{("spec", c, "volumeDevices"): _by("devicePath") for c in _CONTAINERS},
    **{("spec", c, "resources", "claims"): _NAME for c in _CONTAINERS},
    ("spec", "volumes"): _NAME,
    ("spec", "imagePullSecrets"): _NAME,
    ("spec", "resourceClaims"): _NAME,
    ("spec", "schedulingGates"): _NAME,
    ("spec", "hostAliases"): _by("ip"),
    ("spec", "topologySpreadConstraints"): _by("topologyKey", "whenUnsatisfiable"),
    ("metadata", "ownerReferences"): _by("uid"),
}
"""The merge key of each list, by its path. Other lists are replaced."""

_HANDLERS: Final = frozenset({"exec", "httpGet", "tcpSocket", "grpc", "sleep"})
_ONE_OF: Final[dict[str, Callable[[str], bool]]] = {
    "volumes": lambda field: field != "name",
    "env": lambda field: field in ("value", "valueFrom"),
    "valueFrom": lambda field: True,
    "livenessProbe": _HANDLERS.__contains__,
    "readinessProbe": _HANDLERS.__contains__,
    "startupProbe": _HANDLERS.__contains__,
    "postStart": _HANDLERS.__contains__,
    "preStop": _HANDLERS.__contains__,
}
"""Mutually exclusive fields, by the name of their parent. The one that the user sets replaces the generated one."""


def _merge_maps(base: JsonMapping, override: JsonDict, path: tuple[str, ...]) -> JsonDict:
    if override.get("$patch") == "replace":
        return {key: value for key, value in override.items() if key != "$patch"}
    merged = dict(base)
    alternatives = _ONE_OF.get(path[-1]) if path else None
    if alternatives:
        chosen = {key for key, value in override.items() if alternatives(key) and value is not None}
        if chosen:
            merged = {key: value for key, value in merged.items() if key in chosen or not alternatives(key)}
    for key, value in override.items():
        if value is None or (isinstance(value, dict) and value.get("$patch") == "delete"):
            merged.pop(key, None)
        else:
            merged[key] = _merge(merged.get(key), value, (*path, key))
    return merged


def _merge(base: object, override: object, path: tuple[str, ...]) -> object:
    if isinstance(override, dict):
        return _merge_maps(as_mapping(base), override, path)
    if isinstance(override, list) and path in _MERGE_KEYS:
        return _merge_lists(base if isinstance(base, list) else [], override, path, _MERGE_KEYS[path])
    return override


def _merge_lists(base: list[object], override: list[object], path: tuple[str, ...], identity: MergeKey) -> list[object]:
    """Merge by key. Generated items keep their order, and new items are appended."""
    if {"$patch": "replace"} in override:
        return [item for item in override if item != {"$patch": "replace"}]
    merged = list(base)
    indexes = {identity(item): i for i, item in enumerate(base) if isinstance(item, Mapping)}
    deleted: set[int] = set()
    for item in override:
        if not isinstance(item, dict) or not _hashable(known := identity(item)):
            merged.append(item)
            continue
        index = indexes.get(known)
        if item.get("$patch") == "delete":
            deleted.update(() if index is None else (indexes.pop(known),))  # a later item with this key is new
        elif index is None:
            indexes[known] = len(merged)
            merged.append(_merge_maps({}, item, path))
        else:
            merged[index] = _merge_maps(as_mapping(merged[index]), item, path)
    return [item for i, item in enumerate(merged) if i not in deleted]


def _hashable(identity: Hashable) -> bool:
    try:
        hash(identity)
    except TypeError:
        return False
    return True
