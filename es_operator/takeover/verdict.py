"""Decides whether a takeover may continue, by comparing the cluster with the baseline from before it.

The verdict is not stored, so a takeover that has stopped continues as soon as the cause is gone.
"""

from __future__ import annotations

from collections.abc import Iterator

from msgspec import Struct

from common.sdk import Reason, format_names
from es_operator.cluster.elasticsearch import RESTART_TIMEOUT_SECONDS, ClusterState
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import Baseline
from es_operator.rollout.overrides import is_skipped, with_hint
from es_operator.settings.observation import AWARENESS_SETTING
from es_operator.takeover.control import manage_command, release_problems
from es_operator.takeover.traits import ATTRIBUTE_PREFIX, node_differences, traits_of
from es_operator.workload.observation import Pod

TAKING_OVER = "TakingOver"
STOPPED = "TakeoverStopped"
SCHEDULING_TIMEOUT_SECONDS = 180.0  # a cluster autoscaler may be adding a Kubernetes node
JOIN_TIMEOUT_SECONDS = 120.0  # from when the pod is ready
ALLOCATION_TIMEOUT_SECONDS = 60.0  # from a node's return until its shards begin to recover
_CORRECTION = "Correct the spec, and the operator restarts this node first. After any other fix, delete its pod."


class Verdict(Struct, frozen=True):
    """Why a takeover may neither restart another node nor commit."""

    reason: Reason
    suspects: tuple[str, ...] = ()
    """The restarted nodes that may restart again with a corrected spec."""

    @property
    def stopped(self) -> bool:
        """Whether manual action is required. Otherwise the cluster is still recovering."""
        return self.reason.code == STOPPED


def take_baseline(observed: Observation, cluster: ClusterState) -> Baseline:
    """Return the state of a source whose nodes have all reported."""
    nodes = sorted(observed.source.nodes, key=lambda node: node.name)
    return Baseline(
        health=cluster.health.status if cluster.health else "",
        missing_replicas=len(_missing_copies(cluster)),
        nodes={node.name: traits_of(observed, node) for node in nodes},
    )


def takeover_verdict(observed: Observation) -> Verdict | None:
    """Return None if every restarted node is back as it was and the health is no worse, or if there is no takeover."""
    if not _is_under_way(observed):
        return None
    if problem := next(release_problems(observed), ""):
        return _stop(observed, problem)
    return _node_verdict(observed) or _health_verdict(observed)


def takeover_stop(observed: Observation) -> Reason | None:
    """Return why the takeover has stopped, if it has."""
    verdict = takeover_verdict(observed)
    return verdict.reason if verdict is not None and verdict.stopped else None


def failed_nodes(observed: Observation) -> dict[str, str]:
    """Return why each restarted node is not expected back."""
    pods = _restarted_pods(observed) if _is_under_way(observed) else ()
    return {pod.name: failure for pod in pods if (failure := _failure(observed, pod))}


def may_replace_source_pod(observed: Observation) -> bool:
    """Whether a source's pod that crashes may get the operator's template. Without a master, its vote may be needed."""
    if observed.health is not None:
        return _node_verdict(observed) is None
    pods = (observed.pod(name) for name in _expected_nodes(observed))
    return all(pod is not None and not pod.terminating and (pod.adopted or pod.ready) for pod in pods)


def _is_under_way(observed: Observation) -> bool:
    replaced = bool(observed.workloads) and not observed.source.stateful_sets
    return observed.taking_over and replaced and not observed.environment.offline


def _baseline(observed: Observation) -> Baseline | None:
    return observed.takeover_record.baseline if observed.takeover_record else None


def _expected_nodes(observed: Observation) -> list[str]:
    names = (workload.node(ordinal) for workload in observed.workloads for ordinal in range(workload.replicas))
    return [name for name in names if name not in observed.leaving]


def _restarted_pods(observed: Observation) -> list[Pod]:
    expected = _expected_nodes(observed)
    return [pod for pod in observed.pods if pod.name in expected and not pod.adopted and not pod.terminating]


def _node_verdict(observed: Observation) -> Verdict | None:
    restarted = _restarted_pods(observed)
    problems = failed_nodes(observed)
    reporting = {node.name for node in observed.source.nodes} & observed.joined
    back = [pod for pod in restarted if pod.ready and pod.name in reporting]
    problems |= {pod.name: difference for pod in back if (difference := next(_differences(observed, pod), ""))}
    if problems:
        first = min(problems)
        return _stop(observed, f"{first} {problems[first]}", tuple(problems))
    settled = {pod.name for pod in observed.pods if pod in back or (pod.adopted and not pod.terminating)}
    awaited = [name for name in _expected_nodes(observed) if name not in settled]
    return _wait(f"{format_names(awaited)} to join and become ready") if awaited else None


def _failure(observed: Observation, pod: Pod) -> str:
    if pod.ready and pod.name in observed.joined:
        return ""
    scheduling = not pod.node_name and observed.now - pod.created < SCHEDULING_TIMEOUT_SECONDS
    if (error := pod.exit_error or pod.init_error or pod.failure_reason) and not scheduling:
        return f"cannot start ({error}). {_CORRECTION}"
    timeout = JOIN_TIMEOUT_SECONDS if pod.ready else RESTART_TIMEOUT_SECONDS
    if observed.now - max(pod.created, pod.ready_since) < timeout:
        return ""
    problem = f"has not {'joined' if pod.ready else 'become ready'} within {timeout / 60:.0f} minutes"
    if observed.health is not None:
        return f"{problem}. See its log and events. {_CORRECTION}"
    if pod.ready and not _is_master_overdue(observed):
        return ""
    return f"{problem}, and no master responds. See its log and events, correct the cause, and delete its pod."


