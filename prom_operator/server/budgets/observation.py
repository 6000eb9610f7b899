"""The PodDisruptionBudgets that concern a server."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct

from common.sdk.resources import user_keys

BUDGET_ANNOTATION = user_keys.DISRUPTION_BUDGET


class Budgets(Struct, frozen=True, kw_only=True):
    """The server's own budgets, and those of others that take their place."""

    own: Mapping[str, str] = {}
    """UIDs by name."""
    foreign: Mapping[str, str] = {}
    """By StatefulSet, a budget that selects one of its pods or has its name."""
