"""The calls that a plan can contain, and the individual changes to users and roles."""

from __future__ import annotations

from typing import ClassVar

from msgspec import Struct
from msgspec.structs import replace

from common.sdk.forecast import InertCall, PredictedCall, SimulatedCluster
from etcd_operator.auth.observation import Grant
from etcd_operator.auth.watches import with_watch_restarts
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.observation import Alarm, ClusterProtocol, Member


class AddLearner(PredictedCall, frozen=True):
    """Add a learner for a pod with an empty volume."""

    pod: str
    url: str

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The learner is listed, and has not started."""
        ordinal = int(self.pod.rpartition("-")[2])
        learner = Member(
            id=cluster.unique_id(), pod=self.pod, url=self.url, ordinal=ordinal, learner=True, started=False
        )
        cluster.update(members=(*cluster.observed.members, learner))


class PromoteMember(PredictedCall, frozen=True):
    """Promote a learner that has caught up."""

    pod: str
    id: int

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The member votes."""
        _change_member(cluster, self.id, learner=False)


class RemoveMember(PredictedCall, frozen=True):
    """Remove a member from the cluster."""

    destructive: ClassVar[bool] = True

    pod: str
    id: int
    lost: bool = False
    """The member lost its data. Remove it only if it still does not respond."""
    unstarted: bool = False
    """The member is unmanaged and never started. Remove it only if it still has not joined."""
    spoiled: bool = False
    """The member's data or volume is unusable. Remove it only if it still is and the healthy voters have a quorum."""
    down: bool = False
    """The member is replaced without the gate because it is down. Remove it only if it still is."""

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The member is no longer listed."""
        cluster.update(members=tuple(m for m in cluster.observed.members if m.id != self.id))


class MoveLeader(PredictedCall, frozen=True):
    """Transfer leadership, so that no election interrupts clients."""

    from_id: int
    to_id: int
    to_pod: str

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The other member leads."""
        cluster.update(members=tuple(replace(m, leader=m.id == self.to_id) for m in cluster.observed.members))


class EnableDowngrade(PredictedCall, frozen=True):
    """Lower the cluster version and the storage version to this minor."""

    major: int
    minor: int

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The cluster version is the target."""
        target = (self.major, self.minor)
        cluster.update(protocol=ClusterProtocol(target, target))


class CancelDowngrade(PredictedCall, frozen=True):
    """Cancel a downgrade, so that the cluster version returns to the highest minor that all members support."""

    major: int
    minor: int
    """The target of the cancelled downgrade."""

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """There is no target any more."""
        cluster.update(protocol=replace(cluster.observed.protocol, downgrade_to=None))


class AdvanceRaftLog(PredictedCall, frozen=True):
    """Advance the Raft log to an index with no-op entries."""

    printed_name: ClassVar[str] = "TurnLog"

    until: int

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """Every member has the entries."""
        cluster.update(members=tuple(replace(m, raft_index=self.until) for m in cluster.observed.members))


class RestartMember(PredictedCall, frozen=True):
    """Delete a member's pod, so that it is recreated from the current template."""

    destructive: ClassVar[bool] = True

    pod: str
    uid: str
    id: int
    down: bool = False
    """The member is restarted without the gate because it is down. Restart it only if it still is."""

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The pod restarts."""
        cluster.restart_pod(self.pod)


class SetSecretOwner(InertCall, frozen=True):
    """Add or remove the resource as the owner of a Secret."""

    secret: str
    resource_version: str
    owned: bool


class RenewCertificates(InertCall, frozen=True):
    """Ask cert-manager to issue these Certificates again."""

    names: tuple[str, ...]


class SetServing(InertCall, frozen=True):
    """Set the label by which the client Service tells voters from learners."""

    pod: str
    uid: str
    serving: bool


class SetRevision(InertCall, frozen=True):
    """Set the label by which a pod counts as one of the StatefulSet's revision."""

    pod: str
    uid: str
    revision: str


class MaintenanceCall(InertCall, frozen=True):
    """Base class of the remediation and maintenance calls."""


class Compact(MaintenanceCall, frozen=True):
    """Compact the history before a revision to free space."""

    revision: int


class Defragment(MaintenanceCall, frozen=True):
    """Defragment one member, which serves no requests meanwhile."""

    pod: str
    id: int


class VerifyCopies(MaintenanceCall, frozen=True):
    """Confirm that enough other members are healthy and have the same data as this one, which is removed next."""

    id: int


class ConfirmNoVolume(MaintenanceCall, frozen=True):
    """Confirm by a live read that no member ever had a volume."""

    stateful_set: str
    """The StatefulSet's UID; empty if it must not exist."""


class ConfirmNoEarlierCluster(MaintenanceCall, frozen=True):
    """Confirm by a live read that no member list, StatefulSet or PVC of an earlier cluster exists."""

    printed_name: ClassVar[str] = "ConfirmNothingLeft"


