"""Asks cert-manager to issue a cluster's Certificates again before they are due."""

from __future__ import annotations

from typing import Any

from msgspec import Struct

from common.sdk import Client, CustomResource, ObjectMeta, timestamp
from common.sdk.kube import CERTIFICATE
from common.sdk.resources import epoch, etcd_keys
from etcd_operator.cluster.calls import RenewCertificates

MIN_RENEWAL_INTERVAL_SECONDS = 300.0
"""Limits the requests to an issuer that keeps failing, or that signs each certificate with another CA."""
_ISSUING = "Issuing"


class _Status(Struct, frozen=True):
    conditions: list[dict[str, Any]] = []


class _Certificate(Struct, frozen=True):
    metadata: ObjectMeta
    status: _Status = _Status()


async def renew_certificates(call: RenewCertificates, cluster: CustomResource, now: float, client: Client) -> None:
    """Set the condition Issuing, as `cmctl renew` does. A Secret keeps its certificate until it gets the next."""
    for name in call.names:
        certificate = await client.get_as(CERTIFICATE, cluster.metadata.namespace, name, _Certificate)
        if certificate is not None and _may_renew(certificate, cluster, now):
            await _renew(certificate, now, client)


def _may_renew(certificate: _Certificate, cluster: CustomResource, now: float) -> bool:
    meta = certificate.metadata
    is_owned = any(owner.uid == cluster.metadata.uid for owner in meta.owner_references)
    is_issuing = any((c["type"], c["status"]) == (_ISSUING, "True") for c in certificate.status.conditions)
    last_request = epoch(meta.annotations.get(etcd_keys.RENEWAL_REQUESTED))
    return is_owned and not is_issuing and now - last_request >= MIN_RENEWAL_INTERVAL_SECONDS


async def _renew(certificate: _Certificate, now: float, client: Client) -> None:
    meta = certificate.metadata
    issuing = {
        "type": _ISSUING,
        "status": "True",
        "reason": "CAChanged",
        "message": "The issuer has changed its CA since this certificate was issued",
        "lastTransitionTime": timestamp(now),
        "observedGeneration": meta.generation,
    }
    others = [condition for condition in certificate.status.conditions if condition["type"] != _ISSUING]
    request = {"metadata": {"resourceVersion": meta.resource_version}, "status": {"conditions": [*others, issuing]}}
    await client.merge_patch(CERTIFICATE, meta.namespace, meta.name, request, "status")
    record = {"metadata": {"uid": meta.uid, "annotations": {etcd_keys.RENEWAL_REQUESTED: timestamp(now)}}}
    await client.merge_patch(CERTIFICATE, meta.namespace, meta.name, record)
