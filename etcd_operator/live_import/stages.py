"""Takes over a running cluster by joining it and then removing its members.

While an import is active, these rules replace all others: the cluster is not the operator's own yet. They change the
source only through etcd's membership API, and never touch its Kubernetes objects.

Checking   Nothing but a snapshot Job exists.
Joining    The new members join, and stay a minority.
Promoting  The cutover has begun, and the remaining members are promoted.
Removing   The leadership moves, and the source's members are removed. If all new members fail, Promoting resumes.
Aborting   The new members are removed, and then their pods and volumes.
"""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Apply, Delete, Plan, Step, apply_all, proceed, wait
from common.sdk.control import REQUEUE_SOON_SECONDS, as_remediation, join_names
from common.sdk.engine import combine
from common.sdk.volumes import update_pvcs
from etcd_operator.api.v1_import import ImportFrom
from etcd_operator.api.versions import parse_version
from etcd_operator.cluster.calls import RemoveMember
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.record import desired_replicas, next_record, replicas_to_confirm
from etcd_operator.live_import.checks import (
    health_problem,
    is_complete,
    outvotes_source,
    removal_blocker,
    unready_voters,
)
from etcd_operator.live_import.differences import difference_blocker
from etcd_operator.live_import.join import (
    hand_over,
    join_members,
    remove_own_member,
    repair_members,
    with_member_changes,
)
from etcd_operator.live_import.objects import ImportObjects
from etcd_operator.live_import.observation import ImportState
from etcd_operator.live_import.start import BLOCKED_POLL_SECONDS, blocked, save_import_state, start_import
from etcd_operator.rollout.repair import restart_stuck_pods
from etcd_operator.tls.rules import await_certificates
from etcd_operator.volumes import usage
from etcd_operator.workload.names import image_for_version
from etcd_operator.workload.objects import ClusterObjects

_ABORTED = "The import was called off, and the source has no new member. Delete this resource, or unset abort to retry"


def plan_import(observed: Observation) -> Plan:
    """Plan the next step of an active import."""
    state = observed.import_state
    requested = observed.spec.import_from
    assert state is not None and requested is not None  # noqa: S101 - checked by validate_import
    if state.stage == "Aborted" or (state.stage == "Checking" and requested.abort):
        return wait("ImportAborted", _ABORTED, None)
    if state.stage == "Checking":
        certificates = apply_all(_objects(observed).certificates(), "Requesting the certificates")
        return combine(Plan(certificates), await_certificates(observed) or start_import(observed, requested))
    state = with_member_changes(observed, state)
    observed = replace(observed, import_state=state)
    if (change := _next_stage(observed, state, requested)) is not None:
        return change
    if state.stage == "Aborting" and observed.has_quorum and not observed.own_members and not observed.replicas:
        return _clean_up(observed)
    outcome = _next_step(observed, state)
    expansion = Plan() if state.stage == "Aborting" else update_pvcs(usage.volumes(observed))
    # A rejected StatefulSet must not keep a member from leaving.
    return combine(Plan(tuple(_apply_steps(observed))), as_remediation(outcome), Plan(expansion.steps))


def _next_stage(observed: Observation, state: ImportState, requested: ImportFrom) -> Plan | None:
    def enter(code: str, message: str, **changes: object) -> Plan:
        return save_import_state(observed, replace(state, **changes), code, message)

    if state.stage == "Joining" and requested.abort and (observed.source_members or not observed.has_quorum):
        return enter("ImportAborting", "Calling the import off", stage="Aborting")
    if not observed.has_quorum:
        return None
    left = [m for m in observed.source_members if state.stage != "Removing" or m.url in state.sources]
    if not left:
        done = ImportState(
            stage="Completed",
            snapshot_key=state.snapshot_key,
            sources=state.sources,
            success_threshold=state.success_threshold,
        )
        return save_import_state(observed, done, "CuttingOver", "No member of the source is left")
    if state.stage == "Removing" and not any(m.alive for m in observed.own_voters):
        # In this stage, the source's member list counts only while it has a member of ours, which may need replacing.
        revision = min((m.revision for m in left if m.alive), default=state.revision)
        return enter(
            "CuttingOver", "Pausing the removals: no new member responds", stage="Promoting", revision=revision
        )
    if state.stage == "Joining" and requested.cutover and _may_cut_over(observed, state):
        return enter("CuttingOver", "Beginning the cutover, which cannot be called off", stage="Promoting")
    if state.stage == "Promoting" and is_complete(observed) and not observed.alarms:
        message = f"All new members vote; removing {join_names(m.label for m in left)}"
        return enter("CuttingOver", message, stage="Removing")
    return None


def _may_cut_over(observed: Observation, state: ImportState) -> bool:
    if not outvotes_source(observed):
        return _is_ready(observed, state)
    # Without a revision, the import was resumed from the member list, which shows that the cutover had begun.
    return not state.revision or _is_sound(observed)


def _is_sound(observed: Observation) -> bool:
    responding = all(m.alive for m in observed.members)
    return responding and not (unready_voters(observed) or health_problem(observed) or difference_blocker(observed))


def _is_ready(observed: Observation, state: ImportState) -> bool:
    return _is_sound(observed) and bool(observed.own_members) and join_members(observed, state) is None


