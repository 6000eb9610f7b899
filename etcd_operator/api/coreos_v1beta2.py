"""The `etcd.database.coreos.com/v1beta2` EtcdCluster of coreos/etcd-operator."""

from __future__ import annotations

from typing import Annotated

from msgspec import Meta, Struct, field

from common.sdk import CustomResource, Embedded, JsonDict, JsonMapping, Kind, Resource, Resources, doc, matching
from common.sdk.resources import EmbeddedList, Image, ObjectName, Text, check_pvc_spec
from etcd_operator.api.coreos import (
    CLUSTER_API,
    CLUSTER_COLUMNS,
    LegacyPodPolicy,
    ignored_fields,
    ignored_tls_fields,
    pod_template,
    shared_status,
    static_tls,
)
from etcd_operator.api.hub import Hub
from etcd_operator.api.readiness import CLUSTER_READINESS
from etcd_operator.api.v1 import DEFAULT_REPOSITORY, EtcdClusterSpec, EtcdOptions, Size, Storage, Version

DEFAULT_VERSION = "3.2.13"
"""The default of coreos/etcd-operator."""


_NAME = "[a-z0-9](?:[-a-z0-9]*[a-z0-9])?"
Domain = Annotated[
    str, matching(rf"(?:\.?{_NAME}(?:\.{_NAME})*\.?)?", "a domain such as cluster.local"), Meta(max_length=120)
]
"""coreos/etcd-operator required a leading dot, and stored an empty string if the field was unset."""


class PodPolicy(Struct, rename="camel", frozen=True, kw_only=True):
    """Settings of the member pods."""

    labels: Annotated[dict[str, Text], doc("Additional pod labels. app and etcd_* are reserved.")] = {}
    node_selector: Annotated[dict[str, Text], doc("Node selector of the pods.")] = {}
    affinity: Annotated[Embedded | None, doc("Affinity of the pods.")] = None
    anti_affinity: Annotated[bool, doc("Schedule at most one member per node, unless affinity is set.")] = False
    resources: Annotated[Resources, doc("Compute resources of the etcd container.")] = Resources()
    tolerations: Annotated[EmbeddedList, doc("Tolerations of the pods.")] = []
    etcd_env: Annotated[EmbeddedList, doc("Environment variables of the etcd container.")] = []
    persistent_volume_claim_spec: Annotated[Embedded | None, doc("PVC spec. If unset, an emptyDir is used.")] = None
    annotations: Annotated[dict[str, Text], doc("Annotations of the pods.")] = {}
    busybox_image: Annotated[Image | None, doc("Ignored.")] = None
    security_context: Annotated[Embedded | None, doc("Security context of the pods.")] = None
    dns_timeout: Annotated[int | None, doc("Ignored.")] = field(default=None, name="DNSTimeoutInSecond")
    cluster_domain: Annotated[Domain | None, doc("Cluster DNS domain, such as cluster.local.")] = field(
        default=None, name="ClusterDomain"
    )

    def __post_init__(self) -> None:
        check_pvc_spec(self.persistent_volume_claim_spec, "persistentVolumeClaimSpec")


class MemberSecrets(Struct, rename="camel", frozen=True):
    """Secrets with the members' certificates."""

    peer_secret: Annotated[ObjectName | None, doc("Secret with peer.crt, peer.key and peer-ca.crt.")] = None
    server_secret: Annotated[ObjectName | None, doc("Secret with server.crt, server.key and server-ca.crt.")] = None


class StaticTLS(Struct, rename="camel", frozen=True):
    """User-provided certificates."""

    member: MemberSecrets | None = None
    operator_secret: Annotated[
        ObjectName | None, doc("Secret with etcd-client.crt, etcd-client.key and etcd-client-ca.crt for the operator.")
    ] = None


class TLSPolicy(Struct, frozen=True):
    """TLS for peer and client traffic."""

    static: StaticTLS | None = None


