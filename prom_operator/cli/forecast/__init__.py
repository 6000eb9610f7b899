"""Predicts what an edit does to a Prometheus, PrometheusAgent, Alertmanager or ThanosRuler, for `triad plan`.

Only the rule for PVCs runs against a simulation. The others compare digests that depend on the operator's settings,
and leave the restarts to the StatefulSet controller, so their effects are derived from the objects of the two specs.
"""

from __future__ import annotations

import copy
from collections.abc import Iterable, Iterator
from contextlib import suppress

from msgspec.structs import replace

from common.sdk import (
    CONFIG_MAP,
    POD,
    PVC,
    SECRET,
    STATEFUL_SET,
    CustomResource,
    Key,
    OperationType,
    Operator,
    Refused,
    World,
)
from common.sdk.control import (
    HIBERNATION_REFUSED,
    MAINTENANCE_PENDING,
    accepted_fallback,
    is_paused,
    is_rejected,
    stored_spec,
)
from common.sdk.forecast import Edit, Forecast, UncheckedSelection, paused_forecast, retention_losses
from common.sdk.kube import NAMESPACE, LookupForbidden
from common.sdk.operations import CLOSED_WINDOW, OPERATION_WAITS, hibernation_blocker, observe_operations
from prom_operator.api import v1_snapshot
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.cli.forecast.desired import (
    BUILDERS,
    Desired,
    build_desired,
    with_final_size_limit,
    without_pending_templates,
)
from prom_operator.cli.forecast.messages import (
    budget_messages,
    configuration_messages,
    defaults_messages,
    growth_messages,
    shortened_retention,
    storage_messages,
    upgrade_messages,
)
from prom_operator.cli.forecast.pods import (
    Running,
    predict_hibernation,
    predict_pods,
    with_moves,
    with_rebalancing_restart,
    with_restarts_of_added_pods,
)
from prom_operator.cli.forecast.pvcs import predict_pvcs
from prom_operator.cli.unselected import check_unselected as check_unselected
from prom_operator.config.errors import ResourceRef
from prom_operator.config.references import Reference
from prom_operator.operator import operator as new_operator
from prom_operator.prometheus.observation import Observation
from prom_operator.restore.initial_rules import data_origin
from prom_operator.server.names import RULER, SERVER
from prom_operator.server.observation import ServerSpec, Workload
from prom_operator.server.operations.admission import CONFIGURATION_WAITS
from prom_operator.server.operations.windows import RestartingEdit, restarting_edit
from prom_operator.server.selection.observe import Selection
from prom_operator.server.selection.observe_references import ReferenceCache, ReferencedData
from prom_operator.server.selection.selectors import SELECTABLE_KINDS, namespace_selector_field


async def prepare(world: World, keys: Iterable[Key]) -> Operator:
    """Return an operator that has read the Secrets and ConfigMaps that these servers refer to, if the user may."""
    cache = ReferenceCache()
    operator = new_operator(cache)
    for key in keys if world.lookup is not None else ():
        if key.kind in BUILDERS and (resource := world.resource(key)) is not None and resource.spec is not None:
            await _observe_and_read(operator, key, resource, world, cache)
    return operator


async def _observe_and_read(
    operator: Operator, key: Key, resource: CustomResource, world: World, cache: ReferenceCache
) -> Workload:
    """One Secret can lead to others, as an Alertmanager's configuration does to its templates."""
    tried: set[Reference] = set()
    while True:
        observed: Workload = await operator.observe(key, resource, world)
        unread = (*observed.unread, *(observed.previous.unread if observed.previous else ()))
        if tried.issuperset(unread):
            return observed
        tried.update(unread)
        await _read_references(unread, world, cache)


async def _read_references(unread: Iterable[Reference], world: World, cache: ReferenceCache) -> None:
    if world.lookup is None:
        return
    for reference in unread:
        resource = SECRET if reference.source == SECRET.kind else CONFIG_MAP
        with suppress(LookupForbidden):
            found = await world.lookup.get(resource, reference.namespace, reference.name, ReferencedData)
            cache.store([reference], found)


