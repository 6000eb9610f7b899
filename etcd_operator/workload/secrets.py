"""The Secrets that a cluster references, and those that the operator generates."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from common.sdk import CustomResource, JsonMapping, Key
from common.sdk.workload import as_mapping, as_mappings, object_metadata, owner_reference, secret_object
from etcd_operator.api.hub import hub_of
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.auth.observation import desired_auth, password_history_name, root_secret_name
from etcd_operator.tls.observation import ca_secret_name, desired_tls_config
from etcd_operator.workload.names import Manifest, object_labels


def pod_template_secrets(pod_template: JsonMapping) -> list[str]:
    """Return the names of the Secrets that a pod needs to start. Pull secrets do not count: the image may be cached."""
    return list(dict.fromkeys(_secret_names(as_mapping(pod_template.get("spec")))))


def snapshot_secrets(spec: EtcdClusterSpec) -> list[str]:
    """Return the names of the Secrets that snapshot destinations reference."""
    return list(dict.fromkeys(name for s in spec.snapshots for name in s.destination.secret_names))


def read_secrets(cluster: str, spec: EtcdClusterSpec) -> set[str]:
    """Return the names of the Secrets whose content the operator reads."""
    passwords = desired_auth(cluster, spec.auth).users.values() if spec.auth is not None else ()
    return {
        *desired_tls_config(cluster, spec.tls).secrets,
        *filter(None, [spec.tls.issuer_secret]),
        *(u.password.name for u in passwords if u.password is not None),
        *snapshot_secrets(spec),
    }


def _secret_names(spec: JsonMapping) -> Iterator[str]:
    for container in (*as_mappings(spec.get("initContainers")), *as_mappings(spec.get("containers"))):
        for variable in as_mappings(container.get("env")):
            yield from _required_name(as_mapping(as_mapping(variable.get("valueFrom")).get("secretKeyRef")), "name")
        for source in as_mappings(container.get("envFrom")):
            yield from _required_name(as_mapping(source.get("secretRef")), "name")
    for volume in as_mappings(spec.get("volumes")):
        yield from _required_name(as_mapping(volume.get("secret")), "secretName")


def _required_name(reference: JsonMapping, field: str) -> Iterator[str]:
    name = reference.get(field)
    if isinstance(name, str) and name and not reference.get("optional"):
        yield name


def credential_secrets(cluster: str) -> tuple[str, ...]:
    """Return the names of the generated Secrets that access depends on: the CA and the root passwords."""
    return ca_secret_name(cluster), root_secret_name(cluster), password_history_name(cluster)


def generated_secret(
    key: Key,
    resource: CustomResource,
    type_: str,
    name: str,
    annotations: Mapping[str, str] | None,
    data: Mapping[str, str],
) -> Manifest:
    """Return a Secret. Only `act` calls this, so that no plan contains a private key or a password.

    Credentials have no owner if the volumes outlive the resource.
    """
    storage = hub_of(resource).spec.storage
    retained = not storage.ephemeral and storage.when_deleted == "Retain" and name in credential_secrets(key.name)
    owner = None if retained else owner_reference(resource.kind.resource, resource.metadata)
    return secret_object(object_metadata(key.namespace, name, object_labels(key), owner, annotations), data, type_)
