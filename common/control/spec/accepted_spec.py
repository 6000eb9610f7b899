"""The last accepted spec of a cluster, which stays in effect while an edit is rejected. Pure.

It is stored in the status, which only the operator may write: a spec that a user could plant would bypass the admission
policies that guard `spec`. Where the CRD would prune a status field, the spec goes into an annotation and only its
digest into the status, as a condition.
"""

from __future__ import annotations

import base64
import hashlib
import zlib
from functools import lru_cache
from typing import Annotated

import msgspec

from common.control.condition import merge_conditions
from common.control.errors.failures import DENIALS
from common.control.plan import Condition, Reason
from common.json_types import JsonDict
from common.keys import core_keys
from common.limits.compression import decompress
from common.resources.decode import decode_spec, with_isolation, with_recorded_fields
from common.resources.fields import doc
from common.resources.kind import CustomResource, Kind
from common.workload.manifests import decode_or_none

FIELD = "lastAcceptedSpec"
ACCEPTED_SPEC_ANNOTATION = core_keys.LAST_ACCEPTED_SPEC
SPEC_RECORDED = "SpecRecorded"
MAX_SPEC_BYTES = 4 << 20  # the API server accepts no request over 3 MiB
MAX_ENCODED_BYTES = 96 * 1024  # all annotations of an object share 256 KiB
_OR = ", or: "

LastAcceptedSpec = Annotated[
    str, doc("The spec that stays in effect while an edit is rejected, as zlib-compressed JSON in base64.")
]
"""The type of the status field `last_accepted_spec`."""


class Rejection(msgspec.Struct, frozen=True):
    """A rejected generation of a resource."""

    uid: str
    generation: int
    reason: Reason | None = None
    """Set if the API server rejected its objects, because analysis cannot reproduce that result."""
    until: float = 0.0
    """When to repeat the dry run, in seconds since the epoch."""
    service: str = ""
    """The existing Service that cannot be changed, if that is the cause."""

    @classmethod
    def of(cls, resource: CustomResource, reason: Reason | None = None, until: float = 0.0) -> Rejection:
        """Return a rejection of the resource's current generation."""
        return cls(resource.metadata.uid, resource.metadata.generation, reason, until)

    def concerns(self, resource: CustomResource) -> bool:
        """Whether the resource has been neither edited nor recreated since the rejection."""
        return (self.uid, self.generation) == (resource.metadata.uid, resource.metadata.generation)

    def holds(self, resource: CustomResource, now: float) -> bool:
        """Whether the API server's rejection still applies."""
        return self.concerns(resource) and now < self.until


def is_rejected(resource: CustomResource, rejection: Rejection | None) -> bool:
    """Whether the current generation is known to be invalid."""
    if resource.kind.accepted_spec is None:
        return False
    if resource.problem is not None or (rejection is not None and rejection.concerns(resource)):
        return True
    accepted = resource.condition("Accepted")
    invalid = accepted.get("status") == "False" and accepted.get("reason") not in DENIALS
    return invalid and accepted.get("observedGeneration") == resource.metadata.generation


def accepted_fallback(resource: CustomResource) -> CustomResource | None:
    """Return the resource with its last accepted spec, or None if there is none or the submitted one is no other.

    `paused` follows the submitted spec, so that a user can always stop the operator.
    """
    encoded = stored_spec(resource)
    if not encoded or (_decompressed(encoded) == resource.spec_json and resource.problem is None):
        return None
    spec, raw = _spec(resource.kind, encoded, is_paused(resource))
    accepted = with_isolation(msgspec.structs.replace(resource, spec=spec, problem=None, submitted=resource), raw)
    return None if accepted.spec is None else accepted


def json_in_effect(resource: CustomResource) -> bytes:
    """Return the JSON that `resource.spec` was decoded from."""
    return resource.spec_json if resource.submitted is None else accepted_json(resource)


def fields_in_effect(resource: CustomResource) -> JsonDict:
    """Return that JSON as values, with the defaults that are recorded on the resource."""
    written = msgspec.json.decode(json_in_effect(resource) or b"{}")
    return dict(with_recorded_fields(resource.kind, resource.metadata, written))


def accepted_json(resource: CustomResource) -> bytes:
    """Return the JSON of the last accepted spec, which is empty if there is none."""
    return _decompressed(stored_spec(resource))


