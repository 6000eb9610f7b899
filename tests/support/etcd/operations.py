"""Puts an observed cluster into the states that operations wait for."""

from msgspec.structs import replace

from common.control.admission import OperationType
from common.features.backups.schedules.observation import ObservedRun
from common.operations.settings import Hibernation
from common.operations.window import Window
from etcd_operator.analyze import analyze

NOW = 1000.0
"""The builders have no time, with which their pods would predate every volume expansion."""


def hibernating(observed, **state):
    hibernation = Hibernation(**{"requested": True, **state})
    return replace(observed, operations=replace(observed.operations, hibernation=hibernation))


def hibernated(observed, **state):
    return hibernating(replace(observed, pods=(), members=(), followers={}), stopped=True, **state)


def outside_window(observed, opens=1e9):
    return replace(
        observed,
        now=observed.now or NOW,
        operations=replace(observed.operations, window=Window(is_closed=True, changes_at=opens)),
    )


def snapshotting(observed, **fields):
    runs = (ObservedRun(name="nightly", started=1.0, **fields), *observed.snapshots.runs)
    return replace(observed, now=observed.now or NOW, snapshots=replace(observed.snapshots, runs=runs))


def reported(observed, *types):
    return replace(observed, reported_running=frozenset(map(OperationType, types)))


def recovering(observed, **state):
    return replace(observed, record=replace(observed.record, recovery=replace(observed.record.recovery, **state)))


def operations(observed):
    """The state of each operation, or the type that it waits for."""
    return {one.type: one.waits_for or one.state for one in analyze(observed).operations}


def conditions(observed):
    return {one.type: (one.status, one.reason) for one in analyze(observed).conditions}
