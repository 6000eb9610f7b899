"""Connects the wait for a rehearsal to an operator.

The application's rules never see an upgrade that waits. They get the last accepted spec with the immediate fields of
the edit, so none of them can start a pod on the new version.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Awaitable, Callable
from contextlib import suppress
from functools import partial
from typing import NamedTuple

from msgspec.structs import replace

from common.control import verdict
from common.control.combine import combine
from common.control.errors.failures import failure_of, summarize
from common.control.key import Key
from common.control.operator import Operator, World
from common.control.plan import (
    Call,
    Condition,
    Manifest,
    Plan,
    Reason,
    Step,
    Tolerated,
    refused_plan,
    with_rejection,
)
from common.control.spec import accepted_spec
from common.control.spec.spec_hold import SpecHold
from common.features.rehearsal.api import FAMILY
from common.features.rehearsal.upgrade import report, rules
from common.features.rehearsal.upgrade.api import RehearsalSettings, is_required, read_settings
from common.features.rehearsal.upgrade.decision import Upgrade
from common.features.rehearsal.upgrade.policy import UpgradePolicy
from common.features.rehearsal.upgrade.releases import Releases
from common.keys import core_keys
from common.kube.client import Client
from common.kube.errors import ApiError, Conflict, NotFound
from common.kube.resource import POD, PVC, STATEFUL_SET
from common.operations.settings import read_operations
from common.resources.decode import decode
from common.resources.kind import CustomResource, Kind, Readiness
from common.workload.pvc_annotations import annotate_pvc
from common.workload.rehearsal_copy import is_rehearsal_copy

RETRY_SECONDS = 60.0  # no watch reports a change of RBAC or of an admission policy
_Analyze = Callable[[CustomResource], Awaitable[Plan]]


class _Denial(NamedTuple):
    """Why the API server did not create a rehearsal."""

    rehearsal: str
    message: str
    retry_at: float


def with_upgrade_hold(operator: Operator, policy: UpgradePolicy) -> Operator:
    """Return an operator whose clusters can make their upgrades wait for a rehearsal."""

    async def act(call: Call, key: Key, world: World, client: Client) -> None:
        is_own = isinstance(call, rules.CreateRehearsal | rules.DeleteRehearsal | rules.RecordRelease)
        if is_own and isinstance(world.hold, UpgradeHold):
            await world.hold.act(call, key, client)
        else:
            await operator.act(call, key, world, client)

    rehearsal_kind = next((kind for kind in operator.kinds if kind.family == FAMILY), None)
    return dataclasses.replace(operator, act=act, hold=partial(UpgradeHold, policy, rehearsal_kind))


class UpgradeHold(SpecHold):
    """Holds back the upgrades of one World."""

    def __init__(self, policy: UpgradePolicy, rehearsal_kind: Kind | None, world: World) -> None:
        self._policy = policy
        self._kind = rehearsal_kind
        self._world = world
        self._denials: dict[Key, _Denial] = {}
        if self._kind is not None:
            world.custom[self._kind.key].on_change.append(self._requeue_original)

    def in_effect(self, key: Key, resource: CustomResource) -> CustomResource:
        """Return a resource without the part of its edit that waits."""
        if not self._applies_to(resource) or not is_required(resource):
            return resource
        releases = self._releases(key, resource)
        if (problem := releases.problem) is not None:
            return replace(resource, spec=None, problem=problem)
        upgrade = self._upgrade(key, releases)
        return upgrade.without_upgrade if upgrade is not None and upgrade.is_blocked else resource

    async def plan(self, key: Key, resource: CustomResource, analyze: _Analyze) -> Plan:
        """Plan the spec in effect, and add what the upgrade needs."""
        if not self._applies_to(resource) or not self._has_work(key, resource):
            return await analyze(resource)
        releases = self._releases(key, resource)
        if is_required(resource) and (problem := releases.problem) is not None:
            return refused_plan(Reason(problem.code, problem.message))
        upgrade = self._upgrade(key, releases)
        if upgrade is None or upgrade.rehearsal is not None:
            self._denials.pop(key, None)
        plan = await (analyze(resource) if upgrade is None else self._plan_upgrade(key, upgrade, analyze))
        if isinstance(invalid := read_settings(resource), str):
            warning = Condition(verdict.REHEARSAL_CONFIGURED, "False", "InvalidRehearsalSettings", invalid)
            plan = replace(plan, conditions=(*plan.conditions, warning))
        if plan.rejects_spec or accepted_spec.is_paused(resource):
            return plan
        rehearsals = self._rehearsals(key) if upgrade is None else upgrade.rehearsals
        steps = (*plan.steps, *rules.delete_obsolete(resource, rehearsals, upgrade), *rules.record_on_pvcs(releases))
        return replace(plan, steps=steps, annotations={**plan.annotations, **rules.settled_annotation(releases, plan)})

    def with_operations(self, key: Key, plan: Plan) -> Plan:
        """Add the cluster's rehearsals, whoever requested them."""
        if key.kind != self._policy.cluster_kind.key or plan.refused:
            return plan
        if not self._policy.reports_operations:
            return replace(plan, operations=())
        operations = (*plan.operations, *report.rehearsal_operations(self._rehearsals(key)))
        return replace(plan, operations=tuple(sorted(operations, key=lambda one: one.state != "Running")))

    async def act(self, call: Call, key: Key, client: Client) -> None:
        """Execute a call. Its failure must not slow down the reconciles of the cluster."""
        try:
            with suppress(NotFound, Conflict):
                await self._act(call, key, client)
        except ApiError as error:
            raise Tolerated from error

    async def _act(self, call: Call, key: Key, client: Client) -> None:
        match call:
            case rules.CreateRehearsal() if self._kind is not None:
                await self._create(self._kind, key, call.manifest, client)
            case rules.DeleteRehearsal() if self._kind is not None:
                await client.delete(self._kind.resource, key.namespace, call.name, uid=call.uid)
            case rules.RecordRelease():
                record = {core_keys.DATA_RELEASE: call.release}
                await annotate_pvc(client, self._world.store(PVC), key.namespace, call.claim, call.uid, record)

    async def _create(self, kind: Kind, key: Key, manifest: Manifest, client: Client) -> None:
        name = manifest["metadata"]["name"]
        try:
            created = await client.create(manifest)
        except Conflict:
            return  # the watch is about to report it
        except ApiError as error:
            message = summarize([failure_of(error)]).message
            self._denials[key] = _Denial(name, message, self._world.now + RETRY_SECONDS)
            self._world.requeue(key)
            return
        self._world.custom[kind.key].put(decode(kind, created))
        self._world.requeue(Key(kind.key, key.namespace, name))  # its watch event will be ignored as already cached

    async def _plan_upgrade(self, key: Key, upgrade: Upgrade, analyze: _Analyze) -> Plan:
        resource = upgrade.releases.resource
        creation, obstacle = self._creation(key, upgrade)
        # An edit that the operator rejects anyway needs no rehearsal.
        rejection = verdict.rejection_finding(await analyze(resource)) if creation else None
        plan = await (analyze(upgrade.without_upgrade) if upgrade.is_blocked else _plan_start(upgrade, analyze))
        if upgrade.is_blocked or upgrade.releases.awaits_deployment:
            plan = replace(plan, accepted_json=upgrade.without_upgrade.spec_json)
        if rejection is not None:
            reason = Reason(rejection.reason, rejection.message, rejection.field)
            return with_rejection(reason, plan, RETRY_SECONDS)
        if plan.rejects_spec:
            return plan
        if upgrade.rehearsal is None:
            plan = combine(plan, Plan(creation, requeue_after=RETRY_SECONDS))
        return report.with_upgrade(plan, upgrade, obstacle, self._world.now)

    def _creation(self, key: Key, upgrade: Upgrade) -> tuple[tuple[Step, ...], str]:
        """Return the step that creates the rehearsal, if that is due, and what has kept it from being created."""
        resource = upgrade.releases.resource
        name = upgrade.rehearsal_name
        if upgrade.rehearsal is not None:
            return (), ""
        if isinstance(upgrade.settings, str):
            return (), upgrade.settings
        if self._kind is None:
            return (), "This application has no rehearsals."
        kind_name = self._kind.resource.kind
        # Under `triad plan`, the caches show the rights of the user.
        if self._world.enqueue is not None and not self._world.knows(self._kind, key.namespace):
            return (), f"The operator cannot list {kind_name}s. Apply the CRDs and the RBAC of this release."
        if self._world.custom[self._kind.key].get(key.namespace, name) is not None:
            return (), f"{kind_name} {name} has another spec. Delete it, and check that no policy changes it."
        step = Step(rules.CreateRehearsal(upgrade.manifest(self._kind)), f"Creating {kind_name} {name}", quiet=True)
        steps = () if accepted_spec.is_paused(resource) else (step,)
        denial = self._denials.get(key)
        if denial is None or denial.rehearsal != name:
            return steps, ""
        return (steps if self._world.now >= denial.retry_at else ()), denial.message

    def _applies_to(self, resource: CustomResource) -> bool:
        is_cluster = resource.kind.key == self._policy.cluster_kind.key
        return is_cluster and resource.spec is not None and not is_rehearsal_copy(resource.metadata)

    def _has_work(self, key: Key, resource: CustomResource) -> bool:
        """Whether the cluster has settings, or anything that earlier ones have left behind."""
        return (
            read_settings(resource) != RehearsalSettings()
            or core_keys.SETTLED_RELEASE in resource.metadata.annotations
            or bool(self._rehearsals(key))
            or any(core_keys.DATA_RELEASE in pvc.metadata.annotations for pvc in self._world.store(PVC).unsorted(key))
        )

    def _releases(self, key: Key, resource: CustomResource) -> Releases:
        owned = partial(self._world.owned, key)
        pods = [pod for pod in owned(POD) if pod.revision]  # those of Jobs and Deployments have none
        pvcs = [pvc for pvc in owned(PVC) if pvc.metadata.deletion_timestamp is None]
        return Releases(self._policy, resource, owned(STATEFUL_SET), pods, pvcs)

    def _upgrade(self, key: Key, releases: Releases) -> Upgrade | None:
        resource = releases.resource
        if not is_required(resource) or not releases.needs_rehearsal:
            return None
        window = read_operations(resource, (), self._world.now).window
        return Upgrade(releases, read_settings(resource), self._rehearsals(key), window)

    def _rehearsals(self, key: Key) -> list[CustomResource]:
        return [] if self._kind is None else self._world.runs(self._kind, key.namespace, key.name)

    def _requeue_original(self, old: CustomResource | None, new: CustomResource | None) -> None:
        rehearsal = new or old
        if old is not None and new is not None and old.status.get("phase") == new.status.get("phase"):
            return
        if rehearsal is not None and rehearsal.spec is not None:
            self._world.requeue(
                Key(self._policy.cluster_kind.key, rehearsal.metadata.namespace, rehearsal.spec.cluster_name)
            )


async def _plan_start(upgrade: Upgrade, analyze: _Analyze) -> Plan:
    """While the application's own checks delay the new version, they run without the new settings if they can."""
    releases = upgrade.releases
    resource = releases.resource
    plan = await analyze(resource)
    is_delayed = releases.awaits_deployment and not plan.rejects_spec and not releases.is_deployed_by(plan)
    if not is_delayed or upgrade.without_settings.spec_json == resource.spec_json:
        return plan
    preparation = await analyze(upgrade.without_settings)
    further_reasons = {c.reason for c in preparation.conditions} - {c.reason for c in plan.conditions}
    needs_settings = preparation.rejects_spec or further_reasons & (resource.kind.readiness or Readiness()).stalled
    return plan if needs_settings or releases.is_deployed_by(preparation) else preparation
