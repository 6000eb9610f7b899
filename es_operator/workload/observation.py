"""The observed StatefulSets, Deployments, pods and PVCs of a cluster."""

from __future__ import annotations

from typing import Literal

from msgspec import Struct, field

from common.sdk import ObservedPVC
from common.sdk.kube import to_bytes
from common.sdk.volumes import VolumeSpec
from common.sdk.workload import ObservedPod, VolumeRefresh
from es_operator.api.versions import Version
from es_operator.cluster.state import TLS_OFF, InitialRestore, TlsConfig


class Workload(Struct, frozen=True):
    """An existing StatefulSet or Deployment. `version`, `image` and `config` describe its pod template."""

    name: str
    uid: str
    resource_version: str
    replicas: int
    update_revision: str = ""
    """Empty until the StatefulSet controller has observed the latest template."""
    storage_size: str = ""
    storage_class: str | None = None
    kind: Literal["StatefulSet", "Deployment"] = "StatefulSet"
    version: Version | None = None
    image: str = ""
    config: str = ""
    """The hash of the settings."""
    tls_config: TlsConfig = TLS_OFF
    terminating: bool = False
    deletes_drained_pvcs: bool = True
    """Whether the PVC of a drained node is deleted."""
    deletes_pvcs_when_scaled: bool = False
    """Whether its retention policy is `whenScaled: Delete`."""
    old_defaults: bool = False
    """Whether its template has the pod defaults of 0.1.0."""
    claim_annotations: dict[str, str] = field(default_factory=dict)
    """The annotations of its volume claim template, which is immutable."""
    template_hash: str = ""
    """The recorded hash of a template with the old defaults."""
    s3_access: str = ""
    """The annotation that says what its template has for S3."""
    master: bool = False
    """Whether its template has the master role."""
    claims: tuple[str, ...] | None = None
    """The names of its volume claim templates; None if they are not known."""
    stopped: bool = False
    """Whether hibernation has scaled it to zero. `replicas` is then the count that it resumes with."""
    created_for: VolumeSpec | None = None
    """The volumes that the spec asked for when it was created, which an admission policy may have changed."""
    plugins: tuple[str, ...] = ()
    """The plugins that its template installs."""
    java_options: str = ""
    unsized_hash: str = ""
    """Like `template_hash`, but without the resources."""
    keystore_suffix: str = ""
    """The suffix of the keystore file that its template mounts."""
    settings: str = ""
    """Its copy of the settings file that its template mounts; empty if it has none."""

    @property
    def volume(self) -> VolumeSpec:
        """The volumes that it was created for or, if it does not record that, those of its template."""
        return self.created_for or VolumeSpec(self.storage_class or "", to_bytes(self.storage_size or 0))

    def node(self, ordinal: int) -> str:
        """Return the name of the node and its pod."""
        return f"{self.name}-{ordinal}"


class Pod(ObservedPod, frozen=True, kw_only=True):
    """A pod of the cluster."""

    group: str
    config: str = ""
    """The hash of the settings that it was created with."""
    exit_error: str = ""
    """The error with which Elasticsearch last exited; empty once the pod is ready."""
    ready_since: float = 0.0
    """The last transition of its Ready condition, in either direction."""
    version: Version | None = None  # from the image tag, if that is a version
    refresh: VolumeRefresh = VolumeRefresh()
    """The certificates and users that its kubelet was last prompted to sync."""
    old_defaults: bool = False
    """Whether it has the pod defaults of 0.1.0."""
    s3_access: str = ""
    """The annotation that says what it has for S3."""
    master: bool = False
    """Whether it was created with the master role."""
    adopted: bool = False
    """Whether the source of a takeover created it."""
    init_error: str = ""
    """Which init container has failed. Unlike `failure_reason`, it stays set while the kubelet retries."""
    resizing: bool = False
    """Whether an unfinished resize may have given it other resources than its revision has."""
    restarted: bool = False
    """Whether the kubelet has restarted Elasticsearch in it."""
    keystore_suffix: str = ""
    """The suffix of the keystore file that it mounts."""


class Pvc(ObservedPVC, frozen=True, kw_only=True):
    """A PVC of the cluster."""

    group: str = ""
    node: str = ""
    created: float = 0.0
    of_pod: bool = False
    """Whether its pod owns it, so that it is deleted with the pod."""
    drained: bool = False
    """Whether the operator drained its node in order to remove it."""
    record: str = ""
    """Its copy of the cluster's record."""
    initial_restore: InitialRestore | None = None
