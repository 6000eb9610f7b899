"""The calls that rules can plan and act.py executes. No call holds a key or a password."""

from __future__ import annotations

from typing import ClassVar, Literal

from msgspec.structs import replace

from common.sdk.forecast import InertCall, PredictedCall, SimulatedCluster
from common.sdk.workload import VolumeRefresh
from es_operator.cluster.elasticsearch import ClusterState, VotingConfiguration
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import InitialRestore, RefusedSettings
from es_operator.node_shutdown.observation import ShutdownRecord, ShutdownType, shutdown_reason
from es_operator.settings.observation import (
    ALLOCATION_SETTING,
    AWARENESS_SETTING,
    EXCLUDE_SETTING,
    LIFECYCLE_PAUSED_SETTING,
    MINIMUM_MASTERS_SETTING,
)


class ExcludeFromAllocation(PredictedCall, frozen=True):
    """Set the nodes that the operator excludes from shard allocation. Manual exclusions are kept."""

    nodes: tuple[str, ...]

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The setting lists the nodes."""
        _set_setting(cluster, EXCLUDE_SETTING, _state(cluster).exclusions.with_drained(self.nodes))


class ExcludeFromVoting(PredictedCall, frozen=True):
    """Remove a master-eligible node from the voting configuration. An elected master steps down first."""

    node: str

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The node is excluded, and is not the elected master."""
        state = _state(cluster)
        node = state.node(self.node)
        votes = VotingConfiguration((*state.votes.excluded, (self.node, node.node_id if node else self.node)))
        nodes = tuple(replace(other, elected=False) if other is node else other for other in state.nodes)
        _change_state(cluster, votes=votes, nodes=nodes)


class ClearVotingExclusions(PredictedCall, frozen=True):
    """Clear the voting exclusions. Those of removed nodes would count against the limit of ten."""

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """No node is excluded."""
        _change_state(cluster, votes=VotingConfiguration())


class EnableAllocation(PredictedCall, frozen=True):
    """Restrict shard allocation to primaries, or allow all shards with None."""

    shards: Literal["primaries"] | None

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """A restriction is not simulated, because it lasts only until the restarted node is back."""
        if self.shards is None:
            _set_setting(cluster, ALLOCATION_SETTING, None)


class RegisterShutdown(PredictedCall, frozen=True):
    """Tell the node shutdown API that the node in this pod is about to restart or be removed."""

    pod: str
    uid: str
    node_id: str
    type: ShutdownType

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The node has this record."""
        others = (record for record in _state(cluster).shutdowns or () if record.node_id != self.node_id)
        record = ShutdownRecord(self.node_id, self.type, shutdown_reason(self.pod, self.uid))
        _change_state(cluster, shutdowns=(*others, record))


class DeleteShutdown(PredictedCall, frozen=True):
    """Delete one of the operator's shutdown records, which cancels the shutdown if it has not happened."""

    pod: str
    node_id: str

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The node has no record."""
        others = (record for record in _state(cluster).shutdowns or () if record.node_id != self.node_id)
        _change_state(cluster, shutdowns=tuple(others))


class SetAwareness(PredictedCall, frozen=True):
    """Set the attribute for shard allocation awareness; None resets it."""

    attribute: str | None

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The setting changes, and with it the reason why a shard cannot move."""
        _set_setting(cluster, AWARENESS_SETTING, self.attribute)
        _change_state(cluster, explanation="")


class ResumeLifecycle(PredictedCall, frozen=True):
    """Start the lifecycle policies that were paused while the cluster was a copy."""

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The policies are no longer marked as paused."""
        _set_setting(cluster, LIFECYCLE_PAUSED_SETTING, None)


class SetMinimumMasters(PredictedCall, frozen=True):
    """Set minimum_master_nodes before 7.0. None removes the setting, which 7 ignores and 8 rejects."""

    count: int | None

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The setting changes."""
        _set_setting(cluster, MINIMUM_MASTERS_SETTING, self.count)


class MigrateFeatures(PredictedCall, frozen=True):
    """Migrate the system indices to the format of the next major version."""

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The migration finishes at once."""
        cluster.note("The system indices are migrated before the upgrade.")
        survey = _state(cluster).survey
        _change_state(cluster, survey=survey and replace(survey, features="NO_MIGRATION_NEEDED"))


class RemoveReadOnlyBlocks(InertCall, frozen=True):
    """Remove the read-only blocks that the flood-stage watermark has set."""

    printed_name: ClassVar[str] = "LetWriteAgain"


class RetryAllocation(InertCall, frozen=True):
    """Retry the shard allocations that have exceeded their retry limit."""


class Flush(InertCall, frozen=True):
    """Flush all indices, so that a restarted node has less translog to replay."""


class ConfirmStop(InertCall, frozen=True):
    """Check with a live read that stopping all pods deletes no volume."""


class RestartNode(PredictedCall, frozen=True):
    """Delete a pod so that it is recreated from the latest template, if the restart is still safe."""

    destructive: ClassVar[bool] = True
    pod: str
    uid: str
    along: tuple[str, ...] = ()
    """Other pods to restart in the same batch, if that is still safe."""

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The pods restart."""
        for pod in (self.pod, *self.along):
            cluster.restart_pod(pod)


