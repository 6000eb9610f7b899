"""The forecast of a paused cluster, whose rules do not run."""

from __future__ import annotations

from msgspec import Struct
from msgspec.structs import replace

from common.control.plan import Reason
from common.engine.forecast.result import Forecast

PAUSE_NOTE = "While spec.paused is set, the operator neither changes nor repairs the cluster."
EDIT_WAITS = "spec.paused is set; the edit takes effect when the cluster is resumed"


def paused_forecast[SpecT: Struct](before: SpecT | None, paused: SpecT) -> Forecast:
    """Return a note if an edit only pauses the cluster. Any other edit is blocked."""
    if before is not None and replace(before, paused=True) == paused:
        return Forecast(messages=(PAUSE_NOTE,))
    return Forecast(blocked=Reason("Paused", EDIT_WAITS))


def effects_after_pause(effects: Forecast) -> Forecast:
    """Return the forecast of an application that can also predict the `effects` which follow the pause."""
    counts = {
        "pod restarts": effects.restarts,
        "pod resizes": effects.resizes,
        "new pods": effects.added,
        "removed pods": effects.removed,
        "deletions of data": effects.data_loss,
    }
    pending = ", ".join(f"{what}: {len(items)}" for what, items in counts.items() if items)
    if not pending and effects.blocked is None:
        return Forecast(messages=(PAUSE_NOTE,))
    return Forecast(
        blocked=Reason("SpecPaused", f"{EDIT_WAITS} ({pending})" if pending else EDIT_WAITS),
        messages=(f"After it is resumed: {effects.blocked.message}",) if effects.blocked else (),
    )
