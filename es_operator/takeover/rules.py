"""Takes over a running cluster: check, replace its StatefulSets, restart its nodes, and commit.

The usual rules do the restarts, because the adopted pods have another revision. Until the commit, the new pods keep the
source's labels and transport certificate, and its Services are not changed, so that the source can take the pods back.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator

from msgspec.structs import replace

from common.sdk import Action, Apply, Condition, Delete, Plan, Reason, Refused, Step, format_names, proceed, wait
from common.sdk.kube import DISRUPTION_BUDGET
from common.sdk.volumes import orphan_stateful_set
from es_operator.cluster.observation import Observation
from es_operator.membership.bootstrap import desired_config_map
from es_operator.takeover import checks
from es_operator.takeover.control import AUTOSCALERS_NOT_CHECKED, release_problems, release_pvcs
from es_operator.takeover.helm_advice import release_condition
from es_operator.takeover.observation import AdoptClientObjects, AdoptNodes, ConfirmTakeover, DeleteEckRecords
from es_operator.takeover.verdict import STOPPED, TAKING_OVER, scaling_warning, take_baseline, takeover_verdict
from es_operator.tls.rules import handshake_failure
from es_operator.upgrade.observation import Release
from es_operator.workload.objects import workload_manifest

CONDITION = "TakenOver"
RECOVERY_POLL_SECONDS = 4.0
SOURCE_POLL_SECONDS = 10.0  # no watch reports a change to the source


def check_takeover(observed: Observation) -> None:
    """Reject a takeover that is added to a cluster of the operator's, or removed or disturbed before its commit."""
    record = observed.takeover_record
    requested = observed.hub.takeover is not None
    if not observed.taking_over:
        return
    if not requested:
        message = "spec.takeover cannot be removed before the takeover is final. Set its field commit first."
        raise Refused("TakeoverUnfinished", message, field="spec.takeover")
    if record is None and observed.workloads:
        message = "spec.takeover: the operator created this cluster itself. Remove the field."
        raise Refused("InvalidSpec", message, field="spec.takeover")
    _refuse(checks.spec_problems(observed))
    if observed.workloads and observed.newest_started_version not in (None, observed.version):
        message = (
            "spec.version cannot change until the takeover is final. Revert it, or set spec.takeover.commit first."
        )
        raise Refused("TakeoverUnfinished", message, field="spec.version")
    _refuse(checks.edit_problems(observed))


def with_baseline(observed: Observation) -> Observation:
    """Put the state of an untouched source into the record, which `adopt_source` stores once its checks pass."""
    source = observed.source
    if source.record is None or source.record.committed or observed.cluster is None or not _is_untouched(observed):
        return observed
    record = replace(source.record, baseline=take_baseline(observed, observed.cluster))
    return replace(observed, source=replace(source, record=record))


def _is_untouched(observed: Observation) -> bool:
    return sum(not found.workload.terminating for found in observed.source.stateful_sets) == len(observed.layout.groups)


def adopt_source(observed: Observation, release: Release, prepare: Callable[[], tuple[Step, ...]]) -> Plan | None:
    """Check the source, then give its pods and PVCs to the operator. None once only the usual rules are needed.

    `prepare` returns the steps for the Secrets and the ConfigMap that a restarted pod mounts.
    """
    source = observed.source
    if not observed.taking_over or observed.environment.offline:
        return None
    if source.record is None:
        _refuse(checks.object_problems(observed, release))
    remaining = [found.workload for found in source.stateful_sets if not found.workload.terminating]
    if _is_untouched(observed) and (waiting := _await_checks(observed, release)) is not None:
        return replace(waiting, provisional=True)
    if remaining:
        _refuse(Reason("SourceNotReleased", problem) for problem in release_problems(observed))
    if not source.stateful_sets and not source.pods:
        return None
    steps = prepare()
    if any(not isinstance(step.action, Apply) for step in steps):
        return replace(wait(TAKING_OVER, "Preparing the Secrets of the nodes", 0.1), steps=steps)
    if (releasing := release_pvcs(observed)) is not None:
        steps += releasing.steps
    actions: list[Action] = [AdoptNodes(source.claims, source.pods)] if source.claims or source.pods else []
    for found in remaining:
        if (group := observed.layout.group(found.name)) is not None:
            successor = workload_manifest(observed, group, release, group.count)
            actions.append(
                orphan_stateful_set(observed.key.namespace, found.name, found.uid, found.resource_version, successor)
            )
    plan = proceed(TAKING_OVER, "Replacing the source's StatefulSets; their pods keep running", *actions)
    return replace(plan, steps=(*steps, *plan.steps))


def _refuse(problems: Iterable[Reason]) -> None:
    if (first := next(iter(problems), None)) is not None:
        raise Refused(first.code, first.message, SOURCE_POLL_SECONDS, field=first.field)


