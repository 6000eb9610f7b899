"""Build StatefulSets and Secrets, and choose the owners of the governing Service."""

from __future__ import annotations

import base64
import hashlib
import zlib
from collections.abc import Mapping
from typing import Any

import msgspec

from common.kube.resource import Resource
from common.workload.manifests import owner_reference
from common.workload.templates import Templates
from prom_operator.server.names import (
    MANAGED_BY_LABEL,
    OPERATOR,
    PVC_ANNOTATION,
    TEMPLATE_ANNOTATION,
    VERSION_ANNOTATION,
)
from prom_operator.server.observation.workload import Workload

TEMPLATES = Templates("prom_operator.server.objects")


DIGEST_LENGTH = 16  # hexadecimal digits
OwnedMetadata = Mapping[str, Any]
"""Namespace, labels and owner."""
UNPROPAGATED_PREFIXES = ("kubectl.kubernetes.io/", "triad.dev/")
"""What annotations of a resource begin with that are about itself."""
Manifest = dict[str, Any]
OWNER_DELAY_SECONDS = 3.0
"""Seconds after which a new resource is made an owner of the Service: many that come together are written at once."""


def template_digest(template: Mapping[str, Any]) -> str:
    """Equal for equal templates."""
    return hashlib.sha256(msgspec.json.encode(template, order="sorted")).hexdigest()[:DIGEST_LENGTH]


def owned_metadata(observed: Workload, resource: Resource, labels: Mapping[str, str]) -> OwnedMetadata:
    """What every owned object has."""
    return {"namespace": observed.meta.namespace, "labels": labels, "owner": owner_reference(resource, observed.meta)}


def render_stateful_set(
    observed: Workload,
    name: str,
    version: object,
    owned: OwnedMetadata,
    selector: Mapping[str, str],
    pod_template: dict[str, Any],
    *,
    labels: Mapping[str, str] | None = None,
) -> Manifest:
    """Build a StatefulSet. It inherits the resource's labels and annotations, and records digests of its templates."""
    spec, template = observed.spec, observed.registry.pod_template(pod_template)
    annotations = {k: v for k, v in observed.meta.annotations.items() if not k.startswith(UNPROPAGATED_PREFIXES)}
    annotations |= {
        VERSION_ANNOTATION: str(version),
        TEMPLATE_ANNOTATION: template_digest(template),
        PVC_ANNOTATION: template_digest(observed.pvc_template or {}),
    }
    return TEMPLATES.render(
        "stateful_set",
        object=name,
        namespace=owned["namespace"],
        labels={**observed.meta.labels, **owned["labels"], **(labels or {}), MANAGED_BY_LABEL: OPERATOR},
        owner=owned["owner"],
        annotations=annotations,
        replicas=spec.replicas,
        service_name=observed.governing_service,
        pod_management=observed.pod_management,
        update_strategy=getattr(spec, "update_strategy", None) or {"type": "RollingUpdate"},
        min_ready_seconds=spec.min_ready_seconds or 0,
        selector=selector,
        template=template,
        claim=observed.pvc_template,
        claim_retention=getattr(spec, "persistent_volume_claim_retention_policy", None),
    )


def secret(name: str, data: Mapping[str, str | bytes], common: OwnedMetadata) -> dict[str, Any]:
    """A Secret with these files."""
    full = {key: value.encode() if isinstance(value, str) else value for key, value in data.items()}
    encoded = {key: base64.b64encode(value).decode() for key, value in full.items()}
    return TEMPLATES.render("config_secret", object=name, data=encoded, **common)


def service_owners(observed: Workload, resource: Resource) -> list[dict[str, Any]]:
    """Return the owner references of the governing Service, which all resources of a kind in a namespace share.

    Only a resource that is not yet an owner changes the list. The Service is deleted with its last owner.
    """
    service = observed.service
    known = (
        service.owners
        if owns_service(observed) or (service.owners and seconds_until_owner(observed) > 0)
        else service.sharers
    )
    # In one order, whatever order the live Service has: else each would find it different.
    return [
        {"apiVersion": resource.api_version, "kind": resource.kind, "name": name, "uid": uid}
        for name, uid in sorted(known)
    ]


def owns_service(observed: Workload) -> bool:
    """Whether the Service belongs to this resource too."""
    return bool(observed.spec.service_name) or (observed.name, observed.meta.uid) in observed.service.owners


def seconds_until_owner(observed: Workload) -> float:
    """Seconds until it may be made an owner: not all at one moment, so that the first one writes for the rest."""
    share = zlib.crc32(observed.meta.uid.encode()) / 2**32
    return max(0.0, observed.created + OWNER_DELAY_SECONDS * (1 + share) - observed.now)


def requeue_for_ownership(observed: Workload, due: float | None) -> float | None:
    """Seconds until the next look, where the resource has still to be made an owner."""
    if owns_service(observed) or not observed.service.owners:
        return due
    return min(seconds_until_owner(observed) or OWNER_DELAY_SECONDS, due or 2 * OWNER_DELAY_SECONDS)
