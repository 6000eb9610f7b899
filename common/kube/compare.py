"""Pure comparison of a manifest with a live object.

The API server adds defaults, drops empty values and normalizes quantities. These changes are not differences: an object
is in sync if it matches every field that the manifest sets.
"""

from __future__ import annotations

import base64
import functools
import hashlib
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import msgspec
from msgspec import Raw

from common.keys import core_keys
from common.kube.objects import PAYLOAD, OwnerReference, RawObject
from common.kube.quantity import QuantityError, parse_quantity
from common.kube.unstructured import Unstructured

APPLIED_HASH = core_keys.APPLIED_HASH
"""Annotation with the hash of the last applied manifest, which makes a removed field show up as a difference."""
PREEXISTING = core_keys.PREEXISTING
"""Annotation of a managed object that someone else created. It gets no owner and is never deleted."""

Manifest = Mapping[str, Any]
_Difference = tuple[str, Any]
"""A path and its live value."""

QUANTITY_MAPS = frozenset({"limits", "requests", "capacity", "allocatedResources", "hard", "overhead"})
QUANTITIES = frozenset({"sizeLimit", "divisor"})
PRESERVED_ZERO_FIELDS = frozenset({
    "emptyDir", "podSelector", "namespaceSelector", "allowPrivilegeEscalation", "privileged", "readOnlyRootFilesystem",
    "runAsNonRoot", "runAsUser", "runAsGroup", "fsGroup", "automountServiceAccountToken", "enableServiceLinks",
    "replicas", "partition", "minAvailable", "maxUnavailable", "terminationGracePeriodSeconds", "backoffLimit",
    "ttlSecondsAfterFinished", "suspend", "storageClassName",
})  # fmt: skip
"""Fields whose zero value is meaningful and stored. The server may drop any other zero value (`omitempty`)."""
VERBATIM_PATHS = ("data.", "binaryData.")
"""Paths under which the server stores every value unchanged."""
STRING_MAPS = frozenset({"labels", "annotations", "nodeSelector", "matchLabels", "selector"})
"""Maps in which the server keeps a key whose value is the empty string."""

_FIELD = dict(zip(RawObject.__struct_fields__, RawObject.__struct_encode_fields__, strict=True))
_PAYLOAD = {_FIELD[name]: name for name in PAYLOAD}


def with_applied_hash(manifest: Manifest) -> dict[str, Any]:
    """Return a copy of the manifest with its hash as an annotation and `stringData` converted to `data`.

    stringData is write-only, so it cannot be compared, and server-side apply never removes a key that was set through
    it (kubernetes/kubernetes#108008).
    """
    result = dict(manifest)
    text = result.pop("stringData", None)
    if text:
        encoded = {k: base64.b64encode(str(v).encode()).decode() for k, v in text.items()}
        result["data"] = {**(result.get("data") or {}), **encoded}
    metadata = dict(result.get("metadata") or {})
    annotations = {k: v for k, v in (metadata.get("annotations") or {}).items() if k != APPLIED_HASH}
    if annotations or "annotations" in metadata:
        metadata["annotations"] = annotations
    result["metadata"] = metadata
    digest = hashlib.sha256(msgspec.json.encode(result, order="deterministic")).hexdigest()[:16]
    metadata["annotations"] = {**annotations, APPLIED_HASH: digest}
    return result


def differs(desired: Manifest, live: RawObject | None) -> bool:
    """Whether applying `desired`, a result of with_applied_hash(), would change the live object."""
    return next(differences(desired, live), None) is not None


def differences(desired: Manifest, live: RawObject | None) -> Iterator[str]:
    """Yield the paths of the fields that differ. Values are omitted because they may be secret."""
    return (path for path, _ in _differing_values(desired, live))


def difference_digests(desired: Manifest, live: RawObject) -> Iterator[tuple[str, int]]:
    """Yield the path of each field that differs, with a hash of its live value that is valid in this process."""
    return ((path, hash(msgspec.json.encode(value))) for path, value in _differing_values(desired, live))


