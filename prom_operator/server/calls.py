"""The actions of the Prometheus operator other than applying and deleting objects."""

from __future__ import annotations

from collections.abc import Iterable
from typing import ClassVar, NamedTuple

from common.sdk import JsonMapping, Manifest
from common.sdk.forecast import InertCall, PredictedCall, SimulatedCluster
from common.sdk.workload import VolumeRefresh
from prom_operator.config.errors import ResourceRef
from prom_operator.config.references import Reference
from prom_operator.server.full_disks.observation import MetricsEndpoint, PodWrites
from prom_operator.server.selection.bindings import BindingState


class DerivedCall(PredictedCall, frozen=True):
    """A step of a rollout, a volume move or the end of a shard, whose effects follow from the desired objects."""

    def predict(self, cluster: SimulatedCluster) -> None:
        """Change nothing, because `triad plan` compares those objects and does not simulate the pods."""


class ReadReferences(InertCall, frozen=True):
    """Read referenced keys of Secrets and ConfigMaps. The call contains only names, never values."""

    references: tuple[Reference, ...]


class CreateConfiguration(InertCall, frozen=True):
    """Create an empty Secret for a user-managed configuration, unless it exists."""

    secret: Manifest


class WriteBindingStatus(InertCall, frozen=True):
    """Write to the status of monitors and rules whether they are skipped or without effect, and why."""

    printed_name: ClassVar[str] = "TellVerdicts"

    verdicts: tuple[tuple[ResourceRef, BindingState | None], ...]
    """The new state of each binding; None removes it."""


class RefreshPods(InertCall, frozen=True):
    """Annotate pods so that their kubelets refresh the mounted files immediately."""

    pods: tuple[tuple[str, str], ...]
    """Name and UID."""
    told: VolumeRefresh
    """The new value of the annotation."""


class PatchAdoptedStatefulSet(DerivedCall, frozen=True):
    """Annotate an adopted StatefulSet, and optionally scale it, without changing its pod template."""

    printed_name: ClassVar[str] = "KeepPods"
    destructive: ClassVar[bool] = True

    stateful_set: str
    uid: str
    resource_version: str
    note: str
    replicas: int | None = None
    """None keeps the current number."""


class RetainShard(DerivedCall, frozen=True):
    """Record on the StatefulSet of a surplus shard since when it has been retained."""

    stateful_set: str
    uid: str
    note: str


class ScaleShard(DerivedCall, frozen=True):
    """Stop or start a StatefulSet that the operator does not apply. Its PVCs are kept."""

    destructive: ClassVar[bool] = True

    stateful_set: str
    uid: str
    replicas: int
    resumed_replicas: int | None = None
    """The number to record for the end of the hibernation; None removes the record."""


class RemoveForeignKeys(InertCall, frozen=True):
    """Remove keys that another operator wrote to a ConfigMap or Secret. Server-side apply would keep them."""

    printed_name: ClassVar[str] = "DropKeys"

    kind: str
    name: str
    uid: str
    keys: tuple[str, ...]


class RemoveFinalizer(InertCall, frozen=True):
    """Remove another operator's finalizer from the resource, if it is set."""

    finalizer: str


class ConfirmClaims(InertCall, frozen=True):
    """Read PVCs from the API server, and stop the plan if one of them is being deleted.

    The executor's own check misses a PVC that a user created without our labels, because no cache has it.
    """

    claims: tuple[str, ...]


class KnownFailures(NamedTuple):
    """How many writes of a pod had failed when a plan was made."""

    pod: str
    endpoint: MetricsEndpoint
    failed: float


def known_failures(writes: Iterable[PodWrites]) -> tuple[KnownFailures, ...]:
    """Return the counts of the pods that can be checked."""
    return tuple(KnownFailures(w.pod, w.endpoint, w.failures) for w in writes if w.endpoint and not w.problem)


class ConfirmReplicas(InertCall, frozen=True):
    """Ask the pods, and stop the plan if more of their writes have failed, or if one is down."""

    writes: tuple[KnownFailures, ...]
    ready: tuple[str, ...] = ()
    """Other pods, which the API server must report as ready."""
    responding: tuple[str, ...] = ()
    """The ready pods of one shard, of which none may be silent while another responds."""


class PauseRollout(DerivedCall, frozen=True):
    """Raise the partition of a StatefulSet so that its controller replaces no pod."""

    stateful_set: str
    uid: str
    resource_version: str
    partition: int
    previous: int
    """The partition to restore later; it is stored in an annotation."""


class SetOnDeleteStrategy(DerivedCall, frozen=True):
    """Give a StatefulSet the strategy OnDelete. An apply would keep a partition, which that strategy does not allow."""

    printed_name: ClassVar[str] = "HoldRollout"

    stateful_set: str
    uid: str


class ResumeRollout(DerivedCall, frozen=True):
    """Set the partition of a StatefulSet so that its rollout continues. This undoes PauseRollout."""

    destructive: ClassVar[bool] = True

    stateful_set: str
    uid: str
    resource_version: str
    partition: int | None
    """None if the update strategy no longer has a partition."""


class PauseForComparison(DerivedCall, frozen=True):
    """Set the partition that holds a rollout after its first pod, and record the phase of the comparison."""

    stateful_set: str
    uid: str
    resource_version: str
    record: str
    partition: int


class EndComparison(DerivedCall, frozen=True):
    """Give a StatefulSet the partition of the spec again, so that its rollout continues."""

    destructive: ClassVar[bool] = True

    stateful_set: str
    uid: str
    resource_version: str
    record: str | None
    """None removes it."""
    rolling_update: JsonMapping | None
    """The merge patch for these settings. None removes them."""


class CreateRestore(InertCall, frozen=True):
    """Create the PrometheusRestore that fills the volumes of a new Prometheus, unless it exists."""

    manifest: str
    """Encoded as JSON."""


class CreateMoveClaim(DerivedCall, frozen=True):
    """Create the staging PVC or the new PVC of a volume move."""

    claim: Manifest


class RecordMove(DerivedCall, frozen=True):
    """Record the next phase of a move on its staging PVC."""

    destructive: ClassVar[bool] = True

    claim: str
    resource_version: str
    record: str


class ConfirmClaim(InertCall, frozen=True):
    """Read a PVC from the API server, and stop the plan unless it is intact."""

    claim: str
    uid: str
    record: str = ""
    """For a staging PVC, the record that it must have."""


class ConfirmUnused(InertCall, frozen=True):
    """List the pods from the API server, and stop the plan if one uses a PVC."""

    claim: str
    except_pod: str = ""
    stateful_set: str = ""
    """A StatefulSet that must not exist either."""


class ReleaseClaim(InertCall, frozen=True):
    """Delete the finished pods of the operator's Jobs that keep a PVC from being deleted."""

    claim: str


StatefulSetCall = (
    PatchAdoptedStatefulSet
    | RetainShard
    | ScaleShard
    | PauseRollout
    | SetOnDeleteStrategy
    | ResumeRollout
    | PauseForComparison
    | EndComparison
)
MoveCall = CreateMoveClaim | RecordMove | ConfirmClaim | ConfirmUnused | ReleaseClaim
