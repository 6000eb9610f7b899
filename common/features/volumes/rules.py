"""The rule that every application runs for its volumes, and the reasons that the feature gives. Pure."""

from __future__ import annotations

from common.control.combine import combine
from common.control.plan import Plan
from common.features.volumes import attributes, expansion, moves
from common.features.volumes.observation import Volumes

VOLUMES_PROGRESS_REASONS = frozenset({expansion.GROWING_VOLUMES, attributes.MODIFYING_VOLUMES, moves.MOVING_VOLUMES})
"""These are a normal part of a requested change."""
VOLUMES_BLOCKED_REASONS = frozenset(
    {
        expansion.VOLUMES_CANNOT_GROW,
        expansion.VOLUMES_DO_NOT_GROW,
        moves.DATA_DOES_NOT_FIT,
        moves.STORAGE_CLASS_MISSING,
        attributes.VOLUMES_NOT_MODIFIED,
    }
)
"""Waiting does not resolve these."""


def update_pvcs(volumes: Volumes) -> Plan:
    """Change the PVCs in place. This stops no pod, so it runs alongside any other rule."""
    return combine(expansion.expand(volumes), attributes.modify(volumes))
