"""Names, labels, annotations and templates that all object builders share."""

from __future__ import annotations

from common.sdk import JsonDict, Key
from common.sdk.resources import etcd_keys
from common.sdk.workload import Templates, selector_labels, standard_labels
from etcd_operator.api.ports import PEER_PORT
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.api.versions import Version
from etcd_operator.cluster.observation import Observation

OPERATOR = "etcd-operator"

APPLICATION = "etcd"

RUN_AS_USER = 65532
"""The UID that etcd runs as, because its image does not set one."""

VERSION_ANNOTATION = etcd_keys.VERSION

IMAGE_ANNOTATION = etcd_keys.IMAGE
"""StatefulSet annotations with the deployed version and image, which apply while the spec's are not allowed."""

PVC_SPEC_ANNOTATION = etcd_keys.CLAIM
"""StatefulSet annotation with the PVC spec that its PVC template was created for."""

QUOTA_ANNOTATION = etcd_keys.DEFAULT_QUOTA
"""Annotation of the StatefulSet and the PVCs with the quota that was derived from the volume size, in bytes."""

RELEASE_ANNOTATION = etcd_keys.RELEASE
"""Annotation of the resource with the deployed version and image, in case the StatefulSet and the record are lost."""

CONTAINER = "etcd"
DATA_VOLUME = "data"

TEMPLATES = Templates("etcd_operator.workload")

Manifest = JsonDict


def image_for_version(spec: EtcdClusterSpec, version: Version) -> str:
    """Return the image for a version. Upstream tags start with a v."""
    return spec.image or f"{spec.repository}:v{version}"


def object_labels(key: Key) -> dict[str, str]:
    """Return the standard labels and the two coreos/etcd-operator labels that users' selectors rely on."""
    return {**standard_labels(OPERATOR, APPLICATION, key.kind, key.name), **_legacy_labels(key)}


def pod_selector(observed: Observation) -> dict[str, str]:
    """Return the label selector for the member pods."""
    return {**selector_labels(APPLICATION, observed.key.kind, observed.key.name), **_legacy_labels(observed.key)}


def _legacy_labels(key: Key) -> dict[str, str]:
    return {"app": APPLICATION, "etcd_cluster": key.name}


def member_domain(key_name: str, namespace: str, cluster_domain: str | None) -> str:
    """Return the members' DNS domain. Without a cluster domain, the pods' search path completes it."""
    suffix = f".{cluster_domain.strip('.')}" if cluster_domain else ""
    return f"{key_name}.{namespace}.svc{suffix}"


def peer_url(observed: Observation, ordinal: int, scheme: str = "") -> str:
    """Return a member's peer URL. It uses a DNS name, because pod IP addresses change."""
    domain = member_domain(observed.key.name, observed.key.namespace, observed.spec.cluster_domain)
    return f"{scheme or observed.tls.config.peer_scheme}://{observed.pod_name(ordinal)}.{domain}:{PEER_PORT}"
