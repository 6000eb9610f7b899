"""What Kubernetes' parts know of machines, of volumes, and of the processes that they run."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from common.kube.objects import ContainerState


class CannotRun(Exception):
    """A container cannot be made (yet)."""

    def __init__(self, reason: str, words: str) -> None:
        super().__init__(words)
        self.reason = reason


@dataclass(slots=True, eq=False)
class Volume:
    """What a claim (or, as an emptyDir, a pod) gives its pod."""

    data: Any = None
    """What the application has written there; None for nothing."""
    node: str = ""
    """The only node it can be used on; empty for a volume of the network."""
    bound_at: float = 0.0
    """No pod is scheduled onto it before this time: a retained volume may take a while to bind."""


@dataclass(slots=True)
class Node:
    """A machine."""

    name: str
    ready: bool = True
    cordoned: bool = False
    isolated: bool = False
    """Its pods do not get through to those of other nodes."""
    unseen: bool = False
    """The operator does not get through to its pods."""
    down_since: float = 0.0


@dataclass(slots=True, eq=False)
class Running:
    """What the kubelet knows of a pod."""

    volume: str
    """UID of its claim, or of itself."""
    node: str = ""
    due: float = 0.0
    """When it does the next thing: starts its container, becomes ready, or is gone."""
    tries: int = 0
    started: bool = False
    template: Mapping[str, Any] = field(default_factory=dict)
    """What its pod was made from."""
    ended: ContainerState | None = None
    """How its process ended the last time."""
