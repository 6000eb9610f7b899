"""Each invariant that is checked after the storm detects its violation."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import chain, count, repeat
from typing import Any, cast

import pytest

from tests.chaos import invariants
from tests.chaos.invariants import Identity, check_invariants, identity
from tests.chaos.target import Target


class World:
    """A fake Target with three members. Each test breaks one property."""

    api_version = "data.triad.dev/v1"
    kind = "EtcdCluster"
    namespace = "default"
    name = "db"
    selector = "s"

    def __init__(self) -> None:
        self.etcd = self.cluster = self
        self.volumes_lost = {"db-1"}
        self.ids = {"db-0": "a", "db-1": "b", "db-2": "c"}
        self.cluster_id = "7"
        self.hashes = dict.fromkeys(self.ids, 42)
        self.alarm: list[str] = []
        self.claims = [f"data-{name}" for name in self.ids]
        self.versions: Iterator[object] = repeat(1)

    def pods(self) -> list[dict[str, Any]]:
        return [{"metadata": {"name": name}} for name in self.ids]

    def member_ids(self) -> dict[str, str]:
        return dict(self.ids)

    def query(self, pod: dict[str, Any], path: str, body: object = None) -> dict[str, Any]:
        answers: dict[str, dict[str, Any]] = {
            "/v3/maintenance/status": {"header": {"cluster_id": self.cluster_id, "revision": "9"}},
            "/v3/maintenance/hash": {"hash": self.hashes[pod["metadata"]["name"]], "compact_revision": "3"},
            "/v3/maintenance/alarm": {"alarms": self.alarm},
        }
        return answers[path]

    def desired_pods(self, spec: object) -> int:
        return 3

    def resource(self) -> dict[str, Any]:
        return {"spec": {}, "metadata": {"resourceVersion": next(self.versions)}}

    def list_(self, api_version: str, kind: str, *_: object) -> list[dict[str, Any]]:
        return [{"metadata": {"name": c}} for c in self.claims] if kind == "PersistentVolumeClaim" else []


@pytest.fixture(autouse=True)
def _in_a_hurry(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(invariants, "IDLE_SECONDS", 0.0)


BEFORE = Identity("7", {"db-0": "a", "db-1": "old", "db-2": "c"})


def test_one_late_status_update_still_counts_as_idle() -> None:
    world = World()
    world.versions = chain([1, 1, 2], repeat(2))
    assert broken(world) == {}


def broken(world: World) -> dict[str, str]:
    return {k: v for k, v in check_invariants(cast(Target, world), BEFORE).items() if v != "held"}


def test_invariants_hold_if_only_the_member_that_lost_its_volume_was_replaced() -> None:
    assert broken(World()) == {}
    assert identity(cast(Target, World())) == Identity("7", {"db-0": "a", "db-1": "b", "db-2": "c"})


@pytest.mark.parametrize(
    ("spoil", "said"),
    [
        ({"cluster_id": "8"}, "the cluster ID changed from 7 to 8"),
        ({"volumes_lost": set()}, "db-1 were replaced"),
        ({"hashes": {"db-0": 42, "db-1": 42, "db-2": 41}}, "hashes at revision 9"),
        ({"alarm": ["NOSPACE"]}, "NOSPACE"),
        ({"claims": ["data-db-0", "data-db-1", "data-db-2", "data-db-3"]}, "db-3"),
        ({"versions": count()}, "EtcdCluster"),
    ],
)
def test_violation_is_reported(spoil: dict[str, Any], said: str) -> None:
    world = World()
    vars(world).update(spoil)
    (told,) = broken(world).values()
    assert said in told