def is_paused(resource: CustomResource) -> bool:
    """Whether the submitted spec sets `paused: true`, even if it cannot be decoded."""
    if resource.spec is not None:
        return getattr(resource.spec, "paused", False) is True
    spec = msgspec.json.decode(resource.spec_json or b"{}")
    return isinstance(spec, dict) and spec.get("paused") is True


def differs_only_in_paused(resource: CustomResource) -> bool:
    """Whether the submitted spec is the last accepted one, apart from `paused`."""
    accepted = accepted_json(resource)
    if not accepted or not resource.spec_json:
        return False
    one, other = ({**msgspec.json.decode(spec), "paused": True} for spec in (accepted, resource.spec_json))
    return one == other


def stored_spec(resource: CustomResource) -> str:
    """Return the encoded last accepted spec, or "" if there is none or the operator did not write the annotation."""
    if resource.kind.accepted_spec == "annotation":
        encoded = resource.metadata.annotations.get(ACCEPTED_SPEC_ANNOTATION, "")
        digests = resource.condition(SPEC_RECORDED).get("message", "").split(_OR)
        return encoded if encoded and _digest(encoded) in digests else ""
    return str(resource.status.get(FIELD) or "") if resource.kind.accepted_spec else ""


def spec_to_store(resource: CustomResource) -> str | None:
    """Return the value to store if the submitted spec is accepted, or None if nothing changes.

    A paused spec is not validated, so it is not stored. An oversized one gives "", which removes its predecessor.
    """
    before = stored_spec(resource)
    if not resource.spec_json or is_paused(resource) or (before and _decompressed(before) == resource.spec_json):
        return None
    encoded = base64.b64encode(zlib.compress(resource.spec_json)).decode()
    if len(encoded) > MAX_ENCODED_BYTES:
        return "" if before else None
    return encoded


def spec_before_edit[SpecT](resource: CustomResource[SpecT]) -> SpecT | None:
    """Return the last accepted spec if the one in effect is about to replace it, or else None."""
    before = accepted_fallback(resource) if resource.submitted is None else None
    return None if before is None else before.spec


def status_with_spec(resource: CustomResource, status: JsonDict, encoded: str, now: float) -> JsonDict:
    """Return the status with the encoded spec, or with the digest of the annotation that stores it."""
    if resource.kind.accepted_spec == "status":
        return {**status, FIELD: encoded}
    return _with_digests(resource, status, now, encoded)


def status_with_both_specs(resource: CustomResource, encoded: str, now: float) -> JsonDict:
    """Return the status that vouches for the annotation both before and after it gets this value."""
    return _with_digests(resource, resource.status, now, stored_spec(resource), encoded)


def _with_digests(resource: CustomResource, status: JsonDict, now: float, *specs: str) -> JsonDict:
    others = [c for c in status.get("conditions") or [] if c.get("type") != SPEC_RECORDED]
    condition = Condition(SPEC_RECORDED, "True", "Annotated", _OR.join(map(_digest, specs)))
    return {**status, "conditions": others + merge_conditions([], [condition], now, resource.metadata.generation)}


def carry_over_record(resource: CustomResource, status: JsonDict) -> JsonDict:
    """Copy the accepted spec, or its digest, from the previous status into a new one."""
    if FIELD in resource.status:
        return {**status, FIELD: resource.status[FIELD]}
    if condition := resource.condition(SPEC_RECORDED):
        others = [c for c in status.get("conditions") or [] if c.get("type") != SPEC_RECORDED]
        return {**status, "conditions": [*others, condition]}
    return status


def _digest(encoded: str) -> str:
    return f"Annotation {ACCEPTED_SPEC_ANNOTATION} has SHA-256 {hashlib.sha256(encoded.encode()).hexdigest()}"


def _decompressed(encoded: str) -> bytes:
    try:
        return decompress(base64.b64decode(encoded), MAX_SPEC_BYTES)
    except ValueError, zlib.error:
        return b""


@lru_cache(maxsize=64)
def _spec(kind: Kind, encoded: str, paused: bool) -> tuple[object, JsonDict]:
    """Return the spec, or None if it is invalid, and the values that it was decoded from."""
    raw = decode_or_none(_decompressed(encoded), dict)
    if raw is None:
        return None, {}
    if paused:
        raw["paused"] = True
    return decode_spec(kind, raw)[0], raw
