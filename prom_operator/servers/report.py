"""What the status of a resource says of its servers, in prometheus-operator's fields."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from msgspec.structs import replace

from common.control.claim_protection import terminating_claims
from common.control.plan import Condition, Plan
from prom_operator.configuration.left_out import Exclusion
from prom_operator.servers.seen import ServersSeen

NAMED = 5  # resources that are left out and named one by one in a condition's message
LONGEST_MESSAGE = 2000  # characters
COMPLETE = "ConfigurationComplete"
KEPT = "PodsKept"
"""The reason that holds nothing up: all is as the resource says, with pods that prometheus-operator made."""


def shard_counts(seen: ServersSeen, number: int) -> dict[str, int]:
    """The pods of one shard."""
    live = seen.shard(number)
    if live is not None and live.replicas:
        replicas, updated, available_ = live.replicas, live.updated, live.available
    else:  # the pods keep running while their StatefulSet is recreated
        pods = [pod for pod in seen.pods if pod.name.rpartition("-")[0] == seen.stateful_sets[number]]
        replicas, updated, available_ = len(pods), 0, sum(pod.ready for pod in pods)
    return {
        "replicas": replicas,
        "updatedReplicas": updated,
        "availableReplicas": available_,
        "unavailableReplicas": max(0, seen.spec.replicas - available_),
    }


def status(seen: ServersSeen, selector: Mapping[str, str]) -> dict[str, Any]:
    """The status without conditions."""
    shards = [shard_counts(seen, number) for number in range(seen.shard_count)]
    return {
        "paused": seen.spec.paused,
        **{name: sum(s[name] for s in shards) for name in shards[0]},
        "selector": ",".join(f"{k}={v}" for k, v in selector.items()),
    }


def available(seen: ServersSeen) -> Condition:
    """True when every wanted pod is available, as prometheus-operator has it."""
    wanted = seen.spec.replicas * seen.shard_count
    there = sum(shard_counts(seen, number)["availableReplicas"] for number in range(seen.shard_count))
    if there >= wanted:
        return Condition("Available", "True", "AllPodsReady", f"{there} of {wanted} pods are available")
    reason = "SomePodsNotReady" if there else "NoPodReady"
    return Condition("Available", "False", reason, f"{there} of {wanted} pods are available")


def at_risk(seen: ServersSeen) -> tuple[Condition, ...]:
    """The AtRisk condition while a PVC is being deleted, and its all-clear afterwards."""
    if (condition := terminating_claims(seen.terminating_claims)) is not None:
        return (condition,)
    reported = any(c.type == "AtRisk" for c in seen.reported)
    return (Condition("AtRisk", "False", "NoPVCTerminating", "No PVC is being deleted."),) if reported else ()


def complete(left_out: Iterable[Exclusion], what: str) -> Condition:
    """Names what was selected and is not part of the configuration."""
    excluded = list(left_out)
    if not excluded:
        return Condition(COMPLETE, "True", "NothingLeftOut", f"every selected {what} is in the configuration")
    named = "; ".join(str(one) for one in excluded[:NAMED])
    more = len(excluded) - NAMED
    message = f"{named}; and {more} more" if more > 0 else named
    shown = message if len(message) <= LONGEST_MESSAGE else message[: LONGEST_MESSAGE - 1] + "…"
    reason = excluded[0].code if len({one.code for one in excluded}) == 1 else "SomeLeftOut"
    return Condition(COMPLETE, "False", reason, f"left out: {shown}")


def beside(plan: Plan, other: Plan | None) -> Plan:
    """The plan, and what is done and said beside it."""
    if other is None:
        return plan
    dues = [due for due in (plan.look_again, other.look_again) if due is not None]
    return replace(
        plan,
        steps=(*plan.steps, *other.steps),
        reasons=(*plan.reasons, *other.reasons),
        look_again=min(dues, default=None),
    )


def reporting(seen: ServersSeen, plan: Plan, status_: Mapping[str, Any]) -> Plan:
    """The plan with the status. One that says nothing of conditions leaves them as they are, but for the pods'.

    Not all is as the resource says while there is a reason to wait.
    """
    others = (c for c in plan.conditions or seen.reported if c.type not in ("Available", "AtRisk"))
    conditions = (available(seen), *others, *at_risk(seen))
    if plan.reasons:
        first = plan.reasons[0]
        held = Condition("Reconciled", "True" if first.code == KEPT else "Unknown", first.code, first.message)
        conditions = tuple(held if c.type == "Reconciled" else c for c in conditions)
    if seen.edit_rejected:
        rejected = Condition("Reconciled", "False", "SpecRejected", "The last edit is not applied; see Accepted.")
        conditions = tuple(rejected if c.type == "Reconciled" else c for c in conditions)
    return replace(plan, status=status_, conditions=conditions)
