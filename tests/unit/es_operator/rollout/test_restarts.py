"""Nodes restart one at a time, and never while a shard depends on them."""

import msgspec
import pytest

from es_operator.analyze import analyze
from es_operator.cluster.calls import EnableAllocation, Flush, ReplaceBrokenPod, RestartNode
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import ClusterRecord
from es_operator.settings.observation import ALLOCATION_SETTING
from tests.support.es.observations import (
    NOW,
    OLD,
    UUID,
    asks_for,
    copies,
    emptying,
    health,
    next_calls,
    node_set,
    outdated,
    pod,
    replaced,
    running,
    spec_of,
    waits_for,
    with_cluster,
)


def restarted(observed: Observation) -> str:
    """Return the pod that is restarted next."""
    held, flush, restart = next_calls(observed)
    assert (held, flush) == (EnableAllocation("primaries"), Flush())
    assert isinstance(restart, RestartNode)
    return restart.pod


def test_allocation_is_limited_and_shards_are_flushed_before_a_restart() -> None:
    assert restarted(outdated(running())) == "c-es-all-2"


def test_elected_master_restarts_last() -> None:
    assert restarted(outdated(running(), "c-es-all-0", "c-es-all-1")) == "c-es-all-1"
    assert restarted(outdated(running(), "c-es-all-0")) == "c-es-all-0"


def test_restart_order_is_cold_then_hot_then_other_nodes_then_masters() -> None:
    spec = spec_of(
        node_set("m", 3, roles=["master"]), node_set("i", 1, roles=["ingest"]),
        node_set("hot", 1, roles=["data_hot", "data_content"]), node_set("cold", 1, roles=["data_cold"]),
    )  # fmt: skip
    observed = running(spec)
    assert observed.cluster is not None
    letters = {"c-es-hot-0": "hs", "c-es-cold-0": "c"}
    nodes = tuple(msgspec.structs.replace(n, roles=letters.get(n.name, n.roles)) for n in observed.cluster.nodes)
    observed = with_cluster(observed, nodes=nodes)
    order = []
    left = {p.name for p in observed.pods}
    while left:
        order.append(restarted(outdated(observed, *left)))
        left.remove(order[-1])
    assert order == ["c-es-cold-0", "c-es-hot-0", "c-es-i-0", "c-es-m-2", "c-es-m-1", "c-es-m-0"]


@pytest.mark.parametrize(
    ("status", "numbers", "reason"),
    [
        ("red", {}, "Red"),
        ("yellow", {"initializing_shards": 1}, "Recovering"),
        ("yellow", {"relocating_shards": 1}, "Recovering"),
        ("yellow", {"delayed_unassigned_shards": 1}, "Recovering"),
        ("yellow", {"number_of_in_flight_fetch": 1}, "Recovering"),
    ],
)
def test_restart_waits_for_recovery(status: str, numbers: dict[str, int], reason: str) -> None:
    assert waits_for(with_cluster(outdated(running()), health=health(status, **numbers))) == reason


def test_stable_yellow_does_not_block_a_restart() -> None:
    assert restarted(with_cluster(outdated(running()), health=health("yellow", unassigned_shards=3)))


def test_single_node_restarts_with_unassigned_replicas() -> None:
    """Indices have a replica by default, so no edit would otherwise reach a one-node cluster."""
    observed = outdated(running(spec_of(node_set(count=1))))
    only = with_cluster(observed, copies=copies("i", "c-es-all-0", ""), health=health("yellow", unassigned_shards=1))
    assert restarted(only) == "c-es-all-0"


def test_the_last_started_copy_is_not_stopped() -> None:
    only = copies("i", "c-es-all-2", "")
    observed = with_cluster(
        outdated(running(), "c-es-all-2"), copies=only, health=health("yellow", unassigned_shards=1)
    )
    assert waits_for(observed) == "LastShardCopy"
    assert restarted(with_cluster(outdated(running()), copies=only)) == "c-es-all-1", (
        "another node may restart in the meantime"
    )


def test_only_node_of_a_tier_restarts_with_unassigned_replicas() -> None:
    """An index keeps its replica when it moves to the warm tier, which must not block the only warm node."""
    sets = (node_set("hot", 2, roles=["master", "data_hot", "data_content"]), node_set("warm", 1, roles=["data_warm"]))
    observed = outdated(running(spec_of(*sets)), "c-es-warm-0")
    assert observed.cluster is not None
    letters = {"c-es-warm-0": "w"}
    nodes = tuple(msgspec.structs.replace(n, roles=letters.get(n.name, "hms")) for n in observed.cluster.nodes)
    alone = with_cluster(
        observed, nodes=nodes, copies=copies("i", "c-es-warm-0", ""), health=health("yellow", unassigned_shards=1)
    )
    assert waits_for(alone) == "LastShardCopy", "the replica can be allocated to any node"
    assert restarted(with_cluster(alone, tiers={"i": ("data_warm", "data_hot")})) == "c-es-warm-0"
    assert waits_for(with_cluster(alone, tiers={"i": ("data_cold", "data_hot")})) == "LastShardCopy"


