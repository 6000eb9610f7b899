"""The reconcile loop: take a key from the queue, observe, analyze, act, write the status and requeue."""

from __future__ import annotations

import asyncio
import logging
import math
import time
from collections.abc import Iterable, Sequence
from contextlib import AsyncExitStack

from msgspec.structs import replace

from common.control import metrics
from common.control.combine import combine
from common.control.errors.failures import failure_of, tolerated, with_failures
from common.control.key import Key
from common.control.metadata.existing import Relabeler
from common.control.objects.preexisting import Releaser
from common.control.operator import Operator, World
from common.control.plan import Apply, Call, Manifest, Plan, Step
from common.control.reconcile.bookkeeping import Bookkeeper, same_input
from common.control.reconcile.executor import (
    Executor,
    independent_pvc_changes,
    needed_steps,
    restarts_pod,
    step_batches,
)
from common.control.reconcile.planner import compute_plan
from common.control.reconcile.pod_admission import PodAdmission
from common.control.reconcile.queue import WorkQueue
from common.control.reconcile.runs import watch_runs
from common.control.reconcile.status_writer import StatusWriter
from common.control.reporting.events import EventRecorder, record_plan_events, record_steps
from common.control.reporting.failure_log import RECONCILE, RECORD, STEP, FailureLog, Subject, subject_of
from common.control.reporting.pod_creation import PodCreation
from common.control.reporting.resource_metrics import RESOURCE_METRICS
from common.control.retention.act import Protector, report_outdated_pods
from common.control.spec.accepted_spec import is_paused
from common.control.upkeep import with_upkeep
from common.kube.apply import Applier
from common.kube.client import Client
from common.kube.errors import ApiError, Conflict, Forbidden, Invalid, NameTaken
from common.kube.resource import STATEFUL_SET
from common.limits.memory import memory_account
from common.resources.class_meta import edit_id
from common.resources.decode import decode
from common.resources.kind import CustomResource

log = logging.getLogger(__name__)

MAX_CONCURRENT_RECONCILES = 1000  # an unresponsive cluster occupies a slot until its requests time out
MAX_CONCURRENT_PLANS = 64  # twice the limit on concurrent API requests; each plan holds a cluster's objects
MAX_CONCURRENT_NEW_PLANS = 32  # for resources without a status; each plan sends several requests at once
REQUEUE_AFTER_CALL_SECONDS = 1.0  # no watch reports the effect of a call
REQUEUE_AFTER_DENIAL_SECONDS = 30.0  # no watch reports that a rejected request would now succeed
REQUEUE_UNMANAGED_SECONDS = 60.0  # the assignment may depend on another resource
RECONCILE_TIMEOUT_SECONDS = 300.0
STALE_SECONDS = 60.0  # how long a status is kept while its cluster cannot be observed


class _StepFailed(Exception):
    """A step raised the error that is its cause, and the status already reflects that."""


