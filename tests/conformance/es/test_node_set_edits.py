"""Under any sequence of edits, killed pods and interrupted plans, no shard is lost and the cluster converges."""

from contextlib import contextmanager
from functools import partial
from random import Random

import pytest

from common.kube.resource import POD
from common.testing.conformance.scenario import open_scenario
from es_operator.api.versions import parse_version
from tests.conformance.es.dedicated_masters import DedicatedMasters
from tests.support.sampling import sampled

VERSIONS = ("8.18.0", "8.19.0", "8.19.4", "9.2.4", "9.3.0")
EVENTS = 8


def watched(scenario):
    """Connect the adapter's checks and interruptions to the operator, and return the adapter."""
    scenario.adapter.interruptions.attach(scenario)
    scenario.manager.on_call.append(scenario.adapter.on_call)
    return scenario.adapter


@contextmanager
def open_cluster(**sizes):
    """Start a cluster with a shard without a replica, and with two-copy shards. It must converge after the block."""
    with open_scenario(partial(DedicatedMasters, **sizes)) as scenario:
        adapter = watched(scenario)
        scenario.user.submit()
        scenario.settle()
        adapter.nodes.create_index("replicated")
        adapter.nodes.create_index("unreplicated").resize(0)
        scenario.expect(lambda: ", ".join(adapter.leftovers()))
        yield scenario
        scenario.finish()
        assert adapter.leftovers() == []


def edit(scenario, **changes):
    vars(scenario.adapter).update(changes)
    scenario.request("edit")


def kill(scenario, *names):
    for name in names:
        scenario.kubernetes.api.delete(POD, name)


def test_five_masters_restart_and_shrink_to_one_while_data_nodes_come_and_go():
    with open_cluster(data=2) as scenario:
        edit(scenario, masters=5, data=4, template=1)
        scenario.settle()
        edit(scenario, masters=1, data=2)


def test_masters_are_removed_although_all_of_them_died_before_the_cluster_was_recorded():
    with open_scenario(partial(DedicatedMasters, data=2)) as scenario:
        adapter = watched(scenario)
        scenario.user.submit()
        adapter.interruptions.stop_when(adapter.members)
        assert scenario.wait(60, lambda: adapter.nodes.es.uuid)
        kill(scenario, "db-es-m-0", "db-es-m-1", "db-es-m-2")
        edit(scenario, masters=1)
        adapter.interruptions.resume()
        scenario.finish()


def test_upgrade_path_is_followed_while_pods_are_killed():
    with open_cluster(data=2) as scenario:
        for version, victim in (("8.19.4", "db-es-d-0"), ("9.2.4", "db-es-m-0"), ("9.3.0", "db-es-d-1")):
            edit(scenario, version=version)
            scenario.await_under_way("edit")
            kill(scenario, victim)
            scenario.settle()


def test_nodes_start_on_a_version_that_is_no_longer_in_the_spec():
    with open_cluster(masters=1, data=2) as scenario:
        edit(scenario, data_set="e", version="8.19.4")
        assert scenario.wait(60, lambda: "db-es-e-0" in scenario.kubernetes.pods)
        edit(scenario, data_set="d", version="8.18.0")
        withdraw_downgrade(scenario)


def withdraw_downgrade(scenario):
    """Request the newest version that a node has started on, as the status of a refused downgrade advises."""
    scenario.hold()
    adapter = scenario.adapter
    if parse_version(adapter.version) < adapter.newest_started:
        edit(scenario, version=str(adapter.newest_started))


@pytest.mark.parametrize("seed", sampled(range(30), every=15))
def test_random_edits_pod_kills_and_interrupted_plans(seed):
    random = Random(seed)
    with open_cluster() as scenario:
        scenario.adapter.interruptions.ends_plan = lambda: random.random() < 0.3
        events = (
            lambda: edit(
                scenario, masters=random.randint(1, 5), data=random.randint(2, 5), template=random.randint(0, 3)
            ),
            lambda: edit(scenario, data_set=random.choice("de")),
            lambda: edit(scenario, version=random.choice(VERSIONS)),
            lambda: kill(scenario, random.choice(scenario.adapter.members()).name),
        )
        for event in random.choices(events, k=EVENTS):
            event()
            scenario.wait(random.choice((0, 2, 6, 20)))
        withdraw_downgrade(scenario)
