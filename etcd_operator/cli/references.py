"""The objects that only the specs of etcd name."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import JsonDict, Resource
from common.sdk.cli import value
from common.sdk.forecast import ObjectReference, named_at
from etcd_operator.cli import APPLICATION

_CERT_MANAGER = "cert-manager.io"


def references(manifest: JsonDict) -> Iterator[ObjectReference]:
    """Yield the issuer of a cluster's certificates, and the cluster of a legacy restore."""
    if name := value(manifest, str, "spec", "etcdCluster", "name"):
        clusters = tuple(kind.resource for kind in APPLICATION.clusters)
        yield ObjectReference(("spec", "etcdCluster", "name"), clusters, name, if_missing="waits")
    issuer = value(manifest, dict, "spec", "tls", "issuerRef")
    yield from named_at(manifest, _issuer_resource(issuer), "spec", "tls", "issuerRef", "name", if_missing="note")


def _issuer_resource(issuer: JsonDict) -> Resource:
    """The version, plural and scope of an external issuer are not known."""
    group = value(issuer, str, "group") or _CERT_MANAGER
    kind = value(issuer, str, "kind") or "Issuer"
    if group != _CERT_MANAGER:
        return Resource(group, "", kind, "", namespaced=False)
    return Resource(group, "v1", kind, f"{kind.lower()}s", namespaced=kind != "ClusterIssuer")
