"""Observed members and their alarms, pods, PVCs and StatefulSet."""

from __future__ import annotations

from enum import Enum
from typing import Any

from msgspec import Struct

from common.workload.pvc import ObservedPVC
from etcd_operator.api.versions import MinorVersion, Version
from etcd_operator.observation.tls import TLS_OFF, TlsConfig

NOSPACE = "NOSPACE"
"""The database has reached its quota: only reads and deletes are served."""
CORRUPT = "CORRUPT"
"""Members' data differ: neither reads nor writes are served by any of them."""
NO_MEMBER_ID = 0
"""The member of an alarm that could not be laid at anybody's door: no majority had the same data."""
CONTAINER_CREATION_TIMEOUT_SECONDS = 180.0
"""Seconds after which a container that is yet to be created waits for what may never come: a ConfigMap that is not
there, a volume that is still attached to another node. The kubelet says which in events alone."""
UNRESPONSIVE_TIMEOUT_SECONDS = 300.0
"""Age in seconds at which the pod of a member that never answered is taken for one that will not come up by itself."""
MAX_MEMBERS = 16
"""Numbers of claims that are looked for: more than any size that was ever allowed, and the one that joins."""


class Alarm(Struct, frozen=True, order=True):
    """One alarm."""

    member: int
    name: str


class DataFault(Enum):
    """What is wrong."""

    NONE = ""
    BROKEN = "its data is broken"
    UNUSABLE = "its volume cannot be written to"
    FULL = "its volume is full"
    EMPTY = "it found no data on its volume"
    """Proof that there is none: a member that has a log never reads the list in which it does not find itself."""


class VolumeState(Enum):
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
    volume: VolumeState = VolumeState.THERE
    pod_seconds: float = 0.0
    """Age of its pod."""
    storage: Version | None = None
    """The form that its data has, where it says so (3.6 and later)."""

    @property
    def unresponsive(self) -> bool:
        """It does not answer although its pod is there for long."""
        return not self.alive and self.pod_seconds >= UNRESPONSIVE_TIMEOUT_SECONDS


class ObservedPod(Struct, frozen=True, kw_only=True):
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
    sign: DataFault = DataFault.NONE
    """What its member says is wrong with its data or its volume, where it ended again and again."""
    found_no_data: bool = False
    """The last exit of its member reported an empty volume. The member may have joined and written data since."""
    tidied: bool = False
    """Its init container has deleted the data from before a restore."""
    needs: MinorVersion | None = None
    """The minor that its member's data asks for, or more, where the member ended since it is older."""
    trust: str = ""
    """Which authorities it was started with; see `tls`."""


class ObservedPvc(ObservedPVC, frozen=True, kw_only=True):
    """A claim of the StatefulSet."""

    pod: str
    ordinal: int
    peers_by_tls: bool = False
    """It was made for a member that speaks TLS with its peers."""


class ObservedStatefulSet(Struct, frozen=True, kw_only=True):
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
    terms: TlsConfig = TLS_OFF
    """What it was made with: TLS or none, and by whose certificates."""
    trust: str = ""
    """Which authorities its template starts members with."""
    settled: bool = True
    """Its controller has seen the present template, so that `PodSeen.outdated` can be relied on."""


class ClusterProtocol(Struct, frozen=True):
    """What the members have agreed on."""

    line: MinorVersion | None = None
    """The minor that they speak with each other; None before 3.5, which cannot be asked."""
    downgrade_to: MinorVersion | None = None
    """Where a downgrade under way leads."""
    authenticates: bool = False
    """Before 3.5, and asked only when that is to be left: users and roles are in force."""
