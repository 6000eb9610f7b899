"""Build StatefulSets and Secrets, and choose the owners of the governing Service."""

from __future__ import annotations

import hashlib
import zlib
from collections.abc import Iterable, Iterator, Mapping

from common.sdk import JsonDict, JsonMapping, Manifest, Resource
from common.sdk.resources import PREFIX
from common.sdk.workload import (
    Templates,
    encode_data,
    json_digest,
    merge_pod_template,
    object_metadata,
    owner_reference,
    preferred_anti_affinity,
    secret_object,
    without_fixed_ids,
)
from prom_operator.server import names
from prom_operator.server.observation import ServerSpec, Workload
from prom_operator.server.workload.web import WEB_CONFIG_FILE, WebConfig

TEMPLATES = Templates("prom_operator.server.workload")


UNPROPAGATED_PREFIXES = ("kubectl.kubernetes.io/", PREFIX)
"""Annotations with these prefixes are not copied from a resource to its StatefulSets."""
OWNER_DELAY_SECONDS = 3.0
"""Delay before a new resource becomes an owner of the Service, so that one write covers many new resources."""


def files_digest(chunks: Iterable[Mapping[str, str]], prefix: bytes = b"") -> str:
    """Return a short hash of the files that pods mount."""
    digest = hashlib.sha256(prefix)
    for chunk in chunks:
        for name, text in sorted(chunk.items()):
            digest.update(f"\0{name}\0{text}".encode())
    return digest.hexdigest()[:16]


def owned_metadata(observed: Workload, **more_labels: str) -> JsonDict:
    """Return the namespace, labels and owner of an owned object."""
    labels = {**observed.names.owned_labels(observed.name), **more_labels}
    owner = owner_reference(observed.names.resource, observed.meta)
    return {"namespace": observed.meta.namespace, "labels": labels, "owner": owner}


def render_stateful_set(observed: Workload, pod: JsonMapping, shard: int = 0, **labels: str) -> Manifest:
    """Build a StatefulSet. It inherits the resource's labels and annotations, and records digests of its templates."""
    if observed.assigned_uids:
        configured = {"securityContext": observed.spec.security_context or {}}
        pod = merge_pod_template(pod, without_fixed_ids({"spec": configured}))
    spec = observed.spec
    selector = observed.names.pod_selector(observed.name, shard)
    if observed.defaults.availability and not _places_replicas(spec):
        pod = merge_pod_template(pod, {"spec": {"affinity": {"podAntiAffinity": preferred_anti_affinity(selector)}}})
    template = observed.registry.pod_template(pod)
    owned = owned_metadata(observed)
    annotations = {k: v for k, v in observed.meta.annotations.items() if not k.startswith(UNPROPAGATED_PREFIXES)}
    digest = json_digest(template)
    annotations |= {
        names.VERSION_ANNOTATION: str(observed.version),
        names.TEMPLATE_ANNOTATION: digest,
        names.CORRECTED_ANNOTATION: digest,
        names.PVC_ANNOTATION: json_digest(observed.pvc_template or {}),
        **observed.defaults.annotations,
    }
    return TEMPLATES.render(
        "stateful_set",
        object=observed.names.stateful_set(observed.name, shard),
        namespace=owned["namespace"],
        labels={**observed.meta.labels, **owned["labels"], **labels, names.MANAGED_BY_LABEL: names.OPERATOR},
        owner=owned["owner"],
        annotations=annotations,
        replicas=spec.replicas,
        service_name=observed.governing_service,
        pod_management=observed.pod_management,
        update_strategy=spec.update_strategy or {"type": "RollingUpdate"},
        min_ready_seconds=observed.min_ready_seconds,
        selector=selector,
        template=template,
        claim=claim_template(observed),
        claim_retention=getattr(spec, "persistent_volume_claim_retention_policy", None),
    )


def _places_replicas(spec: ServerSpec) -> bool:
    """Whether the user has said where the replicas run in relation to other pods."""
    return bool(spec.topology_spread_constraints or {"podAffinity", "podAntiAffinity"} & set(spec.affinity or ()))


def claim_template(observed: Workload) -> Manifest | None:
    """Return the PVC template with the record of the defaults, which a recreated resource finds on its PVCs."""
    template = observed.pvc_template
    if template is None or not observed.defaults.annotations:
        return template
    annotations = {**template["metadata"].get("annotations", {}), **observed.defaults.annotations}
    return {**template, "metadata": {**template["metadata"], "annotations": annotations}}


