"""The observed state of a shard: its StatefulSet and its pods."""

from __future__ import annotations

from msgspec import Struct

from common.sdk import JsonMapping, Manifest
from common.sdk.workload import ObservedPod, VolumeRefresh
from prom_operator.server.comparison.observation import ComparisonRecord, Phase


class ServerPod(ObservedPod, frozen=True, kw_only=True):
    """A pod of a server."""

    outdated: bool = False
    """It does not have the StatefulSet's template."""
    failing: bool = False
    """It cannot be scheduled, or a container cannot start."""
    starting: bool = False
    """It is new and not ready, and nothing suggests that it will not be."""
    stopping: bool = False
    """It is terminating, and not overdue."""
    node_lost: bool = False
    """Its node has stopped responding."""
    version: str = ""
    lacks_pvc: bool = False
    """It does not mount the PVC that a claim template of the StatefulSet names."""
    last_refresh: VolumeRefresh = VolumeRefresh()
    """The last volume refresh that was requested for the pod."""
    reloader_image: str = ""

    @property
    def answers(self) -> bool:
        """Whether its API can be expected to answer."""
        return self.ready and bool(self.address) and not self.terminating


class PodVariant(Struct, frozen=True):
    """What the pods of one revision have in common."""

    version: str
    manifest: Manifest | None
    """One of them, or their template. None if it could not be read."""


class Shard(Struct, frozen=True, kw_only=True):
    """The StatefulSet of one shard. Kinds without sharding have exactly one."""

    number: int
    name: str
    uid: str
    resource_version: str = ""
    deleting: bool = False
    desired: int = 0
    """Its spec.replicas; the next three fields come from its status."""
    replicas: int = 0
    updated: int = 0
    available: int = 0
    previous: int = 0
    """During a rollout, the number of pods that have the template of the last finished one."""
    pods: tuple[ServerPod, ...] = ()
    """Those that it controls, in any phase."""
    generation_observed: bool = True
    claim_templates: tuple[Manifest, ...] = ()
    service_name: str = ""
    pod_management: str = ""
    version: str = ""
    """The application version of the pod template."""
    template_digest: str = ""
    pvc_digest: str = ""
    """The digest of the PVC template. Both digests come from annotations, and are empty for an adopted StatefulSet."""
    adoption: AdoptedTemplate | None = None
    """Set if prometheus-operator wrote the pod template."""
    update_strategy: JsonMapping = {}
    partition_before_pause: int | None = None
    """Set while the operator has paused its rollouts."""
    deletes_pvcs: bool = False
    """Its PVCs are deleted with it."""
    corrected_digest: str = ""
    """The digest of the template with all corrections; empty if 0.1.0 wrote the StatefulSet."""
    retained: str = ""
    """The value of RETAINED_ANNOTATION."""
    has_zone: bool = False
    """Its config reloader has the variables for sharding by zone."""
    mounts: frozenset[tuple[str, str]] = frozenset()
    """The kind and name of each ConfigMap and Secret that its pod template mounts."""
    resumed_replicas: int | None = None
    """Its spec.replicas from before hibernation stopped it."""
    retention_flags: tuple[str, ...] = ()
    """The arguments in its pod template that limit the age and the size of Prometheus's data."""
    template: Manifest = {}
    revision: str = ""
    """The name under which the StatefulSet controller knows that template."""
    missing_mounts: frozenset[tuple[str, str]] = frozenset()
    """The required ones of `mounts` that do not exist. Observed only while a pod is Pending."""
    unfinished: bool = False
    """Not all pods have been ready with the current template yet."""
    pinned_pods: tuple[PodVariant, ...] = ()
    """The outdated pods, while it is `pinned`."""
    finished_revision: str = ""
    """That of the last template with which all pods have been ready."""
    comparison: ComparisonRecord | None = None

    @property
    def partition(self) -> int:
        """Pods with a lower ordinal are not updated. A comparison is a part of its rollout, and does not count."""
        return 0 if self.held_for_comparison and self.partition_before_pause is None else self._stored_partition

    @property
    def _stored_partition(self) -> int:
        return int((self.update_strategy.get("rollingUpdate") or {}).get("partition") or 0)

    @property
    def own_partition(self) -> int:
        """The partition that it has when its rollouts are not paused."""
        return self._stored_partition if self.partition_before_pause is None else self.partition_before_pause

    @property
    def held_for_comparison(self) -> bool:
        """Whether `own_partition` keeps the other pods from restarting until the first has been compared with them."""
        return self.comparison is not None and self.comparison.phase is not Phase.FINISHED

    @property
    def stopped_by_comparison(self) -> bool:
        """Whether the first pod with the present template has lost targets or rule results."""
        return self.comparison == ComparisonRecord(Phase.STOPPED, self.template_digest)

    @property
    def pods_to_compare(self) -> list[ServerPod]:
        """The pods that are held, followed by the updated one. Empty unless all of them are ready."""
        pods = sorted(pod for pod in self.pods if pod.ordinal <= self.own_partition)
        if not (self.held_for_comparison and self.generation_observed and 1 < len(pods) == self.own_partition + 1):
            return []
        return pods if all(pod.answers for pod in pods) and not pods[-1].outdated else []

    @property
    def pinned(self) -> bool:
        """Whether its update strategy keeps some pods from being replaced."""
        return is_on_delete(self.update_strategy) or self.partition > 0

    @property
    def pods_without_pvc(self) -> list[ServerPod]:
        """The desired pods that still have a previous data volume. Only the operator can replace them."""
        return [pod for pod in self.pods if pod.outdated and pod.lacks_pvc and pod.ordinal < self.desired]

    @property
    def rolling(self) -> bool:
        """Whether its pods are being replaced, or the last one has yet to start."""
        if self.pods_without_pvc:
            return True
        if self.pinned or not self.desired:
            return False
        if not self.pods and self.updated < min(self.replicas, self.desired):
            return True  # it was recreated, and the cache does not show yet that it has adopted the pods
        outdated = any(pod.outdated for pod in self.pods if pod.ordinal < self.desired)
        return outdated or (self.unfinished and self.has_starting_pod)

    @property
    def has_starting_pod(self) -> bool:
        """Whether a desired pod is not ready, and has not failed to start either."""
        return sum(pod.ready or pod.failing for pod in self.pods) < self.desired

    @property
    def is_down(self) -> bool:
        """Whether no pod is ready, and one cannot start."""
        return any(pod.failing for pod in self.pods) and not any(pod.ready for pod in self.pods)

    @property
    def replaced(self) -> bool:
        """Whether every desired pod has the current template."""
        return self.generation_observed and self.updated >= self.desired

    @property
    def stable(self) -> bool:
        """Whether every desired pod has the current template and is available."""
        return self.replaced and not self.deleting and self.available >= self.desired


class AdoptedTemplate(Struct, frozen=True):
    """A pod template that was last written by prometheus-operator."""

    input_hash: str
    valid_for: str = ""
    """The generation or digest that the template is known to match; "-" if outdated, empty if not checked yet."""
    mounts: frozenset[tuple[str, str]] = frozenset()
    """The kind and name of each ConfigMap and Secret that it mounts."""

    def annotation(self, valid_for: str) -> str:
        """Return the value of ADOPTION_ANNOTATION."""
        return f"{self.input_hash} {valid_for}"


def is_on_delete(update_strategy: JsonMapping | None) -> bool:
    """Whether pods get a new template only when the user deletes them."""
    return (update_strategy or {}).get("type") == "OnDelete"
