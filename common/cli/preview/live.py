"""Previews changed objects against the live cluster."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from contextlib import closing

import msgspec
from msgspec.structs import replace

from common.cli.api import Object
from common.cli.applications import applications_for
from common.cli.features.application import Application
from common.cli.features.forecast import Edit
from common.cli.features.values import mappings
from common.cli.preview.assumptions import Assumptions
from common.cli.preview.class_edits import assume_rollouts, namespaces_of_clusters, with_revision
from common.cli.preview.diff import changes
from common.cli.preview.dry_run import Outcome
from common.cli.preview.effective_spec import EffectiveSpec, effective_spec
from common.cli.preview.effects import all_findings, prepared_operator, submitted
from common.cli.preview.merge import visible
from common.cli.preview.result import Action, Preview, Rejection
from common.cli.preview.root_keys import secret_forecast
from common.cli.preview.users import load_related
from common.cli.preview.worlds import Overlay, Worlds, is_watched, load_worlds
from common.cli.session import Session
from common.cli.tunnel import Tunnels
from common.control import verdict
from common.control.key import Key
from common.control.operator import Operator, World, resource_keys
from common.control.plan import Condition, Refused, SpecFinding
from common.control.reconcile.planner import compute_plan
from common.engine.forecast.result import Forecast
from common.kube.client import Client
from common.kube.errors import ApiError, Forbidden, Unauthorized
from common.kube.lookup import LookupForbidden
from common.kube.resource import CONFIG_MAP, POD, SECRET, Resource
from common.limits.errors import ResponseTooLarge
from common.resources.decode import decode


def preview_edit(session: Session, resource: Resource, live: Object, edited: Object) -> Preview:
    """Preview replacing a live resource with `edited`, such as the response to a dry run of a patch."""
    outcome = Outcome(resource, live["metadata"]["namespace"], live["metadata"]["name"], live, edited)
    return preview_outcomes(session, [outcome], Assumptions())[0]


def preview_outcomes(session: Session, outcomes: Sequence[Outcome], assumed: Assumptions) -> list[Preview]:
    """Return a preview for each outcome, followed by those of the other clusters that they affect."""
    with closing(Tunnels(session.api)) as tunnels:
        return asyncio.run(_Planner(outcomes, assumed, tunnels).run(session))


class _Planner:
    def __init__(self, outcomes: Sequence[Outcome], assumed: Assumptions, tunnels: Tunnels) -> None:
        self._assumed = assumed
        self._outcomes = {_key(outcome): outcome for outcome in outcomes}
        self._previews = {key: _describe(outcome) for key, outcome in self._outcomes.items()}
        self._tunnels = tunnels

    async def run(self, session: Session) -> list[Preview]:
        outcomes = list(self._outcomes.values())
        async with Client(session.access) as client, Overlay(session.access, outcomes) as overlay:
            for application in applications_for(outcome.resource for outcome in outcomes):
                if changed := [_key(o) for o in outcomes if o.changed and is_watched(application.operator(), o)]:
                    namespaces = {key.namespace or session.namespace for key in changed}
                    namespaces |= await self._namespaces_of_classes(application.operator(), changed, client)
                    await self._plan_application(application, client, overlay, changed, namespaces)
        return list(self._previews.values())

    async def _namespaces_of_classes(self, operator: Operator, changed: Sequence[Key], client: Client) -> set[str]:
        namespaces = set()
        kinds = {kind.key: kind for kind in operator.kinds if kind.is_class}
        for key in (key for key in changed if key.kind in kinds):
            try:
                namespaces |= await namespaces_of_clusters(kinds[key.kind], key.name, client)
            except Forbidden:
                problem = "You may not list its clusters in all namespaces, so the effects on them are not known."
                self._add(key, Forecast(unknown=(problem,)))
        return namespaces

    async def _plan_application(
        self, application: Application, client: Client, overlay: Overlay, changed: Sequence[Key], namespaces: set[str]
    ) -> None:
        worlds = await load_worlds(application.operator(), client, overlay, sorted(namespaces))
        worlds.before.route = worlds.after.route = self._tunnels.route
        worlds.after.unknown_keys = frozenset(self._assumed.unknown_keys)
        edited = [key for key in changed if key.kind in worlds.after.custom]
        inputs = [key for key in changed if key not in edited]
        kinds = [kind for kind in application.operator().kinds if kind.is_cluster]
        clusters = set(resource_keys(worlds.before, kinds)) if inputs else set()
        for key in edited:
            await application.operator().classes.assume_record(key, worlds.after)
        rollouts = await assume_rollouts(application.operator(), edited, worlds.after)
        operator = await prepared_operator(application, worlds.after, {*edited, *clusters, *rollouts})
        affected = clusters & {key for change in worlds.changes for key in operator.affected(*change, worlds.after)}
        partial = any(store.unknown for resource, store in worlds.before.stores.items() if resource.namespaced)
        if partial and (others := {key.namespace for key in affected} - namespaces):
            await self._plan_application(application, client, overlay, changed, namespaces | others)
            return
        for key in sorted(affected.union(rollouts).difference(edited)):
            if key not in self._previews or self._previews[key].action == "unchanged":
                preview = _preview(submitted(worlds.after, key).kind.resource, key, "affected")
                self._previews[key] = replace(preview, document=self._previews.get(key, preview).document)
                edited.append(key)
        for key, notes in rollouts.items():
            self._previews[key] = self._previews.pop(key)  # in the order of the waves
            self._add(key, notes)
        await load_related(application, worlds, edited, client)
        for key in edited:
            await self._plan(application, Edit(operator, key, worlds.before, worlds.after), worlds, client)
            if key in rollouts and self._previews[key].action == "affected":
                self._previews[key] = with_revision(self._previews[key], key, worlds.before, worlds.after)
            if (preview := self._previews[key]).action == "affected" and preview.forecast.findings:
                known = await _current_findings(application, key, worlds.before)
                new = tuple(f for f in preview.forecast.findings if f.subject or f not in known)
                self._previews[key] = replace(preview, forecast=replace(preview.forecast, findings=new))
        for key in inputs:
            needed = {self._outcomes[key].resource, *(kind.resource for kind in kinds)}
            if hidden := needed & worlds.forbidden.get(key.namespace, set()):
                self._add(key, Forecast(unknown=(f"{_may_not_list(hidden, key)}, so its effects are not known.",)))
            elif partial and any(kind.key == key.kind for kind in operator.dependents):
                self._add(key, Forecast(messages=("You cannot see whether servers in other namespaces select it.",)))

    async def _plan(self, application: Application, edit: Edit, worlds: Worlds, client: Client) -> None:
        key = edit.key
        forbidden = worlds.forbidden.get(key.namespace, set()) & _needed(edit)
        if any(resource.plural != SECRET.plural for resource in forbidden):
            self._add(key, Forecast(unknown=(f"{_may_not_list(forbidden, key)}, so the effects are not known.",)))
            return
        resource = submitted(edit.after, key)
        self._previews[key] = replace(self._previews[key], effective_spec=effective_spec(resource))
        self._tunnels.errors.clear()
        try:
            forecast = await self._assumed.predict(application, edit, client)
        except Refused as refused:
            self._previews[key] = self._previews[key].refused(refused, resource, edit.after)
            return
        except Unauthorized:
            raise
        except LookupForbidden as error:
            forecast = Forecast(unknown=(f"You may not read {error}, so the effects are not known.",))
        except (ApiError, OSError, ResponseTooLarge, msgspec.ValidationError) as error:
            forecast = Forecast(unknown=(f"The effects are not known: {getattr(error, 'message', error)}",))
        preview = self._previews[key]
        self._previews[key] = replace(preview, forecast=forecast)
        self._add(key, preview.forecast)
        if edit.after.offline and edit.after.owned(key, POD):
            self._add(key, Forecast(messages=("You may not list Secrets, so those in the spec were not checked.",)))
        self._add(key, Forecast(messages=tuple(self._tunnels.errors.values())[:1]))

    def _add(self, key: Key, more: Forecast) -> None:
        """Add messages and unknown effects to the forecast of an object."""
        preview = self._previews[key]
        self._previews[key] = replace(preview, forecast=preview.forecast.with_notes_of(more))


async def _current_findings(application: Application, key: Key, world: World) -> list[SpecFinding]:
    """Return what the operator already reports about a resource, which is not the fault of the edit."""
    operator = await prepared_operator(application, world, [key])
    resource = submitted(world, key)
    return await all_findings(resource, await compute_plan(operator, key, resource, world), world)


def _key(outcome: Outcome) -> Key:
    return Key(f"{outcome.resource.kind}.{outcome.resource.group}", outcome.namespace, outcome.name)


def _needed(edit: Edit) -> set[Resource]:
    """Return the kinds that a forecast reads. The target of a restore can be of any kind of cluster."""
    own = submitted(edit.after, edit.key).kind
    restores = own.one_shot is not None and own.one_shot.overwrites is not None
    targets = (kind.resource for kind in edit.operator.kinds if restores and kind.is_cluster)
    return {*edit.after.stores, own.resource, *targets}


def _may_not_list(resources: set[Resource], key: Key) -> str:
    names = sorted({resource.qualified_name for resource in resources})
    return f"You may not list {', '.join(names)} in namespace {key.namespace}"


def _preview(resource: Resource, key: Key, action: Action) -> Preview:
    return Preview(resource.api_version, resource.kind, key.namespace, key.name, action)


def _describe(outcome: Outcome) -> Preview:
    """Return what is known of an object without asking an operator."""
    before = outcome.before
    after = outcome.after
    document = outcome.document
    preview = replace(_preview(outcome.resource, _key(outcome), "unchanged"), document=document, outcome=outcome)
    if outcome.rejection and document is not None:
        return replace(
            preview, action="rejected", rejection=Rejection("API server", document.locate(outcome.rejection))
        )
    if after is None:
        return replace(preview, action="unknown", forecast=Forecast(unknown=(outcome.unknown,)))
    if not outcome.changed:
        return replace(preview, forecast=_reported(after), effective_spec=_stored_spec(outcome.resource, after))
    preview = replace(preview, forecast=secret_forecast(outcome).with_notes_of(Forecast(messages=outcome.messages)))
    if before is None:
        return replace(preview, action="create")
    hide = outcome.resource in (SECRET, CONFIG_MAP)
    return replace(preview, action="update", changes=tuple(changes(visible(before), visible(after), hide=hide)))


def _stored_spec(resource: Resource, stored: Object) -> EffectiveSpec | None:
    kinds = (kind for application in applications_for([resource]) for kind in application.operator().kinds)
    kind = next((kind for kind in kinds if kind.resource == resource and kind.classes is not None), None)
    return None if kind is None else effective_spec(decode(kind, stored))


def _reported(stored: Object) -> Forecast:
    """Return what the status of an unchanged object says."""
    names = ("type", "status", "reason", "message")
    conditions = [Condition(*(c.get(name, "") for name in names)) for c in mappings(stored, "status", "conditions")]
    rejections = (c.message for c in conditions if (c.type, c.status) == ("Accepted", "False"))
    messages = tuple(f"The operator rejects it: {message}" for message in rejections)
    return Forecast(messages=messages, findings=tuple(verdict.condition_findings(conditions)))
