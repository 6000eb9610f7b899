"""The loop: take a key, observe, analyze, act, report, and know when to look again."""

from __future__ import annotations

import asyncio
import logging
import time
from collections.abc import Iterable, Sequence
from contextlib import AsyncExitStack, suppress
from typing import Any

import msgspec

from common.control import metrics
from common.control.bookkeeping import Bookkeeper, same_input
from common.control.carry_out import Hands, groups, needed
from common.control.decide import decide
from common.control.events import Recorder
from common.control.operator import Key, Operator, World
from common.control.plan import Apply, Call, Manifest, Plan, Step
from common.control.queue import WorkQueue
from common.control.status import merge_patch, not_applied, status_of, unobserved
from common.control.story import tell_conditions, tell_news, tell_steps
from common.kube.apply import Applier
from common.kube.client import Client
from common.kube.errors import ApiError, Conflict, Forbidden, Invalid, NotFound, Taken
from common.resources.decode import decode
from common.resources.kind import CustomResource
from common.workload.plain import plain

log = logging.getLogger(__name__)

LOOKS_AT_ONCE = 1000  # a cluster that does not answer holds one of these for as long as its time-outs last
PLANS_AT_ONCE = 64  # that are carried out; twice the requests that are made at once, and each holds a cluster's objects
SOON = 1.0  # seconds until the next look after the application was called
LATER = 60.0  # seconds until the next look where something was refused: no watch tells when it no longer would be
LONGEST_LOOK = 300.0  # seconds; a look that takes longer is cut off and counted as failed
STALE_SECONDS = 60.0  # how long a status may stand while its cluster cannot be observed


