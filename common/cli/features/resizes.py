"""Predicts which pods an edit resizes in place, with the operator's own decision."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from msgspec.structs import replace

from common.cli.features.forecast import Edit
from common.engine.forecast.result import Forecast, Resize
from common.engine.forecast.templates import Template, is_equivalent
from common.features.resize import sizes
from common.features.resize.application import ResizeApplication
from common.features.resize.causes import without_sizes
from common.features.resize.observation import FinishResize, Resizes
from common.features.resize.observe import MemoryReader, Workloads, observe_resizes
from common.features.resize.rules import restart_messages
from common.json_types import JsonDict
from common.kube.quantity import QuantityError
from common.kube.resource import POD, STATEFUL_SET
from common.workload.payload import decode_spec

FALLBACK_NOTE = (
    "If the API server or the kubelet refuses a resize, as on a full node, that pod gets a rolling restart instead, "
    "which waits for any maintenance window."
)


async def predict_resizes(
    app: ResizeApplication,
    edit: Edit,
    used_memory: MemoryReader,
    before: Mapping[str, Template],
    after: Mapping[str, Template],
) -> Resizes:
    """Return the verdicts, given the templates that this process builds for each StatefulSet."""
    world = edit.after
    stateful_sets = [one for one in world.owned(edit.key, STATEFUL_SET) if one.metadata.name in before.keys() & after]
    workloads = Workloads(stateful_sets, world.owned(edit.key, POD))
    stored = {one.metadata.name: decode_spec(one, JsonDict)["template"] for one in stateful_sets}
    changed = (name for name in stored if not is_equivalent(before[name], after[name]))
    try:
        edited = {name: _as_stored(app, before[name], after[name], stored[name]) for name in changed}
        return await observe_resizes(app, workloads, world, used_memory, edited)
    except QuantityError:  # in a podTemplate, which only the API server validates
        return Resizes()


def _as_stored(app: ResizeApplication, before: Template, after: Template, stored: Template) -> Template:
    """Keep the API server's defaults and the operator's mirror, which only matter if nothing else changes."""
    if not is_equivalent(without_sizes(app, before), without_sizes(app, after)):
        return after
    edited = sizes.sizes_of(stored) | sizes.changes_between(before, after)
    return sizes.with_sizes(stored, {setting: quantity for setting, quantity in edited.items() if quantity})


def with_resizes(
    forecast: Forecast, app: ResizeApplication, resizes: Resizes, ephemeral: Collection[str] = ()
) -> Forecast:
    """Complete a forecast that takes the resizes for granted. A restart would delete the data of `ephemeral` pods."""
    stopped = {*forecast.removed, *(restart.pod for restart in forecast.restarts)}
    calls = (verdict.call for verdict in resizes.verdicts.values())
    untouched = {call.pod for call in calls if isinstance(call, FinishResize) and call.is_reverted}
    resized = tuple(Resize(pod, pod in ephemeral) for pod in resizes.in_place if pod not in stopped | untouched)
    notes = (app.restart_note, FALLBACK_NOTE) if resized else ()
    return replace(
        forecast,
        resizes=resized,
        messages=(*forecast.messages, *restart_messages(resizes), *notes),
        blocked=forecast.blocked or resizes.blocker,
    )
