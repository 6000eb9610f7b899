"""The scheduled refresh of a clone: a restore in place that the cluster requests for itself.

It takes no safety snapshot, because the schedule asks to discard the data. It cannot protect its snapshot from the
source's retention, and can lose its access at any time, so the members stop only once their volumes have the new data.
That is not possible with emptyDirs or ReadWriteOncePod volumes.
"""

from msgspec.structs import replace

from common.sdk import Condition, Delete, Plan, Step
from common.sdk.control import REQUEUE_WAIT_SECONDS
from common.sdk.engine import Outcome, combine
from common.sdk.recovery import plan_refresh, postpone_refresh, refresh_failed, refreshing, selected_refresh
from etcd_operator.cluster.observation import Observation
from etcd_operator.operations.gate import RESUMED, base_gate, restore_operation
from etcd_operator.restore.auth import lacks_root_password
from etcd_operator.restore.checks import stop_obstacle, unfinished_requests
from etcd_operator.restore.first_data import ETCD, awaits_restore
from etcd_operator.restore.new_cluster import newest_source
from etcd_operator.restore.objects import job_context, member_version, selection_steps
from etcd_operator.restore.observation import REFRESH_FIELD, RestoreRequest, destination_digest, make_restore_id
from etcd_operator.restore.recovery import ActiveRestore, describe_selection
from etcd_operator.restore.report import STUCK_REFRESH_ADVICE
from etcd_operator.restore.selection import select
from etcd_operator.restore.staging import can_stage, has_given_up

_ROOT_PASSWORD = "the password in spec.auth.rootPasswordSecret, which the new data needs; add it"  # noqa: S105


def with_refresh(observed: Observation) -> Observation:
    """Add the request of a refresh that is due, unless another restore goes first."""
    search = selected_refresh(observed.backup_search, observed.history.ancestry)
    if search is None or search.decision.ancestry is None or _has_other_restore(observed):
        return observed
    source = replace(newest_source(search), read_only=True)
    # Each search starts a new attempt.
    id_ = make_restore_id(observed.meta.uid, search.decision.ancestry.time, destination_digest(source.destination))
    request = RestoreRequest(id=id_, asked_by=REFRESH_FIELD, source=source, skip_safety_snapshot=True)
    request = replace(request, obstacle=_obstacle(observed, request))
    return replace(observed, restores=replace(observed.restores, requests=(*observed.restores.requests, request)))


def _has_other_restore(observed: Observation) -> bool:
    restores = observed.restores
    restores_keys = restores.started_key_restores or any(run.part == "keys" and not run.ended for run in restores.runs)
    return bool(restores_keys or unfinished_requests(observed)) or observed.recovery_state.in_progress


def _obstacle(observed: Observation, request: RestoreRequest) -> str:
    state = observed.recovery_state
    ready = {pod.name for pod in observed.pods if pod.ready}
    if not observed.has_quorum or not ready.issuperset(map(observed.pod_name, range(observed.spec.size))):
        return "all members to be ready"
    if lacks_root_password(observed):
        return _ROOT_PASSWORD
    if has_given_up(observed, request.id):
        return "its next attempt"
    if can_stage(observed) and (state.leftovers or (state.staging is not None and state.staging.id != request.id)):
        return "the cleanup after an earlier restore"
    return ""


def report_refresh(observed: Observation, outcome: Outcome) -> Plan | None:
    """Return the condition, and the Jobs that select the data. The rule `restore` does the rest."""
    search = observed.backup_search
    active = observed.recovery_state.restoring
    if search.refresh is None or awaits_restore(observed) or observed.former:
        return None
    if active is not None and active.asked_by == REFRESH_FIELD:
        return Plan(conditions=(_while_restoring(observed, active),))
    if active is not None and observed.history.ancestry is None:
        return None  # the first start
    plan = plan_refresh(search, ETCD, observed.history.ancestry, lambda _: _select_data(observed))
    if outcome.is_halted:
        return postpone_refresh(plan, "spec.paused to be unset" if observed.spec.paused else "a valid spec")
    return postpone_refresh(plan, RESUMED) if outcome.is_stopped else combine(_stop_earlier_selections(observed), plan)


def _while_restoring(observed: Observation, active: ActiveRestore) -> Condition:
    data = describe_selection(active.chosen)
    has_failed = any(pod.failure_reason for pod in observed.pods)
    if active.stage == "Restoring" and has_failed and not observed.has_quorum:
        message = f"The cluster is down, because it cannot start from {data}{observed.pod_problems}"
        return refresh_failed(f"{message}. {STUCK_REFRESH_ADVICE}")
    return refreshing(f"Restoring {data}")


def _stop_earlier_selections(observed: Observation) -> Plan | None:
    """Otherwise each attempt would add a Job whose pod cannot start. Without a quorum, one may serve a recovery."""
    if not observed.has_quorum:
        return None
    wanted = {request.id for request in observed.restores.requests}
    own = (run for run in observed.restores.runs if run.part == "choose" and not run.resource_name)
    stuck = (run for run in own if run.stall_reason and not run.terminating and run.id not in wanted)
    deletions = (Delete("batch/v1", "Job", observed.key.namespace, run.name, run.uid) for run in stuck)
    return Plan(tuple(Step(delete, "The refresh no longer needs the Job", quiet=True) for delete in deletions))


def _select_data(observed: Observation) -> Plan:
    request = next((one for one in observed.restores.requests if one.is_refresh), None)
    if request is None:
        return _waits_for("another restore")
    selection = select(request, observed.restores.runs)
    run = selection.run
    steps = selection_steps(job_context(observed), request, selection, member_version(observed))
    if problem := _problem(observed, request):
        return Plan(steps, conditions=(refresh_failed(problem),))
    blocker = base_gate(observed).blocker(restore_operation(observed, request.description))
    if awaited := request.obstacle or (blocker and blocker.description):
        return _waits_for(awaited)
    chosen = None if run is None else run.outcome.chosen
    message = "Selecting and verifying the snapshot" if chosen is None else f"Restoring {describe_selection(chosen)}"
    return Plan(steps, conditions=(refreshing(message),), requeue_after=REQUEUE_WAIT_SECONDS)


def _problem(observed: Observation, request: RestoreRequest) -> str:
    run = select(request, observed.restores.runs).run
    if run is not None and (run.stall_reason or (run.ended and not run.succeeded)):
        return f"Job {run.name} cannot verify the snapshot: {run.stall_reason or run.why}"
    if obstacle := _ROOT_PASSWORD if lacks_root_password(observed) else stop_obstacle(observed, request):
        return f"The refresh waits for {obstacle}"
    staging = observed.recovery_state.staging
    if staging is not None and has_given_up(observed, request.id):
        return f"The new data did not reach the volumes, because {staging.problem}"
    return ""


def _waits_for(awaited: str) -> Plan:
    return Plan(conditions=(refreshing(f"The refresh waits for {awaited}"),), requeue_after=REQUEUE_WAIT_SECONDS)
