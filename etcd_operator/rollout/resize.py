"""What a resize means for a member. No flag of etcd is derived from its CPU or memory."""

from __future__ import annotations

from common.sdk import JsonMapping
from common.sdk.resize import ResizeApplication
from etcd_operator.membership.learner_observation import decode_guard, without_guard


def _comparable(old: JsonMapping, new: JsonMapping) -> tuple[JsonMapping, JsonMapping]:
    """A voter needs no restart to get the guard against learners."""
    gains_guard = _has_guard(new) and not _has_guard(old)
    return (without_guard(old), without_guard(new)) if gains_guard else (old, new)


def _has_guard(template: JsonMapping) -> bool:
    return decode_guard(template["metadata"].get("annotations") or {}) is not None


RESIZE = ResizeApplication(
    container="etcd",
    field="spec.resources",
    restart_note="Until its next restart, etcd may keep the GOMAXPROCS that it started with.",
    comparable=_comparable,
)
