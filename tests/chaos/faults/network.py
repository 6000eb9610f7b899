"""Network partitions: packet filter rules in a member's pod isolate it from its peers or from all traffic."""

from __future__ import annotations

from collections.abc import Sequence

from tests.chaos.faults.fault import Draw, Fault, InjectedFault
from tests.chaos.node import add_filter_rules, clear_filter_rules
from tests.chaos.target import Target

PEERS = "2380"
FROM_PEERS = (
    ("INPUT", "-p", "tcp", "--dport", PEERS, "-j", "DROP"), ("INPUT", "-p", "tcp", "--sport", PEERS, "-j", "DROP"),
)  # fmt: skip
TO_PEERS = (
    ("OUTPUT", "-p", "tcp", "--dport", PEERS, "-j", "DROP"), ("OUTPUT", "-p", "tcp", "--sport", PEERS, "-j", "DROP"),
)  # fmt: skip
EVERYTHING = (("INPUT", "!", "-i", "lo", "-j", "DROP"), ("OUTPUT", "!", "-o", "lo", "-j", "DROP"))


def partition_member(target: Target, draw: Draw) -> InjectedFault:
    """Partition a random member."""
    pod = target.pod_at(draw.place)
    return _partition(target, pod["metadata"]["name"], target.process(pod), draw)


def partition_leader(target: Target, draw: Draw) -> InjectedFault:
    """Partition the leader, which must step down so that its clients move to another member."""
    pod = target.leader()
    return _partition(target, f"{pod['metadata']['name']}, the leader,", target.process(pod), draw)


def _partition(target: Target, name: str, pid: int, draw: Draw) -> InjectedFault:
    text, rules = _rules(draw.variant)
    network = add_filter_rules(pid, rules)
    open_ = [network]

    def undo() -> None:
        if open_:
            clear_filter_rules(open_.pop())

    return InjectedFault(f"{name} {text}", undo)


def _rules(variant: float) -> tuple[str, Sequence[Sequence[str]]]:
    """Choose the filter rules. A partition from peers only is harder for clients, which still reach the member."""
    if variant < 0.4:
        return "cut off from its peers", (*FROM_PEERS, *TO_PEERS)
    if variant < 0.6:
        return "cannot receive from its peers", FROM_PEERS
    if variant < 0.7:
        return "cannot send to its peers", TO_PEERS
    return "cut off from all traffic", EVERYTHING


FAULTS = (
    Fault("member partitioned", partition_member, seconds=(4, 25), weight=3, local=True),
    Fault("leader partitioned", partition_leader, seconds=(4, 25), weight=4, local=True),
)