class ConfirmClaimsNotDeleted(MaintenanceCall, frozen=True):
    """Confirm by a live read that the PVCs of these pods are not being deleted."""

    printed_name: ClassVar[str] = "ConfirmClaimsStay"

    pods: tuple[str, ...]


class DisarmAlarm(MaintenanceCall, frozen=True):
    """Disarm an alarm whose cause is fixed."""

    printed_name: ClassVar[str] = "Disarm"

    alarm: Alarm


class RestoreCall(InertCall, frozen=True):
    """Base class of the live checks that precede the steps of a restore or rebuild."""


class ConfirmRestore(RestoreCall, frozen=True):
    """Confirm that this restore is not recorded yet and that no other restore is in progress."""

    id: str


class ConfirmStopped(RestoreCall, frozen=True):
    """Confirm that the StatefulSet is scaled to zero and that at most a minority of pods remains, on dead nodes."""

    id: str


class ConfirmLoss(RestoreCall, frozen=True):
    """Confirm that these voters' new volumes are empty, there is no quorum, and stopping the pods releases no PVC."""

    lost: tuple[str, ...]
    corrupt: tuple[str, ...] = ()
    """The voters that must still report corrupt data."""


class ConfirmEmpty(RestoreCall, frozen=True):
    """Confirm that the cluster has exactly the PVCs with these UIDs, and that none of them has data."""

    volumes: tuple[str, ...]


class ConfirmVolume(RestoreCall, frozen=True):
    """Confirm that the survivor still has the PVC that it had when it was selected."""

    pod: str
    uid: str


class AuthCall(PredictedCall, frozen=True):
    """Base class of the calls that manage users and roles."""


class CreateRootPassword(AuthCall, frozen=True):
    """Generate the root password Secret if it does not exist."""

    printed_name: ClassVar[str] = "MakeRootPassword"

    secret: str

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """No password is missing."""
        cluster.note_step()
        cluster.update(auth=replace(cluster.observed.auth, missing=()))


class ChangeAuth(AuthCall, frozen=True):
    """Bring users and roles to the desired state. The changes are recomputed immediately before they are applied."""

    differences: tuple[str, ...]
    """Descriptions of the changes at planning time."""
    revokes_reading: bool = False
    """True if the members with open watches are expected to restart afterwards."""

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """Nothing is left to compare. After a revocation, the members with open watches have to restart."""
        if self.differences:
            cluster.note_step()
        cluster.update(auth=replace(cluster.observed.auth, live=None))
        if self.revokes_reading:
            watched = [pod.uid for pod in cluster.observed.pods if pod.has_watches]
            cluster.observed = with_watch_restarts(cluster.observed, watched)


class AuthChange(Struct, frozen=True, tag=True):
    """One request to the etcd Auth API."""


class AddRole(AuthChange, frozen=True):
    """Add a role without permissions."""

    role: str


class GrantPermission(AuthChange, frozen=True, tag="Allow"):
    """Grant a role access to a key range, or change its access."""

    role: str
    grant: Grant


class RevokePermission(AuthChange, frozen=True, tag="Forbid"):
    """Revoke a role's access to a key range."""

    role: str
    grant: Grant


class AddUser(AuthChange, frozen=True):
    """Add a user. The password is read when the change is applied."""

    user: str


class SetPassword(AuthChange, frozen=True):
    """Set a user's password to the current value in its Secret."""

    user: str


class GrantRole(AuthChange, frozen=True, tag="GiveRole"):
    """Grant a role to a user."""

    user: str
    role: str


class RevokeRole(AuthChange, frozen=True, tag="TakeRole"):
    """Revoke a role from a user."""

    user: str
    role: str


class DeleteUser(AuthChange, frozen=True):
    """Delete a user that the operator created."""

    user: str


class DeleteRole(AuthChange, frozen=True):
    """Delete a role that the operator created."""

    role: str


class EnableAuth(AuthChange, frozen=True, tag="Enable"):
    """Enable authentication."""


class DisableAuth(AuthChange, frozen=True, tag="Disable"):
    """Disable authentication."""


class TlsSwitchCall(PredictedCall, frozen=True):
    """Base class of the calls that turn TLS on for a running cluster."""


class UpdatePeerUrls(TlsSwitchCall, frozen=True):
    """Replace the peer URLs of a voter."""

    pod: str
    id: int
    urls: tuple[str, ...]

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The member has these URLs."""
        _change_member(cluster, self.id, url=self.urls[0], other_urls=self.urls[1:])


class RecordPeerTls(TlsSwitchCall, frozen=True):
    """Annotate a PVC to say that its member uses peer TLS."""

    claim: str
    uid: str

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The PVC has the annotation."""
        cluster.change_pvc(self.claim, peers_by_tls=True)


def _change_member(cluster: SimulatedCluster[Observation], id_: int, **fields: object) -> None:
    cluster.update(members=tuple(replace(m, **fields) if m.id == id_ else m for m in cluster.observed.members))