async def forecast(edit: Edit) -> Forecast:
    """Predict the effects of an edit. A restore has none, because it only creates a new Prometheus."""
    key = edit.key
    resource = edit.after.custom[key.kind].get(key.namespace, key.name)
    if key.kind == v1_snapshot.KIND.key:
        return _snapshot_forecast(edit)
    if key.kind not in BUILDERS or resource is None:
        return Forecast()
    if resource.spec.paused:
        live = edit.before.resource(key)
        return paused_forecast(None if live is None else live.spec, resource.spec)
    observed = await _observe(key, resource, edit.after)
    restarting = restarting_edit(observed, BUILDERS[key.kind].apply)
    if observed.previous is not None and restarting is not None and restarting.blocker == CLOSED_WINDOW:
        observed = observed.previous
    before = await _baseline(edit)
    observed = with_final_size_limit(observed)
    after = build_desired(observed)
    running = Running(*(edit.before.owned(key, kind) for kind in (STATEFUL_SET, POD, PVC)))
    result = _predict_effects(running, before, after)
    outside_window = await _edit_outside_window(edit, resource)
    if any(found is not None and found.blocker is not None for found in (restarting, outside_window)):
        result = with_restarts_of_added_pods(result)
    pvcs = predict_pvcs(observed)
    messages = [*result.messages, *pvcs.messages, *storage_messages(before, after, pvcs_change=pvcs != Forecast())]
    losses = list(result.data_loss)
    messages += configuration_messages(before, after, restarts=bool(result.restarts))
    messages += (*defaults_messages(before, after), *upgrade_messages(observed))
    messages += (*growth_messages(before, after), *budget_messages(observed), *_window_messages(outside_window))
    if isinstance(observed, Observation) and not observed.spec.paused and data_origin(observed) == "requested":
        messages.append(observed.backup_search.recovery_note)
    elif isinstance(observed, Observation):
        messages += observed.backup_search.notes
    if before is not None and (running.pods or running.pvcs):
        losses += shortened_retention(before.observed, observed)
    return replace(
        result,
        data_loss=tuple(losses),
        messages=tuple(messages),
        blocked=result.blocked or pvcs.blocked,
        unknown=(*pvcs.unknown, *(_unknown(edit, before, after) if running.pods or running.pvcs else ())),
        # The plan lacks these while an adoption or a recreation comes first.
        findings=(*after.findings, *(item.finding for item in after.skipped)),
        selected=frozenset((*_selected(after), *(item.ref for item in after.skipped))),
        unchecked=tuple(_unchecked_selections(observed, edit.after)),
    )


def _unchecked_selections(observed: Workload, world: World) -> Iterator[UncheckedSelection]:
    selection = Selection(observed.key, observed.spec, world)
    for kind in (*SELECTABLE_KINDS, V1ALPHA1):
        for item in selection.undecided(kind.resource):
            message = f"The labels of Namespace {item.metadata.namespace} are unknown, and a server selects by them"
            yield UncheckedSelection(item.ref, namespace_selector_field(kind.resource, observed.spec), message)


def _snapshot_forecast(edit: Edit) -> Forecast:
    name = edit.key.name
    resources = (world.resource(edit.key) for world in (edit.before, edit.after))
    before, after = (() if one is None or one.spec is None else one.spec.as_schedules(name) for one in resources)
    return Forecast(data_loss=tuple(retention_losses(v1_snapshot.KIND.resource.kind, name, before, after)))


def _predict_effects(running: Running, before: Desired | None, after: Desired) -> Forecast:
    """Include the effects that follow a wait for another operation."""
    observed = after.observed
    if observed.hibernates:
        return predict_hibernation(running, after)
    result = with_rebalancing_restart(with_moves(predict_pods(running, before, after), observed), observed)
    hibernation = observed.gate.find(OperationType.HIBERNATE)
    if hibernation is None or (blocker := hibernation_blocker(observed.gate)) is None:
        return result
    if blocker.code == HIBERNATION_REFUSED:
        return replace(result, blocked=blocker)
    stopped = predict_hibernation(running, after)
    losses = tuple(dict.fromkeys((*result.data_loss, *stopped.data_loss)))
    return replace(
        stopped, restarts=result.restarts, data_loss=losses, blocked=blocker if hibernation.obstacle else None
    )


