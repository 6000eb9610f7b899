"""Checks the invariants from the outside. It reads neither the operation table nor the operator's plans."""

from __future__ import annotations

from collections.abc import Callable

from common.control.admission import OperationType as Type
from common.control.key import Key
from common.control.plan import Call
from common.features.certificates.secret_annotations import REMOVE_PREVIOUS_CA
from common.json_types import JsonDict
from common.keys.class_keys import CLASS_GRANT
from common.kube.resource import CONFIG_MAP, DEPLOYMENT, JOB, POD, PVC, SECRET, SERVICE, STATEFUL_SET
from common.operations.table import Caveat
from common.testing.conformance.actions import OUTAGES
from common.testing.conformance.adapter import ConformanceAdapter
from common.testing.conformance.forecasts import Forecasts, key_of
from common.testing.conformance.user import ANNOTATIONS
from common.testing.conformance.violations import Check, Violation
from common.testing.kubernetes.api import Change
from common.testing.kubernetes.documents import at, condition_of, is_terminating, merged, name_of
from common.testing.kubernetes.jobs import outcome_of
from common.testing.kubernetes.pods import FakePod
from common.testing.kubernetes.workloads import POD_NAME, ordinals_of
from common.workload.names import INSTANCE_LABEL

NOTICE_SECONDS = 1.0
"""How long the operator may act on the previous spec."""
STATUS_SECONDS = 5.0
"""How long a status may be outdated."""
_FROZEN_BY_PAUSE = (STATEFUL_SET, DEPLOYMENT, POD, PVC, CONFIG_MAP, SECRET, SERVICE)


