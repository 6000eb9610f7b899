"""The PodDisruptionBudgets that concern a server."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct

BUDGET_ANNOTATION = "triad.dev/disruption-budget"


class Budgets(Struct, frozen=True, kw_only=True):
    """The server's own budgets, and those of others that take their place."""

    forbidden: bool = False
    """RBAC hides the budgets of the namespace."""
    own: Mapping[str, str] = {}
    """UIDs by name."""
    foreign: Mapping[str, str] = {}
    """By StatefulSet, a budget that selects one of its pods or has its name."""
