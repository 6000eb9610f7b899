"""Map a watch event to the keys of the resources that must be reconciled."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from common.sdk import JOB, POD, SERVICE, STATEFUL_SET, Key, Object, ObjectMeta, RawObject, Resource, World
from common.sdk.control import owner_key
from common.sdk.kube import CRON_JOB, DISRUPTION_BUDGET, NAMESPACE
from common.sdk.rehearsal import is_copy
from common.sdk.workload import APPLICATION_LABEL, INSTANCE_LABEL
from prom_operator.api import alertmanager, v1, v1_snapshot
from prom_operator.api.alertmanager import AlertmanagerSpec
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.api.safe_defaults import recorded_defaults
from prom_operator.server.budgets.observation import BUDGET_ANNOTATION
from prom_operator.server.names import ALL_SERVERS, COPY, RESTORED_COPY
from prom_operator.server.observation import ServerSpec
from prom_operator.server.observe_views import REFERENCE_KINDS, SelectableView
from prom_operator.server.selection.observe_references import ReferenceCache
from prom_operator.server.selection.selectors import (
    is_selectable,
    matches_namespace,
    selectors_for,
    selects,
    selects_namespaces,
)
from prom_operator.server.volumes.observe_jobs import server_of_job_pod

_KIND_BY_APPLICATION = {names.application: names.kind.key for names in (*ALL_SERVERS.values(), COPY, RESTORED_COPY)}


def affected_keys(resource: Resource, old: Any, new: Any, world: World, cache: ReferenceCache) -> Iterable[Key]:
    """Return the affected servers. Irrelevant changes affect none (prometheus-operator #7873)."""
    meta: ObjectMeta = (new or old).metadata
    if is_selectable(resource):
        based = _keys_with_base_config(meta, world) if resource == V1ALPHA1.resource else ()
        return list(dict.fromkeys((*_keys_selecting(resource, old, new, world), *based)))
    if resource == NAMESPACE and (old is None or new is None or old.metadata.labels != new.metadata.labels):
        return [key for key, spec in _specs(world, *ALL_SERVERS) if selects_namespaces(spec)]
    if resource in (JOB, POD) or (resource == CRON_JOB and old is None):  # a new schedule is searched for backups
        server = server_of_job_pod(meta)
        return [server] if server else list(_server_of_snapshot(owner_key(new or old), world))
    if resource == STATEFUL_SET:
        return list(_schedules_of_server(workload_owner(new or old), world))
    if resource == SERVICE:  # all resources that share a deleted governing Service, or one if it only changed
        kinds = (kind for kind, names in ALL_SERVERS.items() if names.governing_service == meta.name)
        sharers = sorted(key for key, _ in _specs(world, *kinds) if _shares_service(key, meta, world))
        return sharers if new is None else sharers[:1]
    if resource == DISRUPTION_BUDGET:
        return _keys_with_budget(old, new, world)
    if (source := REFERENCE_KINDS.get(resource)) is not None:
        return cache.referrers(source, meta.namespace, meta.name)
    return ()


def _shares_service(key: Key, service: ObjectMeta, world: World) -> bool:
    server = world.resource(key) if key.namespace == service.namespace else None
    return server is not None and not is_copy(server.metadata)


def _server_of_snapshot(owner: Key | None, world: World) -> Iterator[Key]:
    snapshot = world.resource(owner) if owner is not None and owner.kind == v1_snapshot.KIND.key else None
    if snapshot is not None and snapshot.spec is not None:
        yield Key(v1.KIND.key, snapshot.metadata.namespace, snapshot.spec.prometheus_name)


def _schedules_of_server(server: Key | None, world: World) -> Iterator[Key]:
    """They are suspended while the pods stop or start. A running snapshot may have lost its replica."""
    if server is not None and server.kind == v1.KIND.key:
        for snapshot in world.runs(v1_snapshot.KIND, server.namespace, server.name):
            if snapshot.spec.schedule is not None or snapshot.status.get("phase") == "Running":
                yield Key(v1_snapshot.KIND.key, server.namespace, snapshot.metadata.name)


def _specs(world: World, *kinds: str) -> Iterator[tuple[Key, ServerSpec]]:
    """Yield the specs in effect. While an edit is rejected, that is the last accepted one."""
    for kind in kinds:
        for item in world.custom[kind].all():
            key = Key(kind, item.metadata.namespace, item.metadata.name)
            if (spec := (world.resource(key) or item).spec) is not None:
                yield key, spec


def _keys_selecting(
    resource: Resource, old: SelectableView[object] | None, new: SelectableView[object] | None, world: World
) -> Iterator[Key]:
    """Yield the resources that may select the old or the new state of an object."""
    if old is not None and new is not None and new.has_same_inputs(old):
        return
    states = [state for state in (old, new) if state is not None]
    namespace = states[0].metadata.namespace
    namespace_object: Object | None = world.store(NAMESPACE).get("", namespace)
    namespace_labels = namespace_object.metadata.labels if namespace_object is not None else None
    for key, spec in _specs(world, *ALL_SERVERS):
        selector, namespaces = selectors_for(resource, spec)
        if namespaces is None:
            inside = key.namespace == namespace
        else:
            inside = matches_namespace(namespaces, namespace, namespace_labels) is not False
        if inside and any(selects(selector, state.metadata.labels) for state in states):
            yield key


def _keys_with_base_config(meta: ObjectMeta, world: World) -> Iterator[Key]:
    """Yield the Alertmanagers whose spec.alertmanagerConfiguration names this AlertmanagerConfig."""
    for key, spec in _specs(world, alertmanager.KIND.key):
        base = spec.alertmanager_configuration if isinstance(spec, AlertmanagerSpec) else None
        if base is not None and (key.namespace, base.name) == (meta.namespace, meta.name):
            yield key


def _keys_with_budget(old: RawObject | None, new: RawObject | None, world: World) -> Iterator[Key]:
    """Yield the owner of a PodDisruptionBudget, and the servers next to it that may get one. Its status is ignored."""
    states = [state for state in (old, new) if state is not None]
    if old and new and (old.spec, old.metadata.labels) == (new.spec, new.metadata.labels):
        return
    yield from (key for key in map(owner_key, states) if key is not None and key.kind in world.custom)
    namespace = states[0].metadata.namespace
    for kind in ALL_SERVERS:
        for item in world.custom[kind].unsorted(namespace):
            annotations = item.metadata.annotations
            if BUDGET_ANNOTATION in annotations or recorded_defaults(annotations).availability:
                yield Key(kind, namespace, item.metadata.name)


def workload_owner(observed: Object) -> Key | None:
    """Return the resource that a pod, PVC or StatefulSet belongs to, whichever operator created it."""
    labels = observed.metadata.labels
    kind = _KIND_BY_APPLICATION.get(labels.get(APPLICATION_LABEL, ""))
    name = labels.get(INSTANCE_LABEL)
    return owner_key(observed) or (Key(kind, observed.metadata.namespace, name) if kind and name else None)
