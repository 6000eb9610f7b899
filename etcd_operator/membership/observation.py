"""Observed members and their alarms, pods, PVCs and StatefulSet."""

from __future__ import annotations

from enum import Enum

from msgspec import Struct

from common.sdk import JsonDict, ObservedPVC
from common.sdk.workload import ObservedPod
from etcd_operator.api.versions import MinorVersion, Version
from etcd_operator.membership.learner_observation import LearnerGuard
from etcd_operator.restore.history import DataHistory
from etcd_operator.tls.observation import TLS_OFF, TlsConfig

NOSPACE = "NOSPACE"
"""The database has reached its quota: only reads and deletes are served."""
CORRUPT = "CORRUPT"
"""The members' data differs: no member serves reads or writes."""
NO_MEMBER_ID = 0
"""The member ID of a CORRUPT alarm for which etcd found no majority hash."""
CONTAINER_CREATION_TIMEOUT_SECONDS = 180.0
"""After this, ContainerCreating counts as stuck, as with a missing ConfigMap or a volume attached to another node."""
UNRESPONSIVE_TIMEOUT_SECONDS = 300.0
"""The pod age after which a member that does not respond is not expected to recover by itself."""
MAX_MEMBERS = 16
"""The number of PVC ordinals to check: more than the largest allowed size plus a joining member."""


class Alarm(Struct, frozen=True, order=True):
    """An active etcd alarm."""

    member: int
    name: str


class DataFault(Enum):
    """A problem with a member's data or volume. The values are used in messages."""

    NONE = ""
    BROKEN = "its data is corrupt"
    UNUSABLE = "its volume is not writable"
    FULL = "its volume is full"
    EMPTY = "it found no data on its volume"
    """Conclusive, because only a member without a WAL searches the initial cluster for its name."""


class VolumeState(Enum):
    """The state of the volume that holds a member's data."""

    THERE = "there"
    GONE = "gone"
    REPLACED = "replaced"
    """Its PVC is missing or has a new UID. The data may be intact: no pod has reported an empty volume."""
    STRANDED = "stranded"
    """The volume is local to a node that no longer exists."""
    UNKNOWN = "unknown"
    """The member has not responded yet, so its volume was never recorded."""


class Member(Struct, frozen=True, kw_only=True):
    """An entry of the member list, combined with the member's own status."""

    id: int
    pod: str
    """The pod that the peer URL refers to; empty for an unmanaged member."""
    url: str
    ordinal: int = -1
    """-1 for an unmanaged member."""
    learner: bool = False
    started: bool = True
    """True once the member has joined and published its client URLs."""
    alive: bool = False
    """True if the member responds with this ID and has a leader, unless it is a voter that is cut off."""
    leader: bool = False
    raft_index: int = 0
    revision: int = 0
    db_size: int = 0
    db_size_in_use: int = 0
    version: Version | None = None
    volume: VolumeState = VolumeState.THERE
    pod_seconds: float = 0.0
    """The age of the member's pod."""
    storage: Version | None = None
    """The storage version, reported since 3.6."""
    other_urls: tuple[str, ...] = ()
    """Further peer URLs. A member has two while peer TLS is being turned on."""
    name: str = ""
    """The name that it has published."""
    cut_off: bool = False
    """True if it names a leader but fails a linearizable read, as when it hears the leader and cannot send to it.

    A learner also fails that read until it has the data, so it stays alive and only counts as not caught up.
    """

    @property
    def label(self) -> str:
        """What to call the member in a message."""
        return self.pod or self.name[:100] or self.url

    @property
    def urls(self) -> tuple[str, ...]:
        """All peer URLs."""
        return (self.url, *self.other_urls)

    @property
    def unresponsive(self) -> bool:
        """Whether the member does not respond although its pod has had time to start."""
        return not self.alive and self.pod_seconds >= UNRESPONSIVE_TIMEOUT_SECONDS


