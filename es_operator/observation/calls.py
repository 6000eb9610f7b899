"""The calls that rules can plan and act/ executes. No call holds a key or a password."""

from __future__ import annotations

from typing import ClassVar, Literal

from common.sdk import Call
from common.workload.volume_refresh import VolumeRefresh
from es_operator.observation.node_shutdown import ShutdownType
from es_operator.observation.state import InitialRestore, RefusedSettings


class ExcludeFromAllocation(Call, frozen=True):
    """Set the nodes that the operator excludes from shard allocation. Manual exclusions are kept."""

    nodes: tuple[str, ...]


class ExcludeFromVoting(Call, frozen=True):
    """Remove a master-eligible node from the voting configuration. An elected master steps down first."""

    node: str


class ClearVotingExclusions(Call, frozen=True):
    """Clear the voting exclusions. Those of removed nodes would count against the limit of ten."""


class EnableAllocation(Call, frozen=True):
    """Restrict shard allocation to primaries, or allow all shards with None."""

    shards: Literal["primaries"] | None


class RegisterShutdown(Call, frozen=True):
    """Tell the node shutdown API that the node in this pod is about to restart or be removed."""

    pod: str
    uid: str
    node_id: str
    type: ShutdownType


class DeleteShutdown(Call, frozen=True):
    """Delete one of the operator's shutdown records, which cancels the shutdown if it has not happened."""

    pod: str
    node_id: str


class SetAwareness(Call, frozen=True):
    """Set the attribute for shard allocation awareness; None resets it."""

    attribute: str | None


class ResumeLifecycle(Call, frozen=True):
    """Start the lifecycle policies that were paused while the cluster was a copy."""


class SetMinimumMasters(Call, frozen=True):
    """Set minimum_master_nodes before 7.0. None removes the setting, which 7 ignores and 8 rejects."""

    count: int | None


class MigrateFeatures(Call, frozen=True):
    """Migrate the system indices to the format of the next major version."""


class RemoveReadOnlyBlocks(Call, frozen=True):
    """Remove the read-only blocks that the flood-stage watermark has set."""

    printed_name: ClassVar[str] = "LetWriteAgain"


class RetryAllocation(Call, frozen=True):
    """Retry the shard allocations that have exceeded their retry limit."""


class Flush(Call, frozen=True):
    """Flush all indices, so that a restarted node has less translog to replay."""


class ConfirmStop(Call, frozen=True):
    """Check with a live read that stopping all pods deletes no volume."""


class RestartNode(Call, frozen=True):
    """Delete a pod so that it is recreated from the latest template, if the restart is still safe."""

    destructive: ClassVar[bool] = True
    pod: str
    uid: str
    along: tuple[str, ...] = ()
    """Other pods to restart in the same batch, if that is still safe."""


class CreateRestore(Call, frozen=True):
    """Create the ElasticsearchRestore of a new cluster, unless it exists. The manifest is JSON."""

    printed_name: ClassVar[str] = "AskForRestore"

    name: str
    manifest: str


class RecreateStatefulSet(Call, frozen=True):
    """Delete a StatefulSet and orphan its pods, so that its replacement adopts them."""

    printed_name: ClassVar[str] = "RenewStatefulSet"

    name: str
    uid: str
    resource_version: str
    successor: str = ""
    """The replacement as JSON. If the API server would reject it, nothing is deleted."""


class DeleteUnstartedMasters(Call, frozen=True):
    """Delete a StatefulSet of initial masters that never started, unless one of them is starting now."""

    printed_name: ClassVar[str] = "GiveUpMasters"
    destructive: ClassVar[bool] = True
    name: str
    uid: str
    resource_version: str


class ResumeBootstrap(Call, frozen=True):
    """Delete the pod of an initial master so that it reads the list of them, unless a master has been elected."""

    destructive: ClassVar[bool] = True
    pod: str
    uid: str


