"""Computes the plan for a resource. The controller and the `plan` and `why` commands share it."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from functools import partial
from typing import Any

import msgspec

from common.control.annotations.report import refuse_missed_restore, report_annotations
from common.control.checks import implausible
from common.control.checks.missing_mounts import refuse_new_missing_mounts
from common.control.combine import combine
from common.control.isolation.planning import with_network_policies
from common.control.key import Key
from common.control.metadata.manifests import Labeler
from common.control.objects import inventory
from common.control.objects.budgets import with_one_budget_per_pod
from common.control.operator import Operator, World
from common.control.plan import (
    Action,
    Apply,
    Delete,
    Manifest,
    Plan,
    Reason,
    Refused,
    Step,
    refused_plan,
    with_rejection,
)
from common.control.reconcile.deleted_pods import observe_despite_deletions
from common.control.reconcile.selinux import with_shared_level
from common.control.reporting import one_shot
from common.control.reporting.copy_status import report_copy
from common.control.reporting.local_volumes import report_lost_volumes
from common.control.reporting.operation_status import with_operation_status
from common.control.retention.observe import observe_retained, with_protection
from common.control.spec import accepted_spec, legacy
from common.control.stranded.observe import observe_terminating_pods
from common.control.stranded.rules import release_stranded_pods
from common.kube.resource import SERVICE, STATEFUL_SET
from common.resources.kind import CustomResource, InvalidResource
from common.workload.claim_templates import with_live_claim_templates
from common.workload.manifests import to_unstructured
from common.workload.registry import Registry
from common.workload.rehearsal_copy import orphan_deadline


async def _no_wait() -> None:
    """The default `acquire_slot`, which returns immediately."""


async def compute_plan(
    operator: Operator,
    key: Key,
    resource: CustomResource,
    world: World,
    acquire_slot: Callable[[], Awaitable[None]] = _no_wait,
) -> Plan:
    """Observe and analyze one cluster. If its spec is rejected, the plan follows the last accepted one and says why.

    `acquire_slot` is awaited once, before analysis: an observation is small, but a plan holds all the objects.
    """
    plan = await _plan_with_fallback(operator, key, resource.submitted or resource, world, acquire_slot)
    plan = _with_expiry(plan, resource, world.now)
    # These steps come first, because others may keep failing while a node is down.
    stranded = release_stranded_pods(observe_terminating_pods(key, resource, world), world.now)
    plan = combine(stranded, plan, await _findings(key, resource, plan, world))
    plan = with_operation_status(world.hold.with_operations(key, plan), resource.kind)
    if resource.kind.is_cluster:
        plan = with_one_budget_per_pod(plan, key, world)
        if plan.conditions:
            plan = combine(plan, await operator.classes.report(key, resource, plan, world))
        if operator.review is not None and plan.conditions:
            plan = combine(plan, operator.review(key, plan, world))
    retained = observe_retained(operator, key, resource, world)
    return plan if retained is None else with_protection(plan, retained, world)


async def _findings(key: Key, resource: CustomResource, plan: Plan, world: World) -> Plan | None:
    """Return what any kind of resource reports, whether or not its spec is accepted."""
    if not _takes_findings(resource, plan):
        return None
    lost_volumes = await report_lost_volumes(key, world) if resource.kind.is_cluster else None
    return combine(report_annotations(resource), report_copy(resource), lost_volumes)


def _takes_findings(resource: CustomResource, plan: Plan) -> bool:
    """A plan without conditions writes no status, and the status of a finished run does not change."""
    return bool(plan.conditions) and not one_shot.is_final(resource.kind, plan.status)


def _with_expiry(plan: Plan, resource: CustomResource, now: float) -> Plan:
    """Delete a copy at its deadline if it has no rehearsal to do so."""
    meta = resource.metadata
    if (deadline := orphan_deadline(meta)) is None:
        return plan
    if now < deadline:
        return combine(Plan(requeue_after=deadline - now), plan)
    kind = resource.kind.resource
    delete = Delete(kind.api_version, kind.kind, meta.namespace, meta.name, meta.uid, meta.resource_version)
    return msgspec.structs.replace(plan, steps=(Step(delete, "The deadline of this copy's rehearsal has passed"),))


async def _plan_with_fallback(
    operator: Operator, key: Key, resource: CustomResource, world: World, acquire_slot: Callable[[], Awaitable[None]]
) -> Plan:
    if (conflict := _name_conflict(key, world)) is not None and resource.problem is None:
        return refused_plan(conflict)
    if (blocked := one_shot.blocked(resource, world) or inventory.await_import(resource, world)) is not None:
        return blocked
    pending = [acquire_slot]

    async def acquire_once() -> None:
        if pending:
            await pending.pop()()

    analyze = partial(_observe_and_analyze, operator, key, world=world, acquire_slot=acquire_once)
    rejection = world.rejections.pop(key, None)
    if rejection is not None and rejection.reason is not None and _still_applies(rejection, resource, world):
        plan = refused_plan(rejection.reason, rejection.until - world.now)
    else:
        rejection = accepted_spec.Rejection.of(resource)
        plan = await world.hold.plan(key, resource, analyze)
    previous = accepted_spec.accepted_fallback(resource) if plan.rejects_spec and conflict is None else None
    if previous is None:
        return plan
    world.rejections[key] = rejection
    continued = await analyze(previous)
    if continued.rejects_spec:
        # Prefer the fallback's status, which describes the running cluster.
        return with_rejection(plan.reasons[0], continued, plan.requeue_after) if continued.status else plan
    note = "The cluster is still reconciled with the last accepted spec."
    if resource.kind.auxiliary:
        note = "The last accepted spec stays in effect."
    return with_rejection(plan.reasons[0], continued, plan.requeue_after, note=note)


def _still_applies(rejection: accepted_spec.Rejection, resource: CustomResource, world: World) -> bool:
    """A Service that the user deletes to change an immutable field must not come back with the previous spec."""
    if rejection.service and world.store(SERVICE).get(resource.metadata.namespace, rejection.service) is None:
        return False
    return rejection.holds(resource, world.now)


async def _observe_and_analyze(
    operator: Operator, key: Key, resource: CustomResource, world: World, acquire_slot: Callable[[], Awaitable[None]]
) -> Plan:
    resource = world.reading(key, resource)
    try:
        await operator.classes.check(key, resource, world)
        if resource.problem is not None:
            return refused_plan(Reason(resource.problem.code, resource.problem.message, resource.problem.field))
        implausible.refuse_new_mistakes(key, resource, world)
        refuse_missed_restore(key, resource, world)
        observed = await observe_despite_deletions(partial(operator.observe, key, resource, world), key, world)
        await acquire_slot()
        plan = _with_registry(with_plain_status(operator.analyze(observed)), world.registry)
        await refuse_new_missing_mounts(key, resource, plan, world)
        plan = _with_manifests(plan, Labeler(resource, world).manifest)
        plan = await with_shared_level(plan, world)
        plan = await with_network_policies(operator.name, key, resource, plan, world)
        if _takes_findings(resource, plan) and not plan.rejects_spec:
            plan = combine(plan, implausible.report_mistakes(resource))
        plan = _with_claim_templates(plan, world)
        if operator.check_edit and resource.kind.is_cluster and accepted_spec.spec_before_edit(resource) is not None:
            await operator.check_edit(observed, plan, world)
        return legacy.complete(plan, resource)
    except Refused as refused:
        return legacy.complete(refused_plan(refused.reason, refused.requeue_after), resource)
    except InvalidResource as invalid:
        return refused_plan(Reason(invalid.problem.code, str(invalid), invalid.problem.field))


def with_plain_status(plan: Plan[Any]) -> Plan:
    """Convert a typed status to JSON values, without the fields that the core writes."""
    if not isinstance(plan.status, msgspec.Struct):
        return plan
    own = ("conditions", "observedGeneration", accepted_spec.FIELD)
    status = {name: value for name, value in to_unstructured(plan.status).items() if name not in own}
    return msgspec.structs.replace(plan, status=status)


def _with_registry(plan: Plan, registry: Registry) -> Plan:
    """Apply the mirror and the pull secrets to every pod template of the plan.

    A builder whose result is hashed or serialized during analysis has to apply them itself.
    """
    if not (registry.mirror or registry.pull_secrets):
        return plan
    return _with_manifests(plan, registry.manifest)


def _with_manifests(plan: Plan, rewrite: Callable[[Manifest], Manifest]) -> Plan:
    steps = tuple(msgspec.structs.replace(step, action=_rewritten(step.action, rewrite)) for step in plan.steps)
    return msgspec.structs.replace(plan, steps=steps)


def _rewritten(action: Action, rewrite: Callable[[Manifest], Manifest]) -> Action:
    if isinstance(action, Apply):
        return msgspec.structs.replace(action, object=rewrite(action.object))
    if isinstance(action, Delete) and action.successor is not None:
        return msgspec.structs.replace(action, successor=rewrite(action.successor))
    return action


def _with_claim_templates(plan: Plan, world: World) -> Plan:
    """Give each StatefulSet that the plan updates the volumeClaimTemplates that the API server has stored."""
    if STATEFUL_SET not in world.stores:
        return plan
    steps = []
    deleted = set()
    for step in plan.steps:
        match step.action:
            case Delete(kind=STATEFUL_SET.kind, name=name):
                deleted.add(name)
            case Apply(object={"kind": STATEFUL_SET.kind, "metadata": meta}) as apply if meta["name"] not in deleted:
                live = world.store(STATEFUL_SET).get(meta["namespace"], meta["name"])
                action = msgspec.structs.replace(apply, object=with_live_claim_templates(apply.object, live))
                steps.append(msgspec.structs.replace(step, action=action))
                continue
        steps.append(step)
    return msgspec.structs.replace(plan, steps=tuple(steps))


def _name_conflict(key: Key, world: World) -> Reason | None:
    """Reject the newer of two resources that would keep overwriting the same StatefulSet and Services."""
    rival = world.rival(key)
    if rival is None:
        return None
    return Reason(
        "NameTaken",
        f"{rival.kind} {rival.namespace}/{rival.name} is older and owns the objects with this name. Delete one of "
        "the two resources, or recreate this one with another name.",
    )