def _differing_values(desired: Manifest, live: RawObject | None) -> Iterator[_Difference]:
    if live is None:
        yield ".", None
        return
    metadata = desired["metadata"]
    for part, existing in (("annotations", live.metadata.annotations), ("labels", live.metadata.labels)):
        for key, value in (metadata.get(part) or {}).items():
            if value is not None and existing.get(key) != value:
                yield f"metadata.{part}.{key}", existing.get(key)
    owners = {owner.uid: owner for owner in live.metadata.owner_references}
    for reference in metadata.get("ownerReferences") or ():
        if PREEXISTING not in live.metadata.annotations and not _same_owner(reference, owners.get(reference["uid"])):
            yield f"metadata.ownerReferences.{reference['uid']}", None
    for field, value in desired.items():
        name = _PAYLOAD.get(field)
        if name is not None and isinstance(live, RawObject):  # another view has only its metadata compared
            raw = getattr(live, name)
            observed = msgspec.json.decode(raw) if isinstance(raw, Raw) else None
            yield from _diff(value, observed, field, field in QUANTITY_MAPS)
        elif isinstance(live, Unstructured) and field not in ("apiVersion", "kind", "metadata", "status"):
            yield from _diff(value, live.fields.get(field), field, field in QUANTITY_MAPS)


def covers(observed: Any, desired: Any) -> bool:
    """Whether part of a live object matches every desired field, allowing for the server's normalization."""
    return next(_diff(desired, observed, "", False), None) is None


def _same_owner(reference: Mapping[str, Any], live: OwnerReference | None) -> bool:
    return live is not None and (
        live.api_version == reference["apiVersion"]
        and live.kind == reference["kind"]
        and live.name == reference["name"]
        and live.controller == bool(reference.get("controller"))
    )


def _diff(desired: Any, observed: Any, path: str, quantity: bool) -> Iterator[_Difference]:
    if isinstance(desired, dict):
        yield from _diff_map(desired, observed, path)
    elif isinstance(desired, list | tuple):
        yield from _diff_list(desired, observed, path)
    elif desired is None or _same(desired, observed, quantity):
        return  # None leaves the field unspecified
    elif observed is not None or not _may_be_omitted(desired, path):
        yield path, observed


def _diff_map(desired: Mapping[str, Any], observed: Any, path: str) -> Iterator[_Difference]:
    if observed is None:
        # A missing map matches if all of its desired values may be omitted.
        if not desired:
            if not _may_be_omitted(desired, path):
                yield path, observed
            return
        observed = {}
    if not isinstance(observed, dict):
        yield path, observed
        return
    name = path.rpartition(".")[2]
    for key, value in desired.items():
        if value == "" and name in STRING_MAPS and key not in observed:
            yield f"{path}.{key}", None
        else:
            yield from _diff(value, observed.get(key), f"{path}.{key}", name in QUANTITY_MAPS or key in QUANTITIES)


def _diff_list(desired: Sequence[Any], observed: Any, path: str) -> Iterator[_Difference]:
    if observed is None and not desired:
        return
    if not isinstance(observed, list) or len(observed) != len(desired):
        yield path, observed
        return
    for at, (one, other) in enumerate(zip(desired, observed, strict=True)):
        yield from _diff(one, other, f"{path}.{at}", False)


def _same(desired: Any, observed: Any, quantity: bool) -> bool:
    if isinstance(desired, bool) or isinstance(observed, bool):
        return desired is observed
    if quantity and isinstance(desired, str | int | float) and isinstance(observed, str | int | float):
        return desired == observed or _same_quantity(str(desired), str(observed))
    return bool(desired == observed)


@functools.lru_cache(maxsize=4096)
def _same_quantity(one: str, other: str) -> bool:
    try:
        return parse_quantity(one) == parse_quantity(other)
    except QuantityError:
        return False


def _may_be_omitted(empty: Any, path: str) -> bool:
    zero = empty is False or empty == 0 or empty == "" or empty == {}
    return zero and path.rpartition(".")[2] not in PRESERVED_ZERO_FIELDS and not path.startswith(VERBATIM_PATHS)
