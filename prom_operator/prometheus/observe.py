"""Observe a Prometheus from the caches: what it selects, what it references, and what runs."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import partial

from msgspec.structs import replace

from common.sdk import POD, PVC, SECRET, CopyPod, CustomResource, JobSettings, Key, Object, ObjectMeta, Resource, World
from common.sdk.backups import CREATED_BY_RESTORE, FINAL_PHASES, ServerHistory, initial_restore_name, key_prefix
from common.sdk.control import is_tool_managed, spec_before_edit, stored_spec
from common.sdk.recovery import (
    EARLIER_BACKUPS_IGNORED,
    BackupSearch,
    Location,
    copy_location,
    is_refresh_restore,
    observe_refresh_restore,
    observe_search,
)
from common.sdk.rehearsal import is_rehearsal_copy, original_of
from common.sdk.resources import epoch, prom_keys
from common.sdk.volumes import observe_pvc
from common.sdk.workload import standard_labels
from prom_operator.api import v1, v1_restore, v1_snapshot
from prom_operator.api.agent import PrometheusAgentSpec, as_server
from prom_operator.api.v1 import CommonSpec, PrometheusSpec
from prom_operator.backup.class_schedules import ClassSchedules
from prom_operator.backup.observe_class_schedules import class_schedules
from prom_operator.config.prometheus.fragment import Monitor
from prom_operator.config.prometheus.unsupported import unsupported_fields
from prom_operator.config.references import Reference, references_in
from prom_operator.prometheus.observation import CopySource, InitialRestore, Observation
from prom_operator.prometheus.observe_zones import is_outside, pods_have_zones
from prom_operator.prometheus.replica import Replica, volume_blocker
from prom_operator.prometheus.sidecar import secret_references
from prom_operator.prometheus.topology import ZONE_LABEL, node_selector, zones
from prom_operator.restore.restored_volumes import STATE_ANNOTATION, UNFINISHED
from prom_operator.server.defaults.settings import prometheus_defaults
from prom_operator.server.names import BY_KIND, COPY, OPERATOR, RESTORED_COPY, SNAPSHOT_APPLICATION, PrometheusNames
from prom_operator.server.observe import observe_workload, secret_data
from prom_operator.server.observe_views import MONITOR_VIEWS, PrometheusRuleView, find_referenced
from prom_operator.server.selection.observe import Selection, reported_bindings
from prom_operator.server.selection.observe_references import ReferenceCache
from prom_operator.server.selection.selectors import is_config_unmanaged
from prom_operator.settings import settings_of


async def observe(key: Key, resource: CustomResource, world: World, cache: ReferenceCache) -> Observation:
    """Observe one Prometheus or PrometheusAgent."""
    names = _names(key, resource.metadata)
    desired = resource.hub.spec
    spec: PrometheusSpec = as_server(desired) if isinstance(desired, PrometheusAgentSpec) else desired
    spec = prometheus_defaults(spec, settings_of(world))
    selection = Selection(key, spec, world)
    monitors = selection.decoded(selection.matching(*MONITOR_VIEWS))
    rule_sets = selection.decoded(selection.matching(PrometheusRuleView))
    before = spec_before_edit(resource)
    scheduled = _observe_class_schedules(key, resource, world)
    observed = Observation(
        key=key,
        meta=resource.metadata,
        names=names,
        spec=spec,
        mode=(desired.mode or "") if isinstance(desired, PrometheusAgentSpec) else "",
        monitors=monitors,
        rule_sets=rule_sets,
        unreadable=tuple(selection.unreadable),
        bindings=reported_bindings(key, world, cache),
        configured=find_referenced("Secret", key.namespace, names.config_secret(key.name), world) is not None,
        generated=secret_data(key.namespace, names.config_secret(key.name), world),
        sidecars=_namespace_has_sidecar(key, world),
        pods_have_zones=await pods_have_zones(spec, world),
        class_schedules=scheduled,
        locations_record=_observe_locations_record(key, resource, world),
        backup_search=_observe_backup_search(key, resource, scheduled, world),
        tool_managed=is_tool_managed(resource),
        initial_restore=_observe_initial_restore(key, resource, world),
        refresh_restore=observe_refresh_restore(v1_restore.KIND, resource.metadata, world),
        copy_source=_observe_copy_source(key, resource.metadata, world) if names is COPY else None,
        is_accepted=before is None and bool(stored_spec(resource)),
        previous_features=() if before is None else before.enable_features,
    )
    if observed.version is not None and (omitted := unsupported_fields(spec, observed.version)):
        observed = replace(observed, ignored_fields=omitted)
    observed = await observe_workload(observed, resource, world, cache, _references(key, spec, monitors))
    if zones(spec) and before is not None and zones(before) != zones(spec):
        return replace(observed, misplaced_pvcs=await _misplaced_pvcs(observed, world))
    return observed


async def _misplaced_pvcs(observed: Observation, world: World) -> dict[str, str]:
    found = {}
    for shard, stateful_set in enumerate(observed.stateful_sets):
        zone = node_selector(observed.spec, shard)[ZONE_LABEL]
        for pvc in world.owned(observed.key, PVC):
            is_own = pvc.metadata.name.rpartition("-")[0] == observed.pvc_name(stateful_set)
            if is_own and await is_outside(pvc, {ZONE_LABEL: zone}, world):
                found[pvc.metadata.name] = zone
    return found


def _names(key: Key, meta: ObjectMeta) -> PrometheusNames:
    if key.kind == v1.KIND.key and is_rehearsal_copy(meta):
        return COPY
    return RESTORED_COPY if key.kind == v1.KIND.key and original_of(meta) else BY_KIND[key.kind]


def _references(key: Key, spec: PrometheusSpec, monitors: Iterable[Monitor]) -> frozenset[Reference]:
    own = (
        spec.scrape_classes,
        spec.api_server_config,
        spec.alerting,
        spec.remote_write,
        spec.remote_read,
        spec.additional_scrape_configs,
        spec.additional_alert_relabel_configs,
        spec.additional_alert_manager_configs,
        spec.tracing_config,
        spec.web,
    )
    references = frozenset((*references_in(own, key.namespace), *secret_references(spec, key.namespace)))
    return references.union(*(monitor.references for monitor in monitors))


def _namespace_has_sidecar(key: Key, world: World) -> bool:
    """A resource without a status has no earlier spec that could be in effect."""
    siblings = world.custom[key.kind].unsorted(key.namespace)
    names = [item.metadata.name for item in siblings if item.status or getattr(item.spec, "thanos", None)]
    return any(_has_sidecar(found) for name in names if (found := world.resource(key._replace(name=name))))


def _has_sidecar(item: CustomResource) -> bool:
    return getattr(item.spec, "thanos", None) is not None and item.metadata.deletion_timestamp is None


def stateful_objects(key: Key, world: World) -> Iterator[tuple[Resource, Object]]:
    """Yield the PVCs of a resource, and its configuration Secret if the user manages it."""
    for pvc in world.owned(key, PVC):
        yield PVC, pvc
    resource = world.resource(key)
    if settings_of(world).always_generate_config:
        return
    if resource is not None and isinstance(resource.spec, CommonSpec) and is_config_unmanaged(resource.spec):
        secret = world.store(SECRET).get(key.namespace, BY_KIND[key.kind].config_secret(key.name))
        if secret is not None:
            yield SECRET, secret


def _observe_class_schedules(key: Key, resource: CustomResource, world: World) -> ClassSchedules:
    if key.kind != v1.KIND.key:
        return ClassSchedules()
    return class_schedules(resource, world)


def _observe_locations_record(key: Key, resource: CustomResource, world: World) -> dict[str, str]:
    if key.kind != v1.KIND.key or world.offline:
        return {}
    return ServerHistory(resource, world.custom[v1_snapshot.KIND.key].of(key.namespace), world.now).annotations()


def _observe_backup_search(key: Key, resource: CustomResource, scheduled: ClassSchedules, world: World) -> BackupSearch:
    """The schedules of a Prometheus are the PrometheusSnapshots that name it."""
    if key.kind != v1.KIND.key:
        return BackupSearch()
    locations = list(backup_locations(key, resource.spec, scheduled, world))
    return observe_search(
        key, resource, world, locations, pod=partial(_search_pod, key, resource.spec, locations, world)
    )


def _search_pod(key: Key, spec: v1.PrometheusSpec, locations: list[Location], world: World) -> CopyPod:
    """Return how the Jobs of the server's first schedule run, or else the defaults."""
    if locations:
        return CopyPod("prom_operator", locations[0].pod_labels, locations[0].pod_template, locations[0].settings)
    labels = standard_labels(OPERATOR, SNAPSHOT_APPLICATION, v1_snapshot.KIND.key, key.name[:63])
    pod = Replica(key.name, spec, assigned_uids=world.assigns_uids).pod_template
    return CopyPod("prom_operator", labels, pod, JobSettings())


