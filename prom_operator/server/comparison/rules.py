"""Hold a rollout after its first pod, and let it continue only if that pod has lost no targets or rule results.

The StatefulSet controller would go on as soon as the pod is ready, so a partition holds it meanwhile. The other rules
see a rollout that is still under way: `Shard.partition` does not show this one.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from common.sdk import Apply, Condition, Manifest, OperationType, Reason, Step
from common.sdk.control import accepted_risks, consent_hint
from common.sdk.workload import as_mapping
from prom_operator.server.calls import EndComparison, PauseForComparison
from prom_operator.server.comparison.observation import ComparisonRecord, Phase
from prom_operator.server.conditions import listed, shortened
from prom_operator.server.full_disks.rollouts import must_keep_pods
from prom_operator.server.names import TEMPLATE_ANNOTATION
from prom_operator.server.observation import Workload
from prom_operator.server.volumes.rules import stateful_set_of
from prom_operator.server.workload.observation import ServerPod, Shard, is_on_delete
from prom_operator.server.workload.web import requires_client_certificate

COMPARED = "RolloutCompared"
MONITORING_LOST = "MonitoringLost"
COMPARING = "ComparingReplicas"
NOT_COMPARED = "ReplicasNotCompared"
MATCH = "ReplicasMatch"
_BY_PRIORITY = (MONITORING_LOST, COMPARING, NOT_COMPARED, MATCH)


def hold_rollouts(observed: Workload, admitted: Sequence[Step]) -> Iterator[Step]:
    """Yield the steps that begin, record and end the comparisons. They must precede the `admitted` steps."""
    if observed.comparisons is None:
        return
    applied = {stateful_set_of(step): step.action.object for step in admitted if isinstance(step.action, Apply)}
    for shard in observed.active_shards:
        is_paused = shard.partition_before_pause is not None or must_keep_pods(observed, shard)
        if is_paused or shard.deleting or shard.adoption is not None:
            continue
        manifest = applied.get(shard.name)
        if manifest is not None and manifest["metadata"]["annotations"][TEMPLATE_ANNOTATION] != shard.template_digest:
            yield from _before_rollout(observed, shard, manifest)
        elif shard.generation_observed:
            yield from _during_rollout(observed, shard)


def _before_rollout(observed: Workload, shard: Shard, manifest: Manifest) -> Iterator[Step]:
    """The partition is set first, so that the rollout also waits if the operator stops now.

    An earlier one is not lifted yet, or the other pods would restart with the template that is being replaced.
    """
    kept = _kept_pods(shard, shard.pods, manifest["spec"]["replicas"])
    if kept and not is_on_delete(manifest["spec"]["updateStrategy"]) and not _obstacle(observed, shard, kept):
        record = ComparisonRecord(Phase.COMPARING, manifest["metadata"]["annotations"][TEMPLATE_ANNOTATION])
        yield from _pause(shard, record, len(kept))


def _during_rollout(observed: Workload, shard: Shard) -> Iterator[Step]:
    record = shard.comparison
    phase = record.phase if record is not None and record.template_digest == shard.template_digest else None
    result = (observed.comparisons or {}).get(shard.uid)
    kept = _outdated_pods(shard)
    if phase is Phase.FINISHED:
        return
    if phase is Phase.STOPPED and _stays_stopped(observed, shard):
        yield from _pause(shard, ComparisonRecord(phase, shard.template_digest), shard.own_partition or len(kept))
    elif not kept or _obstacle(observed, shard, kept):
        yield from _end(observed, shard, None)
    elif result is None or result.losses:
        phase = Phase.COMPARING if result is None else Phase.STOPPED
        yield from _pause(shard, ComparisonRecord(phase, shard.template_digest), len(kept))
    else:
        yield from _end(observed, shard, ComparisonRecord(Phase.FINISHED, shard.template_digest))


def _stays_stopped(observed: Workload, shard: Shard) -> bool:
    """A stop needs evidence to end, so it outlasts a restart of any replica."""
    result = (observed.comparisons or {}).get(shard.uid)
    has_recovered = result is not None and result.matches
    return _is_under_way(shard) and not has_recovered and not _waiver(observed, shard)


def accepts_stop(observed: Workload, shard: Shard) -> bool:
    """Whether the user lets a rollout that is stopped go on."""
    return shard.stopped_by_comparison and bool(_waiver(observed, shard))


def _is_under_way(shard: Shard) -> bool:
    return bool(shard.desired) and (shard.unfinished or any(pod.outdated for pod in shard.pods))


def _outdated_pods(shard: Shard) -> list[ServerPod]:
    return _kept_pods(shard, (pod for pod in shard.pods if pod.outdated), shard.desired)


def _kept_pods(shard: Shard, pods: Iterable[ServerPod], replicas: int) -> list[ServerPod]:
    """Return the first pods, except the one that restarts first.

    Below a partition, a pod is recreated with the template of the last finished rollout. One that an unfinished rollout
    has reached must not go back to that.
    """
    kept: list[ServerPod] = []
    for pod in sorted(pods):
        is_newer = shard.unfinished and pod.revision != shard.finished_revision
        if is_newer or not len(kept) == pod.ordinal < min(replicas, shard.desired) - 1:
            break
        kept.append(pod)
    return kept


def _waiver(observed: Workload, shard: Shard) -> str:
    """Return how the user has taken over the decision, as a clause."""
    if MONITORING_LOST in accepted_risks(observed.meta):
        return f"the risk {MONITORING_LOST} is accepted"
    has_partition = "partition" in as_mapping(as_mapping(observed.spec.update_strategy).get("rollingUpdate"))
    if has_partition or shard.pinned or is_on_delete(observed.spec.update_strategy):
        return "the update strategy decides which pods restart"
    return ""


def _obstacle(observed: Workload, shard: Shard, kept: Sequence[ServerPod]) -> str:
    """Return why the replicas are not compared, as a clause. One that is down may need the new template."""
    if waiver := _waiver(observed, shard):
        return waiver
    if observed.spec.listen_local:
        return "spec.listenLocal keeps the operator from querying them"
    if requires_client_certificate(observed.spec.web):
        return "they require a client certificate"
    if observed.hibernates or not kept:
        return "no other replica runs with the previous template"
    return next((f"{pod.name} is not ready" for pod in kept if not pod.answers), "")


def _pause(shard: Shard, record: ComparisonRecord, partition: int) -> Iterator[Step]:
    if (record, partition) != (shard.comparison, shard.own_partition):
        call = PauseForComparison(shard.name, shard.uid, shard.resource_version, str(record), partition)
        yield Step(call, f"Holding the rollout of {shard.name} after its first pod, to compare it", quiet=True)


def _end(observed: Workload, shard: Shard, record: ComparisonRecord | None) -> Iterator[Step]:
    """A snapshot fails if its replica stops, so it finishes first, unless it may be waiting for a pod."""
    in_snapshot = any(run.type is OperationType.SNAPSHOT and run.started for run in observed.runs)
    if not shard.held_for_comparison or (in_snapshot and shard.pods_to_compare):
        return
    desired = as_mapping(as_mapping(observed.spec.update_strategy).get("rollingUpdate"))
    patch = {"partition": desired.get("partition")} if desired and not is_on_delete(shard.update_strategy) else None
    call = EndComparison(shard.name, shard.uid, shard.resource_version, record and str(record), patch)
    yield Step(call, f"Continuing the rollout of {shard.name}", quiet=True)


def stopped_rollouts(observed: Workload) -> tuple[Reason, ...]:
    """Return the reason for a rollout that is stopped."""
    condition = comparison_condition(observed)
    if condition is None or condition.reason != MONITORING_LOST:
        return ()
    return (Reason(MONITORING_LOST, condition.message),)


def comparison_condition(observed: Workload) -> Condition | None:
    """Report the worst result among the shards. That of the last rollout stays until the next one."""
    reported = next((condition for condition in observed.reported if condition.type == COMPARED), None)
    found = (_condition(observed, shard, reported) for shard in observed.active_shards)
    worst = min(filter(None, found), key=lambda condition: _BY_PRIORITY.index(condition.reason), default=None)
    if worst is None and reported is not None and reported.reason in (NOT_COMPARED, MATCH):
        return reported
    return worst


def _condition(observed: Workload, shard: Shard, reported: Condition | None) -> Condition | None:
    result = (observed.comparisons or {}).get(shard.uid)
    if shard.stopped_by_comparison and _stays_stopped(observed, shard):
        if result is None and reported is not None and reported.reason == MONITORING_LOST:
            return reported
        lost = "targets or rule results" if result is None else listed(result.losses, "; ")
        message = (
            f"The rollout of {shard.name} is stopped, because its updated pod has lost what the other replicas have: "
            f"{shortened(lost)}. Revert the edit, or fix the cause. {consent_hint(MONITORING_LOST)}"
        )
        return Condition(COMPARED, "False", MONITORING_LOST, message)
    if observed.comparisons is None:
        return None
    if result is not None and result.matches:
        message = f"Pod {result.pod} had the targets and rule results of the other replicas"
        unchecked = f". Not compared: {'; '.join(result.unchecked)}" if result.unchecked else ""
        return Condition(COMPARED, "True", MATCH, shortened(message + unchecked))
    problem = "" if result is None else result.problem
    kept = _outdated_pods(shard)
    is_finished = shard.comparison == ComparisonRecord(Phase.FINISHED, shard.template_digest)
    has_begun = shard.held_for_comparison or any(pod.outdated for pod in shard.pods)
    if not problem and has_begun and not is_finished:
        problem = _obstacle(observed, shard, kept) if shard.generation_observed else ""
        if not problem and shard.held_for_comparison:
            message = f"The rollout of {shard.name} continues when its updated pod has caught up with the others"
            return Condition(COMPARED, "Unknown", COMPARING, message)
    message = f"The replicas of {shard.name} were not compared during its last rollout, because {problem}"
    return Condition(COMPARED, "Unknown", NOT_COMPARED, message) if problem else None