def _await_checks(observed: Observation, release: Release) -> Plan | None:
    """Raise Refused if the spec does not match the source, or wait while the source cannot be compared with it."""
    _refuse(checks.object_problems(observed, release))
    if observed.rejected:
        message = "The source rejects the user elastic. Check spec.auth.elasticPasswordSecret and spec.tls.mode."
        raise Refused("SourceRejectsPassword", message, SOURCE_POLL_SECONDS, field="spec.auth.elasticPasswordSecret")
    cluster = observed.cluster
    if cluster is None or cluster.health is None:
        cause = handshake_failure(observed)
        advice = cause.message if cause else "Check spec.tls, and that NetworkPolicies admit the operator to port 9200"
        return wait("SourceUnreachable", f"No master of the source responds. {advice}.", SOURCE_POLL_SECONDS)
    _refuse(checks.node_problems(observed))
    if observed.cluster_uuid != cluster.uuid:
        message = f"ConfigMap {observed.layout.config_map} is that of another cluster. Give this resource another name."
        raise Refused(checks.MISMATCH, message, SOURCE_POLL_SECONDS)
    reporting = {node.name for node in observed.source.nodes}.intersection(
        pod.name for pod in observed.pods if pod.ready
    )
    if (absent := [name for name in observed.layout.nodes if name not in reporting]) or cluster.health.status == "red":
        problem = f"{format_names(absent)} is not ready" if absent else "it is red"
        return wait("SourceUnhealthy", f"Waiting for the source: {problem}", SOURCE_POLL_SECONDS)
    if not cluster.health.settled:  # the baseline would be worse than the source's usual health
        return wait("SourceUnhealthy", "Waiting for the source: its shards are recovering", SOURCE_POLL_SECONDS)
    return None


def await_verdict(observed: Observation) -> Plan | None:
    """Report why the takeover does not continue."""
    verdict = takeover_verdict(observed)
    if verdict is None:
        return None
    delay = SOURCE_POLL_SECONDS if verdict.stopped else RECOVERY_POLL_SECONDS
    return Plan(reasons=(verdict.reason,), requeue_after=delay)


def commit_blocker(observed: Observation) -> Reason | None:
    """Return why the takeover is not ready for its commit."""
    if (verdict := takeover_verdict(observed)) is not None:
        return verdict.reason
    if (restarting := jobs_blocker(observed)) is not None:
        return restarting
    if observed.stale_pods or not all(workload.update_revision for workload in observed.workloads):
        return Reason(TAKING_OVER, "Waiting for every node to run with the current spec")
    if observed.source.stateful_sets or observed.ready < observed.layout.size:
        return Reason(TAKING_OVER, "Waiting for every pod to become ready")
    if release_pvcs(observed) is not None:
        return Reason(TAKING_OVER, "Waiting for ECK's owner reference to be removed from the PVCs")
    return None


def commit(observed: Observation, release: Release) -> Plan | None:
    """Adopt what clients use, and then record that the takeover is final."""
    record = observed.takeover_record
    source = observed.source
    if record is None or record.committed or not (observed.hub.takeover and observed.hub.takeover.commit):
        return None
    if observed.tls.untrusting_pods or commit_blocker(observed) is not None:
        return None
    kind = DISRUPTION_BUDGET
    namespace = observed.key.namespace
    actions: list[Action] = [Delete(kind.api_version, kind.kind, namespace, *found) for found in source.budgets.items()]
    if source.services or source.secrets:
        actions.append(AdoptClientObjects(tuple(source.services.items()), tuple(source.secrets.items())))
    final = replace(observed, source=replace(source, record=replace(record, committed=True, baseline=None)))
    if not actions:
        actions = [DeleteEckRecords()] if record.eck else []
        actions.append(Apply(desired_config_map(final, release)))
    plan = proceed(TAKING_OVER, "Committing the takeover", *actions)
    confirmation = Step(ConfirmTakeover(), "Confirming that the takeover can be committed", quiet=True)
    return replace(plan, steps=(confirmation, *plan.steps))


def jobs_blocker(observed: Observation) -> Reason | None:
    """Return why no Job may start: the source's nodes do not know the operator's user."""
    if observed.taking_over and (not observed.workloads or any(pod.adopted for pod in observed.pods)):
        return Reason(TAKING_OVER, "Waiting for the takeover to restart every node")
    return None


def takeover_condition(observed: Observation) -> Condition | None:
    """Report how far the takeover has come, and what the user has to do next."""
    if (condition := release_condition(observed, CONDITION)) is not None:
        return condition
    requested = observed.hub.takeover
    record = observed.takeover_record
    if requested is None:
        return None
    if observed.environment.offline:
        return Condition(CONDITION, "False", TAKING_OVER, "The source is not checked without a connection to it")
    if record is None or not record.committed:
        return _uncommitted_condition(observed, requested.commit)
    source = f"ECK's resource {record.eck} can be deleted, and " if record.eck else ""
    return Condition(CONDITION, "True", "Committed", f"The takeover is final: {source}spec.takeover can be removed")


def _uncommitted_condition(observed: Observation, commits: bool) -> Condition:
    blocker = commit_blocker(observed)
    if blocker is not None and blocker.code == STOPPED:
        return Condition(CONDITION, "False", STOPPED, blocker.message)
    if blocker is not None or commits:
        reason = TAKING_OVER
        progress = blocker.message if blocker else "The takeover is not final"
        message = f"{progress}. Do not delete the source yet."
    else:
        reason = "AwaitingCommit"
        message = (
            f"Every node has restarted and joined. {scaling_warning(observed)}You can go back until you set "
            "spec.takeover.commit; then delete the source."
        )
    return Condition(CONDITION, "False", reason, " ".join((message, *_unchecked(observed))))


def _unchecked(observed: Observation) -> Iterator[str]:
    record = observed.takeover_record
    if observed.workloads and record is not None and record.baseline is None:
        yield "Roles, attributes, plugins and replicas are not compared with the source's, which were not recorded."
    if observed.source.autoscalers is None:
        yield AUTOSCALERS_NOT_CHECKED
