"""Changes the objects that would delete what a spec retains. This precedes the observation, so no rule can delay it."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from functools import partial

import msgspec
from msgspec.structs import replace

from common.control.errors.failures import failure_of
from common.control.key import Key
from common.control.operator import Operator, World
from common.control.plan import Condition, Delete, Manifest, Plan
from common.control.reporting.events import EventRecorder
from common.control.reporting.failure_log import RETENTION, FailureLog, Subject
from common.control.reporting.status import merge_patch
from common.control.retention import observe
from common.control.spec.retained import WHEN_DELETED, Retained, protect_retained
from common.json_types import JsonDict
from common.kube.client import Client
from common.kube.errors import ApiError, Conflict, Forbidden, Invalid, NotFound
from common.kube.objects import Object, ObjectMeta, StatefulSet
from common.kube.resource import JOB, POD, PVC, SECRET, STATEFUL_SET, Resource
from common.resources.kind import CustomResource
from common.text import format_names
from common.workload.names import MANAGED_BY_LABEL
from common.workload.payload import decode_spec

_NOT_IN_EFFECT = "Until this succeeds, data that the spec retains can be deleted."


class Protector:
    """Carries out the protective edits of one operator's resources."""

    def __init__(
        self, operator: Operator, world: World, client: Client, recorder: EventRecorder, failures: FailureLog
    ) -> None:
        self._operator = operator
        self._world = world
        self._client = client
        self._recorder = recorder
        self._failures = failures
        self._searched: dict[Key, set[tuple[str, int, bool]]] = {}
        """When a StatefulSet's unlabeled PVCs were checked: its UID, its generation, and whether that was observed."""
        self._streamers: dict[Key, dict[str, Manifest]] = {}
        """The pods of continuous backups by UID, because the cache lacks their arguments."""

    def forget(self, key: Key) -> None:
        """Drop what is known of a deleted resource."""
        self._searched.pop(key, None)
        self._streamers.pop(key, None)

    async def protect(self, key: Key, resource: CustomResource) -> list[str]:
        """Update the resource's objects, and return the pods that still run with lower limits. Raises ApiError."""
        retained = observe.observe_retained(self._operator, key, resource, self._world)
        if retained is None:
            return []
        self._failures.retain(key, RETENTION)
        for kind, found in observe.unprotected_workloads(key, resource, self._world, retained):
            with self._reporting(key, kind):
                await self._update(resource, kind, found.metadata, partial(protect_retained, retained=retained))
        with self._reporting(key, PVC):
            await self._protect_pvcs(key, resource)
        with self._reporting(key, SECRET):
            await self._protect_secrets(key, resource, retained)
        with self._reporting(key, JOB):
            await self._stop_jobs(key, resource, retained)
        return await self._outdated_streamers(key, retained)

    async def before_delete(self, key: Key, delete: Delete) -> None:
        """Make sure with live reads that a StatefulSet takes no retained PVC with it. Raises ApiError."""
        if delete.kind != STATEFUL_SET.kind or delete.propagation == "Orphan":
            return
        if (resource := self._world.resource(key)) is None:
            raise Conflict(409, "Gone", f"{key} was deleted")
        if (retained := observe.observe_retained(self._operator, key, resource, self._world)) is None:
            return
        meta = ObjectMeta(name=delete.name, namespace=delete.namespace, uid=delete.uid)
        await self._update(resource, STATEFUL_SET, meta, partial(protect_retained, retained=retained))
        live = await self._client.get_as(STATEFUL_SET, delete.namespace, delete.name, StatefulSet)
        if live is None or live.metadata.uid != delete.uid:
            return
        if observe.pvc_policy(live).get(WHEN_DELETED) == "Delete" or not _claim_templates(live):
            return
        if live.metadata.generation > 1 and not _is_observed(live):  # the controller could still add owners
            raise Conflict(409, "Changed", f"Kubernetes has not processed the last change of StatefulSet {delete.name}")
        await self._release_pvcs(resource, live, await self._list_pvcs(key))

    @contextmanager
    def _reporting(self, key: Key, kind: Resource) -> Iterator[None]:
        """Report a failed request and continue, because it must not block remediation."""
        try:
            yield
        except Conflict:
            raise
        except ApiError as error:
            failure = failure_of(error)
            remedy = f"{failure.remedy} {_NOT_IN_EFFECT}".strip()
            failure = replace(failure, remedy=remedy, transient=False, tolerated=kind == SECRET)
            self._failures.record(key, Subject(RETENTION, kind.kind), failure)
            if kind == STATEFUL_SET and not isinstance(error, Forbidden | Invalid):
                raise  # the plan's next request could succeed, and scale down under the previous policy

    async def _protect_pvcs(self, key: Key, resource: CustomResource) -> None:
        searched = set()
        for stateful_set in observe.own_workloads(key, resource, self._world, STATEFUL_SET):
            pvcs = self._world.owned(key, PVC)
            meta = stateful_set.metadata
            if meta.generation > 1:
                version = (meta.uid, meta.generation, _is_observed(stateful_set))
                if version not in self._searched.get(key, ()):
                    pvcs = await self._with_unwatched_pvcs(key, stateful_set, pvcs)
                searched.add(version)
            await self._release_pvcs(resource, stateful_set, pvcs)
        self._searched[key] = searched

    async def _with_unwatched_pvcs(self, key: Key, stateful_set: StatefulSet, cached: list[Object]) -> list[Object]:
        if _lacks_pvcs(stateful_set, cached):
            return await self._list_pvcs(key)
        # Only a removed replica can have one. The selector spares each cluster a list of all others' PVCs.
        managers = sorted({pvc.metadata.labels.get(MANAGED_BY_LABEL, "") for pvc in cached})
        if not managers:
            return cached
        return [*cached, *await self._list_pvcs(key, f"{MANAGED_BY_LABEL} notin ({','.join(managers)})")]

    async def _list_pvcs(self, key: Key, label_selector: str = "") -> list[Object]:
        """A StatefulSet also owns a PVC that a user created in advance, which may lack the watched labels."""
        pvcs, _ = await self._client.list_(PVC, key.namespace, Object, label_selector, only_metadata=True)
        return pvcs

    async def _release_pvcs(self, resource: CustomResource, stateful_set: StatefulSet, pvcs: list[Object]) -> None:
        for pvc, owners in observe.unprotected_pvcs(stateful_set, pvcs):
            await self._update(resource, PVC, pvc.metadata, partial(_without_owners, owners))

    async def _protect_secrets(self, key: Key, resource: CustomResource, retained: Retained) -> None:
        uid = resource.metadata.uid
        for secret in self._world.owned(key, SECRET):
            meta = secret.metadata
            if meta.name in retained.secrets and any(owner.uid == uid for owner in meta.owner_references):
                await self._update(resource, SECRET, meta, partial(_without_owners, {uid}))

    async def _stop_jobs(self, key: Key, resource: CustomResource, retained: Retained) -> None:
        """A Job cannot be changed, and would apply its limits when its upload ends."""
        for job in observe.unprotected_jobs(key, resource, self._world, retained):
            if await self._client.delete(JOB, job.namespace, job.name, job.uid, job.resource_version):
                note = f"Deleted Job {job.name}: it would delete snapshots that the spec now retains"
                self._recorder.record(resource, "Normal", "RetentionRaised", "Act", note)

    async def _outdated_streamers(self, key: Key, retained: Retained) -> list[str]:
        known = self._streamers.pop(key, {})
        outdated = []
        for meta in (pod.metadata for pod in self._world.owned(key, POD) if pod.status.phase == "Running"):
            if meta.controller is None or meta.controller.kind != "ReplicaSet" or not retained.backups(meta.labels):
                continue
            pod = known.get(meta.uid) or await self._read(POD, meta)
            if pod is not None:
                self._streamers.setdefault(key, {})[meta.uid] = pod
                if protect_retained(pod, retained) != pod:
                    outdated.append(meta.name)
        return outdated

    async def _read(self, kind: Resource, meta: ObjectMeta) -> JsonDict | None:
        raw = await self._client.get(kind, meta.namespace, meta.name)
        if raw is None:
            return None
        live: JsonDict = msgspec.json.decode(raw)
        if live["metadata"]["uid"] != meta.uid:
            return None
        live["metadata"].pop("managedFields", None)
        self._refresh(kind, meta, raw)
        return live

    async def _update(
        self, resource: CustomResource, kind: Resource, meta: ObjectMeta, change: Callable[[Manifest], Manifest]
    ) -> None:
        live = await self._read(kind, meta)
        if live is None:
            return
        patch: JsonDict = merge_patch(live, change(live))
        if not patch:
            return
        patch.setdefault("metadata", {})["resourceVersion"] = live["metadata"]["resourceVersion"]
        try:
            response = await self._client.merge_patch(kind, meta.namespace, meta.name, patch)
        except NotFound:
            return
        self._refresh(kind, meta, response)
        stored = msgspec.json.decode(response)
        if merge_patch(stored, change(stored)):
            raise Invalid(422, "Unmet", f"An admission policy reverts the retention of {kind.kind} {meta.name}")
        note = f"Updated {kind.kind} {meta.name} to keep what the spec retains"
        self._recorder.record(resource, "Normal", "RetentionRaised", "Act", note)

    def _refresh(self, kind: Resource, meta: ObjectMeta, response: bytes) -> None:
        """An object that is not watched would never leave the cache."""
        if self._world.store(kind).get(meta.namespace, meta.name) is not None:
            self._world.remember(kind, response)