class MemberPod(ObservedPod, frozen=True, kw_only=True):
    """A pod of the StatefulSet."""

    outdated: bool = False
    """True if the pod was created from an earlier template, or must restart for another reason."""
    overdue: bool = False
    """True if the pod is stuck in Terminating because its node is dead."""
    sign: DataFault = DataFault.NONE
    """The data or volume fault that the crash-looping member reports."""
    found_no_data: bool = False
    """The last exit of its member reported an empty volume. The member may have joined and written data since."""
    lost_initial_data: bool = False
    """True if etcd refuses to bootstrap this member a second time."""
    cleanup_succeeded: bool = False
    """True if its init container has deleted the data from before a restore."""
    needs: MinorVersion | None = None
    """The lowest minor that can read the member's data, if the member exited because it is older."""
    trust: str = ""
    """Identifies the CAs that the pod was started with."""
    follows: bool = False
    """True if it runs a standby's follower instead of etcd."""
    has_sidecars: bool = False
    """True if it has other containers than the member's, from the user's pod template or from a webhook."""
    guard: LearnerGuard | None = None
    predates_guard: bool = False
    """True if the guard against learners is all that it lacks of the current template."""
    lacks_only_revision: bool = False
    """True if it started with a restore, and otherwise has the current template."""
    serves_clients: bool = False
    """True if its label lets the client Service select it while there is a learner."""
    unready_seconds: float = 0.0
    """How long Kubernetes has reported it as not ready."""
    ignores_client_certificates: bool = False
    """True if its member takes no user name from a certificate. Observed only before authentication is enabled."""
    tolerates_defragmentation: bool = False
    """False if it has the liveness probe of an earlier release."""
    has_watches: bool = False
    """True if its member may have an open watch. Observed only for a forecast."""
    restarts_for_watches: bool = False
    """True if it counts as outdated because a watch from before a revocation may still be open."""

    @property
    def volume_is_full(self) -> bool:
        """Whether its member exited on a full volume and has not recovered."""
        return self.sign is DataFault.FULL or (self.out_of_space and not self.ready)


class ObservedPvc(ObservedPVC, frozen=True, kw_only=True):
    """A member's PVC."""

    pod: str
    ordinal: int
    peers_by_tls: bool = False
    """True if the PVC was created for a member that uses peer TLS."""
    default_quota: int = 0
    """The derived quota when its PVC template was created, if there was one."""
    history: DataHistory = DataHistory()
    created_at: float = 0.0


class ObservedStatefulSet(Struct, frozen=True, kw_only=True):
    """The cluster's StatefulSet."""

    uid: str
    replicas: int
    version: Version | None = None
    image: str = ""
    restore_image: str = ""
    """The operator image that its restore init containers run, if it has any."""
    claim_spec: JsonDict | None = None
    """The spec of its PVC template; None if the members use an emptyDir."""
    requested_claim_spec: JsonDict | None = None
    """The PVC spec that it was created for, before defaulting and webhooks; None if that was not recorded."""
    pvc_annotations: dict[str, str] = {}
    """The annotations on its PVC template."""
    token: str = ""
    """The initial cluster token in its pod template."""
    service_name: str = ""
    pod_management: str = ""
    terminating: bool = False
    resource_version: str = ""
    tls_config: TlsConfig = TLS_OFF
    """The TLS configuration that it was deployed with."""
    trust: str = ""
    """Identifies the CAs that its pod template trusts."""
    settled: bool = True
    """True if its controller has observed the current template, so that `MemberPod.outdated` is reliable."""
    restore_resources: dict[str, object] = {}
    restore_security: dict[str, object] = {}
    """The securityContext of its restore init containers, if it has any."""
    default_quota: int = 0
    """The derived quota that it was deployed with, if any."""
    follows: bool = False
    """True if its pods are those of a standby."""
    follower_image: str = ""
    guard: LearnerGuard | None = None
    revision: str = ""
    unguarded_digest: str = ""
    """Both identify its pod template. The digest is empty if the template has always had the guard."""
    tolerates_defragmentation: bool = False
    """False if its pod template has the liveness probe of an earlier release."""
    kept_probe_digest: str = ""
    """Identifies the pod template that keeps that probe; empty if none is recorded."""

    @property
    def kept_revision(self) -> str | None:
        """The revision that differs from the current one only in the guard against learners, if there is one."""
        guard = self.guard
        if guard is None or not guard.kept_revision or guard.kept_digest != self.unguarded_digest:
            return None
        return guard.kept_revision


class ClusterProtocol(Struct, frozen=True):
    """The cluster-wide version and authentication state."""

    line: MinorVersion | None = None
    """The cluster version; None before 3.5, which cannot report it."""
    downgrade_to: MinorVersion | None = None
    authenticates: bool = False
    """True if authentication is enabled. Queried only before an upgrade from 3.4."""
