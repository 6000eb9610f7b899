"""The observed state of one cluster, and the queries that rules make on it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from msgspec import Struct

from common.sdk import CustomResource, Key, ObjectMeta, Operation, Operations, OperationType, Resource, SpecFinding
from common.sdk.certificates import HandshakeError
from common.sdk.control import INVENTORY_ANNOTATION, ServiceState
from common.sdk.operations import Imbalance
from common.sdk.recovery import BackupSearch
from common.sdk.resize import Resizes
from common.sdk.resources import epoch
from common.sdk.volumes import StorageClasses
from common.sdk.workload import owner_reference
from etcd_operator.api.v1 import EtcdClusterSpec, Storage
from etcd_operator.api.versions import MOVE_LEADER_SINCE, MinorVersion, Version, parse_version
from etcd_operator.auth.observation import NO_AUTH, AuthObservation
from etcd_operator.backup.observation import BackupObservation
from etcd_operator.cluster.state import ClusterRecord, MaintenanceState, MemberVolume
from etcd_operator.live_import.observation import ImportState, SourceObservation
from etcd_operator.live_import.workload import SourceWorkload
from etcd_operator.membership.observation import (
    Alarm,
    ClusterProtocol,
    Member,
    MemberPod,
    ObservedPvc,
    ObservedStatefulSet,
)
from etcd_operator.restore.history import DataHistory
from etcd_operator.restore.observation import RestoreObservation
from etcd_operator.restore.recovery import RecoveryState
from etcd_operator.standby.observation import FollowerReport
from etcd_operator.stream.observation import ObservedStreams
from etcd_operator.tls.observation import NO_CERTIFICATES, Credentials, TlsObservation

POD_CREATION_TIMEOUT_SECONDS = 60.0
"""How long a cluster must be progressing or degraded before an absent pod counts as missing, not restarting."""
MIN_CONNECTED_SECONDS = 8.0
"""The minimum pod age for removing a member: etcd requires 5 s of connection
(etcdserver.HealthInterval), plus startup.
"""


class Observation(Struct, frozen=True, kw_only=True, dict=True):
    """The state of one cluster at one point in time."""

    key: Key
    resource: Resource
    meta: ObjectMeta
    spec: EtcdClusterSpec
    not_acted_on: tuple[str, ...] = ()
    former: tuple[str, ...] = ()
    """Objects of a deleted resource with this name that await garbage collection. If any exist, the rest is ignored."""
    rival: str = ""
    """The name of an older cluster whose Service name conflicts with one of this cluster's, if any."""
    has_predecessor: bool = False
    """True if another operator created this cluster, which may still be running."""
    now: float = 0.0
    unsettled_since: float = 0.0
    """The Unix time at which Progressing or Degraded became True; 0 if neither is."""
    was_short_of_members: bool = False
    """True if the previous status was Degraded, so that a missing voter is not taken for a scale-up."""
    stateful_set: ObservedStatefulSet | None = None
    record: ClusterRecord | None = None
    """The contents of the members ConfigMap; None if it does not exist."""
    client_service: ServiceState = ServiceState.MISSING
    pods: tuple[MemberPod, ...] = ()
    claims: tuple[ObservedPvc, ...] = ()
    members: tuple[Member, ...] = ()
    """The member list, read through the leader; empty without a quorum."""
    cluster_id: int = 0
    """0 while no member responds."""
    foreign: tuple[str, ...] = ()
    """Pods that respond with another cluster's ID."""
    denying: tuple[str, ...] = ()
    """Pods that denied the status request because the operator is not root."""
    protocol: ClusterProtocol = ClusterProtocol()
    alarms: tuple[Alarm, ...] = ()
    diverged_members: tuple[int, ...] | None = None
    """During a CORRUPT alarm, the members whose hash differs from the majority's; None if there is no majority."""
    majority_members: tuple[int, ...] = ()
    """During a CORRUPT alarm, the members of that majority."""
    maintenance_state: MaintenanceState = MaintenanceState()
    storage_classes: StorageClasses = StorageClasses()
    missing_secrets: tuple[SpecFinding, ...] = ()
    secrets: tuple[ObjectMeta, ...] = ()
    """The Secrets that carry this cluster's labels."""
    monitored: bool = False
    """True if the PodMonitor CRD is installed."""
    snapshots: BackupObservation = BackupObservation()
    restores: RestoreObservation = RestoreObservation()
    auth: AuthObservation = NO_AUTH
    tls: TlsObservation = NO_CERTIFICATES
    credentials: Credentials | None = None
    """The operator's client credentials, for use by calls and Job builders; None without TLS."""
    handshake_errors: Mapping[str, HandshakeError] = {}
    """The pods with which the TLS handshake failed. Their members may be healthy."""
    streams: ObservedStreams = ObservedStreams()
    import_state: ImportState | None = None
    """None unless the cluster began with a live import. While that is active, `members` has the source's too."""
    source_workload: SourceWorkload = SourceWorkload()
    source: SourceObservation = SourceObservation()
    backup_search: BackupSearch = BackupSearch()
    operations: Operations = Operations()
    resizes: Resizes = Resizes()
    imbalance: Imbalance | None = None
    followers: Mapping[str, FollowerReport] = {}
    """The reports of a standby's pods."""
    spec_before_edit: EtcdClusterSpec | None = None
    """The last accepted spec, until an edit of it is accepted."""
    storage_before_edit: Storage | None = None
    """Set in the first reconcile of any edit. Only that starts a volume move, never an upgrade of the operator."""
    shrinking_refused: bool = False
    """True if the status has already rejected this generation for its smaller size."""
    snapshot_requests: tuple[CustomResource, ...] = ()
    """The EtcdSnapshots that have not started."""
    legacy_backups: tuple[Operation, ...] = ()
    """What the EtcdBackups of this cluster run or request."""
    reported_running: frozenset[OperationType] = frozenset()
    """The operations that the previous status lists as running."""

    @property
    def created_at(self) -> float:
        """The resource's creation time, as Unix time."""
        return epoch(self.meta.creation_timestamp)

    @property
    def owner(self) -> Mapping[str, object]:
        """The owner reference to the resource."""
        return owner_reference(self.resource, self.meta)

    @property
    def ephemeral(self) -> bool:
        """Whether members store their data in an emptyDir.

        The deployed StatefulSet decides, not the spec. If it was deleted, the record shows which volumes hold the data.
        """
        if self.stateful_set is not None:
            return self.stateful_set.claim_spec is None
        recorded = self.recorded_volumes
        in_pods = any(pod.name in recorded and recorded[pod.name].volume == pod.uid for pod in self.pods)
        return self.spec.storage.ephemeral and (in_pods or not any(pvc.pod in recorded for pvc in self.claims))

    @property
    def recorded_volumes(self) -> Mapping[str, MemberVolume]:
        """The member that the record has for each pod's volume."""
        return self.record.volumes if self.record is not None else {}

    @property
    def recovery_state(self) -> RecoveryState:
        """The progress of restores and rebuilds."""
        return self.record.recovery if self.record is not None else RecoveryState()

    @property
    def history(self) -> DataHistory:
        """Where the data came from. After the resource was recreated, only the PVCs say so."""
        copies = (self.recovery_state.history, *(pvc.history for pvc in self.claims))
        newest = max(copies, key=lambda history: history.serial)
        return newest.served_by(self.cluster_id) if self.has_quorum else newest

    @property
    def is_standby(self) -> bool:
        """Whether the cluster follows a backup. One that runs or ran etcd never does, whatever its spec says."""
        if self.record is not None:
            return self.record.recovery.standby
        if deployed := [found.follows for found in (self.stateful_set, *self.pods) if found is not None]:
            return all(deployed)
        may_have_own_backups = self.has_optional_restore and bool(self.spec.snapshots)
        return self.is_new_standby and not may_have_own_backups

    @property
    def is_new_standby(self) -> bool:
        """Whether the spec asks for a standby, and nothing but PVCs exists yet."""
        deployed = self.record is not None or self.stateful_set is not None or bool(self.pods) or self.was_available
        return self.spec.standby is not None and not self.spec.standby.promote and not deployed

    @property
    def has_optional_restore(self) -> bool:
        """Whether `spec.restoreFrom.optional` is set."""
        return self.spec.restore_from is not None and self.spec.restore_from.optional

    @property
    def database_bytes(self) -> int:
        """The size of the largest database, including what a standby or a recovery is loading."""
        sizes = [member.db_size for member in self.members]
        for report in self.followers.values():
            sizes.append(report.snapshot_bytes if report.data is None else report.data.size)
        restoring = self.recovery_state.restoring
        if restoring is not None and restoring.safety is None:  # a restore in place starts only if it fits
            sizes.append(restoring.chosen.restored_bytes)
        return max(sizes, default=0)

    @property
    def has_quorum(self) -> bool:
        """Whether a quorum returned the member list."""
        return bool(self.members)

    @property
    def is_new(self) -> bool:
        """Whether nothing of this cluster exists, not even the PVCs of an earlier cluster with its name."""
        return self.record is None and self.stateful_set is None and not self.claims

    @property
    def was_available(self) -> bool:
        """Whether the resource, or the one that it was exported from, has ever been available."""
        return INVENTORY_ANNOTATION in self.meta.annotations

    @property
    def never_had_volumes(self) -> bool:
        """Whether no cluster was ever formed and every PVC still waits for its first volume."""
        record = self.record
        if record is None and self.stateful_set is not None:
            return False  # the record was deleted, and with it the evidence
        formed = record is not None and (
            bool(record.volumes)
            or (record.existing and not (record.recovery.restored_but_not_serving or self.is_standby))
        )
        answers = self.has_quorum or self.cluster_id or self.foreign or self.denying
        return not (formed or answers or self.was_available) and all(pvc.waits for pvc in self.claims)

    @property
    def bootstrapped(self) -> bool:
        """Whether a cluster was formed. After that, only a newly added member may start without data.

        The PVCs of an earlier cluster count, because a new cluster must not form next to its data.
        """
        return self.has_quorum or (not self.is_new if self.record is None else self.record.existing)

    @property
    def voters(self) -> tuple[Member, ...]:
        """The voting members."""
        return tuple(m for m in self.members if not m.learner)

    @property
    def importing(self) -> bool:
        """Whether a live import has not completed, so that the cluster is not the operator's own."""
        return self.import_state is not None and self.import_state.active

    @property
    def own_members(self) -> list[Member]:
        """The members that run in this cluster's pods."""
        return [m for m in self.members if m.pod]

    @property
    def own_voters(self) -> list[Member]:
        """The voters that run in this cluster's pods."""
        return [m for m in self.voters if m.pod]

    @property
    def source_members(self) -> list[Member]:
        """The members that the operator did not add. During a live import, they are the source's."""
        return [m for m in self.members if not m.pod]

    @property
    def learner(self) -> Member | None:
        """The learner, if any. etcd allows only one."""
        return next((m for m in self.members if m.learner), None)

    @property
    def joining(self) -> tuple[Member, ...]:
        """The added or initial members that have not joined yet."""
        return tuple(m for m in self.members if not m.started)

    @property
    def leader(self) -> Member | None:
        """The leader, if it responds."""
        return next((m for m in self.members if m.leader and m.alive), None)

    @property
    def has_just_started_voter(self) -> bool:
        """Whether a voter started so recently that etcd still rejects member removals."""
        return any(m.alive and m.pod and m.pod_seconds < MIN_CONNECTED_SECONDS for m in self.voters)

    def has_quorum_without(self, *gone: Member) -> bool:
        """Whether the responding voters would have a quorum after these members are removed."""
        rest = [m for m in self.voters if m not in gone]
        return sum(m.alive for m in rest) >= len(rest) // 2 + 1

    def tolerates_restart_of(self, member: Member) -> bool:
        """Whether the other responding voters keep a quorum while this member restarts.

        Always true for one or two voters, where the interruption is unavoidable.
        """
        others = sum(m.alive for m in self.voters if m.id != member.id)
        return len(self.voters) <= 2 or others >= len(self.voters) // 2 + 1

    def must_transfer_leadership(self, member: Member) -> bool:
        """Whether the member is the leader and can transfer leadership before it stops, which requires 3.3."""
        able = member.version is None or member.version >= MOVE_LEADER_SINCE
        return member.leader and len(self.voters) > 1 and able

    def member_of(self, pod: str) -> Member | None:
        """Return the member that runs in a pod."""
        return next((m for m in self.members if m.pod == pod), None)

    def pod(self, name: str) -> MemberPod | None:
        """Return the pod with this name."""
        return next((p for p in self.pods if p.name == name), None)

    def pvc_of(self, pod: str) -> ObservedPvc | None:
        """Return a pod's PVC."""
        return next((c for c in self.claims if c.pod == pod), None)

    def volume_uid(self, pod: str) -> str:
        """Return the UID of a pod's PVC, or of the pod if it is ephemeral; empty if there is none."""
        holder: MemberPod | ObservedPvc | None = self.pod(pod) if self.ephemeral else self.pvc_of(pod)
        return holder.uid if holder is not None else ""

    @property
    def pod_problems(self) -> str:
        """The reasons why pods are not running, as a suffix for a message; empty if all are running."""
        message = [f"; {p.name}: {p.failure_reason}" for p in self.pods if p.failure_reason]
        if self.missing_pods:
            command = f"kubectl -n {self.key.namespace} describe statefulset {self.key.name}"
            message.append(f"; {self.missing_pods[0]} is missing: see {command}")
        return "".join(message)[:500]

    @property
    def missing_pods(self) -> tuple[str, ...]:
        """Pods that the StatefulSet has failed to create. A rejection by a quota or policy appears only in events."""
        stateful_set = self.stateful_set
        timed_out = self.unsettled_since and self.now - self.unsettled_since >= POD_CREATION_TIMEOUT_SECONDS
        if stateful_set is None or not timed_out:
            return ()
        return tuple(name for i in range(stateful_set.replicas) if self.pod(name := self.pod_name(i)) is None)

    def pod_name(self, ordinal: int) -> str:
        """Return the name of the pod with this ordinal."""
        return f"{self.key.name}-{ordinal}"

    def best_successor(self, leader: Member) -> Member | None:
        """Return the most up-to-date healthy voter other than the leader, preferring one that is not being removed."""
        others = [m for m in self.voters if m.alive and m.id != leader.id]
        return max(others, key=lambda m: (m.ordinal < self.spec.size, m.raft_index, -m.ordinal), default=None)

    def versions(self) -> Sequence[Version]:
        """Return the versions that the members run."""
        return [m.version for m in self.members if m.version is not None]

    @property
    def reported_minor(self) -> MinorVersion | None:
        """The cluster version that the members report (since 3.5), or else the highest one on record.

        Without a quorum the record may be outdated. A member that is too old for its data then exits and names the
        version.
        """
        if self.protocol.line is not None:
            return self.protocol.line
        lines = [self.record.line if self.record is not None else None, *(pod.needs for pod in self.pods)]
        return max((line for line in lines if line is not None), default=None)

    @property
    def cluster_minor(self) -> MinorVersion | None:
        """The highest cluster version that the members can have agreed on; None if unknown.

        It is at most the oldest running version, because etcd exits if it is older than the cluster version.
        """
        oldest = min((v.line for v in self.versions()), default=None)
        return min((line for line in (self.reported_minor, oldest) if line is not None), default=None)

    @property
    def replicas(self) -> int:
        """The replica count of the StatefulSet; 0 if there is none."""
        return self.stateful_set.replicas if self.stateful_set is not None else 0

    @property
    def deployed_version(self) -> Version | None:
        """The version in the StatefulSet's pod template; None if unknown."""
        return self.stateful_set.version if self.stateful_set is not None else None

    @property
    def template_release(self) -> tuple[Version, str] | None:
        """The deployed version and image; None if unknown."""
        stateful_set = self.stateful_set
        if stateful_set is not None:
            return None if stateful_set.version is None else (stateful_set.version, stateful_set.image)
        version = parse_version(self.record.version) if self.record is not None else None
        return None if version is None or self.record is None else (version, self.record.image)

    @property
    def template_too_old(self) -> bool:
        """Whether the pod template's version is below the cluster version, so that its pods cannot join."""
        deployed = self.deployed_version
        return deployed is not None and self.cluster_minor is not None and deployed.line < self.cluster_minor
