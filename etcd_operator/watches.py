"""Maps a changed object to the resources that depend on it without owning it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from msgspec import Struct

from common.sdk import JOB, POD, SECRET, SERVICE, STATEFUL_SET, CustomResource, Key, Resource, World
from common.sdk.backups import ON_DEMAND_LABEL, pending_resource_keys
from common.sdk.control import ReferenceIndex
from common.sdk.kube import CRD
from etcd_operator.api import coreos_v1beta2_backup, v1_snapshot
from etcd_operator.api.hub import spec_of
from etcd_operator.backup.observe_requests import legacy_backups
from etcd_operator.cluster.observe import POD_MONITOR_CRD
from etcd_operator.cluster.observe_resources import CLUSTER_KINDS, cluster_keys
from etcd_operator.restore.objects import RESTORE_NAME_LABEL
from etcd_operator.restore.observe import RESTORE_KINDS
from etcd_operator.tls.observe import CERTIFICATE_CRD
from etcd_operator.workload.secrets import pod_template_secrets, read_secrets


def affected(resource: Resource, old: Any, new: Any, world: World) -> Iterable[Key]:
    """Return the keys of the resources to reconcile after this change."""
    meta = (new or old).metadata
    namespace = meta.namespace
    name = meta.name
    changed = old is not None and new is not None
    if resource == CRD:
        return cluster_keys(world) if name in (POD_MONITOR_CRD, CERTIFICATE_CRD) and not changed else ()
    if resource == SECRET:
        pending = pending_resource_keys(world, (v1_snapshot.KIND, *RESTORE_KINDS), namespace)
        clusters = _clusters_referencing(world, namespace, name, changed=changed)
        return (*pending, *_rejected_backups(world, namespace), *clusters)
    if resource == STATEFUL_SET:  # a periodic backup is suspended while the members are stopped
        return [key for key, _ in legacy_backups(world, namespace, name)]
    if resource == SERVICE and new is None:
        keys = (
            Key(kind.key, namespace, owner) for kind in CLUSTER_KINDS for owner in {name, name.removesuffix("-client")}
        )
        return sorted(key for key in keys if world.custom[key.kind].get(namespace, key.name) is not None)
    if resource in (JOB, POD) and (snapshot := meta.labels.get(ON_DEMAND_LABEL)):
        return [Key(v1_snapshot.KIND.key, namespace, snapshot)]
    if resource in (JOB, POD) and (restore := meta.labels.get(RESTORE_NAME_LABEL)):
        return [Key(kind.key, namespace, restore) for kind in RESTORE_KINDS]
    return ()


def _rejected_backups(world: World, namespace: str) -> Iterator[Key]:
    """Yield the rejected EtcdBackups. They may be waiting for a Secret, and nothing else requeues them."""
    for resource in world.custom[coreos_v1beta2_backup.KIND.key].of(namespace):
        if coreos_v1beta2_backup.rejection_condition(resource.status) is not None:
            yield Key(coreos_v1beta2_backup.KIND.key, namespace, resource.metadata.name)


class SecretReferences(Struct, frozen=True):
    """The names of the Secrets that one cluster's spec references."""

    read: frozenset[str] = frozenset()
    """Secrets whose contents the operator reads."""
    all_names: frozenset[str] = frozenset()
    """Those Secrets, and the ones that only have to exist."""


def _clusters_referencing(world: World, namespace: str, secret: str, *, changed: bool) -> Iterator[Key]:
    """Return the clusters to reconcile when this Secret is created or deleted, or when it has `changed`."""
    for key in _REFERENCES.referrers(world, namespace, secret):
        if (resource := world.resource(key)) is not None:
            references = secret_references(key, resource)
            if secret in (references.read if changed else references.all_names):
                yield key


def secret_references(key: Key, resource: CustomResource) -> SecretReferences:
    """Return the Secrets that a cluster references."""
    spec = spec_of(resource)
    if spec is None:
        return SecretReferences()
    read = read_secrets(key.name, spec)
    all_names = {*read, *pod_template_secrets(spec.pod_template)}
    return SecretReferences(frozenset(read), frozenset(all_names))


_REFERENCES = ReferenceIndex(CLUSTER_KINDS, lambda key, resource: secret_references(key, resource).all_names)
