"""Seeded histories of edits, faults and waits. Each decision starts from the stored status alone."""

from random import Random

import pytest

from common.features.classes.rollout import State
from common.features.classes.waves.census import Census, Group
from common.features.classes.waves.summary import Health
from common.operations.window import Window
from tests.support.class_rollout import DEADLINE, REVISIONS, SOAK, Fleet

SEEDS = range(40)
STAGES = ("dev", "staging", "prod")


def random_fleet(random):
    names = " ".join(f"{random.choice(STAGES)}/db-{number}" for number in range(random.randint(2, 9)))
    return Fleet(names, maxConcurrent=random.randint(1, 4))


def disturb(fleet, random, names):
    """Do what a team or the platform might do to one of these clusters."""
    name = random.choice(names) if names else ""
    match random.randrange(6) if name else 0:
        case 0:
            fleet.create(f"{random.choice(STAGES)}/new-{fleet.now:.0f}")
        case 1:
            del fleet.clusters[name]
        case 2:
            fleet.set(name, own_values=random.choice([{}, {"version": 1}, {"snapshots": 7}]))
        case 3:
            fleet.set(name, window=Window(is_closed=random.random() < 0.5, changes_at=fleet.now + 86400))
        case _:
            fleet.set(name, health=random.choice(list(Health)), reason="Fault")


def finish_some(fleet, random):
    for cluster in list(fleet.clusters.values()):
        if cluster.health is Health.BUSY and random.random() < 0.6:
            fleet.set(cluster.name, health=Health.SETTLED)


@pytest.mark.parametrize("seed", SEEDS)
def test_admissions_are_bounded_and_ordered_and_the_fleet_converges(seed):
    random = Random(seed)
    fleet = random_fleet(random)
    for _ in range(60):
        if random.random() < 0.1:
            fleet.revision = random.choice(list(REVISIONS))
        if random.random() < 0.4:
            disturb(fleet, random, list(fleet.clusters))
        finish_some(fleet, random)
        before = dict(fleet.clusters)
        tracked = set(fleet.states)
        admitted = fleet.reconcile(random.choice([1, 60, SOAK, DEADLINE]))
        check_admissions(fleet, [before[name] for name in admitted if name not in tracked])

    fleet.revision = "fixed" if fleet.revision != "fixed" else "new"
    for _ in range(2 * len(fleet.clusters) + 4):
        for name in fleet.clusters:
            fleet.set(name, health=Health.SETTLED, reason="", window=Window())
        fleet.reconcile(SOAK)
    assert (fleet.condition.reason, fleet.status.stable_revision) == ("RolloutComplete", fleet.revision)
    assert not any(cluster.changes for cluster in fleet.summaries())


def check_admissions(fleet, admitted):
    states = list(fleet.states.values())
    if State.FAILED in states or State.RECOVERING in states:
        assert not admitted
    if admitted:
        assert len(states) - states.count(State.SOAKING) <= fleet.rollout.max_concurrent
    for cluster in admitted:
        assert cluster.health is not Health.STOPPED
        assert not cluster.window.is_closed or fleet.census.get(cluster.uid).changes <= {"snapshots", "backups"}
        earlier = STAGES[: STAGES.index(cluster.labels["stage"])]
        assert not any(fleet.census.count(wave, Group.READY, Group.CLOSED_WINDOW) for wave in earlier)
        assert not any(entry.wave in earlier for entry in fleet.status.clusters)


@pytest.mark.parametrize("seed", SEEDS)
def test_a_bad_version_reaches_one_cluster_whatever_happens_to_the_others(seed):
    random = Random(seed)
    fleet = random_fleet(random)
    fleet.revision = random.choice(["new", "both"])
    symptom = random.choice([Health.REJECTED, Health.STALLED, Health.UNHEALTHY, Health.BUSY])
    victims = set()
    for _ in range(60):
        finish_some(fleet, random)
        for name in victims:
            fleet.set(name, health=symptom, reason="Bad")
        if victims and random.random() < 0.4:
            disturb(fleet, random, [name for name in fleet.clusters if name not in victims])
        fleet.reconcile(random.choice([1, 60, SOAK, DEADLINE]))
        updated = (one for one in fleet.clusters.values() if one.revision != "old")
        victims |= {one.name for one in updated if "version" not in one.own_values}
    assert len(victims) == 1
    assert (fleet.condition.reason, fleet.status.stable_revision) == ("RolloutHalted", "old")


@pytest.mark.parametrize("seed", SEEDS[:10])
def test_a_census_that_follows_each_change_equals_a_new_one(seed):
    random = Random(seed)
    fleet = random_fleet(random)
    fleet.edit("both")
    arguments = (fleet.rollout, fleet.revision, fleet.status)
    census = Census(*arguments, fleet.summaries())
    for _ in range(40):
        before = {cluster.uid: cluster for cluster in fleet.summaries()}
        fleet.now += 1
        disturb(fleet, random, list(fleet.clusters))
        for uid in before.keys() - {cluster.uid for cluster in fleet.clusters.values()}:
            census.discard(uid)
        for cluster in fleet.summaries():
            if cluster != before.get(cluster.uid):
                census.put(cluster)
        rebuilt = Census(*arguments, fleet.summaries())
        for wave in fleet.rollout.wave_names:
            assert list(census.members(wave, *Group)) == list(rebuilt.members(wave, *Group))
