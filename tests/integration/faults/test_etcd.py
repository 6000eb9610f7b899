"""An etcd cluster comes to the same whatever befalls its operator; nothing is made or deleted more often on the way.

The operator is cut off right after each of its writes, and it is played all kinds of faults at random. Several cuts are
played on one cluster; FAULT_ALONE=1 gives each a cluster or a change of its own. More of the faults at random with
FAULT_SEEDS=<number>; FAULT_SEED=<seed> plays one again.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import pytest

from tests.integration.faults.etcds import BEFORE, NEWEST, OLDER
from tests.integration.faults.plays import LINES, STORM, Course, Life, Made, cut_off_while_created
from tests.support.faults.vocabulary import Lag, On, Rule, Stale, stop_after

pytestmark = pytest.mark.timeout(900)


async def test_a_create_is_cut_off_after_each_write(made: Made) -> None:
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
async def test_a_change_is_cut_off_after_each_write(
    made: Made, begin: dict[str, Any], changes: Sequence[dict[str, Any]]
) -> None:
    wrong = await Course(made, begin, *changes).cut_off_after_each_write()
    assert not wrong, LINES.join(wrong)


async def test_no_voter_is_stopped_by_an_operator_whose_caches_are_of_the_past(made: Made) -> None:
    """It knows of no members, and would make the one that is wanted: two voters of three would lose their pods."""
    past = frozenset({"statefulsets", "pods", "configmaps", "persistentvolumeclaims"})
    lists = Rule(On(verbs=frozenset({"list"}), resources=past, times=None), Stale())
    watches = Rule(On(verbs=frozenset({"watch"}), resources=past, times=None), Lag(3.0))
    async with made() as cluster:
        await cluster.create(size=3, version=NEWEST)
        played = await cluster.edit([stop_after(1), lists, watches], lasting=STORM, size=1)
        state = await cluster.state()
    assert played.starts == 1
    assert len([name for name in state if name.startswith("Pod/")]) == 1


async def test_faults_at_random(made: Made) -> None:
    """A create, a resize up and down, and an upgrade, each under other faults."""
    life = Life(made, {"size": 1, "version": BEFORE}, {"size": 3}, {"version": NEWEST}, {"size": 1})
    wrong = await life.under_faults()
    assert not wrong, LINES.join(wrong)
