"""Decides whether the operator accepts a resource, and asks its application for the effects."""

from __future__ import annotations

import copy
import dataclasses
from collections.abc import Awaitable, Callable, Iterable, Iterator
from contextlib import suppress
from functools import partial
from itertools import takewhile
from operator import attrgetter
from typing import Any

from msgspec.structs import replace

from common.cli.features.application import Application
from common.cli.features.forecast import Edit
from common.cli.preview.held_upgrade import after_rehearsal, with_rehearsal
from common.cli.preview.locations import with_location_effects
from common.cli.preview.new_pods import with_pod_admission
from common.cli.preview.protection import assume_protection
from common.cli.preview.refresh import with_refresh_effects
from common.cli.preview.rehearsals import rehearsal_notes, suggest_rehearsal
from common.cli.preview.result import ResultRejected
from common.cli.preview.root_keys import class_forecast
from common.cli.preview.users import revocations, without_login
from common.control import verdict
from common.control.checks.missing_mounts import missing_mounts, required_mounts
from common.control.checks.service_edits import service_rejection
from common.control.errors.failures import INVALID
from common.control.errors.remedies import describe_invalid_object
from common.control.key import Key
from common.control.operator import Operator, World
from common.control.plan import Apply, Call, Delete, Plan, Reason, Refused, SpecFinding, Step
from common.control.prediction import PredictedCall
from common.control.reconcile.bookkeeping import dry_run_stateful_sets
from common.control.reconcile.planner import compute_plan
from common.control.reporting import one_shot
from common.control.spec import accepted_spec
from common.engine.forecast.result import Forecast
from common.engine.forecast.wording import unknown_effect
from common.features.rehearsal.api import FAMILY as REHEARSAL
from common.features.rehearsal.upgrade.api import is_required
from common.features.users.rules import PROVISIONING
from common.features.volumes.report import volume_blocker
from common.kube.client import Client
from common.kube.errors import Conflict, Forbidden, Invalid, NotFound
from common.kube.resource import CRON_JOB, DEPLOYMENT, SERVICE, STATEFUL_SET, STORAGE_CLASS
from common.operations.settings import read_operations
from common.operations.table import STATES
from common.resources.kind import CustomResource
from common.text import timestamp

_REPEATED_RESTORE = ("AlreadyRestored", "Imported")
_VALIDATED_KINDS = frozenset(resource.kind for resource in (SERVICE, DEPLOYMENT, CRON_JOB, STORAGE_CLASS))
"""The other kinds into which the operators copy values that only the API server can judge."""


async def prepared_operator(application: Application, world: World, keys: Iterable[Key]) -> Operator:
    """Return the operator, ready to plan these resources."""
    prepare = getattr(application.feature("forecast"), "prepare", None)
    operator: Operator = application.operator() if prepare is None else await prepare(world, keys)
    return operator


async def predict(application: Application, edit: Edit, client: Client | None) -> Forecast:
    """Return the effects of an edit. Raises Refused if the operator rejects it. `client` is None under --offline."""
    resource = submitted(edit.after, edit.key)
    forecast = await _predict(application, after_rehearsal(edit), client)
    if not is_required(resource):
        return forecast
    plan = await compute_plan(edit.operator, edit.key, resource, edit.after)
    if (rejection := verdict.rejection_finding(plan)) is not None:
        raise Refused(rejection.reason, rejection.message, field=rejection.field)
    return with_rehearsal(forecast, plan)


async def _predict(application: Application, edit: Edit, client: Client | None) -> Forecast:
    resource = submitted(edit.after, edit.key)
    if resource.metadata.deletion_timestamp is not None:
        return Forecast(messages=("The resource is being deleted, so the operator ignores the edit.",))
    if one_shot.is_final(resource.kind, resource.status):
        return Forecast(messages=("It has already run, and an edit does not repeat it.",))
    if resource.kind.family == "user":
        edit = without_login(edit)
    protection = assume_protection(edit, resource)
    plan = await compute_plan(edit.operator, edit.key, resource, edit.after)
    if plan.reasons and plan.reasons[0].code in _REPEATED_RESTORE:
        return Forecast(messages=(plan.reasons[0].message,))
    if one_shot.blocked(resource, edit.after) is not None:
        return Forecast(messages=("It carries the record of an earlier run, so it does not run again.",))
    if (rejection := _rejection(resource, plan)) is not None:
        raise Refused(rejection.reason, rejection.message, field=rejection.field)
    root_key = await class_forecast(edit)
    if resource.kind.is_class:
        return root_key
    if resource.kind.family == REHEARSAL:
        return Forecast(messages=tuple(rehearsal_notes(resource, plan)))
    messages = () if client is None else await _validate_objects(client, plan, edit, resource)
    edit = dataclasses.replace(edit, plan=plan)
    forecast = await _across_windows(application.feature("forecast").forecast, edit)
    forecast = await with_location_effects(forecast.with_notes_of(root_key), edit)
    forecast = with_refresh_effects(forecast, edit, only_adds=application.refresh_only_adds)
    if client is not None:
        forecast = await with_pod_admission(forecast, edit, resource, client)
    # That condition is about the template before the edit. The forecast has the verdict on the next one.
    plan = replace(plan, conditions=tuple(one for one in plan.conditions if one.type != verdict.RESIZED_IN_PLACE))
    return replace(
        forecast,
        data_loss=(*forecast.data_loss, *root_key.data_loss),
        blocked=forecast.blocked or volume_blocker(plan.conditions),
        messages=(*forecast.messages, *protection, *messages, *suggest_rehearsal(application, edit, resource)),
        unknown=tuple(dict.fromkeys((*forecast.unknown, *_unknown_calls(application, plan)))),
        findings=(*await all_findings(resource, plan, edit.after), *forecast.findings, *revocations(application, edit)),
        waits=tuple(status for status in plan.operations if status.waits_for and status.waits_for not in STATES),
    )