def backup_locations(key: Key, spec: v1.PrometheusSpec, scheduled: ClassSchedules, world: World) -> Iterator[Location]:
    """Yield the locations of a server's schedules, and then those of their copies."""
    copies = []
    existing = {one.metadata.name: one.spec for one in world.custom[v1_snapshot.KIND.key].of(key.namespace)}
    for name, schedule in sorted((existing | dict(scheduled.pending())).items()):
        if schedule is None or schedule.schedule is None or schedule.prometheus_name != key.name:
            continue
        if volume_blocker(key.name, spec) is None:
            labels = standard_labels(OPERATOR, SNAPSHOT_APPLICATION, v1_snapshot.KIND.key, name[:63])
            prefix = key_prefix(schedule.destination, key.namespace, key.name)
            pod = Replica(key.name, spec, assigned_uids=world.assigns_uids).pod_template
            location = Location(name, schedule.destination, prefix, labels, pod, schedule.jobs)
            yield location
            if schedule.copy is not None:
                copies.append(copy_location(key, location, schedule.copy))
    yield from copies


def _observe_copy_source(key: Key, meta: ObjectMeta, world: World) -> CopySource | None:
    name = meta.annotations.get(prom_keys.REHEARSAL_SNAPSHOT, "")
    snapshot = world.custom[v1_snapshot.KIND.key].get(key.namespace, name)
    if snapshot is None or snapshot.spec is None:
        return None
    pvcs = world.owned(key._replace(name=snapshot.spec.prometheus_name), PVC)
    size = max((observe_pvc(pvc).least for pvc in pvcs), default=0)
    return CopySource(snapshot_name=name, jobs=snapshot.spec.jobs, volume_bytes=size)


