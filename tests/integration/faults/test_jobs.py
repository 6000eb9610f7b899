"""What needs Jobs comes to the same whatever befalls the operator: snapshots before a minor, and by hand; restores.

Cut off right after each of its writes, it makes and deletes no Job, no pod and no claim more often; and a cluster that
was restored under its own name holds the keys of the snapshot.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

import pytest

from common.kube.config import Access
from etcd_operator.api import v1_restore, v1_snapshot
from tests.integration.faults.etcds import NEWEST, OLDER, EtcdStage
from tests.integration.faults.plays import ALONE, LINES, Course, cuts, otherwise, side_by_side, too_few
from tests.integration.faults.stages import NAME, bucket
from tests.support.faults.stage import Played
from tests.support.faults.state import State
from tests.support.faults.vocabulary import Rule
from tests.support.servers import S3

SHORT_LIVED = f"{NAME}-tidy-"
"""Jobs that Kubernetes takes away half a minute after they ended, and with them their pods."""

Made = Callable[[], EtcdStage]

pytestmark = pytest.mark.timeout(3600 if ALONE else 900)


@pytest.fixture
def made(access: Access, node: str, members: None, tmp_path: Path, s3: S3) -> Made:
    return lambda: EtcdStage(access, node, tmp_path, s3)


class Lived:
    """A snapshot and its restore, with what became of either."""

    def __init__(self, snapshot: Played, restore: Played, state: State, keys: list[str]) -> None:
        self.snapshot = snapshot
        self.restore = restore
        self.keys = keys
        self.state = {at: value for at, value in state.items() if SHORT_LIVED not in at}
        for played in (snapshot, restore):
            played.count = {
                (what, kind, name): n
                for (what, kind, name), n in played.count.items()
                if what != "deleted" or not name.startswith(SHORT_LIVED)
            }


async def live(etcd: EtcdStage, s3: S3, rules: Sequence[Rule] = ()) -> Lived:
    """A key before the snapshot, and one after it."""
    await etcd.create(size=3, version=NEWEST)
    await etcd.put("kept")
    snapshot = await etcd.ask(v1_snapshot.KIND, "s", rules, clusterName=NAME, destination=bucket(s3))
    await etcd.put("forgotten")
    restore = await etcd.ask(v1_restore.KIND, "r", rules, clusterName=NAME, source={"snapshotName": "s"})
    return Lived(snapshot, restore, await etcd.state(), await etcd.keys())


async def test_a_restore_is_cut_off_after_each_write(made: Made, s3: S3) -> None:
    async with made() as etcd:
        calm = await live(etcd, s3)
    assert calm.keys == ["kept"]
    assert calm.restore.count["deleted", "Pod", f"{NAME}-0"] >= 1
    cut_off = 0

    async def play(cut: Rule) -> list[str]:
        nonlocal cut_off
        async with made() as etcd:
            lived = await live(etcd, s3, [cut])
        cut_off += lived.restore.starts
        what = f"cut off after write {cut.on.skip + 1}"
        wrong = [f"{what}: it holds {lived.keys}"] if lived.keys != calm.keys else []
        wrong += [f"{what}: {line}" for line in lived.snapshot.more_than(calm.snapshot)]
        return wrong + otherwise(what, lived.restore, lived.state, calm.restore, calm.state)

    writes = len(calm.restore.writes)
    wrong = await side_by_side(partial(play, cut) for cut in cuts(writes))
    wrong += too_few(cut_off, writes)
    assert not wrong, LINES.join(wrong)


async def test_a_minor_after_its_snapshot_is_cut_off_after_each_write(made: Made, s3: S3) -> None:
    schedule = {"name": "never", "schedule": "@yearly", "suspend": True, "destination": bucket(s3)}
    course = Course(
        made, {"size": 3, "version": OLDER, "snapshots": [schedule]}, {"version": NEWEST}, {"version": OLDER}
    )
    wrong = await course.cut_off_after_each_write(anew=True)  # snapshots of earlier ones would be listed too
    assert not wrong, LINES.join(wrong)
    assert len(s3.files()) >= 2