def _unknown_calls(application: Application, plan: Plan) -> Iterator[str]:
    """A registered application declares the effects of its rules, not those of its calls."""
    for step in plan.steps if application.registered is None else ():
        if isinstance(step.action, Call) and not isinstance(step.action, PredictedCall):
            yield unknown_effect(step)


async def _across_windows(forecast: Callable[[Edit], Awaitable[Forecast]], edit: Edit) -> Forecast:
    """Predict all effects, including those that wait for a maintenance window. A gate must not miss those."""
    resource = edit.after.resource(edit.key)
    immediate = await forecast(edit)
    if resource is None or resource.spec is None:
        return immediate
    window = read_operations(resource, (), edit.after.now).window
    if not window.is_closed:
        return immediate
    before = copy.copy(edit.before)
    after = copy.copy(edit.after)
    before.ignores_windows = after.ignores_windows = True
    plan = await compute_plan(edit.operator, edit.key, submitted(after, edit.key), after)
    eventual = await forecast(dataclasses.replace(edit, before=before, after=after, plan=plan))
    effects = attrgetter("restarts", "added", "removed", "data_loss")
    if effects(eventual) == effects(immediate):
        return eventual
    # What does not wait runs with the rest of the previous spec, and so can delete what the whole edit would keep.
    known = {(loss.kind, loss.name) for loss in eventual.data_loss}
    earlier = (loss for loss in immediate.data_loss if (loss.kind, loss.name) not in known)
    eventual = replace(eventual, data_loss=(*earlier, *eventual.data_loss))
    if window.changes_at is None:
        return replace(eventual, blocked=Reason(verdict.MAINTENANCE_PENDING, "No maintenance window is valid"))
    return replace(eventual, deferred_until=timestamp(window.changes_at))


async def all_findings(resource: CustomResource, plan: Plan, world: World) -> list[SpecFinding]:
    """Add the missing mounts that the operator accepts: those of a new resource, and those from before the edit."""
    missing = await missing_mounts(required_mounts(resource, plan), resource.metadata.namespace, world)
    return [*plan_findings(resource, plan), *missing]


def plan_findings(resource: CustomResource, plan: Plan) -> Iterator[SpecFinding]:
    """Yield the findings of an accepted resource. For a snapshot or restore, they include what it has to wait for."""
    found = list(verdict.condition_findings(plan.conditions))
    yield from (finding for finding in found if (resource.kind.family, finding.reason) != ("user", PROVISIONING))
    if resource.kind.one_shot is not None and not plan.steps and not found:
        yield from (SpecFinding(reason.code, reason.message, error=False) for reason in plan.reasons[:1])


def submitted(world: World, key: Key) -> CustomResource:
    """Return a resource that exists, with its submitted spec."""
    resource = world.custom[key.kind].get(key.namespace, key.name)
    assert resource is not None  # noqa: S101 - the key comes from this World
    return resource


def _rejection(resource: CustomResource, plan: Plan) -> SpecFinding | None:
    if not plan.rejects_spec and resource.kind.one_shot is not None and plan.status.get("phase") == "Failed":
        reason = next((condition.reason for condition in plan.conditions if condition.type == "Succeeded"), "Failed")
        return SpecFinding(reason, str(plan.status.get("message") or "It would fail at once"))
    return verdict.rejection_finding(plan)


async def _validate_objects(client: Client, plan: Plan, edit: Edit, resource: CustomResource) -> tuple[str, ...]:
    """Raise Refused if the API server rejects an object of the plan, or return a note if it could not be asked."""
    operator = edit.operator
    is_new = edit.before.resource(edit.key) is None
    steps = [_without_owner(step) for step in plan.steps] if is_new else plan.steps
    checks: list[tuple[str, Callable[[], Awaitable[Any]]]] = [
        (STATEFUL_SET.kind, partial(dry_run_stateful_sets, client, steps, operator.name))
    ]
    for action in takewhile(lambda action: not isinstance(action, Delete), (step.action for step in steps)):
        if isinstance(action, Apply) and (kind := action.object["kind"]) in _VALIDATED_KINDS:
            checks.append((kind, partial(client.apply, action.object, operator.name, dry_run=True)))
    for kind, check in checks:
        try:
            with suppress(NotFound, Conflict):  # the namespace is new, or the object has just changed
                await check()
        except Invalid as error:
            if accepted_spec.stored_spec(resource) and (rejection := service_rejection(error)) is not None:
                raise ResultRejected(rejection.code, rejection.message, error) from None
            # The operator checks the StatefulSets of an edit first. Anything else is a failed write.
            reason = "InvalidSpec" if kind == STATEFUL_SET.kind and accepted_spec.stored_spec(resource) else INVALID
            message = describe_invalid_object(kind, error.message, resource.kind.container_resources.get(kind, ""))
            raise ResultRejected(reason, message, error) from None
        except Forbidden:
            return (f"You may not patch the resulting {kind}, so the API server has not validated it.",)
    return ()


def _without_owner(step: Step) -> Step:
    """Where owner references are enforced, as on OpenShift, only the operator may set one to its resource."""
    if not isinstance(step.action, Apply):
        return step
    manifest = step.action.object
    metadata = {name: value for name, value in manifest["metadata"].items() if name != "ownerReferences"}
    return replace(step, action=replace(step.action, object={**manifest, "metadata": metadata}))
