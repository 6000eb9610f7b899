"""Members that are corrupted, or removed or added manually, while clients are running."""

from __future__ import annotations

import pytest

from deploy.install.waiting import State, eventually
from tests.e2e.etcd import members
from tests.e2e.etcd.conftest import Etcd

VERSION = "3.6.16"
STORAGE = {"size": "1Gi"}
OFF = {"mode": "Off"}


def test_member_with_a_corrupt_database_is_replaced(etcd: Etcd) -> None:
    etcd.create(size=3, version=VERSION, storage=STORAGE, tls=OFF)
    first = etcd.member_ids()
    with etcd.clients():
        victim = next(p for p in ("db-2", "db-1") if p != members.leader(etcd))
        members.corrupt(etcd, victim)
        etcd.kill(victim)
        etcd.settle(3, lambda: etcd.member_ids().get(victim) not in (None, first[victim]))
    now = etcd.member_ids()
    assert {p for p in first if now[p] != first[p]} == {victim}
    eventually(lambda: State(etcd.ready() == 3, f"{etcd.ready()} of 3 are ready"), 60)


def test_manually_removed_member_rejoins_as_a_learner(etcd: Etcd) -> None:
    etcd.create(size=3, version=VERSION, storage=STORAGE, tls=OFF)
    first = etcd.member_ids()
    with etcd.clients():
        members.remove(etcd, "db-1")
        etcd.settle(3, lambda: etcd.member_ids().get("db-1") not in (None, first["db-1"]))
    now = etcd.member_ids()
    assert (now["db-0"], now["db-2"]) == (first["db-0"], first["db-2"])


@pytest.mark.long
def test_unmanaged_member_is_reported_and_not_removed(etcd: Etcd) -> None:
    etcd.create(size=3, version=VERSION, storage=STORAGE, tls=OFF)
    first = etcd.member_ids()
    unmanaged = members.add_unmanaged(etcd, "http://elsewhere.example:2380")

    def reported() -> State:
        found = etcd.condition("Degraded")
        return State(found.get("reason") == "ForeignMember" and f"{unmanaged:x}" in found["message"], str(found))

    eventually(reported, 90)
    assert etcd.member_ids() == first
    state = etcd.cluster.get("v1", "ConfigMap", etcd.namespace, "db-care")
    assert state is not None
    assert f"{unmanaged:x}" in state["data"]["notes"]
    members.ask(etcd, members.leader(etcd), lambda member: member.remove(unmanaged))
    etcd.settle(3)
    assert etcd.condition("Degraded")["status"] == "False"


@pytest.mark.long
def test_member_with_inconsistent_data_is_detected_and_replaced(etcd: Etcd) -> None:
    """etcd serves no requests while the CORRUPT alarm is raised, so it must be cleared before any slow step."""
    etcd.create(size=3, version="3.5.35", storage=STORAGE, tls=OFF)
    first = etcd.member_ids()
    members.put(etcd, (b"sentinel", b"SENTINEL-AAAA"), *((f"k{i}".encode(), b"v") for i in range(50)))
    victim = next(p for p in ("db-2", "db-1") if p != members.leader(etcd))
    members.flip(etcd, victim, "SENTINEL-AAAA")
    members.put(etcd, *((f"k{i}".encode(), b"w") for i in range(50)))
    members.compact(etcd)
    etcd.settle(3, lambda: etcd.member_ids().get(victim) not in (None, first[victim]))
    now = etcd.member_ids()
    assert {p for p in first if now[p] != first[p]} == {victim}
    assert etcd.read()["status"]["alarms"] == []
    members.put(etcd, (b"after", b"healing"))
    hashes = {members.ask(etcd, pod, lambda member: member.hash_kv(0)) for pod in etcd.pods()}
    assert len(hashes) == 1
