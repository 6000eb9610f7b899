"""What is seen of one cluster at one moment, and the questions that rules ask of it."""

from __future__ import annotations

from collections.abc import Sequence
from enum import Enum
from typing import Any

from msgspec import Struct

from common.control import inventory
from common.control.condition import epoch
from common.control.operator import Key
from common.kube.objects import Meta
from common.kube.resource import Resource
from common.workload.claims import VolumeClaim
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.auth.seen import NO_AUTH, AuthSeen
from etcd_operator.care.alarm import Alarm
from etcd_operator.care.notes import Notes
from etcd_operator.care.signs import Sign
from etcd_operator.credentials import Credentials
from etcd_operator.record import Record
from etcd_operator.restore.progress import Progress
from etcd_operator.restore.seen import RestoreSeen
from etcd_operator.snapshots.seen import SnapshotsSeen
from etcd_operator.tls.seen import NO_CERTIFICATES, Certificates
from etcd_operator.tls.terms import OFF, Terms
from etcd_operator.versions import MOVE_LEADER, Line, Version, parse

SILENT_LONG = 300.0
"""Age in seconds at which the pod of a member that never answered is taken for one that will not come up by itself."""
MAKES_WITHIN = 60.0
"""Seconds of trouble after which a pod that is not there is more than one that restarts."""
MOST_MEMBERS = 16
"""Numbers of claims that are looked for: more than any size that was ever allowed, and the one that joins."""
CONNECTED = 8.0
"""Age in seconds of the youngest pod from which on members can be taken out. etcd refuses ("unhealthy cluster") until
all have been connected for 5 (etcdserver.HealthInterval), and a start takes a moment."""


class Volume(Enum):
    """What became of the data of a member."""

    THERE = "there"
    GONE = "gone"
    REPLACED = "replaced"
    """Its PVC is missing or has a new UID. The data may be intact: no pod has reported an empty volume."""
    STRANDED = "stranded"
    """It is on a node that has gone for good, and cannot be used on any other."""
    UNKNOWN = "unknown"
    """It was never seen where the member keeps its data: it has not answered since."""


class Member(Struct, frozen=True, kw_only=True):
    """A member as the cluster lists it, and as it answers itself."""

    id: int
    pod: str
    """Name of the pod that its peer URL leads to; empty for a member that is not ours."""
    url: str
    ordinal: int = -1
    """Number of that pod; -1 for a member that is not ours."""
    learner: bool = False
    started: bool = True
    """It has joined: etcd lists its clients' URLs from then on."""
    alive: bool = False
    """It answers, under this ID, and knows a leader."""
    leader: bool = False
    raft_index: int = 0
    revision: int = 0
    """Of the key space, as it knows it."""
    db_size: int = 0
    """Bytes of its database."""
    db_size_in_use: int = 0
    version: Version | None = None
    volume: Volume = Volume.THERE
    pod_seconds: float = 0.0
    """Age of its pod."""
    storage: Version | None = None
    """The form that its data has, where it says so (3.6 and later)."""

    @property
    def silent_long(self) -> bool:
        """It does not answer although its pod is there for long."""
        return not self.alive and self.pod_seconds >= SILENT_LONG


class PodSeen(Struct, frozen=True, kw_only=True):
    """A pod of the StatefulSet."""

    name: str
    ordinal: int
    uid: str
    ready: bool = False
    outdated: bool = False
    """It was made from another template than the present one."""
    terminating: bool = False
    overdue: bool = False
    """It should have ended, and never will by itself: its node is dead."""
    complaint: str = ""
    """Why its container does not run, in the kubelet's words."""
    address: str = ""
    resource_version: str = ""
    """Of the state that was seen: for a deletion that rests on it."""
    sign: Sign = Sign.NONE
    """What its member says is wrong with its data or its volume, where it ended again and again."""
    found_no_data: bool = False
    """The last exit of its member reported an empty volume. The member may have joined and written data since."""
    tidied: bool = False
    """Its init container has deleted the data from before a restore."""
    needs: Line | None = None
    """The minor that its member's data asks for, or more, where the member ended since it is older."""
    trust: str = ""
    """Which authorities it was started with; see `tls`."""


class ClaimSeen(VolumeClaim, frozen=True, kw_only=True):
    """A claim of the StatefulSet."""

    pod: str
    ordinal: int
    peers_by_tls: bool = False
    """It was made for a member that speaks TLS with its peers."""


