"""An Elasticsearch cluster comes to the same whatever befalls its operator; nothing is made or deleted more often.

As test_etcd.py. The index that it holds is never without a started copy, and what was set for a while is put back.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from common.kube.config import Access
from es_operator.api import v1_restore, v1_snapshot
from tests.integration.faults.plays import (
    LINES,
    STORM,
    Course,
    Life,
    Made,
    cut_off_while_created,
    cuts,
    otherwise,
    side_by_side,
    too_few,
)  # fmt: skip
from tests.integration.faults.searches import SearchStage
from tests.integration.faults.stages import NAME, bucket
from tests.support.faults.stage import Played
from tests.support.faults.state import State
from tests.support.faults.vocabulary import Lag, On, Rule, Stale, Stop
from tests.support.servers import S3

OLDER, NEWER = "8.19.0", "8.19.4"

pytestmark = pytest.mark.timeout(900)


@pytest.fixture
def made(access: Access, node: str, tmp_path: Path) -> Made:
    return lambda: SearchStage(access, node, tmp_path)


@pytest.fixture
def with_s3(access: Access, node: str, tmp_path: Path, s3: S3) -> Made:
    return lambda: SearchStage(access, node, tmp_path, s3)


def all_(count: int, **more: Any) -> dict[str, Any]:
    """One set of nodes that do everything."""
    return {"nodeSets": [{"name": "all", "count": count, **more}]}


async def test_a_create_is_cut_off_after_each_write(made: Made) -> None:
    wrong = await cut_off_while_created(made, version=NEWER, **all_(3))
    assert not wrong, LINES.join(wrong)


@pytest.mark.parametrize(
    "changes",
    [(all_(4), all_(3)), (all_(3, javaOptions="-Dedit=1"), all_(3))],
    ids=["resize", "restart"],
)
async def test_a_change_is_cut_off_after_each_write(made: Made, changes: Sequence[dict[str, Any]]) -> None:
    wrong = await Course(made, {"version": NEWER, **all_(3)}, *changes).cut_off_after_each_write()
    assert not wrong, LINES.join(wrong)


async def test_an_upgrade_is_cut_off_after_each_write(made: Made) -> None:
    """There is no way back from one: so each has a cluster of its own."""
    course = Course(made, {"version": OLDER, **all_(3)}, {"version": NEWER})
    wrong = await course.cut_off_after_each_write(anew=True)
    assert not wrong, LINES.join(wrong)


async def test_a_volume_goes_with_its_drained_node_though_a_new_operator_does_not_see_it_go(made: Made) -> None:
    """Its caches lag behind, as those of an API server do. It took the pod for gone, and Kubernetes kept the volume."""
    slowly = "-Dends.in=6"
    lowered = Rule(On(verbs=frozenset({"patch"}), resources=frozenset({"statefulsets"})), Stop())
    lists = Rule(On(verbs=frozenset({"list"}), times=None), Stale())
    watches = Rule(On(verbs=frozenset({"watch"}), times=None), Lag(1.5))
    async with made() as cluster:
        await cluster.create(version=NEWER, **all_(4, javaOptions=slowly))
        played = await cluster.edit([lowered, lists, watches], **all_(3, javaOptions=slowly))
        volumes = [name for name in await cluster.state() if name.startswith("PersistentVolumeClaim/")]
    assert played.starts == 1
    assert len(volumes) == 3, volumes


async def test_no_node_goes_undrained_by_an_operator_whose_caches_are_of_the_past(made: Made) -> None:
    """It knew of no fourth node, and applied the three that were wanted."""
    past = frozenset({"statefulsets", "pods"})
    called = Rule(On(verbs=frozenset({"call"})), Stop())
    lists = Rule(On(verbs=frozenset({"list"}), resources=past, times=None), Stale())
    watches = Rule(On(verbs=frozenset({"watch"}), resources=past, times=None), Lag(3.0))
    async with made() as cluster:
        await cluster.create(version=NEWER, **all_(4))
        played = await cluster.edit([called, lists, watches], lasting=STORM, **all_(3))
        volumes = [name for name in await cluster.state() if name.startswith("PersistentVolumeClaim/")]
    assert played.starts == 1
    assert len(volumes) == 3, volumes


async def test_faults_at_random(made: Made) -> None:
    """A create, a resize up and down, and an upgrade, each under other faults."""
    begin = {"version": OLDER, **all_(2)}
    wrong = await Life(made, begin, all_(4), {"version": NEWER}, all_(3)).under_faults()
    assert not wrong, LINES.join(wrong)


async def test_a_snapshot_and_its_restore_are_cut_off_after_each_write(with_s3: Made, s3: S3) -> None:
    async def live(rules: Sequence[Rule] = ()) -> tuple[Played, Played, State]:
        async with with_s3() as cluster:
            await cluster.create(version=NEWER, **all_(2))
            taken = await cluster.ask(v1_snapshot.KIND, "s", rules, clusterName=NAME, destination=bucket(s3))
            beside = {"pattern": "(.+)", "replacement": "again-$1"}
            source = {"snapshotName": "s"}
            back = await cluster.ask(v1_restore.KIND, "r", rules, clusterName=NAME, source=source, rename=beside)
            return taken, back, await cluster.state()

    calm_taken, calm_back, calm = await live()
    assert "again-index-0" in calm["Elasticsearch"]["indices"]
    cut_off = 0

    async def play(cut: Rule) -> list[str]:
        nonlocal cut_off
        taken, back, state = await live([cut])
        cut_off += taken.starts + back.starts
        what = f"cut off after write {cut.on.skip + 1}"
        return [f"{what}: {line}" for line in taken.more_than(calm_taken)] + otherwise(
            what, back, state, calm_back, calm
        )

    writes = len(calm_taken.writes), len(calm_back.writes)
    wrong = await side_by_side(partial(play, cut) for cut in cuts(max(writes)))
    wrong += too_few(cut_off, sum(writes))
    assert not wrong, LINES.join(wrong)
