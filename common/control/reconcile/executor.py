"""Executes the steps of a plan: consecutive Apply steps and lanes concurrently, all others in order."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Iterator, Sequence
from itertools import groupby, takewhile

from common.control.admission import OperationType
from common.control.key import Key
from common.control.metadata.manifests import Labeler
from common.control.objects import preexisting
from common.control.objects.storage import AnnotateClaim, ChangeClaim
from common.control.operator import Operator, World
from common.control.plan import Action, Apply, Call, Delete, Manifest, Step, Tolerated
from common.control.reconcile.live_checks import LiveChecks
from common.control.reconcile.pvc_calls import act_on_pvc
from common.kube.apply import Applier, dry_run_create
from common.kube.client import Client
from common.kube.errors import Conflict, Invalid, NameTaken
from common.kube.objects import StatefulSet
from common.kube.resource import (
    CRON_JOB,
    DEPLOYMENT,
    DISRUPTION_BUDGET,
    NETWORK_POLICY,
    SERVICE,
    STATEFUL_SET,
    resource_of,
)
from common.workload.names import MANAGED_BY_LABEL

OPTIONAL_KINDS = frozenset(r.kind for r in (CRON_JOB, DEPLOYMENT, DISRUPTION_BUDGET, NETWORK_POLICY, SERVICE))
"""No later step depends on these kinds, so a name conflict on one must not block the replacement of a member."""
_DELETED_WHEN_UNUSED = {r.kind: r for r in (*preexisting.KINDS, CRON_JOB, DEPLOYMENT)}
"""Plans find these by their labels alone, and no rule waits for their deletion."""


def needed_steps(steps: Iterable[Step], applier: Applier) -> tuple[Step, ...]:
    """Return the steps without those that apply an up-to-date object, or delete one that triad did not create."""
    return tuple(step for step in steps if _is_needed(step.action, applier))


def _is_needed(action: Action, applier: Applier) -> bool:
    if isinstance(action, Delete) and action.kind in _DELETED_WHEN_UNUSED:
        return applier.may_delete(_DELETED_WHEN_UNUSED[action.kind], action.namespace, action.name)
    return not isinstance(action, Apply) or action.recheck or applier.needed(action.object)


def step_batches(steps: Sequence[Step]) -> Iterator[tuple[Step, ...]]:
    """Group the steps into batches that can run concurrently."""
    for batch_type, consecutive in groupby(steps, _batch_type):
        if batch_type is None:
            yield from ((step,) for step in consecutive)
        else:
            yield tuple(consecutive)


def _batch_type(step: Step) -> str | None:
    if step.lane:
        return "lanes"
    return "applies" if isinstance(step.action, Apply) and not step.alone else None


def step_lanes(batch: Sequence[Step]) -> list[list[Step]]:
    """Split a batch into the sequences that run concurrently. A step without a lane is a sequence of its own."""
    lanes: dict[str | int, list[Step]] = {}
    for position, step in enumerate(batch):
        lanes.setdefault(step.lane or position, []).append(step)
    return list(lanes.values())


def restarts_pod(step: Step) -> bool:
    """Whether a step belongs to a rollout. It is planned again if its plan has changed a StatefulSet before it."""
    is_restart = step.admission is not None and step.admission.operation.type is OperationType.RESTART
    return is_restart and not isinstance(step.action, Apply)


def independent_pvc_changes(steps: Iterable[Step]) -> list[Step]:
    """Return the changes to PVCs that run even after a failure, because a full volume may be its cause.

    Those after an Apply that is `alone` wait for it: it may be the record that keeps an expansion from being repeated.
    """
    before_records = takewhile(lambda step: not (isinstance(step.action, Apply) and step.alone), steps)
    return [step for step in before_records if isinstance(step.action, ChangeClaim)]


class Executor:
    """Executes the steps of one operator's plans."""

    def __init__(
        self,
        operator: Operator,
        world: World,
        client: Client,
        applier: Applier,
        on_skipped: Callable[[Key, NameTaken | Invalid], None] = lambda key, error: None,
        on_result: Callable[[Key, Step, Exception | None], None] = lambda key, step, error: None,
        before_delete: Callable[[Key, Delete], Awaitable[None]] | None = None,
    ) -> None:
        """`on_result` is called after each step, and `on_skipped` for each optional object that cannot be applied."""
        self._operator = operator
        self._world = world
        self._client = client
        self._applier = applier
        self._on_skipped = on_skipped
        self._on_result = on_result
        self._before_delete = before_delete
        self.live_checks = LiveChecks(operator, world, client)

    async def execute(self, key: Key, group: Sequence[Step]) -> tuple[Step, ...]:
        """Run every lane of a batch, then raise the first failure or return the steps that changed something."""
        lanes = (self._execute_lane(key, lane) for lane in step_lanes(group))
        executed: list[Step] = []
        for outcome in await asyncio.gather(*lanes, return_exceptions=True):
            if isinstance(outcome, BaseException):
                raise outcome
            executed += outcome
        return tuple(executed)

    async def _execute_lane(self, key: Key, lane: Sequence[Step]) -> list[Step]:
        executed = []
        for step in lane:
            try:
                async with self.live_checks.confirmed(key, step):
                    if await self._execute_step(key, step):
                        executed.append(step)
            except Exception as error:
                self._on_result(key, step, error)
                if isinstance(error, NameTaken | Invalid) and _is_optional(step.action, error):
                    self._on_skipped(key, error)
                elif not isinstance(error, Tolerated):
                    raise
            else:
                self._on_result(key, step, None)
        return executed

    async def confirm_missing(self, manifest: Manifest) -> None:
        """Check with a live read that an object is missing. If it exists, cache it and raise Conflict.

        A plan that assumed it was missing may bootstrap a new cluster, with fewer pods than the running one has voters.
        An object without the operator's label is not watched, so it is left to the apply.
        """
        resource = resource_of(manifest)
        meta = manifest["metadata"]
        store = self._world.store(resource)
        raw = await self._client.get(resource, meta.get("namespace"), meta["name"])
        if raw is None or store.decode is None:
            return
        live = store.decode(raw)
        if live.metadata.labels.get(MANAGED_BY_LABEL) == self._operator.name:
            store.put(live)
            raise Conflict(409, "Changed", f"{resource.kind} {meta['name']} already exists")

    async def _confirm_replicas(self, manifest: Manifest, observed: int) -> None:
        """Check the replicas of a StatefulSet with a live read. If they differ, cache it and raise Conflict.

        With a stale cache after a start, scaling "from 2 to 3" could remove a fourth pod. Source: ECK #5274.
        """
        meta = manifest["metadata"]
        live = await self._client.get_as(STATEFUL_SET, meta["namespace"], meta["name"], StatefulSet)
        if live is None or live.resumed_replicas == observed:
            return
        owners = {owner["uid"] for owner in meta["ownerReferences"]}
        if owners & {owner.uid for owner in live.metadata.owner_references}:  # the apply reports other owners
            self._world.store(STATEFUL_SET).put(live)
            raise Conflict(
                409, "Changed", f"StatefulSet {meta['name']} has {live.resumed_replicas} replicas, not {observed}"
            )

    async def _execute_step(self, key: Key, step: Step) -> bool:
        match step.action:
            case Apply(object=manifest, replicas_seen=replicas, recheck=recheck):
                if recheck:
                    await self._applier.refresh(manifest)
                if replicas is not None:
                    await self._confirm_replicas(manifest, replicas)
                return await self._applier.apply(manifest)
            case Delete() as delete:
                if self._before_delete is not None:
                    await self._before_delete(key, delete)
                return await execute_delete(self._client, delete, self._operator.name)
            case ChangeClaim() | AnnotateClaim() as call:
                await act_on_pvc(call, key.namespace, self._world, self._client_for(key))
                return True
            case Call() as call:
                await self._operator.act(call, key, self._world, self._client_for(key))
                return True

    def _client_for(self, key: Key) -> Client:
        """Return a client that adds the resource's labels and annotations to the objects that a call writes."""
        if (resource := self._world.resource(key)) is None:
            return self._client
        labeler = Labeler(resource, self._world)
        return self._client.rewriting(labeler.manifest) if labeler.entries else self._client


def _is_optional(action: Action, error: NameTaken | Invalid) -> bool:
    optional = OPTIONAL_KINDS if isinstance(error, NameTaken) else {DISRUPTION_BUDGET.kind}
    return isinstance(action, Apply) and action.object["kind"] in optional


async def execute_delete(client: Client, delete: Delete, field_manager: str) -> bool:
    """Delete an object, after a dry run has shown that the API server accepts its successor."""
    if delete.successor is not None:
        await dry_run_create(client, delete.successor, field_manager)
    resource = resource_of({"apiVersion": delete.api_version, "kind": delete.kind})
    return await client.delete(
        resource,
        delete.namespace,
        delete.name,
        uid=delete.uid,
        resource_version=delete.resource_version,
        propagation=delete.propagation,
        grace_seconds=delete.grace_seconds,
    )
