"""Report a configuration that is written although the pods lack something that it may need.

A full volume, a Terminating PVC and an update strategy can hold a rollout for any length of time, and the monitors must
keep reaching the pods meanwhile. Whether they use a sidecar or a ServiceAccount cannot be told from their text.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import Any

from msgspec.structs import replace

from common.sdk import Manifest, Plan, Reason
from common.sdk.control import MAINTENANCE_PENDING
from prom_operator.server.full_disks.rollouts import must_keep_pods
from prom_operator.server.names import TEMPLATE_ANNOTATION
from prom_operator.server.observation import Workload
from prom_operator.server.operations.admission import CONFIGURATION_WAITS
from prom_operator.server.reloads.config_needs import missing_input, stateful_sets
from prom_operator.server.reloads.pod_inputs import added_access
from prom_operator.server.rollout.last_replica import resume_obstacle
from prom_operator.server.status import PODS_KEPT
from prom_operator.server.workload.observation import PodVariant, Shard, is_on_delete

NEEDS_RESTART = "ConfigurationNeedsRestart"
_OPEN_WINDOW = "If it waits for a maintenance window, run `triad maintain`"


def rollout_gaps(observed: Workload, admitted: Plan, full: Plan, apply: Callable[[Any], Plan]) -> Iterator[Reason]:
    """Yield what the pods of each held rollout lack. `admitted` is the part of the `full` plan that is carried out."""
    if observed.hibernates or any(reason.code == CONFIGURATION_WAITS for reason in admitted.reasons):
        return
    desired = {manifest["metadata"]["name"]: manifest for manifest in stateful_sets(full)}
    applied = {manifest["metadata"]["name"] for manifest in stateful_sets(admitted)}
    for shard in observed.active_shards:
        template = shard.template
        variants = list(shard.pinned_pods)
        manifest = desired.get(shard.name)
        if manifest is not None and manifest["metadata"]["annotations"][TEMPLATE_ANNOTATION] != shard.template_digest:
            template = manifest["spec"]["template"]
            if shard.pods and (shard.name not in applied or must_keep_pods(observed, shard) or _pins(shard, manifest)):
                variants.append(PodVariant(shard.version, shard.template))
        if missing := next(filter(None, (_missing(observed, old, template, apply) for old in variants)), ""):
            message = f"The configuration may need {missing}, which pods of {shard.name} get only with a restart"
            yield Reason(NEEDS_RESTART, f"{message}. {_remedy(observed, shard, manifest)}")


def edit_gaps(observed: Workload, previous: Workload, before: Plan, after: Plan) -> Iterator[Reason]:
    """Yield what the monitors, rules and Secrets may need of an edit that waits. `before` is the plan of `previous`."""
    unselected = {item.ref for item in observed.selected} - {item.ref for item in previous.selected}
    if unselected:
        yield Reason(NEEDS_RESTART, f"{min(unselected)} is selected only by the edit that waits. {_OPEN_WINDOW}")
    for old, new in zip(stateful_sets(before)[:1], stateful_sets(after), strict=False):
        if added := added_access(old["spec"]["template"], new["spec"]["template"]):
            yield Reason(NEEDS_RESTART, f"The configuration may need {added} of the edit that waits. {_OPEN_WINDOW}")


def gap_first(reasons: Sequence[Reason]) -> Sequence[Reason]:
    """Make the first reason, which Reconciled shows, mention a gap. It goes before a reason that counts as healthy."""
    gap = next((reason for reason in reasons if reason.code == NEEDS_RESTART), None)
    if gap is None:
        return reasons
    others = [reason for reason in reasons if reason.code != NEEDS_RESTART]
    if not others or others[0].code in (MAINTENANCE_PENDING, PODS_KEPT):
        return (gap, *others)
    return (replace(others[0], message=f"{others[0].message}. {gap.message}"), *others[1:])


def _missing(observed: Workload, old: PodVariant, template: Manifest, apply: Callable[[Any], Plan]) -> str:
    if old.manifest is None:
        return "the new pod template (the operator could not read the pods)"
    return missing_input(observed, old, template, apply) or added_access(old.manifest, template)


def _pins(shard: Shard, desired: Manifest) -> bool:
    strategy = desired["spec"]["updateStrategy"]
    kept = 0 if shard.held_for_comparison else shard.own_partition
    partition = (strategy.get("rollingUpdate") or {}).get("partition", kept)
    return is_on_delete(strategy) or bool(partition)


def _remedy(observed: Workload, shard: Shard, desired: Manifest | None) -> str:
    if must_keep_pods(observed, shard):
        return "Do not delete them; repair the volume, or revert the edit and what uses it"
    if observed.holds_rollout(shard) and resume_obstacle(observed, shard):
        return "Do not delete the last live replica; repair the others"
    if is_on_delete(shard.update_strategy if desired is None else desired["spec"]["updateStrategy"]):
        return "Delete the outdated pods one at a time: spec.updateStrategy is OnDelete"
    if desired is not None and _pins(shard, desired):
        return "Lower the partition of spec.updateStrategy"
    return _OPEN_WINDOW
