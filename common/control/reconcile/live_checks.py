"""The live reads that precede a step which starts an operation, stops pods or deletes a volume.

They decide nothing. What the caches lacked is put there, and a Conflict has the rules decide again.
"""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from weakref import WeakValueDictionary

from common.control.admission import Admission
from common.control.key import Key
from common.control.operator import Operator, World
from common.control.plan import Action, Apply, Call, Delete, Manifest, Step
from common.control.reconcile.bookkeeping import same_input
from common.kube.client import Client
from common.kube.errors import Conflict, Forbidden
from common.kube.informer import Watch
from common.kube.objects import Object, StatefulSet
from common.kube.resource import JOB, POD, PVC, STATEFUL_SET, Resource
from common.resources.decode import decode


class LiveChecks:
    """Confirms the steps of one operator. Only the leader runs it, so a lock in the process orders its controllers."""

    def __init__(self, operator: Operator, world: World, client: Client) -> None:
        self._operator = operator
        self._world = world
        self._client = client
        self._watches = {watch.resource: watch for watch in operator.watches}
        self._locks: WeakValueDictionary[Key, asyncio.Lock] = WeakValueDictionary()
        self._intact_pvcs: dict[Key, dict[str, str]] = {}

    def begin(self, key: Key) -> None:
        """Note the PVCs that the next plan may rely on. Call it before the observation."""
        pvcs = (pvc.metadata for pvc in self._world.owned(key, PVC))
        self._intact_pvcs[key] = {pvc.name: pvc.uid for pvc in pvcs if pvc.deletion_timestamp is None}

    def end(self, key: Key) -> None:
        """Forget a reconcile."""
        self._intact_pvcs.pop(key, None)

    @asynccontextmanager
    async def confirmed(self, key: Key, step: Step) -> AsyncIterator[None]:
        """Surround a step. Raises Conflict if it was planned on facts that have changed."""
        if step.admission is None:
            await self._confirm_pvcs(key, step.action)
            yield
            return
        # Held until the step's effect is cached, so that the next admission sees the operation as started.
        async with self._locks.setdefault(step.admission.cluster, asyncio.Lock()):
            await self._confirm_admission(step.admission)
            await self._confirm_pvcs(key, step.action)
            yield

    async def _confirm_pvcs(self, key: Key, action: Action) -> None:
        """A PVC that is being deleted disappears with its pod, and no longer counts as a copy of the data."""
        intact = self._intact_pvcs.get(key)
        if not intact or not self._is_destructive(action):
            return
        expected = dict(intact)
        found = await asyncio.gather(*(self._refresh(PVC, key.namespace, name) for name in expected))
        for (name, uid), pvc in zip(expected.items(), found, strict=True):
            if pvc is None or pvc.metadata.uid != uid or pvc.metadata.deletion_timestamp is not None:
                raise Conflict(409, "Changed", f"PVC {name} was deleted after it was observed")
        if isinstance(action, Delete) and action.kind == PVC.kind:
            intact.pop(action.name, None)  # the later steps of the plan expect this

    def _is_destructive(self, action: Action) -> bool:
        match action:
            case Delete(kind=kind, propagation=propagation):
                return kind in (POD.kind, PVC.kind) or (kind == STATEFUL_SET.kind and propagation != "Orphan")
            case Apply(object=manifest):
                return manifest["kind"] == STATEFUL_SET.kind and self._may_stop_pods(manifest)
            case Call():
                return action.destructive

    def _may_stop_pods(self, stateful_set: Manifest) -> bool:
        """A new StatefulSet may adopt pods, and one with RollingUpdate restarts them by itself."""
        meta = stateful_set["metadata"]
        spec = stateful_set["spec"]
        store = self._world.stores.get(STATEFUL_SET)
        live = None if store is None else store.get(meta["namespace"], meta["name"])
        if not isinstance(live, StatefulSet) or spec.get("updateStrategy", {}).get("type") != "OnDelete":
            return True
        return int(spec.get("replicas", 1)) < live.resumed_replicas

    async def _confirm_admission(self, admission: Admission) -> None:
        """Users edit the cluster and CronJobs start snapshots, and neither takes the lock."""
        cluster = admission.cluster
        if self._operator.blocker is None:
            raise TypeError(f"{self._operator.name} plans a step with an admission, but has no `blocker`")
        names = [found.metadata.name for found in self._world.owned(cluster, STATEFUL_SET)]
        await asyncio.gather(
            self._refresh_cluster(cluster),
            self._refresh_jobs(cluster.namespace),
            *(self._refresh(STATEFUL_SET, cluster.namespace, name) for name in names),
        )
        if (blocker := self._operator.blocker(admission, self._world)) is not None:
            raise Conflict(409, "Changed", f"{admission.operation.description} now waits for {blocker.description}")

    async def _refresh_cluster(self, key: Key) -> None:
        """Raise Conflict for an edit that the cache lacks, because no plan has considered it."""
        store = self._world.custom[key.kind]
        cached = store.get(key.namespace, key.name)
        raw = None if cached is None else await self._client.get(cached.kind.resource, key.namespace, key.name)
        if cached is None or raw is None:
            raise Conflict(409, "Gone", f"{key.kind} {key.name} was deleted")
        live = decode(cached.kind, raw)
        if store.put(live) and not same_input(cached, live):
            self._world.requeue(key)  # its watch event will be ignored as already cached
            raise Conflict(409, "Changed", f"{key.kind} {key.name} has changed")

    async def _refresh_jobs(self, namespace: str) -> None:
        watch = self._watches.get(JOB)
        if watch is not None:
            listing = await self._client.listing(JOB, namespace, watch.codec, watch.label_selector)
            for job in listing.items:
                self._world.store(JOB).put(job)

    async def _refresh(self, resource: Resource, namespace: str, name: str) -> Object | None:
        """Read a cached object live, and update the cache."""
        store = self._world.store(resource)
        cached = store.get(namespace, name)
        live = await self._read(self._watches[resource], namespace, name)
        if cached is None:
            return live
        if live is not None and live.metadata.uid == cached.metadata.uid:
            store.put(live)
        else:  # a successor is left to the watch, whose selector it may not match
            store.discard(namespace, name, cached.metadata.resource_version)
        return live

    async def _read(self, watch: Watch[Object], namespace: str, name: str) -> Object | None:
        try:
            raw = await self._client.get(watch.resource, namespace, name)
        except Forbidden:  # a watch needs only `list` and `watch`, so an SDK operator's role may have no more
            listing = await self._client.listing(watch.resource, namespace, watch.codec, watch.label_selector)
            return next((found for found in listing.items if found.metadata.name == name), None)
        return None if raw is None else watch.codec.decode(raw)
