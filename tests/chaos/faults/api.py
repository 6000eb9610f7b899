"""Faults of the operator, the API server and the connection between them."""

from __future__ import annotations

from tests.chaos.faults.fault import Draw, Fault, InjectedFault
from tests.chaos.node import freeze, thaw
from tests.chaos.target import NotApplicable, Target


def kill_operator(target: Target, draw: Draw) -> InjectedFault:
    """Kill the operator at an arbitrary point between two writes."""
    return InjectedFault(target.operator.kill())


def cut_operator_off(target: Target, draw: Draw) -> InjectedFault:
    """Reset the operator's connections to the API server, or drop their packets."""
    if not target.operator.can_be_cut_off():
        raise NotApplicable("the operator's network is not accessible")
    silently = draw.variant < 0.5
    try:
        target.operator.cut_off(silently=silently)
    except ProcessLookupError as error:
        target.operator.reconnect()
        raise NotApplicable(str(error)) from None
    how = "packets are dropped" if silently else "connections are reset"
    return InjectedFault(f"{target.operator.name} cut off from the API server ({how})", target.operator.reconnect)


def pause_api_server(target: Target, draw: Draw) -> InjectedFault:
    """Suspend the API server, which affects all of its clients."""
    assert target.node is not None
    pid = target.node.component("kube-apiserver")
    freeze(pid)
    return InjectedFault("API server suspended (SIGSTOP)", lambda: thaw(pid))


FAULTS = (
    Fault("operator killed", kill_operator, weight=3),
    Fault("operator cut off from the API", cut_operator_off, seconds=(5, 30), weight=3),
    Fault("API server stands still", pause_api_server, seconds=(3, 15), alone=True, local=True, shared=False),
)
