"""Observes the settings of routine operations."""

from __future__ import annotations

from collections.abc import Iterable

from common.control.operator import World
from common.kube.objects import StatefulSet
from common.operations.settings import Operations, read_operations
from common.resources.kind import CustomResource


def observe_operations(resource: CustomResource, stateful_sets: Iterable[StatefulSet], world: World) -> Operations:
    """Return the settings of a resource that owns `stateful_sets`."""
    return read_operations(resource, stateful_sets, world.now, ignore_windows=world.ignores_windows)
