"""An etcd cluster converges to the same state under operator faults, with no extra creates or deletes.

The operator is cut off right after each of its writes, and also runs under random faults. Several cuts share one
cluster; FAULT_ALONE=1 gives each cut its own cluster or change. FAULT_SEEDS=<number> runs more random schedules, and
FAULT_SEED=<seed> replays one.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import pytest

from tests.integration.faults.etcd_harness import BEFORE, NEWEST, OLDER
from tests.integration.faults.scenarios import (
    FAULT_SECONDS,
    LINES,
    ChangeCycle,
    HarnessFactory,
    Lifecycle,
    cut_off_while_created,
)
from tests.support.faults.rules import Lag, Match, Rule, Stale, stop_after

pytestmark = pytest.mark.timeout(900)


async def test_create_converges_when_cut_off_after_each_write(made: HarnessFactory) -> None:
    wrong = await cut_off_while_created(made, size=3, version=NEWEST)
    assert not wrong, LINES.join(wrong)


@pytest.mark.parametrize(
    ("begin", "changes"),
    [
        ({"size": 3, "version": NEWEST}, ({"size": 5}, {"size": 3})),
        ({"size": 3, "version": BEFORE}, ({"version": NEWEST}, {"version": BEFORE})),
        ({"size": 3, "version": OLDER}, ({"version": NEWEST}, {"version": OLDER})),
    ],
    ids=["resize", "upgrade", "minor"],
)
async def test_change_converges_when_cut_off_after_each_write(
    made: HarnessFactory, begin: dict[str, Any], changes: Sequence[dict[str, Any]]
) -> None:
    wrong = await ChangeCycle(made, begin, *changes).cut_off_after_each_write()
    assert not wrong, LINES.join(wrong)


async def test_stale_caches_do_not_stop_a_voter(made: HarnessFactory) -> None:
    """An operator that sees no members could apply one replica, which would stop two of three voters."""
    past = frozenset({"statefulsets", "pods", "configmaps", "persistentvolumeclaims"})
    lists = Rule(Match(verbs=frozenset({"list"}), resources=past, times=None), Stale())
    watches = Rule(Match(verbs=frozenset({"watch"}), resources=past, times=None), Lag(3.0))
    async with made() as cluster:
        await cluster.create(size=3, version=NEWEST)
        outcome = await cluster.edit([stop_after(1), lists, watches], lasting=FAULT_SECONDS, size=1)
        state = await cluster.state()
    assert outcome.starts == 1
    assert len([name for name in state if name.startswith("Pod/")]) == 1


async def test_lifecycle_converges_under_random_faults(made: HarnessFactory) -> None:
    """Create, scale up, scale down and upgrade, each under different faults."""
    life = Lifecycle(made, {"size": 1, "version": BEFORE}, {"size": 3}, {"version": NEWEST}, {"size": 1})
    wrong = await life.under_faults()
    assert not wrong, LINES.join(wrong)
