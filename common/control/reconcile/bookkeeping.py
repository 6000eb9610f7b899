"""The records that the core keeps around a reconcile: accepted spec, run record, inventory and prune protection."""

from __future__ import annotations

import logging
from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence

import msgspec

from common.control.checks.service_edits import rejected_service
from common.control.errors.remedies import describe_invalid_object
from common.control.key import Key
from common.control.metadata.manifests import Labeler
from common.control.objects import inventory
from common.control.objects.pvc_protection import missing_annotations
from common.control.operator import Operator, World
from common.control.plan import Apply, Delete, Plan, Reason, Step
from common.control.reconcile import start_time
from common.control.reporting import one_shot
from common.control.reporting.class_status import keeping_record
from common.control.reporting.status import merge_patch
from common.control.spec import accepted_spec
from common.json_types import JsonDict, JsonMapping
from common.keys import core_keys
from common.kube.apply import dry_run_create
from common.kube.client import Client
from common.kube.errors import ApiError, Conflict, Forbidden, Invalid, NameTaken, NotFound
from common.kube.objects import Object, RawObject
from common.kube.resource import CONFIG_MAP, PVC, SERVICE, STATEFUL_SET
from common.resources.class_meta import edit_id
from common.resources.decode import decode
from common.resources.kind import CustomResource
from common.text import epoch, timestamp
from common.workload.move_record import pending_move_record, recorded_moves
from common.workload.names import MANAGED_BY_LABEL
from common.workload.pvc import observe_pvc
from common.workload.pvc_annotations import annotate_pvc

log = logging.getLogger(__name__)

ANNOTATIONS = frozenset(
    {
        accepted_spec.ACCEPTED_SPEC_ANNOTATION,
        inventory.INVENTORY_ANNOTATION,
        *start_time.ANNOTATIONS,
        one_shot.ANNOTATION,
    }
)
"""The annotations that the core writes on custom resources. They must not propagate to owned objects."""
REJECTION_TTL_SECONDS = 30.0  # an admission policy may change


def same_input(one: CustomResource, other: CustomResource, written: Collection[str] = ()) -> bool:
    """Whether two states of a resource differ only in what the operator writes, such as the annotations `written`."""
    before = one.metadata
    after = other.metadata
    return (
        edit_id(before) == edit_id(after)
        and before.labels == after.labels
        and _user_annotations(one, written) == _user_annotations(other, written)
        and before.deletion_timestamp == after.deletion_timestamp
    )


def _user_annotations(resource: CustomResource, written: Collection[str]) -> dict[str, str]:
    return {k: v for k, v in resource.metadata.annotations.items() if k not in ANNOTATIONS and k not in written}


