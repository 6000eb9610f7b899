"""Decides where the data of a new or recreated resource comes from. Pure."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.admission import Operation, OperationType
from common.control.outcome import proceed, wait
from common.control.plan import Plan, Reason, Step, apply_all
from common.control.reporting.operation_status import is_reported_running
from common.features.volumes.moves import missing_class
from common.operations import repair
from common.replicated import objects, origin, recovery, refresh
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import (
    BOOTSTRAP,
    CORE,
    RESTORED,
    AdoptState,
    ClusterObservation,
    backup_search,
    core_operation,
    record,
)
from common.replicated.volume_record import member_group, storage_classes
from common.text import epoch, format_names
from common.workload.manifests import has_previous_owner

SLOW_START_SECONDS = 300.0
"""After this long, the PVCs that a recreated resource found are suspected to be empty."""
_RECOVER = "and create it again. With spec.restoreFrom.optional, it then starts from its newest backup"


def prepare(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Decide once where the data comes from. The StatefulSet is not created before this returns None."""
    is_running = observed.workload is not None or any(member.ready for member in observed.members)
    if not is_running and (unmanaged := unmanaged_pvc_problem(app, observed)) is not None:
        return wait(unmanaged.code, unmanaged.message)
    pvcs = [member.pvc for member in observed.members if member.pvc is not None]
    if not is_running and pvcs and all(pvc.terminating for pvc in pvcs):
        return wait("Creating", f"Waiting for PVC {format_names([pvc.name for pvc in pvcs])} to be deleted")
    if _is_inherited(observed):
        return _inherit_state(observed, has_data=is_running or bool(pvcs))
    if not observed.state_version or "member" not in observed.certificates.leaves:
        return wait("Creating", "Creating the certificates and the state")
    if BOOTSTRAP not in observed.state:
        return _choose_start(observed, is_running=is_running)
    if observed.state[BOOTSTRAP] and observed.workload is None:
        return recovery.restore(app, observed)
    return refresh.replace_data(app, observed)


def _choose_start(observed: ClusterObservation, *, is_running: bool) -> Plan:
    first = observed.members[0].name
    if not is_running and recovery.was_interrupted(observed):
        return record(observed, "Creating", "Continuing an interrupted recovery", BOOTSTRAP=first)
    if is_running or any(member.pvc and not member.pvc.waits for member in observed.members):
        return record(observed, "Creating", "Starting from the existing volumes", BOOTSTRAP="")
    if _has_started(observed):
        # Under the same UID, the snapshots of an empty cluster would expire those that have the data.
        return wait("VolumesLost", f"The cluster has lost its PVCs and its state. Delete the resource, {_RECOVER}")
    if running := [run.name for run in observed.snapshots.runs if run.running]:
        # It would reach the new cluster through the Service, and store that as the earlier one's newest snapshot.
        return wait("Creating", f"Waiting for snapshot Job {running[0]} of an earlier cluster to end, or to be deleted")
    return record(observed, "Creating", "Creating a new cluster", BOOTSTRAP=first)


def _has_started(observed: ClusterObservation) -> bool:
    """Whether this resource has had data. The Jobs of an earlier one can still report their snapshots."""
    last = observed.snapshots.last
    has_snapshot = last is not None and epoch(last.time) > epoch(observed.resource.metadata.creation_timestamp)
    return has_snapshot or observed.restore is not None or backup_search(observed).concluded


def is_decided(observed: ClusterObservation) -> bool:
    """Whether the state says how this resource starts."""
    return BOOTSTRAP in observed.state and not _is_inherited(observed)


def _is_inherited(observed: ClusterObservation) -> bool:
    """Whether the state was last used by an earlier resource of the same name."""
    state = observed.state_metadata
    own = observed.resource.metadata
    if state is None:
        return False
    return has_previous_owner(state, own) or state.annotations.get(objects.RESOURCE_UID, own.uid) != own.uid


def _inherit_state(observed: ClusterObservation, *, has_data: bool) -> Plan:
    adoption = AdoptState(observed.resource.metadata.uid, observed.state_version)
    if has_data:
        return proceed("Creating", "Starting from the existing volumes and their state", adoption)
    message = "Discarding the state of an earlier cluster of this name, whose PVCs are gone"
    return proceed("Creating", message, replace(adoption, obsolete_keys=tuple(observed.state)))


def state_steps(app: ReplicatedApplication, observed: ClusterObservation) -> tuple[Step, ...]:
    """Apply the state ConfigMap. An apply cannot remove the owner that an earlier release gave it."""
    if _is_inherited(observed):
        return ()
    if (
        observed.state_metadata is not None
        and observed.state_metadata.controller is not None
        and not observed.is_disposable
    ):
        adoption = AdoptState(observed.resource.metadata.uid, observed.state_version)
        return (Step(adoption, "Keeping the state for as long as the volumes"),)
    return apply_all([objects.state_config_map(app, observed)], objects.APPLYING)


