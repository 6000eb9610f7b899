"""Status fields and conditions of a server, and the bindings of the resources that it selects."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import islice

from common.sdk import Condition, CustomResource, JsonDict, Kind, SpecFinding, Step
from common.sdk.control import RECONCILE_FAILED, Diagnosis, failing_condition
from common.sdk.volumes import terminating_pvcs_condition
from prom_operator.config.errors import ResourceRef, Selected, Skipped
from prom_operator.config.packing import NEARLY_TOO_LARGE
from prom_operator.config.strict.decode import NOT_CHECKED
from prom_operator.server import conditions
from prom_operator.server.calls import WriteBindingStatus
from prom_operator.server.full_disks.conditions import damaged_wal, disk_condition
from prom_operator.server.names import SHARD
from prom_operator.server.observation import Workload
from prom_operator.server.selection.bindings import BindingState, binding_changes

COMPLETE = "ConfigurationComplete"
PODS_KEPT = "PodsKept"
"""The only reason that leaves Reconciled True: the spec is in effect, with pods that prometheus-operator created."""
MAX_BINDING_UPDATES = 100  # per reconcile; another reconcile follows every call


def shard_counts(observed: Workload, number: int) -> dict[str, int]:
    """Return the replica counts of one shard."""
    live = observed.shard(number)
    if live is not None and live.replicas:
        replicas = live.replicas
        updated = live.updated
        # The default of minReadySeconds only paces rollouts: a ready pod serves.
        has_default = observed.min_ready_seconds and observed.spec.min_ready_seconds is None
        available_ = max(live.available, sum(pod.ready for pod in live.pods) if has_default else 0)
    else:  # the pods keep running while their StatefulSet is recreated
        pods = [pod for pod in observed.pods if pod.stateful_set == observed.stateful_sets[number]]
        replicas = len(pods)
        updated = 0
        available_ = sum(pod.ready for pod in pods)
    return {
        "replicas": replicas,
        "updatedReplicas": updated,
        "availableReplicas": available_,
        "unavailableReplicas": max(0, observed.spec.replicas - available_),
    }


def workload_status(observed: Workload) -> dict[str, object]:
    """Return the status fields other than conditions."""
    shards = [shard_counts(observed, number) for number in range(observed.shard_count)]
    labels = observed.names.pod_selector(observed.name, 0)
    return {
        "paused": observed.spec.paused,
        **{name: sum(s[name] for s in shards) for name in shards[0]},
        "selector": ",".join(f"{k}={v}" for k, v in labels.items() if k != SHARD),
    }


def shape_status(resource: CustomResource, status: JsonDict) -> JsonDict:
    """Fill in what the CRDs of prometheus-operator 0.85 require, which a status without an observation lacks."""
    if resource.kind.one_shot is not None:
        return status
    if not resource.condition(COMPLETE) and any(c.get("type") == RECONCILE_FAILED for c in status["conditions"]):
        # With this condition, a new resource whose records are denied would pass for one that 0.1.0 had deployed.
        status = {**status, "conditions": [c for c in status["conditions"] if c.get("type") != COMPLETE]}
    counts = dict.fromkeys(("replicas", "updatedReplicas", "availableReplicas", "unavailableReplicas"), 0)
    return {"paused": False, **counts, **status}


def available_condition(observed: Workload) -> Condition:
    """Return the Available condition. As in prometheus-operator, it is True if all desired pods are available.

    A pod that stores no samples is still ready, so a full volume takes precedence.
    """
    if (full := disk_condition(observed)) is not None and full.status == "False":
        return Condition("Available", "False", full.reason, full.message)
    desired = observed.spec.replicas * observed.shard_count
    existing = sum(shard_counts(observed, number)["availableReplicas"] for number in range(observed.shard_count))
    if existing >= desired:
        return Condition("Available", "True", "AllPodsReady", f"{existing} of {desired} pods are available")
    reason = "SomePodsNotReady" if existing else "NoPodReady"
    return Condition("Available", "False", reason, f"{existing} of {desired} pods are available")


def at_risk_conditions(observed: Workload) -> tuple[Condition, ...]:
    """Return the AtRisk condition: True while a PVC is being deleted or a WAL is damaged, and False afterwards."""
    condition = terminating_pvcs_condition(observed.terminating_claims, can_snapshot=False) or damaged_wal(observed)
    if condition is not None:
        return (condition,)
    reported = any(c.type == "AtRisk" for c in observed.reported)
    return (Condition("AtRisk", "False", "NoPVCTerminating", "No PVC is being deleted."),) if reported else ()


def config_complete(skipped: Iterable[Skipped], what: str, more: Sequence[SpecFinding] = ()) -> Condition:
    """Return the ConfigurationComplete condition, which lists the skipped resources and the errors in `more`."""
    excluded = list(skipped)
    errors = [finding for finding in more if finding.error]
    found = (*errors, *(item.finding for item in excluded))
    if not found:
        return Condition(COMPLETE, "True", "NothingLeftOut", f"Every selected {what} is in the configuration")
    own = conditions.listed([finding.message for finding in errors], "; ")
    others = f"Skipped {conditions.listed(excluded, '; ')}" if excluded else ""
    reason = found[0].reason if len({finding.reason for finding in found}) == 1 else "SomeLeftOut"
    return Condition(COMPLETE, "False", reason, conditions.shortened("; ".join(filter(None, (own, others)))), found)


def config_warnings(found: Sequence[SpecFinding]) -> Iterator[Condition]:
    """Yield a condition for the fields that were not checked, and one for a size near the limit."""
    for type_, reason in (("ConfigurationChecked", NOT_CHECKED), ("ConfigurationFits", NEARLY_TOO_LARGE)):
        if own := [finding for finding in found if finding.reason == reason]:
            yield failing_condition(type_, own)


def update_bindings(
    observed: Workload, reported: Mapping[ResourceRef, BindingState], skipped: Iterable[Skipped]
) -> Iterator[Step]:
    """Report in a resource's own status that it is skipped or has no effect: its author may not see the server."""
    selected = observed.selected
    states = ((item.ref, _binding_state(item, observed.effects, reported.get(item.ref))) for item in selected)
    problem = {ref: state for ref, state in states if state is not None}
    problem |= {item.ref: BindingState(False, item.code, item.message) for item in skipped}
    changes = binding_changes(reported, problem, (item.ref for item in selected))
    if updates := tuple(islice(changes, MAX_BINDING_UPDATES)):
        yield Step(WriteBindingStatus(updates), "Updating the status of monitors and rules", quiet=True)