class Bookkeeper:
    """Writes the records. Methods that write to the resource return its new state."""

    def __init__(
        self,
        operator: Operator,
        world: World,
        client: Client,
        requeue: Callable[[Key], None],
        on_denied: Callable[[Key, ApiError], None] = lambda key, error: None,
    ) -> None:
        """`on_denied` is called for each record that cannot be written, which blocks nothing."""
        self._operator = operator
        self._world = world
        self._client = client
        self._requeue = requeue
        self._on_denied = on_denied

    async def rejects(self, key: Key, resource: CustomResource, plan: Plan, steps: Sequence[Step]) -> bool:
        """Dry-run the StatefulSets and Services of an edit. If one fails, the next plan uses the previous spec."""
        if not _replaces_accepted_spec(resource, plan):
            return False
        if await self._rejects_service(key, resource, steps):
            return True
        try:
            await dry_run_stateful_sets(self._client, steps, self._operator.name)
        except Forbidden:
            return False  # quota or RBAC: unrelated to the edit, and reported when it is applied
        except Invalid as error:
            resources_field = resource.kind.container_resources.get(STATEFUL_SET.kind, "")
            reason = Reason("InvalidSpec", describe_invalid_object(STATEFUL_SET.kind, error.message, resources_field))
            until = self._world.now + REJECTION_TTL_SECONDS
            self._world.rejections[key] = accepted_spec.Rejection.of(resource, reason, until)
            return True
        return False

    async def _rejects_service(self, key: Key, resource: CustomResource, steps: Sequence[Step]) -> bool:
        if (rejected := await rejected_service(self._client, steps, self._operator.name)) is None:
            return False
        name, reason = rejected
        rejection = accepted_spec.Rejection.of(resource, reason, self._world.now + REJECTION_TTL_SECONDS)
        if any(found.metadata.name == name for found in self._world.owned(key, SERVICE)):
            rejection = msgspec.structs.replace(rejection, service=name)
        self._world.rejections[key] = rejection
        return True

    async def before_steps(self, resource: CustomResource, plan: Plan) -> CustomResource:
        """Record what is about to take effect, so that no later fallback undoes it and no copy repeats it."""
        if resource.status:  # a new resource gets them after the steps, so that they do not delay its objects
            resource = await self._annotate_all(resource, plan.annotations)
        if _replaces_accepted_spec(resource, plan):
            resource, status = await self._record_spec(resource, plan, resource.status)
            return await self._patch_status(resource, status)
        kind = resource.kind.one_shot
        if kind is not None and kind.overwrites and not plan.rejects_spec and one_shot.may_run(resource, self._world):
            return await self._annotate(resource, one_shot.ANNOTATION, one_shot.annotation(resource, resource.status))
        return resource

    async def before_status(
        self, resource: CustomResource, plan: Plan, status: JsonDict
    ) -> tuple[CustomResource, JsonDict]:
        """Record the outcome first: a user who sees the status may export or delete the resource at once."""
        if resource.kind.accepted_spec and _accepts(plan):
            resource, status = await self._record_spec(resource, plan, status)
        if not resource.status:
            resource = await self._annotate_all(resource, plan.annotations)
        if resource.spec is not None and one_shot.is_final(resource.kind, status):
            resource = await self._record_result(resource, status)
        elif one_shot.ran_before_loss(resource, self._world):
            await self._add_to_history(resource, timestamp(self._world.now))
        return await self._record_availability(resource, plan), status

    async def _record_availability(self, resource: CustomResource, plan: Plan) -> CustomResource:
        key = resource_key(resource)
        annotations = start_time.start_annotations(self._operator, key, plan, self._world)
        if any((c.type, c.status) == ("Available", "True") for c in plan.conditions):
            listed = inventory.encode(resource, self._operator.state(key, self._world))
            if not listed:
                return resource
            annotations[inventory.INVENTORY_ANNOTATION] = listed
        return await self._annotate_all(resource, annotations)

    async def protect(self, key: Key) -> None:
        """Annotate PVCs, and other state without an owner, against pruning. A failure blocks nothing."""
        for resource, found in self._operator.state(key, self._world):
            meta = found.metadata
            annotations = missing_annotations(meta)
            if not annotations or meta.deletion_timestamp or (meta.owner_references and resource != PVC):
                continue
            patch = {"metadata": {"uid": meta.uid, "annotations": annotations}}
            try:
                response = await self._client.merge_patch(resource, meta.namespace, meta.name, patch)
            except NotFound, Conflict:
                continue
            except ApiError as error:
                self._denied(key, error)
                continue
            self._world.store(resource).put(msgspec.json.decode(response, type=type(found)))

    async def record_pending_moves(self, key: Key, resource: CustomResource) -> None:
        """Copy a volume move to its PVCs, which outlive the resource. A failure blocks nothing."""
        if PVC not in self._world.stores or accepted_spec.is_paused(resource):
            return
        moves = recorded_moves(resource.metadata.annotations).values()
        for pvc in self._world.owned(key, PVC):
            meta = pvc.metadata
            present = meta.annotations.get(core_keys.PENDING_MOVE, "")
            if not (moves or present) or meta.deletion_timestamp:
                continue
            if (desired := pending_move_record(resource.metadata, moves, observe_pvc(pvc))) == present:
                continue
            record = {core_keys.PENDING_MOVE: desired or None}
            try:
                await annotate_pvc(self._client, self._world.store(PVC), meta.namespace, meta.name, meta.uid, record)
            except NotFound, Conflict:
                continue
            except ApiError as error:
                self._denied(key, error)

    def _denied(self, key: Key, error: ApiError) -> None:
        log.warning("Cannot write a record", extra={"key": str(key), "request": error.request, "error": str(error)})
        self._on_denied(key, error)

    async def _record_spec(
        self, resource: CustomResource, plan: Plan, status: JsonDict
    ) -> tuple[CustomResource, JsonDict]:
        encoded = _spec_to_store(resource, plan)
        if encoded is None:
            return resource, status
        if resource.kind.accepted_spec == "annotation":
            if plan.accepted_json:  # unlike the submitted spec, it could not be recorded again after an interruption
                both = accepted_spec.status_with_both_specs(resource, encoded, self._world.now)
                resource = await self._patch_status(resource, both)
            resource = await self._annotate_all(
                resource, {**plan.annotations, accepted_spec.ACCEPTED_SPEC_ANNOTATION: encoded}
            )
            if resource.metadata.annotations.get(accepted_spec.ACCEPTED_SPEC_ANNOTATION) != encoded:
                return resource, status
        return resource, accepted_spec.status_with_spec(resource, status, encoded, self._world.now)

    async def _record_result(self, resource: CustomResource, status: JsonMapping) -> CustomResource:
        kind = resource.kind.one_shot
        if kind is not None and kind.overwrites is not None and kind.phase(status) == "Succeeded":
            await self._add_to_history(resource, status.get("completionTime") or timestamp(self._world.now))
        return await self._annotate(resource, one_shot.ANNOTATION, one_shot.annotation(resource, status))

    async def _add_to_history(self, resource: CustomResource, completed: str) -> None:
        if self._world.is_disposable(resource_key(resource)):
            return  # the entry would outlive the rehearsal, and evict one that protects data
        entries = one_shot.history(resource, self._world)
        identity = one_shot.identity(resource)
        # If the history is full, an old restore that still exists and a newer one would keep evicting each other.
        if identity in entries or (len(entries) >= one_shot.HISTORY_ENTRIES and completed <= min(entries.values())):
            return
        created = resource.metadata.creation_timestamp
        if not entries and completed < created and self._world.now < epoch(created) + inventory.IMPORT_TIMEOUT_SECONDS:
            return  # an imported result: its history may still arrive, and an import skips objects that exist
        expired = sorted(entries, key=entries.__getitem__, reverse=True)[one_shot.HISTORY_ENTRIES - 1 :]
        namespace = resource.metadata.namespace
        name = one_shot.history_name(resource.kind)
        metadata = {"namespace": namespace, "name": name, "labels": {MANAGED_BY_LABEL: self._operator.name}}
        manifest = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {identity: completed}}
        try:
            found = await self._client.get_as(CONFIG_MAP, namespace, name, Object)
            if found is None:
                response = await self._client.create(Labeler(resource, self._world).manifest(manifest))
            elif found.metadata.labels.get(MANAGED_BY_LABEL) == self._operator.name:
                data = {**dict.fromkeys(expired), identity: completed}
                patch = {"metadata": {"uid": found.metadata.uid}, "data": data}
                response = await self._client.merge_patch(CONFIG_MAP, namespace, name, patch)
            else:
                raise NameTaken(f"ConfigMap {name}", "")
        except (Forbidden, Invalid, NameTaken) as error:  # this must not keep the restore from reporting its result
            self._denied(resource_key(resource), error)
            return
        self._world.store(CONFIG_MAP).put(msgspec.json.decode(response, type=RawObject))

    async def _annotate(self, resource: CustomResource, name: str, value: str | None) -> CustomResource:
        return resource if value is None else await self._annotate_all(resource, {name: value})

    async def _annotate_all(self, resource: CustomResource, desired: Mapping[str, str | None]) -> CustomResource:
        changed = {name: value for name, value in desired.items() if resource.metadata.annotations.get(name) != value}
        if not changed:
            return resource
        meta = resource.metadata
        patch = {"metadata": {"uid": meta.uid, "annotations": changed}}
        try:
            request = self._client.merge_patch(resource.kind.resource, meta.namespace, meta.name, patch)
            return await self._patched(resource, request, changed)
        except (Forbidden, Invalid) as error:  # an admission policy
            self._denied(resource_key(resource), error)
            return resource

    async def _patch_status(self, resource: CustomResource, status: JsonDict) -> CustomResource:
        patch = keeping_record(resource, merge_patch(resource.status, status))
        return await self._patched(
            resource, self._client.patch_status(resource.kind.resource, resource.metadata, patch)
        )

    async def _patched(
        self, resource: CustomResource, request: Awaitable[bytes], annotations: Collection[str] = ()
    ) -> CustomResource:
        """Cache the result of a patch. Raises Conflict if the spec has changed, because the plan is then stale."""
        meta = resource.metadata
        kind = resource.kind
        try:
            response = await request
        except NotFound:  # deleted, or its CRD has no status subresource; the status write handles both
            return resource
        written = decode(kind, response)
        self._world.custom[kind.key].put(written)
        if written.metadata.generation != meta.generation:
            raise Conflict(409, "Changed", f"{kind.resource.kind} {meta.name} has changed")
        if not same_input(resource, written, annotations):
            self._requeue(resource_key(resource))  # the watch event of that edit will be ignored as already cached
        return written


