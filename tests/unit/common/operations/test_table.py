"""The table is complete and free of cycles, and each of its entries decides a situation that users meet."""

from graphlib import TopologicalSorter
from itertools import product

import pytest

from common.control.admission import Exemption, Operation
from common.control.admission import OperationType as Type
from common.operations import table
from common.operations.gate import Gate
from common.operations.table import Strength

WAITS = (
    "started Restore, started Pause",
    "requested VolumeGrowth, started Pause",
    "requested Restart, requested Hibernate",
    "requested Repair, started Hibernate",
    "requested Restore, started Hibernate",
    "started Upgrade, started ClosedWindow",
    "requested VolumeMove, started ClosedWindow",
    "started Upgrade, requested Restore",
    "requested Restore, started Restore",
    "requested Hibernate, requested Restore",
    "requested KeyRestore, started Restore",
    "requested Hibernate, started KeyRestore",
    "requested ScaleUp, started Import",
    "requested Hibernate, started Takeover",
    "requested Snapshot, started Standby",
    "requested Snapshot, started Resume",
    "requested Snapshot, started Restore",
    "requested Hibernate, started Create",
    "requested Hibernate, requested Snapshot",
    "started Restart, started Snapshot",
    "requested Hibernate, started Upgrade",
    "requested Hibernate, started ScaleDown",
    "requested Upgrade, started VolumeMove",
    "requested VolumeMove, started Restart",
    "requested Rehearsal, started Pause",
    "requested Rehearsal, requested Snapshot",
    "requested Upgrade, started Rehearsal",
)
PROCEEDS = (
    "started Rehearsal, started Pause",
    "requested Rehearsal, started ClosedWindow",
    "requested Rehearsal, started Hibernate",
    "requested Repair, started Rehearsal",
    "requested Snapshot, started Rehearsal",
    "requested Restore, started Rehearsal",
    "started Upgrade, started Rehearsal",
    "requested Snapshot, started Pause",
    "requested Snapshot, started Upgrade",
    "requested Snapshot, requested Restore",
    "requested Restore, started Upgrade",
    "requested Restore, started Resume",
    "requested Restart, started Create",
    "requested Repair, started ClosedWindow",
    "requested ScaleDown, started ClosedWindow",
    "requested Hibernate, started ClosedWindow",
    "requested Hibernate, requested Upgrade",
    "requested VolumeGrowth, started Restore",
    "started VolumeMove, started ClosedWindow",
    "started Restore, started Snapshot",
)
EXEMPT = {
    Exemption.CERTIFICATE_EXPIRES: "requested CARotation, started ClosedWindow",
    Exemption.CA_CHANGED: "requested Restart, started ClosedWindow",
    Exemption.NO_RESTART: "requested CARotation, started ClosedWindow",
    Exemption.OUT_OF_SPACE: "requested Maintenance, started Snapshot",
    Exemption.REDUNDANCY: "started Upgrade, started ClosedWindow",
    Exemption.ROLLBACK: "started Upgrade, started ClosedWindow",
    Exemption.NEW_MOUNT: "requested Restart, started ClosedWindow",
    Exemption.CHECK_SKIPPED: "requested Restart, started Snapshot",
    Exemption.CLUSTER_DOWN: "requested Restore, started Snapshot",
    Exemption.DRAIN_NEEDS_RESTART: "requested Restart, started ScaleDown",
    Exemption.ONLINE_RESTORE: "requested ScaleUp, started Restore",
    Exemption.ROLLOUT_BEGUN: "started Restart, started Pause",
    Exemption.INDEPENDENT_MEMBERS: "requested Hibernate, started Create",
    Exemption.FOLLOWERS: "requested Restart, started ClosedWindow",
    Exemption.AUTHENTICATION: "requested Restart, started ClosedWindow",
    Exemption.START_FAILED: "requested Hibernate, started Create",
    Exemption.CA_REVOKED: "requested CARotation, started ClosedWindow",
}


def operation(text, *exemptions):
    state, name = text.split()
    return Operation(Type(name), text, state == "started", exemptions=exemptions, identity=state)


def waits(situation, *exemptions):
    first, other = situation.split(", ")
    return not Gate((operation(other),)).admits(operation(first, *exemptions))


def undecided_pairs():
    disruptive = [type_ for type_, traits in table.TRAITS.items() if traits.disruptive]
    return [
        (new, running)
        for new, running in product(disruptive, repeat=2)
        if new is not running
        and table.strength_of(new, running) is None
        and table.strength_of(running, new) is not Strength.YIELDS
        and not table.may_overlap(new, running)
    ]


@pytest.mark.parametrize("situation", WAITS)
def test_the_first_waits_for_the_second(situation):
    assert waits(situation)


@pytest.mark.parametrize("situation", PROCEEDS)
def test_the_first_proceeds_despite_the_second(situation):
    assert not waits(situation)


@pytest.mark.parametrize("exemption", Exemption)
def test_an_exemption_lifts_its_wait(exemption):
    situation = EXEMPT[exemption]
    assert waits(situation)
    assert not waits(situation, exemption)


def test_only_what_kubernetes_carries_out_continues_in_a_paused_cluster():
    assert [name for name, waiver in table.WAIVERS.items() if Type.PAUSE in waiver.others] == [Exemption.ROLLOUT_BEGUN]


@pytest.mark.parametrize("row", table.ROWS, ids=lambda row: row.reason[:40])
def test_removing_a_row_changes_a_tested_situation(row, monkeypatch):
    monkeypatch.setattr(table, "ROWS", tuple(other for other in table.ROWS if other is not row))
    assert not all(map(waits, WAITS))


def test_every_type_is_in_the_table():
    assert list(table.TRAITS) == list(Type)


def test_two_disruptive_operations_exclude_each_other_unless_that_is_declared():
    assert undecided_pairs() == []


@pytest.mark.parametrize("overlap", table.OVERLAPS, ids=lambda overlap: overlap.reason[:40])
def test_every_declared_overlap_is_needed(overlap, monkeypatch):
    monkeypatch.setattr(table, "OVERLAPS", tuple(other for other in table.OVERLAPS if other is not overlap))
    assert undecided_pairs()


def test_ties_have_a_fixed_winner():
    def ahead_of(type_):
        return [
            other for other in Type if other is not type_ and (table.strength_of(type_, other) or 0) > Strength.AFTER
        ]

    order = list(TopologicalSorter({type_: ahead_of(type_) for type_ in Type}).static_order())
    assert order.index(Type.SNAPSHOT) < order.index(Type.RESTORE) < order.index(Type.HIBERNATE)