class CreateRestore(PredictedCall, frozen=True):
    """Create the ElasticsearchRestore of a new cluster, unless it exists. The manifest is JSON."""

    printed_name: ClassVar[str] = "AskForRestore"

    name: str
    manifest: str

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The restore itself is not simulated."""
        cluster.note("The new cluster is restored from the snapshot in spec.restoreFrom.")


class RecreateStatefulSet(PredictedCall, frozen=True):
    """Delete a StatefulSet and orphan its pods, so that its replacement adopts them."""

    printed_name: ClassVar[str] = "RenewStatefulSet"

    name: str
    uid: str
    resource_version: str
    successor: str = ""
    """The replacement as JSON. If the API server would reject it, nothing is deleted."""

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The StatefulSet is gone, and its pods stay."""
        cluster.delete_stateful_set(self.name, orphan=True)


class DeleteUnstartedMasters(PredictedCall, frozen=True):
    """Delete a StatefulSet of initial masters that never started, unless one of them is starting now."""

    printed_name: ClassVar[str] = "GiveUpMasters"
    destructive: ClassVar[bool] = True
    name: str
    uid: str
    resource_version: str

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The StatefulSet and its pods are gone."""
        cluster.delete_stateful_set(self.name)


class ResumeBootstrap(PredictedCall, frozen=True):
    """Delete the pod of an initial master so that it reads the list of them, unless a master has been elected."""

    destructive: ClassVar[bool] = True
    pod: str
    uid: str

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The pod restarts."""
        cluster.restart_pod(self.pod)


class ReplaceBrokenPod(PredictedCall, frozen=True):
    """Delete a pod that failed to start, unless it has started in the meantime."""

    destructive: ClassVar[bool] = True
    pod: str
    uid: str

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The pod restarts."""
        cluster.restart_pod(self.pod)


class ReplaceRejectedNode(PredictedCall, frozen=True):
    """Delete the pod of a node that the cluster rejects, unless it has joined in the meantime."""

    printed_name: ClassVar[str] = "ReplaceShutOutNode"
    destructive: ClassVar[bool] = True
    pod: str
    uid: str

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The pod restarts."""
        cluster.restart_pod(self.pod)


class LowerReplicas(PredictedCall, frozen=True):
    """Scale a StatefulSet down, if the nodes to remove still hold no shards."""

    destructive: ClassVar[bool] = True
    workload: str
    uid: str
    resource_version: str
    replicas: int
    nodes: tuple[str, ...]
    volumes_go: bool = True
    """Whether their PVCs are deleted."""

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The nodes are removed, and their PVCs are marked."""
        for pvc in cluster.observed.claims:
            if pvc.node in self.nodes:
                cluster.change_pvc(pvc.name, drained=self.volumes_go)
        cluster.scale_stateful_set(self.workload, self.replicas)


class DeleteDrainedClaim(PredictedCall, frozen=True):
    """Delete the PVC of a node that was drained and removed, if the cluster is complete without it."""

    destructive: ClassVar[bool] = True
    claim: str
    uid: str
    node: str

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The PVC is deleted."""
        cluster.delete_pvc(self.claim)


class ReplaceVolume(PredictedCall, frozen=True):
    """Delete a node's PVC and its pod, which the StatefulSet recreates, if the node still has no shard and no vote."""

    destructive: ClassVar[bool] = True
    claim: str
    uid: str
    node: str

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The node restarts on a new PVC, which has not grown."""
        cluster.delete_pvc(self.claim)
        cluster.restart_pod(self.node)
        cluster.note(f"{self.node.rpartition('-')[0]} has an extra node while its volumes are replaced, one at a time.")
        if (record := cluster.observed.record) is not None:
            sizes = {node: size for node, size in record.grown_volumes.items() if node != self.node}
            cluster.update(record=replace(record, grown_volumes=sizes))


class DropSurplusCopies(PredictedCall, frozen=True):
    """Unassign the shard copies of a draining node that cannot move because every other node still has one."""

    destructive: ClassVar[bool] = True
    node: str

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """Nothing is lost: every other node has these shards, and the simulated drain removes them anyway."""


class RemoveDeletionMark(PredictedCall, frozen=True):
    """Remove the mark that allows a PVC to be deleted."""

    printed_name: ClassVar[str] = "KeepClaim"

    claim: str
    uid: str

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The PVC is not marked."""
        cluster.change_pvc(self.claim, drained=False)


