"""Write blocks and allocation filters are reported, and hold up what cannot work under them."""

import pytest

from es_operator.cluster.calls import ConfirmStop, Flush, RestartNode
from es_operator.settings.observation import ALLOCATION_SETTING
from es_operator.settings.restrictions import CREATE_INDEX, READ_ONLY, READ_ONLY_ALLOW_DELETE
from tests.support.es.observations import (
    asks_for,
    condition,
    copies,
    disk,
    next_calls,
    node_set,
    outdated,
    running,
    spec_of,
    waits_for,
    with_cluster,
)

RACKS = "cluster.routing.allocation.exclude.rack"


def in_racks(observed, **changes):
    names = [pod.name for pod in observed.pods]
    attributes = {name: {"rack": rack} for name, rack in zip(names, "abc", strict=True)}
    return with_cluster(observed, node_attributes=attributes, copies=copies("logs", *names), **changes)


def restarts(observed):
    return any(isinstance(call, RestartNode) for call in next_calls(observed))


@pytest.mark.parametrize("block", [READ_ONLY, READ_ONLY_ALLOW_DELETE, CREATE_INDEX])
@pytest.mark.parametrize("paused", [False, True])
def test_block_makes_a_green_cluster_degraded(block, paused):
    observed = with_cluster(running(spec_of(paused=paused)), blocks=(block,))
    assert condition(observed, "Degraded").status == "True"
    assert f"{block} is true" in condition(observed, "Degraded").message
    assert condition(observed, "Writable").status == "False"


@pytest.mark.parametrize(("racks", "reason"), [("*", "AllNodesExcluded"), ("a,b", "AsExpected")])
def test_filter_makes_the_cluster_degraded_if_no_data_node_remains(racks, reason):
    assert condition(in_racks(running(), settings={RACKS: racks}), "Degraded").reason == reason
    assert condition(in_racks(running(spec_of(config={RACKS: racks}))), "Degraded").reason == reason


@pytest.mark.parametrize("settings", [{}, {ALLOCATION_SETTING: "primaries"}])
def test_restart_waits_while_the_cluster_is_read_only(settings):
    observed = in_racks(outdated(running()), settings=settings)
    assert waits_for(with_cluster(observed, blocks=(READ_ONLY,))) == "ClusterReadOnly"
    assert restarts(with_cluster(observed, blocks=(CREATE_INDEX,)))


def test_drain_waits_while_the_cluster_is_read_only():
    observed = asks_for(running(spec_of(node_set(count=4))), spec_of())
    disks = tuple(disk(pod.name) for pod in observed.pods)
    assert waits_for(with_cluster(observed, blocks=(READ_ONLY,), copies=(), disks=disks)) == "ClusterReadOnly"


def test_read_only_cluster_hibernates():
    observed = asks_for(with_cluster(running(), blocks=(READ_ONLY,)), spec_of(hibernated=True))
    assert next_calls(observed) == [Flush(), ConfirmStop()]


def test_only_a_dynamic_filter_blocks_the_restart_of_its_nodes():
    assert waits_for(in_racks(outdated(running()), settings={RACKS: "*"})) == "ExcludedByHand"
    assert restarts(in_racks(outdated(running(spec_of(config={RACKS: "*"})))))