def finish_bootstrap(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Once there is data, a member with an empty volume must copy it, and never start a new history."""
    first = observed.state[BOOTSTRAP]
    member = observed.member(first)
    if first and (member.facts is not None or not member.problem):  # a probe may return nothing
        return record(observed, "Creating", f"{first} is initialized", BOOTSTRAP="")
    return None


def operation(observed: ClusterObservation, *, serving: bool) -> Operation | None:
    """Return the first start of a resource, which the status tracks until the cluster serves."""
    if observed.operations.hibernation.stopped and observed.operations.hibernation.requested:
        return None
    resource = observed.resource
    is_recreated = not resource.condition("Available") and any(member.pvc for member in observed.members)
    is_starting = (is_recreated or is_reported_running(resource, OperationType.CREATE)) and not serving
    stays_down = observed.operations.hibernation.requested and not any(member.pod for member in observed.members)
    if observed.state.get(BOOTSTRAP) == "" and not _is_inherited(observed) and (stays_down or not is_starting):
        return None
    return Operation(OperationType.CREATE, "the creation of the cluster", started=True, identity=CORE)


def start_has_failed(observed: ClusterObservation) -> bool:
    """Whether the members keep failing to start. A restore is complete before the StatefulSet exists."""
    has_failing_pod = any(member.failure_reason for member in observed.members)
    outage = observed.operations.outage
    return observed.workload is not None and repair.start_has_failed(outage, has_failing_pod=has_failing_pod)


def unmanaged_pvc_problem(app: ReplicatedApplication, observed: ClusterObservation) -> Reason | None:
    """Return what to do about a PVC that someone else created. The core deletes PVCs, so it needs consent."""
    if not observed.unmanaged_pvcs:
        return None
    names = " ".join(observed.unmanaged_pvcs)
    labels = " ".join(f"{name}={value}" for name, value in objects.labels(app, observed.key).items())
    return Reason(
        "UnmanagedPVC",
        f"PVC {format_names(observed.unmanaged_pvcs)} lacks the labels of this cluster. Delete it, or hand it over to "
        f"the operator: kubectl -n {observed.key.namespace} label --overwrite pvc {names} {labels}",
    )


def unknown_data_problem(observed: ClusterObservation) -> Reason | None:
    """Return what to do about a cluster that runs on new PVCs only. Its snapshots could expire those with the data."""
    pvc = next((member.pvc for member in observed.members if not member.problem), None)
    if pvc is None or not observed.spec.snapshots or not origin.has_only_new_volumes(observed):
        return None
    command = f"kubectl -n {observed.key.namespace} annotate pvc {pvc.name} {origin.DATA_ID}={origin.data_id(observed)}"
    return Reason(
        "VolumesLost",
        f"All PVCs are new, so the cluster may be empty, and no snapshot is taken. If it has its data, run "
        f"`{command}`. Otherwise delete the PVCs and the resource, {_RECOVER}",
    )


def remedy(observed: ClusterObservation) -> str:
    """Return what may help a cluster of which no member is healthy, or an empty string."""
    pvcs = [member.pvc for member in observed.members if member.pvc is not None]
    is_down = all(member.problem for member in observed.members)
    if is_down and origin.has_only_new_volumes(observed):
        return (
            "All PVCs are new, so no member may have data to copy. Only if you are sure that they hold none, "
            f"delete them and the resource, {_RECOVER}"
        )
    if not pvcs or any(member.ready or member.facts is not None for member in observed.members):
        return ""
    if pvcs[0].waits and (missing := missing_class(member_group(observed), storage_classes(observed))) is not None:
        return missing.message
    if pvcs[0].waits and observed.restore is not None and observed.restore.start_error:
        return f"If you have corrected spec.storage, delete the empty PVC {pvcs[0].name}"
    is_creating = core_operation(observed, OperationType.CREATE) is not None
    if not is_creating or observed.state.get(BOOTSTRAP) != "" or RESTORED in observed.state:
        return ""
    age = observed.now - epoch(observed.resource.metadata.creation_timestamp)
    if age < SLOW_START_SECONDS and observed.spec.restore_from is None:
        return ""
    ignored = ", and spec.restoreFrom is ignored" if observed.spec.restore_from else ""
    return (
        f"The cluster starts from the existing PVC {', '.join(pvc.name for pvc in pvcs)}{ignored}. Only if you are "
        "sure that they hold no data, delete the resource and those PVCs, and create it again"
    )