class EtcdClusterSpecV1Beta2(Struct, rename="camel", frozen=True, kw_only=True):
    """Desired state of the etcd cluster."""

    size: Annotated[Size, doc("Number of members, 1 to 7.")]
    repository: Annotated[Image, doc("Image repository. The tag is v<version>.")] = DEFAULT_REPOSITORY
    version: Annotated[Version, doc(f"etcd version. Defaults to {DEFAULT_VERSION}.")] = DEFAULT_VERSION
    paused: Annotated[bool, doc("Pause reconciliation of the cluster.")] = False
    pod: PodPolicy | None = None
    tls: TLSPolicy | None = field(default=None, name="TLS")


def to_hub(resource: CustomResource[EtcdClusterSpecV1Beta2]) -> Hub:
    """Convert to the hub. Raises Refused if the spec uses an unsupported feature."""
    spec: EtcdClusterSpecV1Beta2 = resource.spec
    pod = spec.pod or PodPolicy()
    template = pod_template(
        LegacyPodPolicy(
            labels=pod.labels,
            annotations=pod.annotations,
            node_selector=pod.node_selector,
            affinity=pod.affinity,
            anti_affinity=pod.anti_affinity,
            tolerations=pod.tolerations,
            env=pod.etcd_env,
            security_context=pod.security_context,
        ),
        resource.metadata.name,
        corrections_deferred=resource.corrections_deferred,
    )
    static = (spec.tls or TLSPolicy()).static or StaticTLS()
    member = static.member or MemberSecrets()
    overridden = pod.anti_affinity and pod.affinity is not None and not resource.corrections_deferred
    ignored = {
        "spec.pod.busyboxImage": pod.busybox_image,
        "spec.pod.DNSTimeoutInSecond": pod.dns_timeout,
        "spec.pod.antiAffinity (affinity takes precedence)": overridden,
        **ignored_tls_fields(member.server_secret, static.operator_secret),
    }
    return Hub(
        EtcdClusterSpec(
            size=spec.size,
            version=spec.version,
            repository=spec.repository,
            paused=spec.paused,
            storage=Storage(ephemeral=True)
            if pod.persistent_volume_claim_spec is None
            else Storage(claim_spec=pod.persistent_volume_claim_spec),
            etcd=EtcdOptions(auto_compaction_retention="0"),
            resources=pod.resources,
            pod_template=template,
            cluster_domain=(pod.cluster_domain or "").strip(".") or None,
            tls=static_tls(member.peer_secret, member.server_secret, static.operator_secret),
        ),
        ignored_fields(resource, ignored),
    )


_PROGRESS_CONDITION_TYPES = {
    "Resizing": "Scaling", "Replacing": "Recovering", "Joining": "Recovering", "Rolling": "Upgrading",
    "Upgrading": "Upgrading", "Downgrading": "Upgrading",
}  # fmt: skip
"""The v1beta2 condition type for each reason of the Progressing condition."""


def shape_status(status: JsonMapping) -> JsonDict:
    """Convert a v1 status to the v1beta2 format."""
    shaped = shared_status(status)
    conditions = [*status.get("conditions", ())]
    progressing = next((c for c in conditions if c["type"] == "Progressing" and c["status"] == "True"), None)
    if progressing is not None and (type_ := _PROGRESS_CONDITION_TYPES.get(progressing["reason"])):
        conditions = [*(c for c in conditions if c["type"] != type_), {**progressing, "type": type_}]
    shaped["conditions"] = [{**c, "lastUpdateTime": c["lastTransitionTime"]} for c in conditions]
    shaped.update({k: status[k] for k in ("serviceName", "clientPort") if k in status})
    return shaped


KIND = Kind(
    resource=Resource("etcd.database.coreos.com", "v1beta2", "EtcdCluster", "etcdclusters"),
    spec=EtcdClusterSpecV1Beta2,
    status=None,
    singular="etcdcluster",
    short_names=("etcd",),
    categories=("triad",),
    columns=CLUSTER_COLUMNS,
    to_hub=to_hub,
    revision=4,
    preserve_unknown=True,
    legacy=CLUSTER_API,
    container_resources={"StatefulSet": "spec.pod.resources"},
    accepted_spec="status",
    live_status=("size", "members"),
    doc="An etcd cluster in the v1beta2 API of coreos/etcd-operator.",
    readiness=CLUSTER_READINESS,
)
