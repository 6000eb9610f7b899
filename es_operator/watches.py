"""Maps a watch event to the keys of the resources that have to be reconciled."""

from __future__ import annotations

from collections.abc import Iterable

from common.sdk import JOB, POD, SECRET, CustomResource, Key, Object, Resource, World
from common.sdk.backups import ON_DEMAND_LABEL, pending_resource_keys
from common.sdk.control import ReferenceIndex
from common.sdk.helm import RECORD_PREFIX
from common.sdk.kube import NODE, STORAGE_CLASS
from common.sdk.workload import MANAGED_BY_LABEL
from es_operator.api import v1_restore, v1_snapshot
from es_operator.api.secret_references import referenced_secrets
from es_operator.cluster.environment import CSI_DRIVER
from es_operator.cluster.observe_cache import CLUSTER_KINDS, cluster_keys
from es_operator.node_attributes.observation import exposed_labels
from es_operator.restore.objects import RESTORE_LABEL
from es_operator.takeover.observe_helm import clusters_from_charts
from es_operator.workload.names import OPERATOR


def affected_keys(resource: Resource, old: Object | None, new: Object | None, world: World) -> Iterable[Key]:
    """Return the keys that a change to this object affects, besides the key of its owner."""
    if (changed := new or old) is None:
        return ()
    meta = changed.metadata
    if resource == SECRET and meta.name.startswith(RECORD_PREFIX):
        return clusters_from_charts(world, meta.namespace)
    if resource == SECRET:
        on_demand = pending_resource_keys(world, (v1_snapshot.KIND, v1_restore.KIND), meta.namespace)
        if meta.labels.get(MANAGED_BY_LABEL) == OPERATOR:  # only its owner uses it, and the owner is queued anyway
            return on_demand
        return (*on_demand, *_REFERENCES.referrers(world, meta.namespace, meta.name))
    if resource in (JOB, POD) and (name := meta.labels.get(ON_DEMAND_LABEL)):
        return [Key(v1_snapshot.KIND.key, meta.namespace, name)]
    if resource in (JOB, POD) and (name := meta.labels.get(RESTORE_LABEL)):
        return [Key(v1_restore.KIND.key, meta.namespace, name)]
    if resource == NODE:
        before, after = (exposed_labels(node) if node is not None else {} for node in (old, new))
        return cluster_keys(world) if before != after else ()
    if resource in (CSI_DRIVER, STORAGE_CLASS) and (old is None or new is None):
        return cluster_keys(world)
    return ()


def _secret_references(key: Key, resource: CustomResource) -> tuple[str, ...]:
    legacy_certificates = f"es-certs-{key.name}"  # users of the legacy API provide their certificates under this name
    return (*referenced_secrets(resource.hub), legacy_certificates)


_REFERENCES = ReferenceIndex(CLUSTER_KINDS, _secret_references)
