"""Faults of the node that runs the members."""

from __future__ import annotations

from contextlib import ExitStack

from tests.chaos.faults.fault import Draw, Fault, InjectedFault
from tests.chaos.node import busy_disk, freeze, thaw
from tests.chaos.target import Target


def stop_kubelet(target: Target, draw: Draw) -> InjectedFault:
    """Suspend the kubelet, so that no container is started, stopped or probed."""
    assert target.node is not None
    pid = target.node.component("kubelet")
    freeze(pid)
    return InjectedFault("kubelet suspended (SIGSTOP)", lambda: thaw(pid))


def slow_disk(target: Target, draw: Draw) -> InjectedFault:
    """Saturate the volumes' disk with synchronous writes."""
    assert target.node is not None
    busy = ExitStack()
    busy.enter_context(busy_disk(target.node.volumes))
    return InjectedFault("disk saturated with synchronous writes", busy.close)


FAULTS = (
    # Stay below the 40 s after which a node is NotReady: with a single node, every Service would lose its endpoints.
    Fault("kubelet stands still", stop_kubelet, seconds=(5, 25), local=True, shared=False),
    Fault("disk busy", slow_disk, seconds=(5, 15), weight=1, local=True, shared=False),
)