def report_outdated_pods(pods: list[str]) -> Plan | None:
    """Report the pods that still delete backups under the previous retention."""
    if not pods:
        return None
    message = (
        f"Pod {format_names(pods)} deletes backups under the previous retention until it is replaced. "
        "If its replacement does not become ready, check the events of its Deployment. "
        "If it is stuck in Terminating, bring its node back, or mark that as out of service"
    )
    condition = Condition("RetentionApplied", "False", "RetentionPending", message)
    return Plan(conditions=(condition,))


def _without_owners(uids: Collection[str], live: Manifest) -> Manifest:
    owners = [owner for owner in live["metadata"].get("ownerReferences", ()) if owner["uid"] not in uids]
    return {**live, "metadata": {**live["metadata"], "ownerReferences": owners or None}}


def _is_observed(stateful_set: StatefulSet) -> bool:
    return stateful_set.status.observed_generation >= stateful_set.metadata.generation


def _claim_templates(stateful_set: StatefulSet) -> list[str]:
    templates = decode_spec(stateful_set, JsonDict).get("volumeClaimTemplates") or ()
    return [template["metadata"]["name"] for template in templates]


def _lacks_pvcs(stateful_set: StatefulSet, cached: list[Object]) -> bool:
    """Whether the StatefulSet may have PVCs that are not in the cache. One that is scaled to zero may have had one."""
    names = {pvc.metadata.name for pvc in cached}
    return any(
        f"{template}-{stateful_set.metadata.name}-{ordinal}" not in names
        for template in _claim_templates(stateful_set)
        for ordinal in range(stateful_set.resumed_replicas or 1)
    )
