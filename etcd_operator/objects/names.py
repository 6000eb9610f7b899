"""Names, labels, annotations and templates that all object builders share."""

from __future__ import annotations

from typing import Any

from common.control.key import Key
from common.workload.names import labels, selector
from common.workload.templates import Templates
from etcd_operator.api.ports import PEER_PORT
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.api.versions import Version
from etcd_operator.observation.cluster import Observation

OPERATOR = "etcd-operator"

APPLICATION = "etcd"

RUN_AS_USER = 65532
"""The user that etcd runs as; its image asks for none."""

VERSION_ANNOTATION = "triad.dev/etcd-version"

IMAGE_ANNOTATION = "triad.dev/etcd-image"
"""Annotations of the StatefulSet: what its template runs, for when the resource asks for something it may not have."""

PVC_SPEC_ANNOTATION = "triad.dev/etcd-claim"
"""Likewise, the claim that its claim template was made for."""

DATA_VOLUME = "data"

TEMPLATES = Templates("etcd_operator.objects")

Manifest = dict[str, Any]


def image_for_version(spec: EtcdClusterSpec, version: Version) -> str:
    """The image of a version; upstream's tags begin with a v."""
    return spec.image or f"{spec.repository}:v{version}"


def pod_labels(observed: Observation) -> dict[str, str]:
    """Labels of the pods: the common ones, and the two that users' own selectors have used since 2017."""
    return object_labels(observed.key)


def object_labels(key: Key) -> dict[str, str]:
    """The same for whatever belongs to a cluster."""
    return {**labels(OPERATOR, APPLICATION, key.kind, key.name), **_legacy_labels(key)}


def pod_selector(observed: Observation) -> dict[str, str]:
    """What selects them."""
    return {**selector(APPLICATION, observed.key.kind, observed.key.name), **_legacy_labels(observed.key)}


def _legacy_labels(key: Key) -> dict[str, str]:
    return {"app": APPLICATION, "etcd_cluster": key.name}


def member_domain(key_name: str, namespace: str, cluster_domain: str | None) -> str:
    """Domain of the members' names; without a cluster domain the pods' search path completes it."""
    suffix = f".{cluster_domain.strip('.')}" if cluster_domain else ""
    return f"{key_name}.{namespace}.svc{suffix}"


def peer_url(observed: Observation, ordinal: int) -> str:
    """The URL that a member is known by to its peers: a name, since pods' addresses change."""
    domain = member_domain(observed.key.name, observed.key.namespace, observed.spec.cluster_domain)
    return f"{observed.tls.config.peer_scheme}://{observed.pod_name(ordinal)}.{domain}:{PEER_PORT}"