def _binding_state(
    item: Selected, effects: Mapping[ResourceRef, Diagnosis | None], reported: BindingState | None
) -> BindingState | None:
    """A reported cause stays until the next check, so that a restart of the operator does not clear it."""
    ignored = conditions.ignored_message(", ".join(item.ignored_fields)) if item.ignored_fields else ""
    if (cause := effects.get(item.ref)) is not None:
        return BindingState(True, cause.reason, conditions.shortened(f"{cause.text} {ignored}".strip()))
    if item.ref not in effects and reported is not None and has_no_effect(reported):
        return reported
    return BindingState(True, conditions.NOT_ACTED_ON, ignored) if ignored else None


def has_no_effect(state: BindingState) -> bool:
    """Whether a binding says that an accepted resource has no effect."""
    return state.accepted and state.reason not in ("", conditions.NOT_ACTED_ON)


def selection_counts(
    kinds: Sequence[Kind], selected: Iterable[ResourceRef], skipped: Iterable[Skipped]
) -> dict[str, float]:
    """Return `Plan.metrics`, with keys such as `Probe/rejected`. A rejected resource also counts as selected."""
    rejected = {item.ref for item in skipped}
    counts: dict[str, float] = {}
    for state, refs in (("selected", rejected.union(selected)), ("rejected", rejected)):
        by_kind = Counter(ref.kind for ref in refs)
        counts |= {f"{kind.resource.kind}/{state}": by_kind[kind.resource.kind] for kind in kinds}
    return counts