class Controller:
    """Runs one operator's looks. One task for each look, so that no cluster waits for another."""

    def __init__(self, operator: Operator, world: World, client: Client, applier: Applier, recorder: Recorder) -> None:
        self.queue: WorkQueue[Key] = WorkQueue(operator.name)
        self._operator = operator
        self._world = world
        self._client = client
        self._applier = applier
        self._recorder = recorder
        self._hands = Hands(operator, world, client, applier, self._leave_out)
        self._bookkeeper = Bookkeeper(operator, world, client, self.queue.add)
        self._unobserved_since: dict[Key, float] = {}
        self._held: dict[Key, tuple[str, ...]] = {}
        self._turns = asyncio.Semaphore(PLANS_AT_ONCE)

    async def run(self) -> None:
        """Look at keys until cancelled; looks under way are then cut off, which every step allows."""
        slots = asyncio.Semaphore(LOOKS_AT_ONCE)
        async with asyncio.TaskGroup() as looks:
            while True:
                await slots.acquire()
                key = await self.queue.get()
                looks.create_task(self._guarded(key)).add_done_callback(lambda _: slots.release())

    async def _guarded(self, key: Key) -> None:
        """One look whose failure goes to the backoff and nowhere else."""
        began = time.perf_counter()
        try:
            async with asyncio.timeout(LONGEST_LOOK):
                result = await self._look(key)
            self.queue.forget_failures(key)
        except asyncio.CancelledError:
            self.queue.add(key)  # kopf, ending, also ends what it did not start: such a look is made again
            raise
        except Conflict as conflict:
            result = "requeue"
            backoff = self.queue.add_failed(key)
            log.info("Something changed meanwhile", extra={"key": str(key), "error": str(conflict), "backoff": backoff})
        except Exception as error:
            result = "error"
            backoff = self.queue.add_failed(key)
            metrics.RECONCILE_ERRORS.labels(self._operator.name).inc()
            log.warning(
                "A look failed",
                extra={"key": str(key), "error": f"{type(error).__name__}: {error}", "backoff": round(backoff, 3)},
                exc_info=log.isEnabledFor(logging.DEBUG) or not isinstance(error, ApiError | OSError),
            )
        finally:
            self.queue.done(key)
        metrics.RECONCILES.labels(self._operator.name, result).inc()
        metrics.RECONCILE_SECONDS.labels(self._operator.name).observe(time.perf_counter() - began)

    async def _look(self, key: Key) -> str:
        resource = self._world.custom[key.kind].get(key.namespace, key.name)
        if resource is None or resource.metadata.deletion_timestamp is not None:
            self._world.rejections.pop(key, None)
            self._unobserved_since.pop(key, None)
            self._hold(key, ())
            metrics.FIGURES.show(key, {})
            return "success"
        async with AsyncExitStack() as turn:
            return await self._decide_and_act(key, resource, turn)

    async def _decide_and_act(self, key: Key, resource: CustomResource, turn: AsyncExitStack) -> str:
        plan = await self._decide(key, resource, turn)
        steps = needed(plan.steps, self._applier)
        if await self._bookkeeper.rejects(key, resource, plan, steps):
            self.queue.add(key)
            return "requeue"
        resource = await self._bookkeeper.before_steps(resource, plan)
        await self._bookkeeper.protect(key)
        if anew := self._made_anew(resource, steps):
            await self._confirm(resource)
            for manifest in anew:
                await self._hands.confirm_missing(manifest)
        elif any(isinstance(s.action, Apply) and self._applier.adopts(s.action.object) for s in steps):
            # During a deletion with --cascade=orphan, restoring the owner reference would get the object collected.
            await self._confirm(resource)
        self._hold(key, tuple(reason.code for reason in plan.reasons))
        if not plan.refused:
            metrics.FIGURES.show(key, plan.figures)
        tell_news(self._recorder, resource, plan)
        applied = called = through = False
        try:
            applied, called = await self._act(key, resource, steps, turn)
            through = True
        except (Forbidden, Invalid, Taken) as refused:
            self._tell_refused(key, refused)
            self.queue.add_after(key, LATER)  # also who has no quota left is looked after: the backoff grows too long
            raise
        finally:
            if not applied and (through or plan.reasons or resource.status):
                # After a failed step, a plan without reasons must not read as "this generation is applied".
                await self._report(resource, plan, settled=through or bool(plan.reasons))
        if applied:
            # What was seen is no longer so: an edit that was just carried over to a StatefulSet is not settled yet.
            self.queue.add(key)
            return "requeue"
        look_again = SOON if called and plan.look_again is None else plan.look_again
        if look_again is None:
            return "success"
        self.queue.add_after(key, look_again)
        return "requeue_after"

    async def _decide(self, key: Key, resource: CustomResource, turn: AsyncExitStack) -> Plan:
        """The plan. If planning keeps failing, the status stops claiming health."""
        try:
            plan = await decide(
                self._operator, key, resource, self._world, lambda: turn.enter_async_context(self._turns)
            )
        except Exception as error:
            now = self._world.now
            if now - self._unobserved_since.setdefault(key, now) >= STALE_SECONDS:
                why = f"Reconciliation keeps failing with {type(error).__name__}. Check the operator's log."
                with suppress(ApiError):
                    await self._write_status(resource, unobserved(resource, why, now))
            raise
        self._unobserved_since.pop(key, None)
        return plan

    def _made_anew(self, resource: CustomResource, steps: Iterable[Step]) -> list[Manifest]:
        """Those of its objects that seem to be missing although it was looked after before."""
        wanted = (s.action.object for s in steps if isinstance(s.action, Apply))
        return [manifest for manifest in wanted if self._applier.creates(manifest)] if resource.status else []

    async def _confirm(self, resource: CustomResource) -> None:
        """Read the resource itself anew, before a step that cannot be taken back. Raises Conflict where it changed.

        A cache that fell behind, after a start or in the gap after a 410, may still have an earlier wish; to shrink a
        cluster that was asked to grow would be no small mistake. Nor are objects made anew that vanished because their
        owner did: kopf never tells of a deletion in such a gap, and until the next sweep they would be made and
        collected over and over. The cache learns what was found.
        """
        meta, kind = resource.metadata, resource.kind
        raw = await self._client.get(kind.resource, meta.namespace, meta.name)
        if raw is None:
            self._forget(resource)
            raise Conflict(409, "Gone", f"{kind.resource.kind} {meta.name} was deleted")
        live = decode(kind, raw)
        self._world.custom[kind.key].put(live)
        now = live.metadata
        if (now.uid, now.generation, now.deletion_timestamp) != (meta.uid, meta.generation, meta.deletion_timestamp):
            raise Conflict(409, "Changed", f"{kind.resource.kind} {meta.name} was changed")

    def _forget(self, resource: CustomResource) -> None:
        """Take a resource that is not there any more out of the cache, unless another of its name came meanwhile.

        The event of its deletion will be no news then, so whoever waits for its name is told here.
        """
        meta, store = resource.metadata, self._world.custom[resource.kind.key]
        known = store.get(meta.namespace, meta.name)
        if known is not None and known.metadata.uid == meta.uid:
            store.discard(meta.namespace, meta.name)
            for key in self._world.concerned(resource.kind.key, meta.namespace, meta.name):
                self.queue.add(key)

    async def _act(
        self, key: Key, resource: CustomResource, steps: Sequence[Step], turn: AsyncExitStack
    ) -> tuple[bool, bool]:
        """Carry out what is needed; the `turn` ends before the first call, which may take minutes.

        Returns whether objects were applied, and whether the application was called: no watch tells of what that
        changed. What the API server refused is raised when the steps that heal were taken all the same.
        """
        applied, untold, refused = False, list[Step](), None
        try:
            for group in groups(steps):
                if refused is not None and not all(step.healing for step in group):
                    continue
                applies = all(isinstance(step.action, Apply) for step in group)
                if not applies:
                    self._tell(key, resource, untold)
                    untold = []
                    await turn.aclose()
                    await self._confirm(resource)
                try:
                    taken = await self._hands.carry_out(key, group)
                except (Forbidden, Invalid) as error:
                    if not applies or group[0].alone:
                        raise
                    refused = error
                    continue
                untold += taken
                applied = applied or (applies and bool(taken))
        finally:
            self._tell(key, resource, untold)
        if refused is not None:
            raise refused
        return applied, any(isinstance(s.action, Call) for s in steps)

    def _leave_out(self, key: Key, refused: Taken | Invalid) -> None:
        self._tell_refused(key, refused)
        self.queue.add_after(key, LATER)

    def _tell_refused(self, key: Key, refused: ApiError) -> None:
        if (resource := self._world.resource(key)) is not None:
            said = f"what is to be done was refused: {refused.message}"
            self._recorder.tell(resource, "Warning", refused.reason, "Act", said)

    def _tell(self, key: Key, resource: CustomResource, taken: Sequence[Step]) -> None:
        """One line in the log, and one event for each reason."""
        if taken:
            log.info("Steps taken", extra={"key": str(key), "steps": list(dict.fromkeys(s.why for s in taken))})
            tell_steps(self._recorder, resource, taken)

    async def _report(self, resource: CustomResource, plan: Plan, *, settled: bool) -> None:
        tell_conditions(self._recorder, resource, plan)
        status = status_of(self._operator, resource, plan, self._world.now)
        if settled:
            resource, status = await self._bookkeeper.before_status(resource, plan, status)
        elif resource.kind.one_shot is None:
            status = not_applied(resource, status)
        else:
            return  # a final phase would keep the failed step from being retried
        await self._write_status(resource, status)

    async def _write_status(self, resource: CustomResource, status: dict[str, Any]) -> None:
        """Write the status if it differs from what the resource says; the answer goes into the cache at once."""
        patch = merge_patch(resource.status, status)
        if not patch:
            return
        meta, kind = resource.metadata, resource.kind
        try:
            written = await self._client.merge_patch(
                kind.resource, meta.namespace, meta.name, {"metadata": {"uid": meta.uid}, "status": patch}, "status"
            )
        except NotFound:
            await self._remember(resource, status)
            return
        answer = decode(kind, written)
        self._world.custom[kind.key].put(answer)
        if not same_input(resource, answer):
            # The answer overtook the event of an edit, which will be taken for an echo when it comes.
            self.queue.add(Key(kind.key, meta.namespace, meta.name))

    async def _remember(self, resource: CustomResource, status: dict[str, Any]) -> None:
        """No status was found: the resource is gone, or its type is somebody else's and has none.

        Then the cache alone keeps it, or the same would be told again and again.
        """
        meta, kind = resource.metadata, resource.kind
        if await self._client.get(kind.resource, meta.namespace, meta.name) is None:
            self._forget(resource)
            return
        store = self._world.custom[kind.key]
        if store.get(meta.namespace, meta.name) is resource:
            store.discard(meta.namespace, meta.name)
            store.put(msgspec.structs.replace(resource, status=plain(status)))

    def _hold(self, key: Key, reasons: tuple[str, ...]) -> None:
        """Show in the metrics which rules hold the cluster."""
        before = self._held.pop(key, ())
        for reason in set(before) - set(reasons):
            metrics.HELD.remove(*key, reason)
        for reason in set(reasons) - set(before):
            metrics.HELD.labels(*key, reason).set(1)
        if reasons:
            self._held[key] = reasons
