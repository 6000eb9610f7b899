"""The calls that rules can plan and act/ executes. No call holds a key or a password."""

from __future__ import annotations

from typing import Literal

from common.control.plan import Call
from common.workload.volume_refresh import VolumeRefresh


class ExcludeFromAllocation(Call, frozen=True):
    """Move shards away from exactly these nodes and no others, but for those that a person excluded."""

    nodes: tuple[str, ...]


class ExcludeFromVoting(Call, frozen=True):
    """Take a master-eligible node out of the voting configuration; it hands its office over first."""

    node: str


class ClearVotingExclusions(Call, frozen=True):
    """Let nodes vote again; exclusions of nodes that are gone would count against the limit of ten."""


class EnableAllocation(Call, frozen=True):
    """Say which shards may be allocated; None: all, as by default."""

    shards: Literal["primaries"] | None


class SetAwareness(Call, frozen=True):
    """Set the attribute for shard allocation awareness; None resets it."""

    attribute: str | None


class SetMinimumMasters(Call, frozen=True):
    """Before 7.0: how many masters must agree. From then on nobody asks (None), and 8 refuses the setting."""

    count: int | None


class MigrateFeatures(Call, frozen=True):
    """Bring Elasticsearch's own indices into the form that the next major version reads."""


class LetWriteAgain(Call, frozen=True):
    """Let indices take writes that a full disk made read-only."""


class RetryAllocation(Call, frozen=True):
    """Have Elasticsearch try copies again that it has given up."""


class Flush(Call, frozen=True):
    """Write to disk what a restarted node would have to replay."""


class RestartNode(Call, frozen=True):
    """Delete a pod so that it comes back from the newest template, if no shard needs it now."""

    pod: str
    uid: str
    along: tuple[str, ...] = ()
    """Further pods that restart at the same time, as far as they still may."""


class AskForRestore(Call, frozen=True):
    """Make the ElasticsearchRestore that a new cluster begins with; one that is there stays as it is."""

    name: str
    manifest: str
    """As JSON."""


class RenewStatefulSet(Call, frozen=True):
    """Delete a StatefulSet and leave its pods running, for the next one to take them over."""

    name: str
    uid: str
    resource_version: str
    successor: str = ""
    """The next one, as JSON: where the API server would refuse it, nothing is deleted."""


class GiveUpMasters(Call, frozen=True):
    """Delete a StatefulSet of masters that never ran, unless one of them starts after all."""

    name: str
    uid: str
    resource_version: str


class ReplaceBrokenPod(Call, frozen=True):
    """Delete a pod that never came up, unless it has come up since."""

    pod: str
    uid: str


class ReplaceShutOutNode(Call, frozen=True):
    """Delete the pod of a node that the others do not let in, unless they have since."""

    pod: str
    uid: str


class LowerReplicas(Call, frozen=True):
    """Take the highest nodes of a StatefulSet away, if they hold no shard now."""

    workload: str
    uid: str
    resource_version: str
    replicas: int
    nodes: tuple[str, ...]
    volumes_go: bool = True
    """Whether their volumes go with them."""


class DeleteDrainedClaim(Call, frozen=True):
    """Delete the PVC of a node that was drained and removed, if the cluster is complete without it."""

    claim: str
    uid: str
    node: str


class KeepClaim(Call, frozen=True):
    """Remove the mark that allows a PVC to be deleted."""

    claim: str
    uid: str


class RecordOnClaims(Call, frozen=True):
    """Copy the cluster's record to PVCs, which outlive the ConfigMap."""

    claims: tuple[tuple[str, str], ...]
    """Name and UID."""
    record: str


class SetSecretOwners(Call, frozen=True):
    """Add or remove the owner reference of these Secrets, depending on whether they outlive the resource."""

    secrets: tuple[str, ...]


class KeepVolumes(Call, frozen=True):
    """Reset the `whenScaled: Delete` that 0.1.0 left on a StatefulSet, once its drained nodes have gone."""

    workload: str
    uid: str
    resource_version: str
    replicas: int


class TellPods(Call, frozen=True):
    """Have the kubelets of these pods fetch changed certificates and users at once, by a change of the pods."""

    pods: tuple[tuple[str, str], ...]
    """Name and UID."""
    told: VolumeRefresh


class WriteUsers(Call, frozen=True):
    """Write users, roles and hashes of passwords into the Secret that nodes read them from."""

    secret: str
    new_passwords: tuple[str, ...] = ()
    """Users for whom the operator makes up a password before."""


class KeepKeys(Call, frozen=True):
    """Have the cluster's keystore hold the S3 keys of these Secrets, as they are now, in these formats.

    The secure settings that the resource names are read anew too.
    """

    secrets: tuple[str, ...]
    formats: tuple[int, ...]
    remove_s3_keys: bool = False
    """Write it without any S3 keys, because a node might not start with them."""


class MoveKeys(Call, frozen=True):
    """Put the S3 keys that stand in a resource of 2017 in plain text into a Secret of this name."""

    secret: str


class CopyCertificate(Call, frozen=True):
    """Bring a user's certificate to the Secret that pods mount, so that another Secret, or none, restarts no node."""

    part: str
    source: str
    secret: str
    state: str
    """Of the user's Secret as it was seen."""