def pvc_from_template(
    template: Manifest, namespace: str, name: str, labels: Mapping[str, str], annotations: Mapping[str, str]
) -> Manifest:
    """Build a PVC from a volume claim template, with further labels and annotations."""
    metadata = {
        "name": name,
        "namespace": namespace,
        "labels": {**template["metadata"].get("labels", {}), **labels},
        "annotations": {**template["metadata"].get("annotations", {}), **annotations},
    }
    return {**template, "metadata": metadata}


def secret(observed: Workload, name: str, data: Mapping[str, str | bytes]) -> Manifest:
    """Build an owned Secret with these files."""
    return secret_object(object_metadata(name=name, **owned_metadata(observed)), encode_data(data))


def asset_secrets(observed: Workload, chunks: Iterable[Mapping[str, str | bytes]]) -> Iterator[Manifest]:
    """Build the Secrets with TLS files, except empty ones."""
    for n, chunk in enumerate(chunks):
        if chunk:
            yield secret(observed, observed.names.assets_secret(observed.name, n), chunk)


def web_secret(observed: Workload, web_config: WebConfig, more: Mapping[str, str] | None = None) -> Manifest:
    """Build the web server's configuration. Adopted pods cannot use it: they mount its certificates elsewhere."""
    files = {WEB_CONFIG_FILE: web_config.text, **(more or {})}
    return secret(observed, observed.names.web_secret(observed.name), files)


def rule_config_maps(observed: Workload, chunks: Iterable[Mapping[str, str]]) -> Iterator[Manifest]:
    """Build the ConfigMaps with rule files."""
    owned = owned_metadata(observed, **{observed.names.rules_label: observed.name})
    for n, chunk in enumerate(chunks):
        name = observed.names.rules_config_map(observed.name, n)
        yield TEMPLATES.render("rules_config_map", object=name, data=chunk, **owned)


def governing_service(observed: Workload, template: str, **values: object) -> Iterator[Manifest]:
    """Build the Service that gives the pods their DNS names, unless spec.serviceName names another one."""
    if not observed.spec.service_name and _writes_service(observed):
        port = observed.spec.port_name or "web"
        owners = service_owners(observed, observed.names.resource)
        yield TEMPLATES.render(template, namespace=observed.meta.namespace, port=port, owners=owners, **values)


def _writes_service(observed: Workload) -> bool:
    """Whether this resource has a reason to write the shared Service. Otherwise the first of them maintains it.

    In a burst of reconciles, each would write back the owners that it observed, and undo the others' writes.
    """
    service = observed.service
    first = service.sharers[:1] == ((observed.name, observed.meta.uid),)
    edited = bool(observed.reported) and not observed.carried_out
    joins = not owns_service(observed) and seconds_until_owner(observed) == 0
    return not service.owners or first or edited or joins


def service_owners(observed: Workload, resource: Resource) -> list[dict[str, object]]:
    """Return the owner references of the governing Service, which all resources of a kind in a namespace share.

    Only a resource that is not yet an owner changes the list. The Service is deleted with its last owner.
    """
    service = observed.service
    unchanged = owns_service(observed) or (service.owners and seconds_until_owner(observed) > 0)
    known = service.owners if unchanged else service.sharers
    # Sorted, so that every owner generates the same list.
    return [
        {"apiVersion": resource.api_version, "kind": resource.kind, "name": name, "uid": uid}
        for name, uid in sorted(known)
    ]


def owns_service(observed: Workload) -> bool:
    """Whether the resource is an owner of the governing Service, or uses a Service of its own."""
    return bool(observed.spec.service_name) or (observed.name, observed.meta.uid) in observed.service.owners


def seconds_until_owner(observed: Workload) -> float:
    """Return the delay until the resource may become an owner. Jitter lets the first one write for all others."""
    share = zlib.crc32(observed.meta.uid.encode()) / 2**32
    return max(0.0, observed.created + OWNER_DELAY_SECONDS * (1 + share) - observed.now)


def requeue_for_ownership(observed: Workload, due: float | None) -> float | None:
    """Shorten the requeue delay `due` if the resource is not yet an owner of the Service."""
    if owns_service(observed) or not observed.service.owners:
        return due
    return min(seconds_until_owner(observed) or OWNER_DELAY_SECONDS, due or 2 * OWNER_DELAY_SECONDS)
