"""Hands off."""

from __future__ import annotations

from common.control.plan import Condition, Plan, Reason
from prom_operator.servers.report import available
from prom_operator.servers.seen import ServersSeen


def ending(seen: ServersSeen) -> Plan | None:
    """Its namespace goes, and takes everything along: what is missing was just deleted, and cannot be made again."""
    return Plan(conditions=seen.reported, provisional=True) if seen.namespace_ends else None


def paused(seen: ServersSeen) -> Plan | None:
    """A person works on it: change nothing, go on reporting."""
    if not seen.spec.paused:
        return None
    message = "spec.paused is set; nothing is changed"
    return Plan(
        conditions=(available(seen), Condition("Reconciled", "Unknown", "Paused", message)),
        reasons=(Reason("Paused", message),),
    )
