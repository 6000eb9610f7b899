"""What the conformance suite needs to know about an application."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext

from common.cli.features.application import IN_POD_TEMPLATE, RESTARTED_AT, Application
from common.control.admission import OperationType
from common.control.operator import Operator
from common.features.backups.schedules.observation import ON_DEMAND_LABEL, SCHEDULE_LABEL
from common.json_types import JsonDict
from common.kube.objects import HIBERNATED_REPLICAS
from common.kube.quantity import to_bytes, to_millis
from common.kube.resource import JOB, PVC, STATEFUL_SET
from common.testing.conformance.actions import SCHEDULE, members_of, standard_actions
from common.testing.conformance.node_failures import node_failure_actions
from common.testing.conformance.resize import RESIZE, cpu_request
from common.testing.conformance.user import ANNOTATIONS, ManifestPath, User, UserAction
from common.testing.conformance.violations import Check
from common.testing.kubernetes.cluster import FakeKubernetes
from common.testing.kubernetes.documents import at, condition_of, is_terminating, merged, name_of
from common.testing.kubernetes.jobs import outcome_of
from common.testing.kubernetes.kubelet import is_job_pod
from common.testing.kubernetes.pods import FakePod, Processes
from common.testing.kubernetes.volumes import claims_of
from common.testing.kubernetes.workloads import ordinals_of
from common.workload.names import INSTANCE_LABEL

JOB_START_SECONDS = 2.0
WARM_START_SECONDS = 10.0
COLD_START_SECONDS = 180.0


class ConformanceAdapter(Processes):
    """A model of an application, and how its users request each action. Each pair has its own instance."""

    application: Application
    user: User
    """Set after `manifest` is called."""
    versions: Sequence[str]
    """The manifest's version, followed by one or two upgrades."""
    sizes: Sequence[int] = (1, 2, 3, 4, 5)
    """The steps of scaling, which include the manifest's size."""
    fields: Mapping[str, ManifestPath] = {
        "size": ("spec", "size"),
        "version": ("spec", "version"),
        "restart": ("spec", *IN_POD_TEMPLATE),
        "storage-class": ("spec", "storage", "storageClassName"),
        "storage-size": ("spec", "storage", "size"),
        "hibernated": ("spec", "hibernated"),
        "paused": ("spec", "paused"),
        "windows": ("spec", "maintenanceWindows"),
        "rehearsal": ("spec", "rehearsal"),
    }
    """Where the manifest has the settings that the standard actions change. `cpu`, a request, adds `resize`."""
    schedule = SCHEDULE
    """The snapshot schedule to put into the manifest."""
    poll_seconds = 12.0
    """The operator's requeues are delayed to at least this, which saves CPU time."""

    def __init__(self, kubernetes: FakeKubernetes) -> None:
        self.kubernetes = kubernetes
        self.api = kubernetes.api
        self.acknowledged: set[int] = set()
        """The writes that must survive. Remove those that the user gives up, as with a restore in place."""

    @abstractmethod
    def manifest(self) -> JsonDict:
        """Return the cluster's resource, and create what it refers to."""

    def operator(self) -> Operator:
        """Return the operator, without any state from an earlier pair."""
        return self.application.operator()

    def connected(self) -> AbstractContextManager[object]:
        """Route the operator's connections to the model while a pair runs."""
        return nullcontext()

    def actions(self) -> dict[str, UserAction | str]:
        """Return the actions by name, or for one that the application lacks, the reason. Add `restore`."""
        snapshot = UserAction(self.request_snapshot, (OperationType.SNAPSHOT,))
        resize = {"resize": RESIZE} if "cpu" in self.fields else {}
        return {**standard_actions(self.sizes, self.versions), **resize, **node_failure_actions(), "snapshot": snapshot}

    def request_snapshot(self, user: User) -> str:
        """Create a snapshot resource, and return its name."""
        return user.run(self.application.snapshot, {self.application.cluster_field: user.name})

    def remedy(self, user: User) -> bool:
        """Do what the status of a cluster that has come to a halt asks for. Return whether it asks for anything."""
        return False

    def tolerates(self, check: Check, subject: str) -> str:
        """Return the documented reason why a check does not apply to this object or call now; empty if it applies."""
        return ""

    def tick(self) -> None:
        """Let the processes work, before each write. Ticks are 2 seconds apart, and up to 30 while nothing happens."""

    @abstractmethod
    def write(self, value: int) -> bool:
        """Store a value as a client would, and return whether that was acknowledged."""

    @abstractmethod
    def read(self) -> Collection[int] | None:
        """Return the values that a client can read, or None if the cluster does not serve."""

    def read_copy(self, cluster: str) -> Collection[int] | None:
        """For rehearsals and copies: like `read`, for the copy with this name."""
        raise NotImplementedError

    def stored_snapshots(self) -> Iterable[Collection[int]]:
        """For rehearsals and copies: the values in each snapshot of the cluster."""
        raise NotImplementedError

    def writes_to_bucket(self, pod: FakePod) -> bool:
        """For rehearsals: whether the real program of a pod would write to the bucket, as a restore does for a hold."""
        program = pod.container["name"]
        return program == "snapshot" or (program == "restore" and "--no-hold" not in pod.container["args"])

    def copy_source(self, snapshot: str) -> JsonDict:
        """For copies: the `source` of a restore of the snapshot resource with this name."""
        return {"snapshotName": snapshot}

    def copy_template(self, labels: Mapping[str, str]) -> JsonDict:
        """For copies: the cluster's spec, with these pod labels and with whatever a copy must not carry out."""
        patch = {"commonMetadata": {"labels": dict(labels)}, "service": {"type": "NodePort"}}
        return dict(merged(self.user.manifest["spec"], patch))

    def outside_effect(self, pod: FakePod) -> str:
        """For copies: what the real program of a new member would do to other systems, such as `scrapes`."""
        return ""

    def start_seconds(self, pod: FakePod) -> float:
        """Members take minutes to start while none is ready, which is longer than a snapshot Job waits."""
        if is_job_pod(pod.manifest):
            return JOB_START_SECONDS
        if self.cluster_of(pod) != self.user.name:
            return WARM_START_SECONDS
        return WARM_START_SECONDS if any(member.ready for member in self.members()) else COLD_START_SECONDS

    def cluster_of(self, pod: FakePod) -> str:
        """Return the name of a pod's cluster. Restores and rehearsals create others than the user's."""
        return pod.labels.get(INSTANCE_LABEL, self.user.name)

    def members(self) -> list[FakePod]:
        """Return the scheduled pods of the cluster's StatefulSets."""
        return members_of(self.user)

    def scaled_members(self) -> list[FakePod]:
        """Return the members to which the size and the storage in `fields` apply."""
        return self.members()

    def version_of(self, pod: FakePod) -> str:
        """Return the version of a member, without a leading `v`."""
        return str(pod.container["image"]).rpartition(":")[2].removeprefix("v")

    def claims_ready(self, cluster: JsonDict) -> bool:
        """Whether the status says that the cluster serves, and that this generation is applied or listed as waiting."""
        ready = condition_of(cluster, "Ready")
        is_current = at(cluster, "status", "observedGeneration") == cluster["metadata"]["generation"]
        return is_current and ready.get("status") == "True" and ready["reason"] in ("Settled", "MaintenancePending")

    def mismatches(self) -> Iterator[str]:
        """Yield how the pods and volumes differ from the manifest."""
        desired = self.user.get
        scaled = self.scaled_members()
        if desired("size") not in (None, len(scaled)):
            yield f"there are {len(scaled)} members instead of {desired('size')}"
        for pod in self.members():
            if desired("version") and self.version_of(pod) != desired("version").removeprefix("v"):
                yield f"{pod.name} has version {self.version_of(pod)}"
            if desired("restart") not in (None, at(pod.manifest, *ANNOTATIONS, RESTARTED_AT)):
                yield f"{pod.name} has not been restarted"
        for pod in scaled:
            if desired("cpu") and pod.running and cpu_request(pod) != to_millis(desired("cpu")):
                yield f"{pod.name} has {cpu_request(pod)}m of CPU"
        for pvc in (pvc for pod in scaled for pvc in self.pvcs_of(pod)[:1]):
            if desired("storage-class") not in (None, pvc["spec"]["storageClassName"]):
                yield f"{name_of(pvc)} has the class {pvc['spec']['storageClassName']}"
            if to_bytes(pvc["status"]["capacity"]["storage"]) < to_bytes(desired("storage-size") or 0):
                yield f"{name_of(pvc)} has not been expanded"

    def pvcs_of(self, pod: FakePod) -> list[JsonDict]:
        """Return the PVCs of a pod."""
        return [self.api.require(PVC, name) for name in claims_of(pod.manifest).values()]

    def retains(self, pvc: JsonDict) -> bool:
        """Whether a PVC with data must be kept. By default it must, unless a request replaces or removes members."""
        types = OperationType
        return not self.user.requested(types.SCALE_DOWN, types.VOLUME_MOVE, types.RESTORE, types.IMPORT, types.REPAIR)

    def is_snapshot(self, job: JsonDict) -> bool:
        """Whether a Job takes a snapshot of the cluster."""
        labels = job["metadata"].get("labels", {})
        return labels.get(INSTANCE_LABEL) == self.user.name and (SCHEDULE_LABEL in labels or ON_DEMAND_LABEL in labels)

    def running_snapshots(self) -> Collection[str]:
        """Name the snapshots that are being taken."""
        return [name_of(job) for job in self.api.all(JOB) if not outcome_of(job) and self.is_snapshot(job)]

    def running_restores(self) -> Collection[str]:
        """Name the restores that are changing the cluster's data."""
        return ()

    def stop_cause(self, pod: FakePod) -> OperationType:
        """Judge from the objects why a ready member is being stopped. An upgrade counts as a restart."""
        name, _, ordinal = pod.name.rpartition("-")
        stateful_set = self.api.get(STATEFUL_SET, name)
        if at(stateful_set, *ANNOTATIONS, HIBERNATED_REPLICAS) is not None:
            return OperationType.HIBERNATE
        if stateful_set is None or int(ordinal) not in ordinals_of(stateful_set):
            return OperationType.SCALE_DOWN
        if any(map(is_terminating, self.pvcs_of(pod))):
            return OperationType.REPAIR if self.user.did("delete-pvc") else OperationType.VOLUME_MOVE
        return OperationType.RESTART