async def dry_run_stateful_sets(client: Client, steps: Sequence[Step], field_manager: str) -> None:
    """Have the API server validate the StatefulSets that the steps write. Raises ApiError."""
    for step in steps:
        action = step.action
        if isinstance(action, Delete) and action.kind == STATEFUL_SET.kind:
            if action.successor is not None:
                await dry_run_create(client, action.successor, field_manager)
            return  # later steps may rely on the deletion
        if isinstance(action, Apply) and action.object["kind"] == STATEFUL_SET.kind:
            await client.apply(action.object, field_manager, dry_run=True)


def _spec_to_store(resource: CustomResource, plan: Plan) -> str | None:
    accepted = msgspec.structs.replace(resource, spec_json=plan.accepted_json or resource.spec_json)
    return accepted_spec.spec_to_store(accepted)


def _accepts(plan: Plan) -> bool:
    return not (plan.rejects_spec or plan.provisional)


def _replaces_accepted_spec(resource: CustomResource, plan: Plan) -> bool:
    """Whether the plan accepts an edit. A first spec has no fallback, so it is recorded later, with the status."""
    return _accepts(plan) and bool(accepted_spec.stored_spec(resource)) and _spec_to_store(resource, plan) is not None


def resource_key(resource: CustomResource) -> Key:
    """Return the key of a resource."""
    return Key(resource.kind.key, resource.metadata.namespace, resource.metadata.name)
