"""An Elasticsearch cluster converges to the same state under operator faults, with no extra creates or deletes.

The method is that of test_etcd.py. The index always has a started copy, and temporary settings are reset.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from common.kube.config import ClientConfig
from es_operator.api import v1_restore, v1_snapshot
from tests.integration.faults.cluster_harness import NAME, bucket
from tests.integration.faults.es_harness import ElasticsearchHarness
from tests.integration.faults.scenarios import (
    FAULT_SECONDS,
    LINES,
    ChangeCycle,
    HarnessFactory,
    Lifecycle,
    check_cut_count,
    cut_off_while_created,
    cuts,
    deviations,
    run_concurrently,
)
from tests.support.faults.harness import Outcome
from tests.support.faults.rules import Lag, Match, Rule, Stale, Stop
from tests.support.faults.state import State
from tests.support.servers import S3

OLDER = "8.19.0"
NEWER = "8.19.4"

pytestmark = pytest.mark.timeout(900)


@pytest.fixture
def made(access: ClientConfig, node: str, tmp_path: Path) -> HarnessFactory:
    return lambda: ElasticsearchHarness(access, node, tmp_path)


@pytest.fixture
def with_s3(access: ClientConfig, node: str, tmp_path: Path, s3: S3) -> HarnessFactory:
    return lambda: ElasticsearchHarness(access, node, tmp_path, s3)


def all_(count: int, **more: Any) -> dict[str, Any]:
    """Return a spec with one node set that has all roles."""
    return {"nodeSets": [{"name": "all", "count": count, **more}]}


async def test_create_converges_when_cut_off_after_each_write(made: HarnessFactory) -> None:
    wrong = await cut_off_while_created(made, version=NEWER, **all_(3))
    assert not wrong, LINES.join(wrong)


@pytest.mark.parametrize(
    "changes",
    [(all_(4), all_(3)), (all_(3, javaOptions="-Dedit=1"), all_(3))],
    ids=["resize", "restart"],
)
async def test_change_converges_when_cut_off_after_each_write(
    made: HarnessFactory, changes: Sequence[dict[str, Any]]
) -> None:
    wrong = await ChangeCycle(made, {"version": NEWER, **all_(3)}, *changes).cut_off_after_each_write()
    assert not wrong, LINES.join(wrong)


async def test_upgrade_converges_when_cut_off_after_each_write(made: HarnessFactory) -> None:
    """An upgrade cannot be reverted, so each cut uses a new cluster."""
    course = ChangeCycle(made, {"version": OLDER, **all_(3)}, {"version": NEWER})
    wrong = await course.cut_off_after_each_write(fresh_cluster=True)
    assert not wrong, LINES.join(wrong)


async def test_drained_node_pvc_is_deleted_when_restarted_operator_has_stale_caches(
    made: HarnessFactory,
) -> None:
    """With lagging caches the operator could consider the pod gone too early, and Kubernetes would keep the PVC."""
    slowly = "-Dends.in=6"
    lowered = Rule(Match(verbs=frozenset({"patch"}), resources=frozenset({"statefulsets"})), Stop())
    lists = Rule(Match(verbs=frozenset({"list"}), times=None), Stale())
    watches = Rule(Match(verbs=frozenset({"watch"}), times=None), Lag(1.5))
    async with made() as cluster:
        await cluster.create(version=NEWER, **all_(4, javaOptions=slowly))
        outcome = await cluster.edit([lowered, lists, watches], **all_(3, javaOptions=slowly))
        volumes = [name for name in await cluster.state() if name.startswith("PersistentVolumeClaim/")]
    assert outcome.starts == 1
    assert len(volumes) == 3, volumes


async def test_stale_caches_do_not_remove_an_undrained_node(made: HarnessFactory) -> None:
    """An operator that does not know of the fourth node must not apply the desired three replicas."""
    past = frozenset({"statefulsets", "pods"})
    called = Rule(Match(verbs=frozenset({"call"})), Stop())
    lists = Rule(Match(verbs=frozenset({"list"}), resources=past, times=None), Stale())
    watches = Rule(Match(verbs=frozenset({"watch"}), resources=past, times=None), Lag(3.0))
    async with made() as cluster:
        await cluster.create(version=NEWER, **all_(4))
        outcome = await cluster.edit([called, lists, watches], lasting=FAULT_SECONDS, **all_(3))
        volumes = [name for name in await cluster.state() if name.startswith("PersistentVolumeClaim/")]
    assert outcome.starts == 1
    assert len(volumes) == 3, volumes


async def test_lifecycle_converges_under_random_faults(made: HarnessFactory) -> None:
    """Create, scale up, scale down and upgrade, each under different faults."""
    begin = {"version": OLDER, **all_(2)}
    wrong = await Lifecycle(made, begin, all_(4), {"version": NEWER}, all_(3)).under_faults()
    assert not wrong, LINES.join(wrong)


async def test_snapshot_and_restore_converge_when_cut_off_after_each_write(with_s3: HarnessFactory, s3: S3) -> None:
    async def live(rules: Sequence[Rule] = ()) -> tuple[Outcome, Outcome, State]:
        async with with_s3() as cluster:
            await cluster.create(version=NEWER, **all_(2))
            taken = await cluster.ask(v1_snapshot.KIND, "s", rules, clusterName=NAME, destination=bucket(s3))
            rename = {"pattern": "(.+)", "replacement": "again-$1"}
            source = {"snapshotName": "s"}
            back = await cluster.ask(v1_restore.KIND, "r", rules, clusterName=NAME, source=source, rename=rename)
            return taken, back, await cluster.state()

    calm_taken, calm_back, baseline = await live()
    assert "again-index-0" in baseline["Elasticsearch"]["indices"]
    cut_off = 0

    async def play(cut: Rule) -> list[str]:
        nonlocal cut_off
        taken, back, state = await live([cut])
        cut_off += taken.starts + back.starts
        what = f"cut off after write {cut.on.skip + 1}"
        return [f"{what}: {line}" for line in taken.more_than(calm_taken)] + deviations(
            what, back, state, calm_back, baseline
        )

    writes = len(calm_taken.writes), len(calm_back.writes)
    wrong = await run_concurrently(partial(play, cut) for cut in cuts(max(writes)))
    wrong += check_cut_count(cut_off, sum(writes))
    assert not wrong, LINES.join(wrong)
