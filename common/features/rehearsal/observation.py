"""What the rules of a rehearsal see, and their calls. Pure."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct

from common.control.key import Key
from common.control.plan import Call, Reason
from common.features.rehearsal.api import RehearsalStatus
from common.features.rehearsal.record import Record
from common.features.rehearsal.selectors import Selector
from common.features.rehearsal.values import CheckAccess, RestoredBackup
from common.json_types import JsonDict
from common.kube.objects import Job, ObjectMeta, Pod
from common.kube.resource import JOB, Resource
from common.resources.kind import CustomResource
from common.text import epoch
from common.workload.network.egress import Endpoint, Opening, Reach
from common.workload.network.policies import Policy
from common.workload.pod_credentials import Trust


class CreateCopy(Call, frozen=True):
    """Create the cluster that the rehearsal's record describes."""

    name: str


class PrepareCopy(Call, frozen=True):
    """Let the application complete the restored copy."""

    name: str
    uid: str


class EditCopy(Call, frozen=True):
    """Apply the edit in the rehearsal's record."""

    name: str
    uid: str


class Original(Struct, frozen=True, kw_only=True):
    """What the specs of the copy are derived from."""

    resource: CustomResource
    spec: JsonDict
    source: object
    selectors: tuple[Selector, ...] = ()
    pod_labels: tuple[Mapping[str, str], ...] = ()
    annotations: Mapping[str, str] = {}
    """The settings that the copy inherits."""
    pull_secrets: tuple[JsonDict, ...] = ()
    trust: Trust = Trust()
    reach: Reach = Reach()
    """What the pods of the copy need in order to read the backup and to start."""
    services: Mapping[Endpoint, Opening] = {}
    """The endpoints of `reach` that are inside the Kubernetes cluster."""
    policies: tuple[Policy, ...] = ()
    operator_peers: tuple[JsonDict, ...] = ()
    """The operator's pods, as peers of a NetworkPolicy."""


class Exit(Struct, frozen=True, kw_only=True):
    """The last failure of a container."""

    pod_uid: str
    restarts: int
    is_down: bool
    message: str
    """Includes the container's output, without the values of Secrets."""


class RehearsalObservation(Struct, frozen=True, kw_only=True):
    """A rehearsal and its copy. Each phase fills in only what it needs."""

    key: Key
    resource: CustomResource
    now: float
    status: RehearsalStatus
    record: Record
    waiting: Reason | None = None
    """Why the rehearsal cannot start yet, or the copy is not healthy on its current spec."""
    failure: Reason | None = None
    original: Original | None = None
    original_changed: bool = False
    original_resources: tuple[CustomResource, ...] = ()
    """The original, with its snapshots and restores."""
    original_pods: tuple[Pod, ...] = ()
    copy: CustomResource | None = None
    restores: tuple[CustomResource, ...] = ()
    """The resources that the copy owns."""
    pods: tuple[Pod, ...] = ()
    """Those of the copy, its restores and the check."""
    exits: tuple[Exit, ...] = ()
    claim_prefixes: frozenset[str] = frozenset()
    reclaim_policies: Mapping[str, str] = {}
    """By the name of a PersistentVolume of the copy. Empty for one that may not be read."""
    backup: RestoredBackup | None = None
    fingerprint: JsonDict | None = None
    check_access: CheckAccess | None = None
    check_job: Job | None = None
    check_exits: tuple[Exit, ...] = ()
    assigned_uids: bool = False
    leftovers: tuple[tuple[Resource, ObjectMeta], ...] = ()
    policies: tuple[Policy, ...] = ()
    """The NetworkPolicies of the namespace."""

    @property
    def own_policies(self) -> list[Policy]:
        """The NetworkPolicies that the rehearsal has created."""
        return [policy for policy in self.policies if policy.owner_uid == self.resource.metadata.uid]

    @property
    def age_seconds(self) -> float:
        """The time since the rehearsal was created. Under `plan`, it has not been."""
        created = self.resource.metadata.creation_timestamp
        return self.now - epoch(created) if created else 0.0

    @property
    def seconds_left(self) -> float:
        """The time until the deadline."""
        limit: int = self.resource.spec.deadline_seconds
        return limit - self.age_seconds

    @property
    def servers(self) -> list[Pod]:
        """The pods of the copy that should keep running."""
        return [pod for pod in self.pods if pod.metadata.deletion_timestamp is None and not _is_job_pod(pod)]

    @property
    def restarts(self) -> dict[str, int]:
        """How often the containers of each server have restarted, by the pod's UID."""
        return {pod.metadata.uid: sum(c.restart_count for c in pod.status.container_statuses) for pod in self.servers}


def _is_job_pod(pod: Pod) -> bool:
    return any(owner.kind == JOB.kind for owner in pod.metadata.owner_references)