def _is_master_overdue(observed: Observation) -> bool:
    """Whether the lack of a master is due neither to a restart nor to one request that failed."""
    pods = (observed.pod(name) for name in _expected_nodes(observed))
    cutoff = observed.now - JOIN_TIMEOUT_SECONDS
    steady = all(pod is not None and pod.ready and not pod.terminating and pod.ready_since < cutoff for pod in pods)
    return steady and observed.reported_degraded and not observed.rejected


def _differences(observed: Observation, pod: Pod) -> Iterator[str]:
    node = next(node for node in observed.source.nodes if node.name == pod.name)
    after = traits_of(observed, node)
    baseline = _baseline(observed)
    before = baseline.nodes.get(pod.name) if baseline else None
    if before is not None and before.pvc == after.pvc and before.node_id != after.node_id:
        yield f"has the ID {after.node_id} instead of {before.node_id}, so it did not find its data. {_CORRECTION}"
    if is_skipped(observed, STOPPED):
        return
    for difference in node_differences(observed, pod, before, after) if before else ():
        yield with_hint(f"{difference}. {_CORRECTION}", STOPPED)
    lacking = [name for name in _awareness_attributes(observed) if not node.settings.get(name)]
    if lacking and any(role.startswith("data") for role in node.roles):
        yield with_hint(f"gets no new shards, because {AWARENESS_SETTING} needs {lacking[0]}. {_CORRECTION}", STOPPED)


def _awareness_attributes(observed: Observation) -> list[str]:
    """Return those that any master would apply. A cluster that lacks one stays green until an index is created."""
    dynamic = observed.cluster.settings.get(AWARENESS_SETTING) if observed.cluster else None
    static = (node.settings.get(AWARENESS_SETTING, "") for node in observed.source.nodes if "master" in node.roles)
    listed = ",".join(static) if dynamic is None else dynamic
    return sorted({f"{ATTRIBUTE_PREFIX}{name}" for name in listed.replace(",", " ").split()})


def _health_verdict(observed: Observation) -> Verdict | None:
    cluster = observed.cluster
    if cluster is None or cluster.health is None or observed.missing:
        return _wait("every node to join")
    if not _is_worse(observed, cluster, cluster.health.status):
        return None
    returned = max((pod.ready_since for pod in observed.pods), default=0.0)
    recovering = cluster.health.busy or observed.is_restoring or observed.now - returned < ALLOCATION_TIMEOUT_SECONDS
    if recovering or cluster.copies is None or cluster.allocation == "primaries":
        return _wait("the shards to recover")
    baseline = _baseline(observed)
    comparison = f" (it was {baseline.health})" if baseline else ""
    suspects = tuple(pod.name for pod in _restarted_pods(observed))
    cause = f" after the restart of {format_names(suspects)}" if suspects else ""
    problem = (
        f"the cluster is {cluster.health.status}{comparison}{cause}, with unassigned shards of "
        f"{format_names(sorted(set(_missing_copies(cluster))))}. Correct what _cluster/allocation/explain reports."
    )
    return _stop(observed, problem if cluster.health.status == "red" else with_hint(problem, STOPPED), suspects)


def _is_worse(observed: Observation, cluster: ClusterState, status: str) -> bool:
    if status != "yellow":
        return status == "red"
    if cluster.copies is None:
        return True
    baseline = _baseline(observed)
    if baseline is None or is_skipped(observed, STOPPED):
        return False
    return len(_missing_copies(cluster)) > baseline.missing_replicas


def _missing_copies(cluster: ClusterState) -> list[str]:
    """Return the index of each copy that has not started, apart from replicas for which there are too few nodes."""
    data_nodes = sum(node.data for node in cluster.nodes)
    missing: list[str] = []
    for primary in (copy for copy in cluster.copies or () if copy.primary):
        copies = cluster.copies_of(primary)
        started = sum(copy.state in ("STARTED", "RELOCATING") for copy in copies)
        missing += [primary.index] * (min(len(copies), data_nodes) - started)
    return missing


def _wait(awaited: str) -> Verdict:
    return Verdict(Reason(TAKING_OVER, f"Waiting for {awaited}"))


def _stop(observed: Observation, problem: str, suspects: tuple[str, ...] = ()) -> Verdict:
    return Verdict(Reason(STOPPED, f"The takeover has stopped: {problem} {_way_back(observed)}"), suspects)


def scaling_warning(observed: Observation) -> str:
    """Warn if the source would drop nodes that were added since, without draining them."""
    baseline = _baseline(observed)
    added = [pod.name for pod in observed.pods if baseline is not None and pod.name not in baseline.nodes]
    return f"Before you go back, scale down to remove {format_names(added)}, which the source lacks. " if added else ""


def _way_back(observed: Observation) -> str:
    namespace = observed.key.namespace
    resource = f"{observed.resource.plural}.{observed.resource.group} {observed.key.name}"
    stateful_sets = " ".join(workload.name for workload in observed.workloads)
    commands = [
        f"kubectl delete -n {namespace} {resource} --cascade=orphan",
        f"kubectl delete -n {namespace} statefulset {stateful_sets} --cascade=orphan",
    ]
    record = observed.takeover_record
    if record is not None and record.eck:
        commands.append(manage_command(namespace, record.eck))
        rest = "Then delete the pods one at a time, a broken one first"
    else:
        rest = "Then delete any broken pod, run helm rollback to the release's current revision"
    script = " && ".join(commands)
    return f'{scaling_warning(observed)}To go back, run `{script}`. {rest}, and see "Go back" in the manual.'
