"""Connects the clusters of an operator to their classes."""

from __future__ import annotations

import dataclasses
import logging
from collections.abc import Callable, Collection
from functools import partial

from msgspec.structs import replace

from common.control import verdict
from common.control.key import Key
from common.control.objects.inventory import was_imported
from common.control.operator import Operator, World
from common.control.plan import Plan, Reason, Refused
from common.control.reconcile.bookkeeping import resource_key
from common.control.reporting.class_status import record_patch
from common.control.spec import accepted_spec
from common.control.spec.class_hook import ClassHook
from common.control.upkeep import CombinedUpkeep, Upkeep
from common.features.backups.recovery.progress import is_starting
from common.features.classes.admission import recovers_elsewhere
from common.features.classes.backups.defaults import with_generation
from common.features.classes.backups.grant import recorded_grant
from common.features.classes.backups.keeper import BackupAccessKeeper
from common.features.classes.choice import Choice, choose, is_default
from common.features.classes.limits import is_new
from common.features.classes.observe import crd_defaults, has_objects, observe_class, observe_missed_class
from common.features.classes.observe_limits import observe_violations
from common.features.classes.observe_revisions import with_other_revisions
from common.features.classes.report import class_condition, origin_annotation, schedule_settings_condition
from common.features.classes.sharing.keeper import SourceAccessKeeper
from common.features.classes.survey.surveyor import Surveyor
from common.features.classes.waves.changes import with_backup_trial
from common.json_types import JsonDict
from common.keys import core_keys
from common.kube.client import Client
from common.kube.errors import ApiError, NotFound
from common.kube.resource import PVC, SECRET
from common.resources.class_meta import AWAITING_CLASS, class_field
from common.resources.class_record import ClassRecord
from common.resources.decode import decode, with_class_record
from common.resources.kind import CustomResource, Kind
from common.workload.pvc_annotations import annotate_pvc
from common.workload.rehearsal_copy import is_rehearsal_copy

log = logging.getLogger(__name__)

RETRY_SECONDS = 30.0  # no watch reports the labels of a namespace, or a change of RBAC


def with_classes(operator: Operator, containers: Collection[str]) -> Operator:
    """Return an operator whose clusters can use its class kind, if it has one. `containers` run the application."""
    kind = next((kind for kind in operator.kinds if kind.is_class), None)
    if kind is None:
        return operator
    classes = Classes(kind, operator.shape_status, containers)
    return dataclasses.replace(operator, classes=classes, upkeep=partial(_upkeep, operator, kind, classes))


def _upkeep(operator: Operator, kind: Kind, classes: Classes, world: World, client: Client) -> Upkeep:
    return CombinedUpkeep(
        BackupAccessKeeper(operator.name, kind, classes.generations, world, client),
        SourceAccessKeeper(operator.name, kind, world, client),
        Surveyor(operator.package or operator.name.replace("-", "_"), kind, world, client),
    )