class RecordInitialRestore(InertCall, frozen=True):
    """Record the end of the initial restore on PVCs, given by name and UID."""

    claims: tuple[tuple[str, str], ...]
    record: InitialRestore


class RecordOnClaims(InertCall, frozen=True):
    """Copy the cluster record to PVCs, given by name and UID, because they outlive the ConfigMap."""

    claims: tuple[tuple[str, str], ...]
    record: str


class SetSecretOwners(InertCall, frozen=True):
    """Add or remove the owner reference of these Secrets, depending on whether they outlive the resource."""

    secrets: tuple[str, ...]


class RetainClaimsWhenScaled(InertCall, frozen=True):
    """Reset the `whenScaled: Delete` that 0.1.0 left on a StatefulSet, once its drained nodes have gone."""

    printed_name: ClassVar[str] = "KeepVolumes"

    workload: str
    uid: str
    resource_version: str
    replicas: int


class RefreshPods(InertCall, frozen=True):
    """Annotate pods, given by name and UID, so that their kubelets sync changed certificates and users now."""

    printed_name: ClassVar[str] = "TellPods"

    pods: tuple[tuple[str, str], ...]
    told: VolumeRefresh


class WriteUsers(PredictedCall, frozen=True):
    """Write the users, roles and password hashes to the file realm Secret."""

    secret: str
    new_passwords: tuple[str, ...] = ()
    """Users whose passwords are generated first."""

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """No node restarts."""
        if not cluster.observed.auth.current_digest:
            return
        cluster.note("Users, roles and passwords are updated without a restart.")
        if cluster.observed.hub.distribution == "elasticsearch":
            cluster.note("A user that loses its password or a permission loses its API keys and tokens.")


class CreateKibanaKeys(InertCall, frozen=True):
    """Create the Secret with Kibana's encryption keys, unless it exists."""

    secret: str


class WriteKeystore(InertCall, frozen=True):
    """Write the keystore in these formats, with the credentials of these key sources and the secure settings."""

    printed_name: ClassVar[str] = "KeepKeys"

    secrets: tuple[str, ...]
    formats: tuple[int, ...]
    remove_s3_keys: bool = False
    """Write it without any S3 keys, because a node might not start with them."""
    remove_cloud_keys: tuple[str, ...] = ()
    """Likewise, the other providers whose keys it must not have."""
    previous_settings: tuple[str, ...] | None = None
    """The file suffixes of the earlier secure settings that pods still mount; None if they are as recorded."""
    refused_settings: RefusedSettings | None = None
    """Return to earlier secure settings, because a node does not start with the current ones."""
    retry_settings: bool = False
    """Put the secure settings that were refused into effect again."""
    keep_settings: bool = False
    """Update only the credentials, and leave the secure settings as they are."""

    @property
    def removed_providers(self) -> tuple[str, ...]:
        """The providers whose keys are removed."""
        return ("s3", *self.remove_cloud_keys) if self.remove_s3_keys else self.remove_cloud_keys


class CopyLegacyCredentials(InertCall, frozen=True):
    """Copy the plaintext S3 credentials of a legacy resource into this Secret."""

    printed_name: ClassVar[str] = "MoveKeys"

    secret: str


class CopyCertificate(PredictedCall, frozen=True):
    """Copy a user's certificate to the Secret that pods mount, so that changing the source restarts no node."""

    part: str
    source: str
    secret: str
    state: str
    """The observed version of the source Secret."""

    def predict(self, cluster: SimulatedCluster[Observation]) -> None:
        """The fingerprint changes, which the pod templates of Kibana and Cerebro record."""
        tls = cluster.observed.tls
        if (leaf := tls.leaves.get(self.part)) is not None:
            copied = replace(leaf, fingerprint="copied", subject=self.state)
            cluster.update(tls=replace(tls, leaves={**tls.leaves, self.part: copied}))


def _state(cluster: SimulatedCluster[Observation]) -> ClusterState:
    return cluster.observed.cluster or ClusterState(uuid="")


def _change_state(cluster: SimulatedCluster[Observation], **fields: object) -> None:
    if cluster.observed.cluster is not None:
        cluster.update(cluster=replace(cluster.observed.cluster, **fields))


def _set_setting(cluster: SimulatedCluster[Observation], name: str, value: str | int | None) -> None:
    others = {other: text for other, text in _state(cluster).settings.items() if other != name}
    _change_state(cluster, settings=others if value is None else {**others, name: str(value)})