def test_last_remaining_node_restarts_before_the_others_are_removed() -> None:
    """One of three data nodes stays and becomes a master. It must not wait for a replica while the
    others wait for it.
    """
    data = node_set("d", 3, roles=["data"])
    one = node_set("m", 1, roles=["master"])
    observed = asks_for(running(spec_of(one, data)), spec_of(one, {**data, "count": 1, "roles": ["master", "data"]}))
    assert observed.cluster is not None
    # the two leaving nodes got their new role before the scale-down
    roles = {"c-es-d-1": "md", "c-es-d-2": "md"}
    nodes = tuple(msgspec.structs.replace(n, roles=roles.get(n.name, n.roles)) for n in observed.cluster.nodes)
    stuck = with_cluster(
        outdated(observed, "c-es-d-0"), nodes=nodes, copies=copies("i", "c-es-d-0", ""),
        settings=emptying("c-es-d-1", "c-es-d-2"), health=health("yellow", unassigned_shards=1),
    )  # fmt: skip
    assert restarted(stuck) == "c-es-d-0"


def test_relocating_copy_is_not_counted() -> None:
    moving = (*copies("i", "c-es-all-2"), *copies("i", "c-es-all-1", state="RELOCATING"))
    observed = with_cluster(outdated(running(), "c-es-all-2"), copies=moving)
    assert waits_for(observed) == "LastShardCopy"


def test_index_without_replicas_may_be_briefly_unavailable() -> None:
    observed = with_cluster(outdated(running(), "c-es-all-2"), copies=copies("i", "c-es-all-2"))
    assert restarted(observed) == "c-es-all-2"


def test_nothing_else_restarts_until_the_node_is_back() -> None:
    observed = outdated(running(), "c-es-all-0", "c-es-all-1")
    assert observed.cluster is not None
    away = tuple(n for n in observed.cluster.nodes if n.name != "c-es-all-2")
    young = tuple(
        pod(p.name, p.group, created=NOW - 5, ready=False) if p.name.endswith("2") else p for p in observed.pods
    )
    waiting = with_cluster(replaced(observed, pods=young), nodes=away, settings={ALLOCATION_SETTING: "primaries"})
    assert waits_for(waiting) == "NodesStart"
    ending = pod("c-es-all-2", "c-es-all", terminating=True, termination_deadline=NOW + 100)
    held = with_cluster(observed, settings={ALLOCATION_SETTING: "primaries"})
    assert waits_for(replaced(held, pods=(*held.pods[:2], ending))) == "RestartUnderWay"
    between_two_pods = replaced(with_cluster(held, nodes=away), pods=held.pods[:2])
    assert waits_for(between_two_pods) == "NodesStart"


def test_next_restart_waits_until_the_previous_pod_is_ready() -> None:
    observed = outdated(running(), "c-es-all-0", "c-es-all-1")
    joined = tuple(msgspec.structs.replace(p, ready=not p.name.endswith("2")) for p in observed.pods)
    assert waits_for(replaced(observed, pods=joined)) == "PodsNotReady"


def test_node_that_just_exited_is_still_listed_by_the_master() -> None:
    """A second of three masters must not restart before the cluster notices that the first is gone."""
    observed = outdated(running())
    ended = msgspec.structs.replace(observed.pods[1], ready=False, ready_since=NOW - 10)
    assert waits_for(replaced(observed, pods=(observed.pods[0], ended, observed.pods[2]))) == "PodsNotReady"


def test_unready_outdated_pod_does_not_block_the_change_that_may_fix_it() -> None:
    observed = outdated(running(), "c-es-all-1")
    unready = tuple(msgspec.structs.replace(p, ready=not p.name.endswith("1")) for p in observed.pods)
    assert restarted(replaced(observed, pods=unready)) == "c-es-all-1"


def test_allocation_is_enabled_once_the_node_is_back() -> None:
    observed = with_cluster(running(), settings={ALLOCATION_SETTING: "primaries"})
    assert next_calls(observed) == [EnableAllocation(None)]
    rolling = with_cluster(outdated(running()), settings={ALLOCATION_SETTING: "primaries"}, health=health("yellow"))
    assert next_calls(rolling) == [EnableAllocation(None)]


def test_restarted_operator_continues_with_the_next_restart() -> None:
    """An operator that is killed every few writes would otherwise toggle allocation forever."""
    begun = with_cluster(outdated(running()), settings={ALLOCATION_SETTING: "primaries"})
    assert next_calls(begun) == [Flush(), RestartNode("c-es-all-2", "uid-c-es-all-2")]
    assert next_calls(asks_for(begun, spec_of(node_set(count=2)))) != next_calls(begun)


