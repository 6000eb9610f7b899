"""Adds the NetworkPolicies of drills and restored copies to a plan.

A policy that the API server would deny is reported and left out, so that it blocks nothing in a running cluster.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from common.control.combine import combine
from common.control.isolation.copies import copy_protections, is_copy_policy
from common.control.isolation.drills import DrillStep, drill_protection, is_drill_policy
from common.control.isolation.observe import RBAC_REMEDY, live_policies, recent_policies, service_openings, why_denied
from common.control.isolation.protection import CONDITION, Protection, denied, not_previewed, unverified
from common.control.key import Key
from common.control.metadata.manifests import Labeler
from common.control.operator import World
from common.control.plan import Apply, Condition, Delete, Manifest, Plan, Step
from common.json_types import JsonDict, JsonMapping
from common.kube.lookup import Lookup
from common.kube.resource import CRON_JOB, NETWORK_POLICY, POD, STATEFUL_SET
from common.resources.kind import CustomResource
from common.workload.copies import original_of
from common.workload.network.policies import Policy, parse_policy
from common.workload.payload import decode_spec

REQUEUE_SECONDS = 60.0  # no watch reports a change of the user's policies, or of the operator's permissions


async def with_network_policies(operator: str, key: Key, resource: CustomResource, plan: Plan, world: World) -> Plan:
    """Return the plan with each policy ahead of its workload, and with the condition NetworkIsolated."""
    is_copy = resource.kind.is_cluster and bool(original_of(resource.metadata))
    has_drills = any(isinstance(step, DrillStep) for step in plan.steps)
    if world.lookup is None or not (is_copy or has_drills or _deleted_cron_jobs(plan)):
        return plan
    subject = "the drills" if has_drills else "the copy"
    is_last_chance = _deleted_cron_jobs(plan) or (is_copy and not _has_members(key, world))
    policies = await (live_policies if is_last_chance else recent_policies)(world.lookup, key.namespace)
    if policies is None:
        condition = denied(subject, "networkpolicies cannot be listed", RBAC_REMEDY)
        if world.is_preview:
            condition = not_previewed(subject)
        return _reporting(plan, condition) if is_copy or has_drills else plan
    protections = await _drill_protections(operator, resource, plan, policies, world.lookup)
    if is_copy:
        protections += _copy_protections(operator, key, resource, plan, policies, world)
    labeler = Labeler(resource, world)  # an admission policy may require the user's labels
    protections = [replace(protection, policy=labeler.manifest(protection.policy)) for protection in protections]
    causes = []
    for protection in protections:
        is_current = _is_current(protection, policies, resource)
        cause = "" if is_current else await _why_not(operator, protection, policies, world.lookup, world.is_preview)
        causes.append(cause)
        if not cause or (protection.kind == STATEFUL_SET.kind and not _has_members(key, world)):
            plan = _with_policy(plan, protection, is_current=is_current)  # a denial then keeps a new copy from starting
    plan = replace(plan, steps=(*plan.steps, *_deletions(key, resource, plan, policies, protections, world)))
    if cause := next(filter(None, causes), ""):
        return _reporting(plan, denied(subject, cause, RBAC_REMEDY))
    if protections:
        return _reporting(plan, unverified(protections))
    return combine(Plan(requeue_after=REQUEUE_SECONDS), plan)


async def _drill_protections(
    operator: str, resource: CustomResource, plan: Plan, policies: Sequence[Policy], lookup: Lookup
) -> list[Protection]:
    protections = []
    for step in plan.steps:
        if isinstance(step, DrillStep):
            services = await service_openings(lookup, resource.metadata.namespace, step.reach.endpoints)
            protections.append(drill_protection(operator, resource, step, policies, services))
    return protections


def _copy_protections(
    operator: str, key: Key, copy: CustomResource, plan: Plan, policies: Sequence[Policy], world: World
) -> Iterator[Protection]:
    planned = {name: manifest["spec"] for name, manifest in _applied(plan, STATEFUL_SET.kind).items()}
    generated = (parse_policy(name, manifest["spec"]) for name, manifest in _applied(plan, NETWORK_POLICY.kind).items())
    stateful_sets = _stateful_sets(key, world) | planned
    return copy_protections(operator, copy, stateful_sets, _originals(copy, world), [*policies, *generated])


def _stateful_sets(key: Key, world: World) -> dict[str, JsonMapping]:
    return {found.metadata.name: decode_spec(found, JsonDict) for found in world.owned(key, STATEFUL_SET)}


def _originals(copy: CustomResource, world: World) -> dict[str, JsonMapping]:
    """The original may be of a legacy kind."""
    namespace = copy.metadata.namespace
    name = original_of(copy.metadata)
    named = filter(None, (store.get(namespace, name) for store in world.custom.values()))
    keys = (Key(found.kind.key, namespace, name) for found in named if found.kind.family == copy.kind.family)
    return next(filter(None, (_stateful_sets(key, world) for key in keys)), {})


def _has_members(key: Key, world: World) -> bool:
    owners = (pod.metadata.controller for pod in world.owned(key, POD))
    return bool(world.owned(key, STATEFUL_SET)) or any(o is None or o.kind == STATEFUL_SET.kind for o in owners)


def _applied(plan: Plan, kind: str) -> dict[str, Manifest]:
    manifests = (step.action.object for step in plan.steps if isinstance(step.action, Apply))
    return {manifest["metadata"]["name"]: manifest for manifest in manifests if manifest["kind"] == kind}


def _deleted_cron_jobs(plan: Plan) -> set[str]:
    deletions = (step.action for step in plan.steps if isinstance(step.action, Delete))
    return {deletion.name for deletion in deletions if deletion.kind == CRON_JOB.kind}


def _is_current(protection: Protection, policies: Sequence[Policy], owner: CustomResource) -> bool:
    desired = parse_policy(protection.policy["metadata"]["name"], protection.policy["spec"])
    own = (found for found in policies if found.name == desired.name and found.owner_uid == owner.metadata.uid)
    return any(found.selector == desired.selector and found.rules == desired.rules for found in own)


async def _why_not(
    operator: str, protection: Protection, policies: Sequence[Policy], lookup: Lookup, is_preview: bool
) -> str:
    name = protection.policy["metadata"]["name"]
    if any(found.name == name and not found.is_generated for found in policies):
        return f"another NetworkPolicy has the name {name}; rename that one"
    return await why_denied(lookup, protection.policy, operator, is_preview=is_preview)


def _with_policy(plan: Plan, protection: Protection, *, is_current: bool) -> Plan:
    """Unless the policy is in place, its workload waits for it."""
    apply = Apply(protection.policy, recheck=not is_current)
    step = Step(apply, f"Isolating the pods of {protection.name}", alone=not is_current)
    workload = _applied(plan, protection.kind).get(protection.name)
    positions = (i for i, other in enumerate(plan.steps) if getattr(other.action, "object", False) is workload)
    position = next(positions, len(plan.steps))
    return replace(plan, steps=(*plan.steps[:position], step, *plan.steps[position:]))


def _deletions(
    key: Key,
    resource: CustomResource,
    plan: Plan,
    policies: Sequence[Policy],
    protections: Sequence[Protection],
    world: World,
) -> Iterator[Step]:
    """A copy keeps its policies once its original is gone, because they may be all that protects its data."""
    needed = {protection.policy["metadata"]["name"] for protection in protections}
    cron_jobs = {found.metadata.name for found in world.owned(key, CRON_JOB)} - _deleted_cron_jobs(plan)
    has_original = bool(original_of(resource.metadata) and _originals(resource, world) and _stateful_sets(key, world))
    for policy in policies:
        is_of_removed_drill = is_drill_policy(policy, resource) and policy.name not in cron_jobs
        if policy.name not in needed and (is_of_removed_drill or (has_original and is_copy_policy(policy, resource))):
            delete = Delete(NETWORK_POLICY.api_version, NETWORK_POLICY.kind, key.namespace, policy.name, policy.uid)
            yield Step(delete, f"NetworkPolicy {policy.name} is no longer needed")


def _reporting(plan: Plan, isolation: Condition) -> Plan:
    """The result of a drill refers to the condition, because a closed port can be the cause of its failure."""
    state = "It is not isolated" if isolation.status == "False" else "Its network isolation is not verified"
    conditions = [
        replace(found, message=f"{found.message.rstrip('.')}. {state}; see the condition {CONDITION}")
        if found.type == "DrillFailed" and found.status != "Unknown"
        else found
        for found in plan.conditions
    ]
    return combine(Plan(requeue_after=REQUEUE_SECONDS), replace(plan, conditions=(*conditions, isolation)))