async def _edit_outside_window(edit: Edit, resource: CustomResource) -> RestartingEdit | None:
    """Judge the edit while the window is closed, also in the forecast for the time when it is open."""
    world = copy.copy(edit.after)
    world.ignores_windows = False
    if not observe_operations(resource, (), world).window.is_closed:
        return None
    return restarting_edit(await _observe(edit.key, resource, world), BUILDERS[edit.key.kind].apply)


def _window_messages(restarting: RestartingEdit | None) -> Iterator[str]:
    if restarting is None:
        return
    if restarting.blocker == CLOSED_WINDOW:
        yield from (f"{gap.message}." for gap in restarting.gaps)
    else:
        yield f"The edit does not wait for the maintenance window: {restarting.need or 'a pod cannot start'}."


async def _observe(key: Key, resource: CustomResource, world: World) -> Workload:
    cache = ReferenceCache()
    observed = await _observe_and_read(new_operator(cache), key, resource, world, cache)
    for reference in observed.unread:
        raise LookupForbidden(f"{reference.source} {reference.namespace}/{reference.name}")
    return observed


async def _baseline(edit: Edit) -> Desired | None:
    """Build the objects of the spec that was last applied, which precedes a rejected, paused or waiting edit."""
    live = edit.before.custom[edit.key.kind].get(edit.key.namespace, edit.key.name)
    if live is None:
        return None
    if is_paused(live) or is_rejected(live, None):
        if not stored_spec(live):
            return None
        live = accepted_fallback(live) or live
    elif _is_waiting(live):
        live = accepted_fallback(live) or live
    else:
        live = edit.before.hold.in_effect(edit.key, live)
    if live.spec is None:
        return None
    try:
        before = build_desired(await _observe(edit.key, live, edit.before))
    except Refused:
        return None
    return without_pending_templates(before) if _is_waiting(live) and live.submitted is None else before


def _is_waiting(live: CustomResource) -> bool:
    queued = live.condition("Reconciled").get("reason") in (OPERATION_WAITS, CONFIGURATION_WAITS)
    return queued or live.condition(MAINTENANCE_PENDING).get("status") == "True"


def _unknown(edit: Edit, before: Desired | None, after: Desired) -> Iterator[str]:
    """Yield what may restart pods or delete samples unnoticed."""
    if before is None:
        if after.observed.names in (SERVER, RULER):
            yield "The spec under which the existing data was written is not known, so the retention may shrink."
        return
    selectors = _selectors(after.observed.spec)
    previous = _selectors(before.observed.spec)
    crosses = any(name.endswith("namespace_selector") for name in (*selectors, *previous))
    hidden = any(edit.after.store(resource).unknown for resource in (NAMESPACE, SECRET))
    if crosses and hidden and (selectors != previous or _selected(before) != _selected(after)):
        yield (
            "You may not list the objects that it selects in other namespaces. "
            "The pods restart if the configuration then needs another number of Secrets or ConfigMaps."
        )
    adopted = any(shard.adoption is not None for shard in after.observed.shards)
    if edit.after.offline and (adopted or before.observed.values.keys() != after.observed.values.keys()):
        yield "Whether the pods restart depends on Secrets that you may not read."


def _selectors(spec: ServerSpec) -> dict[str, object]:
    names = (name for name in spec.__struct_fields__ if name.endswith("_selector") and name != "node_selector")
    return {name: getattr(spec, name) for name in names if getattr(spec, name) is not None}


def _selected(desired: Desired) -> set[ResourceRef]:
    return {item.ref for item in desired.observed.selected}
