"""What is seen of one cluster at one moment, and the questions that rules ask of it."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec import Struct

from common.control import inventory
from common.control.condition import epoch
from common.control.key import Key
from common.kube.objects import ObjectMeta
from common.kube.resource import Resource
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.api.versions import MOVE_LEADER_SINCE, MinorVersion, Version, parse_version
from etcd_operator.observation.auth import NO_AUTH, AuthObservation
from etcd_operator.observation.backup import BackupObservation
from etcd_operator.observation.members import (
    Alarm,
    ClusterProtocol,
    Member,
    ObservedPod,
    ObservedPvc,
    ObservedStatefulSet,
)
from etcd_operator.observation.recovery import RecoveryState
from etcd_operator.observation.restore import RestoreObservation
from etcd_operator.observation.state import ClusterRecord, MaintenanceState
from etcd_operator.observation.tls import NO_CERTIFICATES, Credentials, TlsObservation

POD_CREATION_TIMEOUT_SECONDS = 60.0
"""Seconds of trouble after which a pod that is not there is more than one that restarts."""
MIN_CONNECTED_SECONDS = 8.0
"""Age in seconds of the youngest pod from which on members can be taken out. etcd refuses ("unhealthy cluster") until
all have been connected for 5 (etcdserver.HealthInterval), and a start takes a moment."""


class Observation(Struct, frozen=True, kw_only=True):
    """One cluster at one moment."""

    key: Key
    resource: Resource
    meta: ObjectMeta
    spec: EtcdClusterSpec
    not_acted_on: tuple[str, ...] = ()
    former: tuple[str, ...] = ()
    """Objects of a deleted resource of this name, which the garbage collector has yet to take; nothing else is seen."""
    rival: str = ""
    """An older cluster that needs a Service of the same name as one of this; empty where there is none."""
    has_predecessor: bool = False
    """Another operator made this cluster, and it may run."""
    now: float = 0.0
    unsettled_since: float = 0.0
    """Seconds since the epoch at which the status began to say that something is under way or wrong; 0 where it does
    not."""
    was_short_of_members: bool = False
    """The previous status reported members as down or lost."""
    stateful_set: ObservedStatefulSet | None = None
    record: ClusterRecord | None = None
    """What was written down of the members; None before the first look."""
    pods: tuple[ObservedPod, ...] = ()
    claims: tuple[ObservedPvc, ...] = ()
    members: tuple[Member, ...] = ()
    """The member list, read through the leader; empty where no quorum answers."""
    cluster_id: int = 0
    """Of the members that answer; 0 while none does."""
    foreign: tuple[str, ...] = ()
    """Pods that answer with another cluster's ID."""
    denying: tuple[str, ...] = ()
    """Pods whose members are there, and tell only root how they are, whom they do not take the operator for."""
    protocol: ClusterProtocol = ClusterProtocol()
    alarms: tuple[Alarm, ...] = ()
    outvoted: tuple[int, ...] | None = None
    """While CORRUPT is raised: IDs of members whose data differs from a majority's; None where there is none."""
    alike: tuple[int, ...] = ()
    """While CORRUPT is raised: IDs of the members that are this majority."""
    notes: MaintenanceState = MaintenanceState()
    """What healing and maintenance wrote down for later looks."""
    expandable: bool | None = None
    """Whether volumes that are too small can grow; None where none is, or where it is not known."""
    missing_secrets: tuple[str, ...] = ()
    secrets: tuple[ObjectMeta, ...] = ()
    """The Secrets that carry this cluster's labels."""
    monitored: bool = False
    """The API server serves PodMonitors."""
    snapshots: BackupObservation = BackupObservation()
    restores: RestoreObservation = RestoreObservation()
    auth: AuthObservation = NO_AUTH
    tls: TlsObservation = NO_CERTIFICATES
    credentials: Credentials | None = None
    """With what the members were asked; for calls, rules have no use for it. None where they speak plain text."""

    @property
    def created_at(self) -> float:
        """When the resource was made, in seconds since the epoch."""
        return epoch(self.meta.creation_timestamp)

    @property
    def ephemeral(self) -> bool:
        """A member's data lives and dies with its pod. What the StatefulSet was made with counts, not a later wish.

        Where somebody deleted that, the record still knows the volumes that hold members' data.
        """
        if self.stateful_set is not None:
            return self.stateful_set.claim_spec is None
        recorded = self.record.volumes if self.record is not None else {}
        in_pods = any(pod.name in recorded and recorded[pod.name].volume == pod.uid for pod in self.pods)
        return self.spec.storage.ephemeral and (in_pods or not any(pvc.pod in recorded for pvc in self.claims))

    @property
    def recovery_state(self) -> RecoveryState:
        """How far restores and rebuilds are."""
        return self.record.recovery if self.record is not None else RecoveryState()

    @property
    def has_quorum(self) -> bool:
        """The member list is known: a quorum answers."""
        return bool(self.members)

    @property
    def is_new(self) -> bool:
        """Nothing of this cluster is there yet, not even the volumes of an earlier one of its name."""
        return self.record is None and self.stateful_set is None and not self.claims

    @property
    def was_available(self) -> bool:
        """The resource, or the one that it was exported from, was available once."""
        return inventory.ANNOTATION in self.meta.annotations

    @property
    def never_had_volumes(self) -> bool:
        """No member ever had a volume: no cluster was formed, and each claim that is there waits for its first."""
        record = self.record
        formed = record is not None and (
            bool(record.volumes) or (record.existing and not self.recovery_state.restored_but_not_serving)
        )
        answers = self.has_quorum or self.cluster_id or self.foreign or self.denying
        return not (formed or answers or self.was_available) and all(pvc.waits for pvc in self.claims)

    @property
    def bootstrapped(self) -> bool:
        """A cluster was formed; from then on no member may start without data unless it was added.

        Volumes of an earlier cluster count: its data is there, and a new cluster must not be formed beside it.
        """
        return self.has_quorum or (not self.is_new if self.record is None else self.record.existing)

    @property
    def voters(self) -> tuple[Member, ...]:
        """Members with a vote."""
        return tuple(m for m in self.members if not m.learner)

    @property
    def learner(self) -> Member | None:
        """The member that is catching up; etcd allows one."""
        return next((m for m in self.members if m.learner), None)

    @property
    def joining(self) -> tuple[Member, ...]:
        """Members that were added, or belong to the first start, and have not joined yet."""
        return tuple(m for m in self.members if not m.started)

    @property
    def leader(self) -> Member | None:
        """The leader, where it answers."""
        return next((m for m in self.members if m.leader and m.alive), None)

    @property
    def has_just_started_voter(self) -> bool:
        """A member that answers started so recently that etcd takes none out yet."""
        return any(m.alive and m.pod and m.pod_seconds < MIN_CONNECTED_SECONDS for m in self.voters)

    def has_quorum_without(self, *gone: Member) -> bool:
        """True when the other voters that answer can decide on their own, after these were taken out."""
        rest = [m for m in self.voters if m not in gone]
        return sum(m.alive for m in rest) >= len(rest) // 2 + 1

    def tolerates_restart_of(self, member: Member) -> bool:
        """True when the other voters that answer are a majority although it stays in the list: it may restart.

        One or two members can never do without one; a restart is then the interruption that was asked for.
        """
        others = sum(m.alive for m in self.voters if m.id != member.id)
        return len(self.voters) <= 2 or others >= len(self.voters) // 2 + 1

    def must_transfer_leadership(self, member: Member) -> bool:
        """It leads, and can pass that on before it goes; a leader from before 3.3 cannot, and the others elect."""
        able = member.version is None or member.version >= MOVE_LEADER_SINCE
        return member.leader and len(self.voters) > 1 and able

    def member_of(self, pod: str) -> Member | None:
        """The member that runs in a pod."""
        return next((m for m in self.members if m.pod == pod), None)

    def pod(self, name: str) -> ObservedPod | None:
        """A pod by its name."""
        return next((p for p in self.pods if p.name == name), None)

    def pvc_of(self, pod: str) -> ObservedPvc | None:
        """The claim of a pod."""
        return next((c for c in self.claims if c.pod == pod), None)

    def volume_uid(self, pod: str) -> str:
        """UID of what holds a pod's data: its claim, or the pod itself; empty where there is none."""
        holder: ObservedPod | ObservedPvc | None = self.pod(pod) if self.ephemeral else self.pvc_of(pod)
        return holder.uid if holder is not None else ""

    @property
    def pod_problems(self) -> str:
        """Why pods do not run, to follow a sentence; empty where all do."""
        message = [f"; {p.name}: {p.complaint}" for p in self.pods if p.complaint]
        if self.missing_pods:
            message.append(
                f"; {self.missing_pods[0]} is not made: kubectl describe statefulset {self.key.name} says why"
            )
        return "".join(message)[:500]

    @property
    def missing_pods(self) -> tuple[str, ...]:
        """Pods that its StatefulSet should have made. A quota or a policy that refuses them shows in events alone."""
        stateful_set = self.stateful_set
        if (
            stateful_set is None
            or not self.unsettled_since
            or self.now - self.unsettled_since < POD_CREATION_TIMEOUT_SECONDS
        ):
            return ()
        return tuple(name for i in range(stateful_set.replicas) if self.pod(name := self.pod_name(i)) is None)

    def pod_name(self, ordinal: int) -> str:
        """Name of a pod of the StatefulSet."""
        return f"{self.key.name}-{ordinal}"

    def best_successor(self, leader: Member) -> Member | None:
        """The most up-to-date healthy voter besides the leader, rather one that is to stay."""
        others = [m for m in self.voters if m.alive and m.id != leader.id]
        return max(others, key=lambda m: (m.ordinal < self.spec.size, m.raft_index, -m.ordinal), default=None)

    def versions(self) -> Sequence[Version]:
        """Versions that members run now."""
        return [m.version for m in self.members if m.version is not None]

    @property
    def reported_minor(self) -> MinorVersion | None:
        """The minor that the members have agreed on, by their own word (from 3.5 on), or by what was written down.

        While no quorum tells, a member may have agreed on a newer one unseen; on older pods it then ends, and says so.
        """
        if self.protocol.line is not None:
            return self.protocol.line
        lines = [self.record.line if self.record is not None else None, *(pod.needs for pod in self.pods)]
        return max((line for line in lines if line is not None), default=None)

    @property
    def cluster_minor(self) -> MinorVersion | None:
        """The highest minor that the members can have agreed on; None where nothing is known of it.

        Where they do not say so themselves, the record knows what they spoke when all were last well. No member runs
        less than what is spoken: etcd ends in one that does.
        """
        oldest = min((v.line for v in self.versions()), default=None)
        return min((line for line in (self.reported_minor, oldest) if line is not None), default=None)

    @property
    def template_release(self) -> tuple[Version, str] | None:
        """Version and image of the members' pods; None where that is not known."""
        stateful_set = self.stateful_set
        if stateful_set is not None:
            return None if stateful_set.version is None else (stateful_set.version, stateful_set.image)
        version = parse_version(self.record.version) if self.record is not None else None
        return None if version is None or self.record is None else (version, self.record.image)

    @property
    def template_too_old(self) -> bool:
        """Pods of the present template could not join: the members have agreed on a newer minor than they know."""
        deployed = self.stateful_set.version if self.stateful_set is not None else None
        return deployed is not None and self.cluster_minor is not None and deployed.line < self.cluster_minor
