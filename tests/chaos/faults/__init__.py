"""All faults of the chaos test."""

from __future__ import annotations

from tests.chaos.faults import api, members, network, node
from tests.chaos.faults.fault import Draw, Fault, InjectedFault

FAULTS: tuple[Fault, ...] = (*members.FAULTS, *network.FAULTS, *api.FAULTS, *node.FAULTS)

__all__ = ["FAULTS", "Draw", "Fault", "InjectedFault"]
