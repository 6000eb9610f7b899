"""Decides where the data of a new or recreated resource comes from. Pure."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.admission import Operation, OperationType
from common.control.condition import epoch
from common.control.operation_status import is_reported_running
from common.control.outcome import REQUEUE_WAIT_SECONDS, format_names, proceed, wait
from common.control.plan import Apply, Plan, Reason, Step, apply_all
from common.replicated import objects
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import (
    BOOTSTRAP,
    CORE,
    RESTORED,
    AdoptState,
    ClusterObservation,
    core_operation,
    record,
)
from common.snapshot.jobs import build_job, job_name
from common.workload.manifests import has_previous_owner

SLOW_START_SECONDS = 300.0
"""After this long, the PVCs that a recreated resource found are suspected to be empty."""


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
        if is_running or not all(pvc.waits for pvc in pvcs):
            return record(observed, "Creating", "Starting from the existing volumes", BOOTSTRAP="")
        return record(observed, "Creating", "Creating a new cluster", BOOTSTRAP=observed.members[0].name)
    return _restore(app, observed) if observed.state[BOOTSTRAP] and observed.workload is None else None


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
    if observed.state_metadata is not None and observed.state_metadata.controller is not None:
        adoption = AdoptState(observed.resource.metadata.uid, observed.state_version)
        return (Step(adoption, "Keeping the state for as long as the volumes"),)
    return apply_all([objects.state_config_map(app, observed)], objects.APPLYING)


def _restore(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    source = observed.spec.restore_from
    job = observed.restore
    claim = () if observed.members[0].pvc else (Apply(objects.first_claim(app, observed)),)
    if job is None and source is not None:
        template = objects.job_template(app, observed, "restore", source.destination, {"key": source.key or None}, {})
        created = Apply(build_job(job_name(observed.key.name, "restore"), template))
        return proceed("Restoring", "Restoring the snapshot to the first volume", *claim, created)
    if job is None:
        return None
    if not job.ended:
        message = f"Job {job.name} is restoring the snapshot. {job.start_error}".strip()
        return proceed("Restoring", message, *(claim if job.start_error else ()), requeue_after=REQUEUE_WAIT_SECONDS)
    if not job.succeeded:
        failure = f"{job.result.reason}: {job.result.message}"
        return wait("RestoreFailed", f"{failure}. To retry, correct the cause and delete Job {job.name}", None)
    key = job.result.taken.key if job.result.taken else "a snapshot"
    return record(observed, "Restoring", f"Restored {key}", **{BOOTSTRAP: "", RESTORED: key})


def finish_bootstrap(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Once there is data, a member with an empty volume must copy it, and never start a new history."""
    first = observed.state[BOOTSTRAP]
    if first and observed.member(first).facts is not None:
        return record(observed, "Creating", f"{first} is initialized", BOOTSTRAP="")
    return None


def operation(observed: ClusterObservation, *, serving: bool) -> Operation | None:
    """Return the first start of a resource, which the status tracks until the cluster serves."""
    resource = observed.resource
    is_recreated = not resource.condition("Available") and any(member.pvc for member in observed.members)
    is_starting = (is_recreated or is_reported_running(resource, OperationType.CREATE)) and not serving
    stays_down = observed.operations.hibernation.requested and not any(member.pod for member in observed.members)
    if observed.state.get(BOOTSTRAP) == "" and not _is_inherited(observed) and (stays_down or not is_starting):
        return None
    return Operation(OperationType.CREATE, "the creation of the cluster", started=True, identity=CORE)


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


def remedy(observed: ClusterObservation) -> str:
    """Return what may help a cluster of which no member answers, or an empty string."""
    pvcs = [member.pvc for member in observed.members if member.pvc is not None]
    if not pvcs or any(member.ready or member.facts is not None for member in observed.members):
        return ""
    name = observed.spec.storage.storage_class_name
    if pvcs[0].waits and name in observed.missing_classes:
        return f"StorageClass {name} does not exist. Create it, or correct spec.storage.storageClassName"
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