def test_allocation_is_enabled_if_the_node_stays_away() -> None:
    observed = with_cluster(running(), settings={ALLOCATION_SETTING: "primaries"})
    assert observed.cluster is not None
    away = tuple(n for n in observed.cluster.nodes if n.name != "c-es-all-2")
    assert next_calls(with_cluster(observed, nodes=away)) == [EnableAllocation(None)]


def test_allocation_is_enabled_when_an_invalid_spec_stops_the_rollout() -> None:
    """Otherwise no replica returns to the restarted node until the spec is fixed, which may take days."""
    begun = asks_for(
        outdated(running(), "c-es-all-0"), spec_of(node_set(heap="2g", resources={"limits": {"memory": "1Gi"}}))
    )
    held = analyze(with_cluster(begun, settings={ALLOCATION_SETTING: "primaries"}))
    assert (held.refused, held.reasons[0].code) == (True, "HeapTooLarge")
    assert [s.action for s in held.steps] == [EnableAllocation(None)]
    young = tuple(pod(p.name, p.group, created=NOW - 5, ready=False) if p.name.endswith("2") else p for p in begun.pods)
    assert begun.cluster is not None
    starts = with_cluster(
        replaced(begun, pods=young), nodes=begun.cluster.nodes[:2], settings={ALLOCATION_SETTING: "primaries"}
    )
    waiting = analyze(starts)
    assert (waiting.refused, waiting.steps, waiting.requeue_after) == (True, (), 10.0)
    assert analyze(replaced(starts, cluster=None)).requeue_after == 10.0, "the current setting is unknown"


def test_allocation_disabled_by_the_user_stays_disabled() -> None:
    observed = with_cluster(outdated(running()), settings={ALLOCATION_SETTING: "none"})
    assert waits_for(observed) == "AllocationDisabled"


def test_a_leaving_node_is_never_restarted() -> None:
    observed = asks_for(outdated(running(), "c-es-all-2"), spec_of(node_set(count=2)))
    assert observed.outdated == ()


def test_a_pod_that_cannot_start_is_replaced_without_the_checks() -> None:
    observed = outdated(running(), "c-es-all-1")
    broken = tuple(
        pod(p.name, p.group, revision=p.revision, ready=False, failure_reason="ImagePullBackOff: no such image")
        if p.name == "c-es-all-1" else p
        for p in observed.pods
    )  # fmt: skip
    assert observed.cluster is not None
    joined = tuple(n for n in observed.cluster.nodes if n.name != "c-es-all-1")
    stuck = with_cluster(replaced(observed, pods=broken), nodes=joined, health=health("red"))
    assert next_calls(stuck) == [ReplaceBrokenPod("c-es-all-1", "uid-c-es-all-1")]
    still_answering = with_cluster(replaced(observed, pods=broken))
    assert ReplaceBrokenPod("c-es-all-1", "uid-c-es-all-1") not in next_calls(still_answering)


def test_leaving_pod_that_cannot_start_is_replaced_too() -> None:
    """Its shards can move only while it runs."""
    observed = asks_for(outdated(running(), "c-es-all-2"), spec_of(node_set(count=2)))
    broken = pod("c-es-all-2", "c-es-all", revision=OLD, ready=False, failure_reason="CrashLoopBackOff: …")
    assert observed.cluster is not None
    stuck = with_cluster(replaced(observed, pods=(*observed.pods[:2], broken)), nodes=observed.cluster.nodes[:2])
    assert next_calls(stuck) == [ReplaceBrokenPod("c-es-all-2", "uid-c-es-all-2")]


def test_a_pod_whose_settings_were_deleted_is_replaced() -> None:
    """It waits silently for a file that is no longer written."""
    observed = outdated(running(), "c-es-all-1")
    waiting = pod("c-es-all-1", "c-es-all", revision=OLD, ready=False, started=False, config="0ld", created=NOW)
    assert observed.cluster is not None
    stuck = with_cluster(
        replaced(observed, pods=(observed.pods[0], waiting, observed.pods[2])),
        nodes=(observed.cluster.nodes[0], observed.cluster.nodes[2]),
    )
    lost = replaced(
        stuck, record=ClusterRecord(cluster_uuid=UUID, files={"c-es-all-n3w.yml": "", "c-es-b-0ld.yml": ""})
    )
    assert next_calls(lost) == [ReplaceBrokenPod("c-es-all-1", "uid-c-es-all-1")]
    there = replaced(stuck, record=ClusterRecord(cluster_uuid=UUID, files={"c-es-all-0ld.yml": ""}))
    assert next_calls(there) == []


def test_starting_pod_is_not_broken() -> None:
    observed = outdated(running(), "c-es-all-1")
    starting = tuple(pod(p.name, p.group, revision=p.revision, ready=False) for p in observed.pods)
    assert waits_for(replaced(observed, pods=starting, cluster=None)) == "WaitingForPods"


def test_healthy_cluster_is_polled_within_a_minute() -> None:
    plan = analyze(running())
    assert plan.requeue_after == 40.0
    assert plan.reasons == ()
