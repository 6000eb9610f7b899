"""The NetworkPolicy for the pods of one workload, and the condition that reports it. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec import Struct

from common.control.plan import Condition, Manifest
from common.control.verdict import MAX_MESSAGE_LENGTH
from common.workload.network.policies import NOT_VERIFIED

CONDITION = "NetworkIsolated"


class Protection(Struct, frozen=True):
    """A NetworkPolicy that must exist before the workload `kind` and `name`."""

    kind: str
    name: str
    policy: Manifest
    report: Sequence[str]
    """What it leaves open, as sentences without a full stop."""


def unverified(protections: Sequence[Protection]) -> Condition:
    """Return the condition for policies that exist. Kubernetes accepts them even if nothing enforces them."""
    sentences = dict.fromkeys((NOT_VERIFIED, *(line for protection in protections for line in protection.report)))
    return Condition(CONDITION, "Unknown", "EnforcementNotVerified", ". ".join(sentences)[:MAX_MESSAGE_LENGTH])


def not_previewed(subject: str) -> Condition:
    """Return the condition for `triad plan`, if its user may not list the policies that the operator would see."""
    message = f"The isolation of {subject} was not checked, because you may not list networkpolicies"
    return Condition(CONDITION, "Unknown", "EnforcementNotVerified", message)


def denied(subject: str, cause: str, remedy: str) -> Condition:
    """Return the condition for pods that lack their policy."""
    message = f"No NetworkPolicy of the operator isolates {subject}: {cause.rstrip('.')}. {remedy}"
    return Condition(CONDITION, "False", "NetworkPolicyDenied", message[:MAX_MESSAGE_LENGTH])