class SetSeen(Struct, frozen=True, kw_only=True):
    """The StatefulSet."""

    uid: str
    replicas: int
    version: Version | None = None
    """Version of etcd in its template, as the operator noted it."""
    image: str = ""
    restore_image: str = ""
    """The operator image that its restore init containers run, if it has any."""
    claim_spec: dict[str, Any] | None = None
    """Of its claim template; None for one whose members use an emptyDir."""
    asked: dict[str, Any] | None = None
    """The claim that it was made for, without what the API server or a webhook added; None where nobody noted it."""
    prune_protection: dict[str, str] = {}
    """The annotations against pruning that its claim template has."""
    token: str = ""
    """The initial cluster token in its pod template."""
    service_name: str = ""
    pod_management: str = ""
    terminating: bool = False
    resource_version: str = ""
    terms: Terms = OFF
    """What it was made with: TLS or none, and by whose certificates."""
    trust: str = ""
    """Which authorities its template starts members with."""
    settled: bool = True
    """Its controller has seen the present template, so that `PodSeen.outdated` can be relied on."""


class Protocol(Struct, frozen=True):
    """What the members have agreed on."""

    line: Line | None = None
    """The minor that they speak with each other; None before 3.5, which cannot be asked."""
    downgrade_to: Line | None = None
    """Where a downgrade under way leads."""
    authenticates: bool = False
    """Before 3.5, and asked only when that is to be left: users and roles are in force."""


