"""Writes the status of a resource after a reconcile, with whatever failed in it."""

from __future__ import annotations

import msgspec

from common.control.errors.failures import with_failures
from common.control.key import Key
from common.control.operator import Operator, World
from common.control.plan import Plan
from common.control.reconcile.bookkeeping import Bookkeeper, same_input
from common.control.reporting import one_shot
from common.control.reporting.class_status import keeping_record
from common.control.reporting.events import EventRecorder, record_conditions
from common.control.reporting.failure_log import RECONCILE, FailureLog
from common.control.reporting.status import (
    build_status,
    reshaped,
    status_patch,
    unplanned_status,
    with_failure_conditions,
    with_previous_generation,
)
from common.control.spec import accepted_spec
from common.json_types import JsonDict
from common.kube.client import Client
from common.kube.errors import NotFound
from common.resources.decode import decode
from common.resources.kind import CustomResource
from common.workload.manifests import to_unstructured


class StatusWriter:
    """Writes a status only if it has changed, and caches the response."""

    def __init__(
        self,
        operator: Operator,
        world: World,
        client: Client,
        recorder: EventRecorder,
        bookkeeper: Bookkeeper,
        failures: FailureLog,
    ) -> None:
        self._operator = operator
        self._world = world
        self._client = client
        self._recorder = recorder
        self._bookkeeper = bookkeeper
        self._failures = failures

    async def report(self, key: Key, resource: CustomResource, plan: Plan, *, completed: bool) -> Plan:
        """Write the status of a plan, and return the plan as reported. `completed` means that no step raised."""
        failures = self._failures.reported(key, without=RECONCILE)
        now = self._world.now
        finished = one_shot.is_final(resource.kind, resource.status)  # no failure changes a result
        in_effect = completed or finished or bool(accepted_spec.stored_spec(resource))
        started = in_effect or bool(resource.condition("Available"))
        outcome = plan if finished else with_failures(plan, failures, started=started)
        # After a failed step, a plan without reasons must not read as "this generation is applied".
        settled = completed or finished or bool(plan.reasons) or outcome.rejects_spec
        if not settled and (resource.kind.one_shot is not None or not resource.status):
            return outcome  # a final phase would keep the failed step from being retried
        record_conditions(self._recorder, resource, outcome)
        status = build_status(self._operator, resource, outcome, now, failures)
        if settled:
            recorded = plan if in_effect else msgspec.structs.replace(outcome, provisional=True)
            resource, status = await self._bookkeeper.before_status(resource, recorded, status)
            if (later := self._failures.reported(key, without=RECONCILE)) != failures:
                status = reshaped(self._operator, resource, with_failure_conditions(resource, status, later, now))
        else:
            status = with_previous_generation(resource, status)
        await self._write(key, resource, status)
        return outcome

    async def report_failures(self, key: Key, *, stale: bool) -> None:
        """Add the failures to the previous status, for a reconcile that ended without reporting a plan."""
        resource = self._world.custom[key.kind].get(key.namespace, key.name)
        failures = self._failures.reported(key)
        if resource is not None and (stale or any(not failure.tolerated for failure in failures)):
            status = unplanned_status(self._operator, resource, failures, self._world.now, stale=stale)
            await self._write(key, resource, status)

    async def _write(self, key: Key, resource: CustomResource, status: JsonDict) -> None:
        patch = status_patch(resource.status, status)
        if not patch:
            return
        kind = resource.kind
        try:
            with self._operator.instrumentation.status_update(key):
                written = await self._client.patch_status(
                    kind.resource, resource.metadata, keeping_record(resource, patch)
                )
        except NotFound:
            await self._cache(resource, status)
            return
        response = decode(kind, written)
        self._world.custom[kind.key].put(response)
        if not same_input(resource, response):
            # The response includes an edit, whose watch event will be ignored as already cached.
            self._world.requeue(key)

    async def _cache(self, resource: CustomResource, status: JsonDict) -> None:
        """Handle a 404 on a status write: the resource is gone, or its CRD has no status subresource.

        In the second case the status is kept in the cache, so that its events are not repeated.
        """
        meta = resource.metadata
        kind = resource.kind
        if await self._client.get(kind.resource, meta.namespace, meta.name) is None:
            self._world.evict(resource)
            return
        store = self._world.custom[kind.key]
        if store.get(meta.namespace, meta.name) is resource:
            store.discard(meta.namespace, meta.name)
            store.put(msgspec.structs.replace(resource, status=to_unstructured(status)))