class Oracle:
    """Follows every write to the API server, and collects violations."""

    def __init__(self, adapter: ConformanceAdapter, forecasts: Forecasts) -> None:
        self.violations: list[Violation] = []
        self.on_disruption: list[Callable[[Change], None]] = []
        """Called when the operator has caused a ready member to stop, or a PVC with data to be deleted."""
        self.stale_until = 0.0
        """Until then a watch is stalled, so the status may be outdated."""
        self._adapter = adapter
        self._user = adapter.user
        self._api = adapter.api
        self._forecasts = forecasts
        self._down: set[str] = set()
        self._snapshots: dict[str, float] = {}
        self._restores: set[str] = set()
        self._deleted_by_user: set[str] = set()
        self._is_hibernated = False
        self._untrue_since: float | None = None
        self._verified_version = 0
        self._api.listeners.append(self._on_change)

    def fail(self, check: Check, subject: str, detail: str = "") -> None:
        """Record a violation, unless it is a declared exception."""
        if reason := self._exception(check, subject):
            self._adapter.kubernetes.log(f"{check.name} is tolerated for {subject}: {reason}")
            return
        self.violations.append(Violation(check, f"{subject} {detail}".strip()))
        self._adapter.kubernetes.log(f"VIOLATION {check.name}")

    def tick(self) -> None:
        """Check what no single write shows."""
        self._down = set(filter(self._is_down, self._down))
        self._note_snapshots()
        restores = set(self._adapter.running_restores())
        for name in sorted(restores - self._restores):
            if len(restores) > 1:
                self.fail(Check.TWO_RESTORES, name)
            if self._holds("paused") and not self._requested_before("paused", Type.RESTORE):
                self.fail(Check.PAUSED, name, "starts")
        self._restores = restores
        self._is_hibernated = self._is_hibernated and bool(self._user.get("hibernated") and self._user.cluster)
        self._check_ready()

    def check_data(self) -> bool:
        """Check that a cluster that serves has all acknowledged writes, and return whether it serves."""
        stored = self._adapter.read()
        if stored is not None and (lost := self._adapter.acknowledged.difference(stored)):
            self.fail(Check.WRITE_LOST, self._user.name, f"lacks {len(lost)} writes, from {min(lost)} to {max(lost)}")
        return stored is not None

    def on_call(self, key: Key, call: Call) -> None:
        """Check a call of the operator."""
        if self._holds("paused") and key == key_of(self._user.manifest):
            self.fail(Check.PAUSED, call.printed_name, "is called")

    def _exception(self, check: Check, subject: str) -> str:
        is_on_demand = check is Check.RUN_FAILED or (check is Check.SNAPSHOT_FAILED and not self._is_scheduled(subject))
        if is_on_demand and self._user.did("recreate"):
            return Caveat.INTERRUPTED_RUN
        if check is Check.SNAPSHOT_FAILED and self._adapter.kubernetes.nodes.off and self._adapter.read() is None:
            return Caveat.FAILED_NODE
        if check in (Check.RUN_FAILED, Check.SNAPSHOT_FAILED) and self._user.did(*OUTAGES):
            return Caveat.OUTAGE
        if check is Check.CLOSED_WINDOW and at(self._user.manifest, *ANNOTATIONS, REMOVE_PREVIOUS_CA):
            return Caveat.REVOKED_CA
        return self._adapter.tolerates(check, subject)

    def _is_scheduled(self, job: str) -> bool:
        return bool(at(self._api.require(JOB, job), "metadata", "ownerReferences", 0, "kind") == "CronJob")

    def _check_ready(self) -> None:
        now = self._api.now()
        if self._verified_version == self._api.version or now < self.stale_until:
            return
        untruth = self._untruth()
        if not untruth:
            self._untrue_since = None
            self._verified_version = self._api.version
        elif self._untrue_since is None:
            self._untrue_since = now
        elif now - self._untrue_since > STATUS_SECONDS:
            self.fail(Check.FALSE_READY, self._user.name, f"although {untruth}")

    def _untruth(self) -> str:
        cluster = self._user.cluster
        if cluster is None or not self._adapter.claims_ready(cluster):
            return ""
        if not self.check_data():
            return "it does not serve"
        return "" if _lists_waiting_work(cluster) else next(self._adapter.mismatches(), "")

    def _holds(self, setting: str) -> bool:
        since = self._user.since(setting)
        return since is not None and self._api.now() - since > NOTICE_SECONDS

    def _requested_before(self, setting: str, *types: Type) -> bool:
        return any(time < (self._user.since(setting) or 0) for time in self._user.requested(*types))

    def _note_snapshots(self) -> None:
        running = self._adapter.running_snapshots()
        self._snapshots = {name: self._snapshots.get(name, self._api.now()) for name in running}

    def _is_down(self, name: str) -> bool:
        set_name, _, ordinal = name.rpartition("-")
        stateful_set = self._api.get(STATEFUL_SET, set_name)
        if stateful_set is None or int(ordinal) not in ordinals_of(stateful_set):
            return False
        pod = self._adapter.kubernetes.pods.get(name)
        return pod is None or not pod.ready or is_terminating(self._api.require(POD, name))

    def _on_change(self, change: Change) -> None:
        labels = change.object["metadata"].get("labels") or {}
        name = name_of(change.object)
        if labels.get(INSTANCE_LABEL) != self._user.name:
            return
        if change.actor == "user":
            if change.begins_deletion:
                self._deleted_by_user.add(change.object["metadata"]["uid"])
            return
        if change.actor == "operator" and self._holds("paused") and _changes_cluster(change):
            self.fail(Check.PAUSED, name, f"({change.resource.kind}) is written")
        if change.resource == JOB:
            self._check_job(change)
        elif change.resource == PVC and change.begins_deletion:
            self._check_pvc_deletion(change)
        elif change.resource == POD and POD_NAME in labels:
            self._check_member(change)

    def _check_job(self, change: Change) -> None:
        self._note_snapshots()
        job = change.object
        if change.only_status and outcome_of(job) == "Failed" and self._adapter.is_snapshot(job):
            self.fail(Check.SNAPSHOT_FAILED, name_of(job))

    def _check_pvc_deletion(self, change: Change) -> None:
        name = name_of(change.object)
        volume = self._adapter.kubernetes.volumes.of(name)
        if volume is None or volume.data is None:
            return
        if self._adapter.retains(change.object):
            self.fail(Check.VOLUME_DELETED, name)
        if not self._forecasts.covers(name):
            self.fail(Check.UNPREDICTED, name, "is deleted")
        is_move = not self._user.requested(Type.SCALE_DOWN, Type.RESTORE, Type.REPAIR, Type.IMPORT)
        if is_move and self._holds("windows") and not self._requested_before("windows", Type.VOLUME_MOVE):
            self.fail(Check.CLOSED_WINDOW, name, "is deleted")
        for listener in self.on_disruption:
            listener(change)

    def _check_member(self, change: Change) -> None:
        name = name_of(change.object)
        if change.old is None and self._is_hibernated and self._user.get("hibernated"):
            self.fail(Check.HIBERNATED, name)
        pod = self._adapter.kubernetes.pods.get(name)
        if pod is None or not change.begins_deletion or self._user.cluster is None:
            return
        cause = self._adapter.stop_cause(pod)
        if cause is Type.HIBERNATE:
            self._check_hibernation(pod)
        if pod.ready:
            self._check_exclusion(pod, cause)
            self._check_permission(pod, cause)
            for listener in self.on_disruption:
                listener(change)

    def _check_hibernation(self, pod: FakePod) -> None:
        self._is_hibernated = True
        versions = sorted(set(map(self._adapter.version_of, self._adapter.members())))
        if len(versions) > 1:
            self.fail(Check.MIXED_VERSIONS, pod.name, f"stops while the members have {' and '.join(versions)}")
        if any(map(is_terminating, self._adapter.pvcs_of(pod))):
            self.fail(Check.TERMINATING_PVC, pod.name)

    def _check_exclusion(self, pod: FakePod, cause: Type) -> None:
        if cause in (Type.RESTART, Type.VOLUME_MOVE):
            if others := sorted(filter(self._is_down, self._down - {pod.name})):
                self.fail(Check.TWO_DOWN, pod.name, f"stops for {cause} before {others[0]} is back")
            self._down.add(pod.name)
        if cause is Type.REPAIR:
            return
        if cause is not Type.RESTORE and (restores := self._adapter.running_restores()):
            self.fail(Check.STOP_IN_RESTORE, pod.name, f"stops for {cause} during {min(restores)}")
        # A handover that may have begun before the snapshot is finished. A move can add and remove a member.
        is_handover = cause not in (Type.RESTART, Type.HIBERNATE, Type.RESTORE)
        handovers = self._user.requested(cause, Type.VOLUME_MOVE) if is_handover else []
        self._note_snapshots()
        for snapshot, since in self._snapshots.items():
            if not any(time < since - NOTICE_SECONDS for time in handovers):
                self.fail(Check.STOP_IN_SNAPSHOT, pod.name, f"stops for {cause} during {snapshot}")

    def _check_permission(self, pod: FakePod, cause: Type) -> None:
        if self._holds("windows") and cause in (Type.RESTART, Type.VOLUME_MOVE):
            must_finish = Type.CA_ROTATION if cause is Type.RESTART else Type.VOLUME_MOVE
            if not self._requested_before("windows", must_finish):
                self.fail(Check.CLOSED_WINDOW, pod.name, f"stops for {cause}")
        pvcs = self._adapter.pvcs_of(pod)
        is_repair = any(pvc["metadata"]["uid"] in self._deleted_by_user for pvc in pvcs)
        if not is_repair and not self._forecasts.covers(pod.name, *map(name_of, pvcs)):
            self.fail(Check.UNPREDICTED, pod.name, f"stops for {cause}")


def _lists_waiting_work(cluster: JsonDict) -> bool:
    return (
        any(operation["state"] == "Waiting" for operation in at(cluster, "status", "operations") or ())
        or condition_of(cluster, "OperationsInProgress").get("reason") == "Waiting"
        or condition_of(cluster, "MaintenancePending").get("status") == "True"
        or condition_of(cluster, "PodsTerminate").get("status") == "False"
    )


def _changes_cluster(change: Change) -> bool:
    """Metadata, retention policies and the backup credentials of a class protect data, which goes on in every state."""
    if change.resource not in _FROZEN_BY_PAUSE or at(change.new, "metadata", "labels", CLASS_GRANT):
        return False
    protection = {"metadata": None, "spec": {"persistentVolumeClaimRetentionPolicy": None}}
    return change.begins_deletion or merged(change.old, protection) != merged(change.new, protection)
