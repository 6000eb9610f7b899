"""What an application says about resizing its pods. Pure."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from common.features.resize.sizes import Setting
from common.json_types import JsonMapping


@dataclass(frozen=True, kw_only=True)
class ResizeApplication:
    """The core knows what Kubernetes cannot change in a running pod. This adds what the process cannot."""

    container: str
    field: str
    """Where the spec has that container's resources."""
    restart_note: str
    """A sentence about what the process keeps until its next start."""
    restart_cause: Callable[[Setting, JsonMapping, JsonMapping], str] = lambda setting, old, new: ""
    """Given a changed setting and the container before and after, says why it needs a restart; empty if it does not."""
    comparable: Callable[[JsonMapping, JsonMapping], tuple[JsonMapping, JsonMapping]] = lambda old, new: (old, new)
    """Removes from a pod's template and from the newest one the differences that never need a restart."""
    annotations: tuple[str, ...] = ()
    """The annotations that identify a template. A resized pod gets their new values."""