def _next_step(observed: Observation, state: ImportState) -> Plan:
    if not observed.has_quorum:
        problem = observed.source.problem or "No quorum. Waiting for the members to return"
        return restart_stuck_pods(observed) or blocked(problem + observed.pod_problems)
    if observed.source.problem:
        return blocked(observed.source.problem)
    if state.stage == "Aborting":
        return _leave(observed)
    if state.stage == "Joining":
        return _await_cutover(observed, state)
    return (
        repair_members(observed)
        or _remove_source_member(observed, state)
        or join_members(observed, state)
        or _await_members(observed)
    )


def _await_cutover(observed: Observation, state: ImportState) -> Plan:
    """Keep the source in charge. A leader of ours would also compact the history by its own settings."""
    if outvotes_source(observed):
        plan = hand_over(observed, observed.source_members, "Importing")
        return plan or remove_own_member(observed, observed.own_voters, "Importing")
    plan = (
        repair_members(observed)
        or hand_over(observed, observed.source_members, "Importing")
        or join_members(observed, state)
    )
    if plan is None and (problem := difference_blocker(observed)):
        return blocked(problem)
    if plan is not None or not _is_ready(observed, state):
        return plan or _await_members(observed)
    service = f"Service {observed.key.name}-client"
    clients = f"Move the clients to {service}, then set spec.importFrom.cutover"
    if not observed.own_voters:
        clients = (
            f"{service} serves only from the cutover on, because no new member may vote beside a single one. Add it to "
            "the clients' endpoints, then set spec.importFrom.cutover"
        )
    return wait(
        "ReadyForCutover", f"{clients}. To call the import off, set spec.importFrom.abort", BLOCKED_POLL_SECONDS
    )


def _await_members(observed: Observation) -> Plan:
    if observed.alarms:
        return blocked(health_problem(observed))
    down = join_names(m.label for m in observed.members if not m.alive)
    if not down and (unready := unready_voters(observed)):
        return wait("Importing", f"Waiting for {join_names(unready)} to become ready{observed.pod_problems}")
    return wait("Importing", f"Waiting for {down or 'the members'} to respond{observed.pod_problems}")


def _remove_source_member(observed: Observation, state: ImportState) -> Plan | None:
    """Move the leadership, then remove one member of the source, those that are down first."""
    removable = [m for m in observed.source_members if not removal_blocker(observed, m)]
    if not removable or observed.alarms:
        return None
    member = min(removable, key=lambda m: (m.alive, m.id))
    if member.alive and (move := hand_over(observed, observed.own_voters, "CuttingOver")) is not None:
        return move
    return proceed("CuttingOver", f"Removing source member {member.label}", RemoveMember(member.label, member.id))


def _leave(observed: Observation) -> Plan:
    """Give the leadership back and remove the new members, provided that the source has a quorum without them."""
    ours = observed.own_members
    if not ours:
        return wait("ImportAborting", "Stopping the new members' pods", REQUEUE_SOON_SECONDS)
    if observed.own_voters and not observed.has_quorum_without(*ours):
        down = join_names(m.label for m in observed.source_members if not m.alive)
        return wait("QuorumAtRisk", f"The source has no quorum without the new members; start {down}")
    move = hand_over(observed, observed.source_members, "ImportAborting")
    return move or remove_own_member(observed, ours, "ImportAborting")


def _clean_up(observed: Observation) -> Plan:
    """Delete what held the members that the source no longer lists. A retry may need a different StatefulSet."""
    namespace = observed.key.namespace
    stateful_set = observed.stateful_set
    deletions = [Delete("v1", "Pod", namespace, p.name, p.uid) for p in observed.pods if not p.terminating]
    deletions += [
        Delete("v1", "PersistentVolumeClaim", namespace, c.name, c.uid) for c in observed.claims if not c.terminating
    ]
    if observed.pods or observed.claims:
        return proceed("ImportAborting", f"Deleting the new pods and their PVCs{observed.pod_problems}", *deletions)
    if stateful_set is not None:
        gone = Delete("apps/v1", "StatefulSet", namespace, observed.key.name, stateful_set.uid, propagation="Orphan")
        return proceed("ImportAborting", "Deleting the StatefulSet", *([] if stateful_set.terminating else [gone]))
    return save_import_state(observed, ImportState(stage="Aborted"), "ImportAborting", _ABORTED)


def _objects(observed: Observation) -> ClusterObjects:
    """A change of the minor version waits until the import has completed."""
    version = parse_version(observed.spec.version)
    assert version is not None  # noqa: S101 - checked by validate_version
    release = (version, image_for_version(observed.spec, version))
    deployed = observed.template_release
    if deployed is not None and deployed[0].line != version.line:
        release = deployed
    record = replace(next_record(observed), version=str(release[0]), image=release[1])
    return ImportObjects(observed, record, desired_replicas(observed), *release)


def _apply_steps(observed: Observation) -> tuple[Step, ...]:
    """The member list comes first, because a new pod must find its name in it."""
    members, *rest = _objects(observed)
    return (
        Step(Apply(members), "Updating the member list", alone=True, quiet=True),
        *(Step(Apply(m, replicas_to_confirm(observed, m)), "Running the new members") for m in rest),
    )