class Observation(Struct, frozen=True, kw_only=True):
    """One cluster at one moment."""

    key: Key
    resource: Resource
    meta: Meta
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
    stateful_set: SetSeen | None = None
    record: Record | None = None
    """What was written down of the members; None before the first look."""
    pods: tuple[PodSeen, ...] = ()
    claims: tuple[ClaimSeen, ...] = ()
    members: tuple[Member, ...] = ()
    """The member list, read through the leader; empty where no quorum answers."""
    cluster_id: int = 0
    """Of the members that answer; 0 while none does."""
    foreign: tuple[str, ...] = ()
    """Pods that answer with another cluster's ID."""
    denying: tuple[str, ...] = ()
    """Pods whose members are there, and tell only root how they are, whom they do not take the operator for."""
    protocol: Protocol = Protocol()
    alarms: tuple[Alarm, ...] = ()
    outvoted: tuple[int, ...] | None = None
    """While CORRUPT is raised: IDs of members whose data differs from a majority's; None where there is none."""
    alike: tuple[int, ...] = ()
    """While CORRUPT is raised: IDs of the members that are this majority."""
    notes: Notes = Notes()
    """What healing and maintenance wrote down for later looks."""
    expandable: bool | None = None
    """Whether volumes that are too small can grow; None where none is, or where it is not known."""
    missing_secrets: tuple[str, ...] = ()
    secrets: tuple[Meta, ...] = ()
    """The Secrets that carry this cluster's labels."""
    monitored: bool = False
    """The API server serves PodMonitors."""
    snapshots: SnapshotsSeen = SnapshotsSeen()
    restores: RestoreSeen = RestoreSeen()
    auth: AuthSeen = NO_AUTH
    tls: Certificates = NO_CERTIFICATES
    credentials: Credentials | None = None
    """With what the members were asked; for calls, rules have no use for it. None where they speak plain text."""

    @property
    def made_at(self) -> float:
        """When the resource was made, in seconds since the epoch."""
        return epoch(self.meta.creation_timestamp)

    @property
    def ephemeral(self) -> bool:
        """A member's data lives and dies with its pod. What the StatefulSet was made with counts, not a later wish.

        Where somebody deleted that, the record still knows the volumes that hold members' data.
        """
        if self.stateful_set is not None:
            return self.stateful_set.claim_spec is None
        held = self.record.held if self.record is not None else {}
        in_pods = any(pod.name in held and held[pod.name].volume == pod.uid for pod in self.pods)
        return self.spec.storage.ephemeral and (in_pods or not any(claim.pod in held for claim in self.claims))

    @property
    def progress(self) -> Progress:
        """How far restores and rebuilds are."""
        return self.record.recovery if self.record is not None else Progress()

    @property
    def known(self) -> bool:
        """The member list is known: a quorum answers."""
        return bool(self.members)

    @property
    def untouched(self) -> bool:
        """Nothing of this cluster is there yet, not even the volumes of an earlier one of its name."""
        return self.record is None and self.stateful_set is None and not self.claims

    @property
    def ran_before(self) -> bool:
        """The resource, or the one that it was exported from, was available once."""
        return inventory.ANNOTATION in self.meta.annotations

    @property
    def never_stored(self) -> bool:
        """No member ever had a volume: no cluster was formed, and each claim that is there waits for its first."""
        record = self.record
        formed = record is not None and (bool(record.held) or (record.existing and not self.progress.unserved))
        answers = self.known or self.cluster_id or self.foreign or self.denying
        return not (formed or answers or self.ran_before) and all(claim.waits for claim in self.claims)

    @property
    def bootstrapped(self) -> bool:
        """A cluster was formed; from then on no member may start without data unless it was added.

        Volumes of an earlier cluster count: its data is there, and a new cluster must not be formed beside it.
        """
        return self.known or (not self.untouched if self.record is None else self.record.existing)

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
    def settling(self) -> bool:
        """A member that answers started so recently that etcd takes none out yet."""
        return any(m.alive and m.pod and m.pod_seconds < CONNECTED for m in self.voters)

    def quorum_without(self, *gone: Member) -> bool:
        """True when the other voters that answer can decide on their own, after these were taken out."""
        rest = [m for m in self.voters if m not in gone]
        return sum(m.alive for m in rest) >= len(rest) // 2 + 1

    def serves_without(self, member: Member) -> bool:
        """True when the other voters that answer are a majority although it stays in the list: it may restart.

        One or two members can never do without one; a restart is then the interruption that was asked for.
        """
        others = sum(m.alive for m in self.voters if m.id != member.id)
        return len(self.voters) <= 2 or others >= len(self.voters) // 2 + 1

    def must_hand_over(self, member: Member) -> bool:
        """It leads, and can pass that on before it goes; a leader from before 3.3 cannot, and the others elect."""
        able = member.version is None or member.version >= MOVE_LEADER
        return member.leader and len(self.voters) > 1 and able

    def member_of(self, pod: str) -> Member | None:
        """The member that runs in a pod."""
        return next((m for m in self.members if m.pod == pod), None)

    def pod(self, name: str) -> PodSeen | None:
        """A pod by its name."""
        return next((p for p in self.pods if p.name == name), None)

    def claim_of(self, pod: str) -> ClaimSeen | None:
        """The claim of a pod."""
        return next((c for c in self.claims if c.pod == pod), None)

    def volume_uid(self, pod: str) -> str:
        """UID of what holds a pod's data: its claim, or the pod itself; empty where there is none."""
        holder: PodSeen | ClaimSeen | None = self.pod(pod) if self.ephemeral else self.claim_of(pod)
        return holder.uid if holder is not None else ""

    @property
    def complaints(self) -> str:
        """Why pods do not run, to follow a sentence; empty where all do."""
        said = [f"; {p.name}: {p.complaint}" for p in self.pods if p.complaint]
        if self.absent:
            said.append(f"; {self.absent[0]} is not made: kubectl describe statefulset {self.key.name} says why")
        return "".join(said)[:500]

    @property
    def absent(self) -> tuple[str, ...]:
        """Pods that its StatefulSet should have made. A quota or a policy that refuses them shows in events alone."""
        made = self.stateful_set
        if made is None or not self.unsettled_since or self.now - self.unsettled_since < MAKES_WITHIN:
            return ()
        return tuple(name for i in range(made.replicas) if self.pod(name := self.pod_name(i)) is None)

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
    def told(self) -> Line | None:
        """The minor that the members have agreed on, by their own word (from 3.5 on), or by what was written down.

        While no quorum tells, a member may have agreed on a newer one unseen; on older pods it then ends, and says so.
        """
        if self.protocol.line is not None:
            return self.protocol.line
        lines = [self.record.line if self.record is not None else None, *(pod.needs for pod in self.pods)]
        return max((line for line in lines if line is not None), default=None)

    @property
    def spoken(self) -> Line | None:
        """The highest minor that the members can have agreed on; None where nothing is known of it.

        Where they do not say so themselves, the record knows what they spoke when all were last well. No member runs
        less than what is spoken: etcd ends in one that does.
        """
        slowest = min((v.line for v in self.versions()), default=None)
        return min((line for line in (self.told, slowest) if line is not None), default=None)

    @property
    def template(self) -> tuple[Version, str] | None:
        """Version and image of the members' pods; None where that is not known."""
        made = self.stateful_set
        if made is not None:
            return None if made.version is None else (made.version, made.image)
        version = parse(self.record.version) if self.record is not None else None
        return None if version is None or self.record is None else (version, self.record.image)

    @property
    def too_old(self) -> bool:
        """Pods of the present template could not join: the members have agreed on a newer minor than they know."""
        made = self.stateful_set.version if self.stateful_set is not None else None
        return made is not None and self.spoken is not None and made.line < self.spoken