class Controller:
    """Runs an operator's reconciles, each in its own task, so that no cluster waits for another."""

    def __init__(
        self,
        operator: Operator,
        world: World,
        client: Client,
        applier: Applier,
        recorder: EventRecorder,
        failures: FailureLog | None = None,
    ) -> None:
        self.queue: WorkQueue[Key] = WorkQueue(operator.name)
        self._operator = operator
        self._world = world
        world.enqueue = self.queue.add
        operator.classes.watch(world)
        watch_runs(operator, world)
        self._client = client
        self._applier = applier
        self._recorder = recorder
        self._failures = failures or FailureLog(world, recorder)
        self._protector = Protector(operator, world, client, recorder, self._failures)
        self._upkeep = operator.upkeep(world, client)
        self._executor = Executor(
            operator, world, client, applier, on_result=self._on_result, before_delete=self._protector.before_delete
        )
        self._bookkeeper = Bookkeeper(operator, world, client, self.queue.add, self._on_record_denied)
        self._relabeler = Relabeler(operator, world, client, self._on_record_denied)
        self._status = StatusWriter(operator, world, client, recorder, self._bookkeeper, self._failures)
        self._pod_creation = PodCreation(world, client, self._failures)
        self._pod_admission = PodAdmission(world, client, recorder, self._failures)
        self._releaser = Releaser(operator.name, world, client, recorder)
        self._unobserved_since: dict[Key, float] = {}
        self._blocked: dict[Key, tuple[str, ...]] = {}
        self._plan_slots = asyncio.Semaphore(MAX_CONCURRENT_PLANS)
        # Resources without a status have their own slots, so that many new clusters cannot delay a remediation.
        self._new_plan_slots = asyncio.Semaphore(MAX_CONCURRENT_NEW_PLANS)

    async def run(self) -> None:
        """Reconcile keys until cancelled. This also cancels running reconciles, which is safe at every step."""
        with RESOURCE_METRICS.exporting(self._operator, self._world):
            await self._process_queue()

    async def _process_queue(self) -> None:
        slots = asyncio.Semaphore(MAX_CONCURRENT_RECONCILES)
        async with asyncio.TaskGroup() as reconciles:
            while True:
                await slots.acquire()
                key = await self.queue.get()
                reconciles.create_task(self.reconcile(key)).add_done_callback(lambda _: slots.release())

    async def reconcile(self, key: Key) -> str:
        """Reconcile a key that was taken from the queue, and return the `result` label of its metric."""
        started_at = time.perf_counter()
        try:
            with self._operator.instrumentation.reconcile(key):
                async with asyncio.timeout(RECONCILE_TIMEOUT_SECONDS):
                    result = await self._reconcile(key)
            self.queue.reset_backoff(key)
            self._failures.resolve(key, RECONCILE)
            if key in self._failures:
                self.queue.add_after(key, REQUEUE_AFTER_DENIAL_SECONDS)
        except Conflict as conflict:
            result = "requeue"
            backoff = self.queue.add_rate_limited(key)
            log.info("Requeuing after a conflict", extra={"key": str(key), "error": str(conflict), "backoff": backoff})
        except Exception as failure:
            result = "error"
            error = failure.__cause__ if isinstance(failure, _StepFailed) else failure
            backoff = self.queue.add_rate_limited(key)
            metrics.RECONCILE_ERRORS.labels(self._operator.name).inc()
            log.warning(
                "Reconcile failed",
                extra={"key": str(key), "error": f"{type(error).__name__}: {error}", "backoff": round(backoff, 3)},
                exc_info=log.isEnabledFor(logging.DEBUG) or not isinstance(error, ApiError | OSError),
            )
            if isinstance(failure, _StepFailed):
                self._failures.resolve(key, RECONCILE)
            else:
                await self._report_error(key, failure, time.perf_counter() - started_at)
                await self._renew_unobserved(key)
        finally:
            self._executor.live_checks.end(key)
            self.queue.done(key)
        metrics.RECONCILES.labels(self._operator.name, result).inc()
        metrics.RECONCILE_SECONDS.labels(self._operator.name).observe(time.perf_counter() - started_at)
        return result

    async def _report_error(self, key: Key, error: Exception, seconds: float) -> None:
        """Report an error outside the steps. If it keeps the cluster from being observed, health becomes Unknown."""
        self._failures.record(key, RECONCILE, failure_of(error), seconds)
        stale = self._world.now - self._unobserved_since.get(key, math.inf) >= STALE_SECONDS
        try:
            await self._status.report_failures(key, stale=stale)
        except Exception as unreported:
            log.warning("Cannot report a failure", extra={"key": str(key), "error": str(unreported)})

    async def _renew_unobserved(self, key: Key) -> None:
        """Keep the certificates of a cluster that cannot be observed from expiring."""
        if self._operator.renewals is None or key not in self._unobserved_since:
            return
        try:
            resource = self._world.resource(key)
            if resource is None or resource.problem or not resource.kind.is_cluster or is_paused(resource):
                return
            async with asyncio.timeout(RECONCILE_TIMEOUT_SECONDS):
                await self._act(key, resource, self._operator.renewals(key, resource, self._world), AsyncExitStack())
        except Exception as error:
            log.warning("Cannot renew certificates", extra={"key": str(key), "error": failure_of(error).message})

    async def _reconcile(self, key: Key) -> str:
        resource = self._world.custom[key.kind].get(key.namespace, key.name)
        if resource is None or resource.metadata.deletion_timestamp is not None:
            self._forget(key)
            return "success"
        if why := self._operator.why_unmanaged(resource, self._world):
            log.debug("Skipping a resource", extra={"key": str(key), "why": why})
            self._forget(key)
            self.queue.add_after(key, REQUEUE_UNMANAGED_SECONDS)
            return "success"
        async with AsyncExitStack() as slot:
            return await self._plan_and_act(key, resource, slot)

    def _forget(self, key: Key) -> None:
        self._world.rejections.pop(key, None)
        self._unobserved_since.pop(key, None)
        self._failures.forget(key)
        self._pod_creation.forget(key)
        self._pod_admission.forget(key)
        self._releaser.forget(key)
        self._protector.forget(key)
        self._relabeler.forget(key)
        self._upkeep.forget(key)
        self._set_blocked(key, Plan())
        metrics.CLUSTER_METRICS.update(key, {})
        self._operator.instrumentation.planned(key, None)

    async def _plan_and_act(self, key: Key, resource: CustomResource, slot: AsyncExitStack) -> str:
        resource = await self._operator.classes.record(key, resource, self._world, self._client)
        upkeep = await self._upkeep.maintain(key, resource)
        outdated_pods = await self._protector.protect(key, resource)
        if (due := await self._pod_creation.check(key, resource)) is not None:
            self.queue.add_after(key, due)
        with memory_account(key.namespace):
            plan = combine(await self._compute_plan(key, resource, slot), report_outdated_pods(outdated_pods))
        plan = with_upkeep(plan, upkeep)
        await self._releaser.release(key, resource, plan.steps)
        steps = needed_steps(plan.steps, self._applier)
        if await self._bookkeeper.rejects(key, resource, plan, steps):
            self.queue.add(key)
            return "requeue"
        if (admitted := await self._pod_admission.admitted(key, resource, steps)) != steps:
            steps = admitted
            plan = replace(plan, requeue_after=REQUEUE_AFTER_DENIAL_SECONDS)
        self._failures.retain(key, RECORD)
        self._failures.retain(key, STEP, map(subject_of, steps))
        resource = await self._bookkeeper.before_steps(resource, plan)
        await self._relabeler.relabel(key, resource, plan)
        await self._bookkeeper.protect(key)
        await self._bookkeeper.record_pending_moves(key, resource)
        if recreated := self._objects_to_recreate(resource, steps):
            await self._confirm(resource)
            for manifest in recreated:
                await self._executor.confirm_missing(manifest)
        elif any(isinstance(s.action, Apply) and self._applier.adopts(s.action.object) for s in steps):
            # During a deletion with --cascade=orphan, restoring the owner reference would get the object collected.
            await self._confirm(resource)
        self._set_blocked(key, with_failures(plan, self._failures.reported(key)))
        if not self._world.is_disposable(key):
            metrics.CLUSTER_METRICS.report(key, plan, is_new=not resource.condition("Available"))
        self._operator.instrumentation.planned(key, plan)
        record_plan_events(self._recorder, resource, plan)
        try:
            applied, called = await self._act(key, resource, steps, slot)
        except Exception as error:
            self._set_blocked(key, await self._status.report(key, resource, plan, completed=False))
            if isinstance(error, Conflict):
                raise
            raise _StepFailed from error
        if applied:
            # The observation is now stale, so its status would report an edit as complete before the rollout starts.
            self.queue.add(key)
            return "requeue"
        self._set_blocked(key, await self._status.report(key, resource, plan, completed=True))
        requeue_after = REQUEUE_AFTER_CALL_SECONDS if called and plan.requeue_after is None else plan.requeue_after
        if requeue_after is None:
            return "success"
        self.queue.add_after(key, requeue_after)
        return "requeue_after"

    async def _compute_plan(self, key: Key, resource: CustomResource, slot: AsyncExitStack) -> Plan:
        slots = self._plan_slots if resource.status else self._new_plan_slots
        self._unobserved_since.setdefault(key, self._world.now)
        self._executor.live_checks.begin(key)
        existing = self._stateful_set_uids(key)
        plan = await compute_plan(self._operator, key, resource, self._world, lambda: slot.enter_async_context(slots))
        del self._unobserved_since[key]
        if not existing <= self._stateful_set_uids(key):
            # The plan keeps its immutable fields, so it would undo a deletion that was meant to change them.
            raise Conflict(409, "Changed", "A StatefulSet was deleted during the observation")
        return plan

    def _stateful_set_uids(self, key: Key) -> set[str]:
        store = self._world.stores.get(STATEFUL_SET)
        return set() if store is None else {found.metadata.uid for found in store.unsorted(key)}

    def _objects_to_recreate(self, resource: CustomResource, steps: Iterable[Step]) -> list[Manifest]:
        """Return the objects that are missing from the cache although the cluster is not new.

        A resource that was imported or recreated has no status, but it has objects to adopt.
        """
        desired = [s.action.object for s in steps if isinstance(s.action, Apply)]
        existed = resource.status or any(map(self._applier.adopts, desired))
        return [manifest for manifest in desired if self._applier.creates(manifest)] if existed else []

    async def _confirm(self, resource: CustomResource) -> None:
        """Read the live resource into the cache before an irreversible step. Raises Conflict if it has changed.

        After a start or a 410, a stale cache may hold an earlier spec and scale down a cluster that should grow. kopf
        also misses deletions in that gap, so the objects of a deleted owner would be recreated and garbage collected
        repeatedly until the next resync.
        """
        meta = resource.metadata
        kind = resource.kind
        raw = await self._client.get(kind.resource, meta.namespace, meta.name)
        if raw is None:
            self._world.evict(resource)
            raise Conflict(409, "Gone", f"{kind.resource.kind} {meta.name} was deleted")
        live = decode(kind, raw)
        self._world.custom[kind.key].put(live)
        now = live.metadata
        if (now.uid, edit_id(now), now.deletion_timestamp) != (meta.uid, edit_id(meta), meta.deletion_timestamp):
            raise Conflict(409, "Changed", f"{kind.resource.kind} {meta.name} has changed")
        if kind.operations == "annotations" and not same_input(resource, live):  # those can stop pods, too
            raise Conflict(409, "Changed", f"The metadata of {kind.resource.kind} {meta.name} has changed")
        if why := self._operator.why_unmanaged(live, self._world):
            raise Conflict(409, "Changed", why)

    async def _act(
        self, key: Key, resource: CustomResource, steps: Sequence[Step], slot: AsyncExitStack
    ) -> tuple[bool, bool]:
        """Execute the steps, and return whether objects were applied and whether the application was called.

        `slot` is released before the first call outside a lane, which may take minutes. A failure skips the remaining
        steps, except for independent changes to PVCs. If the API server rejects an Apply, remediation runs too.
        """
        applied = False
        unreported = list[Step]()
        refused = None
        failure: Exception | None = None
        workload_changed = False
        try:
            for group in step_batches(steps):
                is_skipped = failure is not None or (refused is not None and not all(step.healing for step in group))
                if is_skipped and group[0] not in independent_pvc_changes(steps):
                    continue
                if workload_changed and any(map(restarts_pod, group)):
                    break  # the new template may need no restart, as after a revert
                applies = all(isinstance(step.action, Apply) for step in group)
                if not applies:
                    self._record_steps(key, resource, unreported)
                    unreported = []
                    if not group[0].lane:
                        await slot.aclose()
                    await self._confirm(resource)
                try:
                    with memory_account(key.namespace):
                        executed = await self._executor.execute(key, group)
                except Exception as error:
                    is_rejection = isinstance(error, Forbidden | Invalid | NameTaken)
                    if is_rejection and applies and not (group[0].alone or group[0].lane):
                        refused = error
                    else:
                        failure = failure or error
                    continue
                unreported += executed
                workload_changed = workload_changed or any(map(_applies_stateful_set, executed))
                applied = applied or any(isinstance(step.action, Apply) for step in executed)
        finally:
            self._record_steps(key, resource, unreported)
        if (cause := failure or refused) is not None:
            raise cause
        return applied, any(isinstance(s.action, Call) for s in steps)

    def _on_result(self, key: Key, step: Step, error: Exception | None) -> None:
        if error is None:
            self._failures.resolve(key, subject_of(step))
        else:
            self._failures.record(key, subject_of(step), failure_of(error, step))

    def _on_record_denied(self, key: Key, error: ApiError) -> None:
        self._failures.record(key, Subject(RECORD, error.request), tolerated(error))

    def _record_steps(self, key: Key, resource: CustomResource, executed: Sequence[Step]) -> None:
        if executed:
            log.info("Executed steps", extra={"key": str(key), "steps": list(dict.fromkeys(s.why for s in executed))})
            record_steps(self._recorder, resource, executed)

    def _set_blocked(self, key: Key, plan: Plan) -> None:
        """Export the reasons that block the cluster as metrics."""
        before = self._blocked.pop(key, ())
        reasons = () if self._world.is_disposable(key) else tuple(reason.code for reason in plan.reasons)
        for reason in set(before) - set(reasons):
            metrics.BLOCKED.remove(*key, reason)
        for reason in set(reasons) - set(before):
            metrics.BLOCKED.labels(*key, reason).set(1)
        if reasons:
            self._blocked[key] = reasons


def _applies_stateful_set(step: Step) -> bool:
    return isinstance(step.action, Apply) and step.action.object["kind"] == STATEFUL_SET.kind
