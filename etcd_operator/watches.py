"""Which clusters, snapshots and restores look again when something changes that belongs to none of them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from msgspec import Struct

from common.control.key import Key
from common.control.operator import World
from common.kube.resource import CRD, JOB, POD, SECRET, SERVICE, Resource
from common.resources.kind import CustomResource
from common.snapshot.observation import ON_DEMAND_LABEL
from common.snapshot.observe import pending_resource_keys
from etcd_operator.api import coreos_v1beta2_backup, v1_snapshot
from etcd_operator.api.hub import spec_of
from etcd_operator.objects.restore import RESTORE_NAME_LABEL
from etcd_operator.objects.secrets import pod_template_secrets, snapshot_secrets
from etcd_operator.observation.auth import desired_auth
from etcd_operator.observation.tls import desired_tls_config
from etcd_operator.observe.cluster import POD_MONITOR_CRD
from etcd_operator.observe.resources import CLUSTER_KINDS, cluster_keys
from etcd_operator.observe.restore import RESTORE_KINDS
from etcd_operator.observe.tls import CERTIFICATE_CRD


def affected(resource: Resource, old: Any, new: Any, world: World) -> Iterable[Key]:
    """Their keys."""
    name = (new or old).metadata.name
    if resource == CRD:
        return (
            cluster_keys(world) if name in (POD_MONITOR_CRD, CERTIFICATE_CRD) and (old is None or new is None) else ()
        )
    if resource == SECRET:
        namespace, changed = (new or old).metadata.namespace, old is not None and new is not None
        resource_name = pending_resource_keys(world, (v1_snapshot.KIND, *RESTORE_KINDS), namespace)
        return (
            *resource_name,
            *_rejected_backups(world, namespace),
            *_SECRET_INDEX.clusters_referencing(world, namespace, name, changed=changed),
        )
    if resource == SERVICE and new is None:
        namespace = old.metadata.namespace
        return [k for k in cluster_keys(world) if k.namespace == namespace and name in (k.name, f"{k.name}-client")]
    if resource in (JOB, POD) and (resource_name := (new or old).metadata.labels.get(ON_DEMAND_LABEL)):
        return [Key(v1_snapshot.KIND.key, (new or old).metadata.namespace, resource_name)]
    if resource in (JOB, POD) and (resource_name := (new or old).metadata.labels.get(RESTORE_NAME_LABEL)):
        return [Key(kind.key, (new or old).metadata.namespace, resource_name) for kind in RESTORE_KINDS]
    return ()


def _rejected_backups(world: World, namespace: str) -> Iterator[Key]:
    """EtcdBackups that may wait for a Secret: nobody looks at what was refused until something changes."""
    for resource in world.custom[coreos_v1beta2_backup.KIND.key].of(namespace):
        if coreos_v1beta2_backup.rejection_condition(resource.status) is not None:
            yield Key(coreos_v1beta2_backup.KIND.key, namespace, resource.metadata.name)


class SecretReferences(Struct, frozen=True):
    """Names of Secrets in the wish of one cluster."""

    read: frozenset[str] = frozenset()
    """Of whose values something follows."""
    all_names: frozenset[str] = frozenset()
    """Without which its pods do not start; those too."""


class SecretIndex:
    """Which Secrets clusters name, worked out once for each state of each: every event of every Secret asks."""

    def __init__(self) -> None:
        self._known: dict[Key, tuple[CustomResource, SecretReferences]] = {}

    def clusters_referencing(self, world: World, namespace: str, secret: str, *, changed: bool) -> Iterator[Key]:
        """Clusters that look again when this Secret comes or goes, or when it has `changed`."""
        if len(self._known) > 2 * sum(len(world.custom[kind.key]) for kind in CLUSTER_KINDS):
            self._known.clear()
        for key in cluster_keys(world):
            if key.namespace == namespace:
                references = self._of(world, key)
                if secret in (references.read if changed else references.all_names):
                    yield key

    def _of(self, world: World, key: Key) -> SecretReferences:
        resource = world.resource(key)
        if resource is None:
            return _NO_REFERENCES
        known = self._known.get(key)
        if known is None or known[0] is not resource:
            known = self._known[key] = (resource, secret_references(key, resource))
        return known[1]


_NO_REFERENCES = SecretReferences()


def secret_references(key: Key, resource: CustomResource) -> SecretReferences:
    """What one cluster names."""
    spec = spec_of(resource)
    if spec is None:
        return _NO_REFERENCES
    passwords = desired_auth(key.name, spec.auth).users.values() if spec.auth is not None else ()
    read = {
        *desired_tls_config(key.name, spec.tls).secrets,
        *(u.password.name for u in passwords if u.password is not None),
    }
    return SecretReferences(
        frozenset(read), frozenset({*read, *pod_template_secrets(spec.pod_template), *snapshot_secrets(spec)})
    )


_SECRET_INDEX = SecretIndex()
