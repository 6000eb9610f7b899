"""The simulation's records of nodes, volumes and running pods."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from common.kube.objects import ContainerState


class CannotRun(Exception):
    """A container cannot be created yet."""

    def __init__(self, reason: str, message: str) -> None:
        super().__init__(message)
        self.reason = reason


@dataclass(slots=True, eq=False)
class Volume:
    """The storage behind a PVC or an emptyDir."""

    data: Any = None
    """The application's data, or None if the volume is empty."""
    node: str = ""
    """The node of a local volume; empty for network storage."""
    bound_at: float = 0.0
    """The earliest time at which a pod can use the volume. A retained volume may take a while to bind."""


@dataclass(slots=True)
class Node:
    """A Kubernetes node."""

    name: str
    ready: bool = True
    cordoned: bool = False
    isolated: bool = False
    """Whether its pods are partitioned from the pods of other nodes."""
    unreachable: bool = False
    """Whether its pods are unreachable for the operator."""
    down_since: float = 0.0


@dataclass(slots=True, eq=False)
class Running:
    """The kubelet's state of a pod."""

    volume: str
    """The UID of the PVC, or of the pod for an emptyDir."""
    node: str = ""
    due: float = 0.0
    """The time of the next transition: container start, readiness or removal."""
    tries: int = 0
    started: bool = False
    template: Mapping[str, Any] = field(default_factory=dict)
    """The template that the pod was created from."""
    ended: ContainerState | None = None
    """The last termination state of the process."""