class Classes(ClassHook[World]):
    """The classes of one operator."""

    def __init__(
        self,
        kind: Kind,
        shape_status: Callable[[CustomResource, JsonDict], JsonDict],
        containers: Collection[str],
    ) -> None:
        self._kind = kind
        self._shape_status = shape_status
        self._violations = partial(observe_violations, containers=containers)
        self.generations: dict[str, str] = {}
        """By the UID of a cluster, the generation of its namespace, from its discovery until it is recorded."""

    def watch(self, world: World) -> None:
        """Requeue the clusters of a class when its spec changes."""
        world.custom[self._kind.key].on_change.append(partial(self._requeue_clusters, world))

    async def record(self, key: Key, resource: CustomResource, world: World, client: Client) -> CustomResource:
        """Store the cluster's record, and its origin on the PVCs."""
        if not _can_have_class(resource):
            return resource
        record = await self._with_searched(key, resource, await self._next_record(key, resource, world), world)
        if record != resource.class_record:
            patch = record_patch(resource, record, self._shape_status)
            try:
                written = await client.patch_status(resource.kind.resource, resource.metadata, patch)
            except NotFound:  # the status write handles that
                return resource
            resource = decode(resource.kind, written)
            world.custom[key.kind].put(resource)
            world.rejections.pop(key, None)
        if accepted_spec.stored_spec(resource) and not accepted_spec.is_paused(resource):
            await _mark_pvcs(key, origin_annotation(resource), world, client)
        return resource

    async def assume_record(self, key: Key, world: World) -> None:
        """Cache the cluster with the record that it would get, and expect the Secrets that come with it."""
        store = world.custom[key.kind]
        resource = store.get(key.namespace, key.name)
        if resource is None or not _can_have_class(resource):
            return
        record = await self._next_record(key, resource, world)
        if record == resource.class_record:
            return
        manifest = None
        if record is not None and record.crd_defaults and world.lookup is not None:
            manifest = await world.lookup.live(resource.kind.resource, key.namespace, key.name, JsonDict)
        store.discard(key.namespace, key.name)
        assumed = with_class_record(resource, record, manifest)
        store.put(assumed)
        if (grant := recorded_grant(assumed)) is not None:
            world.unknown_keys |= {(SECRET.kind, key.namespace, name) for name in grant.secret_names}

    async def check(self, key: Key, resource: CustomResource, world: World) -> None:
        """Raise Refused for a cluster that waits for its class, and for a violation that the last spec did not have."""
        if not _can_have_class(resource) or resource.submitted is not None:
            return
        choice = await self.choice(key, resource, world)
        if choice.is_waiting or (choice.record is not None and resource.class_record is None):
            cause = choice.obstacle or Reason(AWAITING_CLASS, f"Waiting for the defaults of class {choice.name}")
            field = class_field(resource.kind.operations == "annotations")
            raise Refused.at(cause.code, field, cause.message, RETRY_SECONDS)
        if not (found := await self._violations(resource, world)):
            return
        if accepted_spec.stored_spec(resource):
            known = await self._violations(accepted_spec.accepted_fallback(resource) or resource, world)
        else:
            known = found if has_objects(key, world) or was_imported(resource) else []
        for violation in (one for one in found if is_new(one, known)):
            raise Refused(violation.reason, violation.message, RETRY_SECONDS, field=violation.field)

    async def report(self, key: Key, resource: CustomResource, plan: Plan, world: World) -> Plan | None:
        """Say which revision the plan follows, and which limits the running cluster breaks."""
        submitted = resource.submitted or resource
        if not _can_have_class(submitted):
            return None
        annotations = {core_keys.CLASS_ORIGIN: origin_annotation(submitted)}
        if submitted.class_record is None:
            has_left = submitted.class_name == "" and core_keys.CLASS_ORIGIN in submitted.metadata.annotations
            if has_left:
                return Plan(annotations=annotations)
            missed = None if plan.rejects_spec else await observe_missed_class(self._kind, key, submitted, world)
            return None if missed is None else Plan(conditions=(missed,))
        choice = await self.choice(key, submitted, world)
        is_elsewhere = self._recovers_elsewhere(submitted, choice, world)
        applied = class_condition(choice, is_rejected=plan.rejects_spec, recovers_elsewhere=is_elsewhere)
        conditions = [schedule_settings_condition(submitted, self._kind) or applied]
        in_effect = accepted_spec.accepted_fallback(submitted) if plan.rejects_spec else submitted
        if in_effect is not None and (found := await self._violations(in_effect, world, with_workload=True)):
            conditions.append(verdict.failing_condition(verdict.WITHIN_CLASS_LIMITS, found))
        return Plan(
            conditions=tuple(filter(None, conditions)),
            annotations=annotations,
            requeue_after=RETRY_SECONDS if choice.obstacle is not None or not choice.name else None,
        )

    async def choice(self, key: Key, cluster: CustomResource, world: World) -> Choice:
        """Return the class of a cluster, and what keeps the cluster from following it."""
        return choose(await observe_class(self._kind, key, cluster, world))

    def _recovers_elsewhere(self, cluster: CustomResource, choice: Choice, world: World) -> bool:
        cluster_class = world.custom[self._kind.key].get("", choice.name)
        if cluster_class is None or choice.record is None or choice.obstacle is not None:
            return False
        return recovers_elsewhere(cluster_class, cluster, choice.record.revision)

    async def _next_record(self, key: Key, cluster: CustomResource, world: World) -> ClassRecord | None:
        record = (await self.choice(key, cluster, world)).record
        previous = cluster.class_record
        if record is not None and previous is not None and previous.backups and previous.sequence == record.sequence:
            generation = self.generations.pop(cluster.metadata.uid, "")
            return with_generation(record, generation, cluster) if generation else record
        if record is None or (previous is not None and previous.sequence == record.sequence):
            return record
        record = with_backup_trial(record, cluster, world.now)
        return replace(record, crd_defaults=await crd_defaults(cluster.kind, world))

    async def _with_searched(
        self, key: Key, cluster: CustomResource, record: ClassRecord | None, world: World
    ) -> ClassRecord | None:
        if record is None or not record.backups or world.lookup is None or not is_starting(cluster):
            return record
        cluster_class = world.custom[self._kind.key].get("", record.name)
        if cluster_class is None or cluster_class.spec is None or has_objects(key, world):
            return record
        return await with_other_revisions(record, cluster_class, cluster, world, world.lookup)

    def _requeue_clusters(self, world: World, old: CustomResource | None, new: CustomResource | None) -> None:
        if old is not None and new is not None and (old.spec, old.problem) == (new.spec, new.problem):
            return
        names = {found.metadata.name for found in (old, new) if found is not None}
        has_default = any(is_default(found) for found in (old, new) if found is not None)
        for kind in self._kind.spec.cluster_kinds:
            for cluster in world.custom[kind.key]:
                record = cluster.class_record
                is_waiting = cluster.problem is not None or not accepted_spec.stored_spec(cluster)
                is_affected = has_default if record is None else record.name in names
                if is_waiting or is_affected:
                    world.requeue(resource_key(cluster))


def _can_have_class(resource: CustomResource) -> bool:
    """The copy of a rehearsal has a whole spec, to which a class would add the schedules again."""
    return resource.kind.classes is not None and not is_rehearsal_copy(resource.metadata)


async def _mark_pvcs(key: Key, origin: str | None, world: World, client: Client) -> None:
    """A failure blocks nothing."""
    for meta in (pvc.metadata for pvc in world.owned(key, PVC)):
        if meta.annotations.get(core_keys.CLASS_ORIGIN) == origin or meta.deletion_timestamp is not None:
            continue
        annotations = {core_keys.CLASS_ORIGIN: origin}
        try:
            await annotate_pvc(client, world.store(PVC), meta.namespace, meta.name, meta.uid, annotations)
        except ApiError as error:
            log.warning("Cannot record the class on a PVC", extra={"key": str(key), "error": str(error)})
