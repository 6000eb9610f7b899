"""Operations that use Jobs converge under operator faults: pre-upgrade snapshots, on-demand snapshots and restores.

An operator that is cut off after each write creates and deletes no extra Job, pod or PVC. A cluster that is restored in
place holds the keys of the snapshot.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

import pytest

from common.kube.config import ClientConfig
from etcd_operator.api import v1_restore, v1_snapshot
from tests.integration.faults.cluster_harness import NAME, bucket
from tests.integration.faults.etcd_harness import NEWEST, OLDER, EtcdHarness
from tests.integration.faults.scenarios import (
    ALONE,
    LINES,
    ChangeCycle,
    check_cut_count,
    cuts,
    deviations,
    run_concurrently,
)
from tests.support.faults.harness import Outcome
from tests.support.faults.rules import Rule
from tests.support.faults.state import State
from tests.support.servers import S3

SHORT_LIVED = (f"{NAME}-tidy-", f"{NAME}-stage-")
"""The prefix of Jobs that Kubernetes deletes, with their pods, 30 seconds after they finish."""

HarnessFactory = Callable[[], EtcdHarness]

pytestmark = pytest.mark.timeout(3600 if ALONE else 900)


@pytest.fixture
def made(access: ClientConfig, node: str, members: None, tmp_path: Path, s3: S3) -> HarnessFactory:
    return lambda: EtcdHarness(access, node, tmp_path, s3)


class RestoreOutcome:
    """The outcomes of a snapshot and of its restore."""

    def __init__(self, snapshot: Outcome, restore: Outcome, state: State, keys: list[str]) -> None:
        self.snapshot = snapshot
        self.restore = restore
        self.keys = keys
        self.state = {at: value for at, value in state.items() if not at.partition("/")[2].startswith(SHORT_LIVED)}
        for outcome in (snapshot, restore):
            outcome.count = {
                (what, kind, name): n
                for (what, kind, name), n in outcome.count.items()
                if what != "deleted" or not name.startswith(SHORT_LIVED)
            }


async def snapshot_and_restore(etcd: EtcdHarness, s3: S3, rules: Sequence[Rule] = ()) -> RestoreOutcome:
    """Write one key before the snapshot and one after it, then restore."""
    await etcd.create(size=3, version=NEWEST)
    await etcd.put("kept")
    snapshot = await etcd.ask(v1_snapshot.KIND, "s", rules, clusterName=NAME, destination=bucket(s3))
    await etcd.put("forgotten")
    restore = await etcd.ask(v1_restore.KIND, "r", rules, clusterName=NAME, source={"snapshotName": "s"})
    return RestoreOutcome(snapshot, restore, await etcd.state(), await etcd.keys())


async def test_restore_converges_when_cut_off_after_each_write(made: HarnessFactory, s3: S3) -> None:
    async with made() as etcd:
        baseline = await snapshot_and_restore(etcd, s3)
    assert baseline.keys == ["kept"]
    assert baseline.restore.count["deleted", "Pod", f"{NAME}-0"] >= 1
    cut_off = 0

    async def play(cut: Rule) -> list[str]:
        nonlocal cut_off
        async with made() as etcd:
            lived = await snapshot_and_restore(etcd, s3, [cut])
        cut_off += lived.restore.starts
        what = f"cut off after write {cut.on.skip + 1}"
        wrong = [f"{what}: the cluster holds {lived.keys}"] if lived.keys != baseline.keys else []
        wrong += [f"{what}: {line}" for line in lived.snapshot.more_than(baseline.snapshot)]
        return wrong + deviations(what, lived.restore, lived.state, baseline.restore, baseline.state)

    writes = len(baseline.restore.writes)
    wrong = await run_concurrently(partial(play, cut) for cut in cuts(writes))
    wrong += check_cut_count(cut_off, writes)
    assert not wrong, LINES.join(wrong)


async def test_minor_upgrade_with_snapshot_converges_when_cut_off_after_each_write(
    made: HarnessFactory, s3: S3
) -> None:
    schedule = {"name": "never", "schedule": "@yearly", "suspend": True, "destination": bucket(s3)}
    course = ChangeCycle(
        made, {"size": 3, "version": OLDER, "snapshots": [schedule]}, {"version": NEWEST}, {"version": OLDER}
    )
    wrong = await course.cut_off_after_each_write(
        fresh_cluster=True
    )  # otherwise the snapshots of earlier clusters would be listed too
    assert not wrong, LINES.join(wrong)
    assert len(s3.files()) >= 2