def _observe_initial_restore(key: Key, resource: CustomResource, world: World) -> InitialRestore:
    meta = resource.metadata
    runs = world.runs(v1_restore.KIND, key.namespace, key.name)
    restores = [one for one in runs if not is_refresh_restore(one.metadata)]
    first = world.custom[v1_restore.KIND.key].get(key.namespace, initial_restore_name(meta))
    backfills = [one for one in restores if one.spec.is_backfill and _is_owned_by(one.metadata, meta)]
    restore = max(backfills, key=lambda one: one.metadata.creation_timestamp, default=first)
    name = initial_restore_name(meta) if restore is None else restore.metadata.name
    restore_key = Key(v1_restore.KIND.key, key.namespace, name)
    succeeded = (one for one in (first, *backfills) if one is not None and one.status.get("phase") == "Succeeded")
    recoveries = (one.spec.recovery for one in succeeded if one.spec is not None and one.spec.recovery is not None)
    status = {} if restore is None else {"phase": "Pending", **restore.status}
    pvcs = tuple(pvc.metadata for pvc in world.owned(key, PVC) if pvc.metadata.deletion_timestamp is None)
    creator_uid = meta.annotations.get(CREATED_BY_RESTORE, "")
    creator = next((one for one in restores if creator_uid and one.metadata.uid == creator_uid), None)
    parts = () if creator is None else creator.status.get("parts") or ()
    return InitialRestore(
        name="" if restore is None else name,
        phase=status.get("phase", ""),
        message=status.get("message", ""),
        other_pvcs=_has_used_pvcs(pvcs, meta),
        pvcs=pvcs,
        writing=any(pod.status.phase not in ("Succeeded", "Failed") for pod in world.owned(restore_key, POD)),
        left_out=tuple(status.get("leftOut") or ()),
        created_server=any(_was_filled_by(pvc, creator_uid, creator) for pvc in pvcs),
        awaits_creator=creator is not None and creator.status.get("phase") not in FINAL_PHASES,
        ancestry=status.get("ancestry") or ("" if creator is None else creator.status.get("ancestry", "")),
        oldest_sample=min((epoch(part["samplesFrom"]) for part in parts if part.get("samplesFrom")), default=None),
        is_backfill=restore is not None and restore.spec is not None and restore.spec.is_backfill,
        restored=tuple(source for recovery in recoveries for source in recovery.sources),
        has_later_schedule=_has_later_schedule(key, resource, world),
    )


def _is_owned_by(restore: ObjectMeta, server: ObjectMeta) -> bool:
    return restore.controller is not None and restore.controller.uid == server.uid


def _has_later_schedule(key: Key, resource: CustomResource, world: World) -> bool:
    searched = resource.condition(EARLIER_BACKUPS_IGNORED).get("lastTransitionTime")
    if not searched:
        return False
    schedules = (one for one in world.runs(v1_snapshot.KIND, key.namespace, key.name) if one.spec.schedule)
    return any(epoch(one.metadata.creation_timestamp) >= epoch(searched) for one in schedules)


def _was_filled_by(pvc: ObjectMeta, uid: str, restore: CustomResource | None) -> bool:
    """A restore also fills the PVCs that an earlier attempt has created."""
    is_older = restore is not None and pvc.creation_timestamp <= restore.metadata.creation_timestamp
    return is_older or pvc.annotations.get(CREATED_BY_RESTORE) == uid


def _has_used_pvcs(pvcs: Sequence[ObjectMeta], server: ObjectMeta) -> bool:
    """The PVCs of an unfinished restore do not count. They are marked one at a time before the first pod starts."""
    unfinished = any(pvc.annotations.get(STATE_ANNOTATION) == UNFINISHED for pvc in pvcs)

    def is_used(pvc: ObjectMeta) -> bool:
        if STATE_ANNOTATION in pvc.annotations:
            return not unfinished
        return CREATED_BY_RESTORE not in pvc.annotations or pvc.creation_timestamp < server.creation_timestamp

    return any(map(is_used, pvcs))
