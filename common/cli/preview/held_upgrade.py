"""Previews an upgrade that waits for its rehearsal. The effects are those that follow a pass."""

from __future__ import annotations

import copy
import dataclasses

from msgspec.structs import replace

from common.cli.features.forecast import Edit
from common.control import verdict
from common.control.admission import OperationType
from common.control.plan import Plan, Reason
from common.control.spec.spec_hold import SpecHold
from common.engine.forecast.result import Forecast

_NOTE = "The upgrade is first rehearsed on a copy from the newest backup. If that passes, it starts by itself."


def after_rehearsal(edit: Edit) -> Edit:
    """Return the edit with nothing held back."""
    after = copy.copy(edit.after)
    after.hold = SpecHold()
    return dataclasses.replace(edit, after=after)


def with_rehearsal(forecast: Forecast, plan: Plan) -> Forecast:
    """Add what the first reconcile reports about the rehearsal."""
    conditions = {condition.type: condition for condition in plan.conditions}
    settings = [condition for condition in plan.conditions if condition.type == verdict.REHEARSAL_CONFIGURED]
    forecast = replace(forecast, findings=(*forecast.findings, *verdict.condition_findings(settings)))
    state = conditions.get(verdict.UPGRADE_REHEARSED)
    if state is None:
        return forecast
    if state.status == "False":
        return replace(forecast, blocked=Reason(state.reason, state.message))
    waits = tuple(status for status in plan.operations if status.waits_for == OperationType.REHEARSAL)
    note = _NOTE if waits else f"{state.message}."
    return replace(forecast, waits=(*waits, *forecast.waits), messages=(*forecast.messages, note))
