"""Builds generated Secrets and decides their owner. Only auth/act.py calls the builder, so no plan holds a key."""

from __future__ import annotations

from collections.abc import Mapping

import msgspec

from common.sdk import CustomResource, Key, ObjectMeta
from common.sdk.helm import PRUNE_PROTECTION
from common.sdk.kube import PREEXISTING
from common.sdk.workload import object_metadata, owner_reference, secret_object
from es_operator.workload.layout import Layout
from es_operator.workload.names import cluster_labels

LEGACY_CERTIFICATE_KEYS = {"ca.pem": "ca.crt", "node.pem": "tls.crt", "node-key.pem": "tls.key"}
"""Maps the Secret keys that the legacy operator used to the standard ones."""
TLS_SECRET_TYPE = "kubernetes.io/tls"  # noqa: S105
OPAQUE_SECRET_TYPE = "Opaque"  # noqa: S105


def secret_manifest(
    key: Key,
    resource: CustomResource,
    layout: Layout,
    kind: str,
    name: str,
    annotations: Mapping[str, str],
    data: Mapping[str, str],
) -> dict[str, object]:
    """Build a Secret from base64-encoded `data`. Secrets that have to outlive the cluster get no owner."""
    owner = owner_reference(resource.kind.resource, resource.metadata)
    if name == layout.secrets.legacy_certificates:
        data = {**data, **{old: data[new] for old, new in LEGACY_CERTIFICATE_KEYS.items()}}
    if layout.keep_secrets:
        annotations = {**PRUNE_PROTECTION, **annotations}
    metadata = object_metadata(key.namespace, name, cluster_labels(key, layout), None, annotations)
    return secret_object({**metadata, "ownerReferences": [] if layout.keep_secrets else [owner]}, data, kind)


def outlives_cluster(name: str, layout: Layout) -> bool:
    """Whether the Secret is kept when the cluster's resource is deleted."""
    return layout.keep_secrets and name in msgspec.structs.astuple(layout.secrets)


def has_wrong_owner(secret: ObjectMeta, resource: CustomResource, layout: Layout) -> bool:
    """Whether the Secret's owner reference has to be added or removed."""
    if outlives_cluster(secret.name, layout):
        return secret.controller is not None and secret.controller.uid == resource.metadata.uid
    # A user's own Secret may carry the cluster's labels.
    generated = secret.name in (layout.keystore, *msgspec.structs.astuple(layout.secrets))
    return generated and secret.controller is None and PREEXISTING not in secret.annotations