class ReplaceBrokenPod(Call, frozen=True):
    """Delete a pod that failed to start, unless it has started in the meantime."""

    destructive: ClassVar[bool] = True
    pod: str
    uid: str


class ReplaceRejectedNode(Call, frozen=True):
    """Delete the pod of a node that the cluster rejects, unless it has joined in the meantime."""

    printed_name: ClassVar[str] = "ReplaceShutOutNode"
    destructive: ClassVar[bool] = True
    pod: str
    uid: str


class LowerReplicas(Call, frozen=True):
    """Scale a StatefulSet down, if the nodes to remove still hold no shards."""

    destructive: ClassVar[bool] = True
    workload: str
    uid: str
    resource_version: str
    replicas: int
    nodes: tuple[str, ...]
    volumes_go: bool = True
    """Whether their PVCs are deleted."""


class DeleteDrainedClaim(Call, frozen=True):
    """Delete the PVC of a node that was drained and removed, if the cluster is complete without it."""

    destructive: ClassVar[bool] = True
    claim: str
    uid: str
    node: str


class ReplaceVolume(Call, frozen=True):
    """Delete a node's PVC and its pod, which the StatefulSet recreates, if the node still has no shard and no vote."""

    destructive: ClassVar[bool] = True
    claim: str
    uid: str
    node: str


class DropSurplusCopies(Call, frozen=True):
    """Unassign the shard copies of a draining node that cannot move because every other node still has one."""

    destructive: ClassVar[bool] = True
    node: str


class RemoveDeletionMark(Call, frozen=True):
    """Remove the mark that allows a PVC to be deleted."""

    printed_name: ClassVar[str] = "KeepClaim"

    claim: str
    uid: str


class RecordInitialRestore(Call, frozen=True):
    """Record the end of the initial restore on PVCs, given by name and UID."""

    claims: tuple[tuple[str, str], ...]
    record: InitialRestore


class RecordOnClaims(Call, frozen=True):
    """Copy the cluster record to PVCs, given by name and UID, because they outlive the ConfigMap."""

    claims: tuple[tuple[str, str], ...]
    record: str


class SetSecretOwners(Call, frozen=True):
    """Add or remove the owner reference of these Secrets, depending on whether they outlive the resource."""

    secrets: tuple[str, ...]


class RetainClaimsWhenScaled(Call, frozen=True):
    """Reset the `whenScaled: Delete` that 0.1.0 left on a StatefulSet, once its drained nodes have gone."""

    printed_name: ClassVar[str] = "KeepVolumes"

    workload: str
    uid: str
    resource_version: str
    replicas: int


class RefreshPods(Call, frozen=True):
    """Annotate pods, given by name and UID, so that their kubelets sync changed certificates and users now."""

    printed_name: ClassVar[str] = "TellPods"

    pods: tuple[tuple[str, str], ...]
    told: VolumeRefresh


class WriteUsers(Call, frozen=True):
    """Write the users, roles and password hashes to the file realm Secret."""

    secret: str
    new_passwords: tuple[str, ...] = ()
    """Users whose passwords are generated first."""


class CreateKibanaKeys(Call, frozen=True):
    """Create the Secret with Kibana's encryption keys, unless it exists."""

    secret: str


class WriteKeystore(Call, frozen=True):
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

    @property
    def removed_providers(self) -> tuple[str, ...]:
        """The providers whose keys are removed."""
        return ("s3", *self.remove_cloud_keys) if self.remove_s3_keys else self.remove_cloud_keys


class CopyLegacyCredentials(Call, frozen=True):
    """Copy the plaintext S3 credentials of a legacy resource into this Secret."""

    printed_name: ClassVar[str] = "MoveKeys"

    secret: str


class CopyCertificate(Call, frozen=True):
    """Copy a user's certificate to the Secret that pods mount, so that changing the source restarts no node."""

    part: str
    source: str
    secret: str
    state: str
    """The observed version of the source Secret."""
