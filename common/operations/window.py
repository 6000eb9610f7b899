"""Maintenance windows: whether one is open, which rules wait for it, and the condition that says so. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec import Struct
from msgspec.structs import replace

from common.control.plan import Condition, Plan, Reason
from common.control.verdict import MAINTENANCE_PENDING
from common.text import timestamp
from common.workload.maintenance_window import MaintenanceWindow
from common.workload.schedule import next_due

EXPIRY_MARGIN_SECONDS = 7 * 86400.0
"""How long a certificate must still be valid when the next window opens, for its replacement to wait for it."""
_DEFERRED = "Deferred"


class Window(Struct, frozen=True, kw_only=True):
    """The state of a cluster's maintenance windows at one time. Without any, maintenance is always allowed."""

    is_closed: bool = False
    changes_at: float | None = None
    """When it closes, or else when it opens. None if no windows are set, or if they are invalid."""

    def defers(self, expires: float) -> bool:
        """Whether the replacement of something that expires at this Unix time can wait for the next window."""
        return self.is_closed and self.changes_at is not None and expires > self.changes_at + EXPIRY_MARGIN_SECONDS


def window_at(windows: Sequence[MaintenanceWindow], now: float, open_until: float = 0.0) -> Window:
    """Return the state of the windows. A window that was opened on demand lasts until `open_until`."""
    if not windows:
        return Window()
    starts = [(next_due(w.schedule, now - w.seconds, w.time_zone), w.seconds) for w in windows]
    closes = max(open_until, *(start + seconds if start <= now else 0.0 for start, seconds in starts))
    return Window(changes_at=closes) if closes > now else Window(is_closed=True, changes_at=min(starts)[0])


def defer(work: str) -> Plan:
    """Return the plan of a rule that waits for the window. `work` is a noun phrase, such as "a restart of db-0"."""
    return Plan(reasons=(Reason(_DEFERRED, work),))


def deferred_work(plan: Plan) -> str | None:
    """Return the work of a plan that `defer` has built, and None for any other plan."""
    return plan.reasons[0].message if plan.reasons and plan.reasons[0].code == _DEFERRED else None


def report_window(window: Window, now: float, deferred: Sequence[str], conditions: Sequence[Condition]) -> Plan:
    """Report the `deferred` work, and requeue for the window's next change. `conditions` are the cluster's others."""
    if window == Window():
        return Plan()
    pending = _pending_condition(window, tuple(dict.fromkeys(deferred)))
    waiting = []
    for condition in conditions if pending.status == "True" else ():
        # The cluster is at rest, but it does not match its spec.
        if (condition.type, condition.reason) in (("Progressing", "Settled"), ("Reconciled", MAINTENANCE_PENDING)):
            waiting.append(replace(condition, reason=pending.reason, message=pending.message))
    requeue_after = None if window.changes_at is None else max(window.changes_at - now, 1.0)
    return Plan(conditions=(*waiting, pending), requeue_after=requeue_after)


def _pending_condition(window: Window, deferred: Sequence[str]) -> Condition:
    if window.changes_at is None:
        when = "No maintenance window is valid"
    else:
        state = "next maintenance window opens" if window.is_closed else "maintenance window closes"
        when = f"The {state} at {timestamp(window.changes_at)}"
    if not deferred:
        return Condition(MAINTENANCE_PENDING, "False", "NothingPending" if window.is_closed else "WindowOpen", when)
    message = f"Pending: {'; '.join(deferred)}. {when}. To start now, run `triad maintain`"
    return Condition(MAINTENANCE_PENDING, "True", MAINTENANCE_PENDING, message)
