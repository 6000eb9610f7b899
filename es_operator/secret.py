"""The Secrets that the operator makes. Only effects ask for one: no plan holds a key or a password."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from common.control.claim_protection import PRUNE_PROTECTION
from common.control.operator import Key
from common.resources.kind import CustomResource
from common.workload.owner import owner_reference
from common.workload.templates import Templates
from es_operator.layout import Layout, labels_of

_TEMPLATES = Templates("es_operator")
NAMES_OF_2017 = {"ca.pem": "ca.crt", "node.pem": "tls.crt", "node-key.pem": "tls.key"}
"""Under which keys its users mounted the certificates that the operator of that year made."""
TLS, OPAQUE = "kubernetes.io/tls", "Opaque"


def secret(
    key: Key, resource: CustomResource, layout: Layout, kind: str, name: str, annotations: Mapping[str, str],
    data: Mapping[str, str],
) -> dict[str, Any]:  # fmt: skip
    """A whole Secret; `data` is in base64. Where Secrets shall outlive the cluster, nobody owns them."""
    owner = owner_reference(resource.kind.resource, resource.metadata)
    if name == layout.secrets.known:
        data = {**data, **{old: data[new] for old, new in NAMES_OF_2017.items()}}
    if layout.keep_secrets:
        annotations = {**PRUNE_PROTECTION, **annotations}
    return _TEMPLATES.render(
        "secret", type=kind, name=name, namespace=key.namespace, labels=labels_of(key, layout), annotations=annotations,
        owners=[] if layout.keep_secrets else [owner], data=data,
    )  # fmt: skip
