"""The observed StatefulSets, Deployments, pods and PVCs of a cluster."""

from __future__ import annotations

from typing import Literal

from msgspec import Struct, field

from common.workload.pvc import ObservedPVC
from common.workload.volume_refresh import VolumeRefresh
from es_operator.api.versions import Version
from es_operator.observation.state import TLS_OFF, TlsConfig


class Workload(Struct, frozen=True):
    """A StatefulSet or Deployment that exists."""

    name: str
    uid: str
    resource_version: str
    replicas: int
    update_revision: str = ""
    """Empty until the StatefulSet controller has seen the newest template."""
    storage_size: str = ""
    storage_class: str | None = None
    kind: Literal["StatefulSet", "Deployment"] = "StatefulSet"
    version: Version | None = None
    """What its template says."""
    image: str = ""
    config: str = ""
    """The hash of the settings that its template says."""
    terms: TlsConfig = TLS_OFF
    leaving: bool = False
    """It is being deleted."""
    volumes_go: bool = True
    """Whether the volume of a node that was drained is to go with it."""
    parting: bool = False
    """Volumes of pods that are beyond its replicas go now."""
    old_defaults: bool = False
    """Its template has the pod defaults of 0.1.0."""
    claim_annotations: dict[str, str] = field(default_factory=dict)
    """Of its claim template, which cannot be changed."""
    template_hash: str = ""
    """Of such a template, once it has been recorded."""

    def node(self, ordinal: int) -> str:
        """The name of a node, which is its pod's."""
        return f"{self.name}-{ordinal}"


class Pod(Struct, frozen=True):
    """A pod of the cluster."""

    name: str
    uid: str
    group: str
    revision: str
    ready: bool
    ip: str = ""
    started: bool = True
    """Whether Elasticsearch has ever run in it, be it for a moment."""
    leaving: bool = False
    ends: float = 0.0
    """When it will be killed if it has not ended by then, in seconds since the epoch; 0 unless it is leaving."""
    machine: str = ""
    trouble: str = ""
    """Why it does not run: Unschedulable, ImagePullBackOff, CrashLoopBackOff, …; empty when it runs or just starts."""
    config: str = ""
    """The hash of the settings that it was made with."""
    said: str = ""
    """What Elasticsearch said when it last ended by itself, while it is not ready again."""
    created: float = 0.0
    """Seconds since the epoch."""
    ready_since: float = 0.0
    """When it last became ready, or ceased to be, in seconds since the epoch."""
    version: Version | None = None  # by its image's tag; None where that says none
    told: VolumeRefresh = VolumeRefresh()
    """Which certificates and users its kubelet was last told to fetch."""
    old_defaults: bool = False
    """It has the pod defaults of 0.1.0."""

    @property
    def ordinal(self) -> int:
        """Its number in its StatefulSet."""
        return int(self.name.rpartition("-")[2])


class Pvc(ObservedPVC, frozen=True, kw_only=True):
    """A volume claim of the cluster."""

    group: str = ""
    node: str = ""
    """The node that it is for."""
    created: float = 0.0
    """Seconds since the epoch."""
    of_pod: bool = False
    """It goes with its pod, which is taken away."""
    drained: bool = False
    """The operator emptied its node in order to remove it."""
    record: str = ""
    """Its copy of the cluster's record."""
