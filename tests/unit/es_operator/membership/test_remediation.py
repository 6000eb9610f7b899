"""Failures: which ones are fixed, which are waited for, and which are only reported."""

from pathlib import Path

import msgspec
import pytest

from es_operator.analyze import analyze
from es_operator.api.snapshots import SnapshotSummary
from es_operator.backup.observation import BackupObservation
from es_operator.cluster.calls import ReplaceBrokenPod, RetryAllocation, SetMinimumMasters
from es_operator.cluster.elasticsearch import ClusterState, ShardCopy
from es_operator.cluster.observation import Observation
from es_operator.membership.scaling import next_replicas
from es_operator.settings.observation import ALLOCATION_SETTING, MINIMUM_MASTERS_SETTING
from es_operator.workload.observe import parse_exit_error
from es_operator.workload.services import pod_disruption_budget
from tests.support.es.observations import (
    NOW,
    OLD,
    asks_for,
    copies,
    health,
    new,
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
from tests.unit.es_operator.keystore.test_act import SCHEDULE


def test_full_cluster_stop_is_waited_out() -> None:
    stopped = replaced(running(), pods=(), cluster=None)
    assert waits_for(stopped) == "WaitingForPods"
    assert analyze(stopped).requeue_after is None, "a watch reports every relevant change"


def test_unresponsive_cluster_is_left_alone() -> None:
    assert waits_for(replaced(running(), cluster=None)) == "NotAnswering"


def test_no_master_is_first_waited_for_and_then_explained() -> None:
    assert waits_for(with_cluster(running(), health=None)) == "NoMaster"
    long = tuple(pod(p.name, p.group, ready_since=NOW - 3600) for p in running().pods)
    leaderless = with_cluster(replaced(running(), pods=long), health=None)
    assert waits_for(leaderless) == "NoMasterElected"
    message = analyze(leaderless).reasons[0].message
    assert "revert its roles and keep its PVCs" in message
    assert "bring the old volumes back" in message


def test_red_names_the_shard() -> None:
    observed = with_cluster(running(), health=health("red"), copies=copies("orders", ""))
    plan = analyze(observed)
    assert plan.reasons[0].code == "Red"
    assert "orders[0]" in plan.reasons[0].message
    available = next(c for c in plan.conditions if c.type == "Available")
    assert (available.status, available.reason) == ("False", "Red")


def test_red_names_the_latest_snapshot_that_covers_the_index() -> None:
    schedules = [{**SCHEDULE, "name": "rest", "indices": ["*", "-ord*"]}, SCHEDULE]
    taken = tuple(
        SnapshotSummary(key=f"of-{name}", repository="r", schedule=name, time="2026-01-31T12:00:00Z")
        for name in ("rest", "hourly")
    )
    observed = running(spec_of(snapshots=schedules), snapshots=BackupObservation(catalogue=taken))
    plan = analyze(with_cluster(observed, health=health("red"), copies=copies("orders", "")))
    assert "the latest for orders is of-hourly, taken at 2026-01-31T12" in plan.reasons[0].message


def test_pod_startup_error_is_reported() -> None:
    broken = tuple(
        pod(p.name, p.group, ready=False, failure_reason="ErrImagePull: no such host") for p in running().pods
    )
    plan = analyze(replaced(running(), pods=broken, cluster=None))
    assert "no such host" in plan.reasons[0].message


def test_evictions_follow_the_health() -> None:
    def allowed(observed: object) -> int:
        return int(pod_disruption_budget(observed)["spec"]["maxUnavailable"])

    assert allowed(running()) == 1
    assert allowed(with_cluster(running(), health=health("yellow"))) == 0
    assert allowed(replaced(running(), cluster=None)) == 0
    one = node_set("m", 1, roles=["master"])
    assert allowed(running(spec_of(one, node_set("d", 2, roles=["data"])))) == 0, "the only node with its role"


def test_single_node_does_not_block_a_kubernetes_node_drain() -> None:
    """It never turns green, so a Kubernetes upgrade would wait for it forever."""
    alone = with_cluster(running(spec_of(node_set(count=1))), health=health("yellow"))
    assert pod_disruption_budget(alone)["spec"]["maxUnavailable"] == 1
    to_be = asks_for(with_cluster(running(), health=health("yellow")), spec_of(node_set(count=1)))
    assert pod_disruption_budget(to_be)["spec"]["maxUnavailable"] == 0, "two others still hold shards"


def test_before_7_the_quorum_is_raised_before_masters_are_added() -> None:
    old = running(spec_of(version="6.8.23"))
    observed = asks_for(
        with_cluster(old, settings={MINIMUM_MASTERS_SETTING: "2"}), spec_of(node_set(count=5), version="6.8.23")
    )
    assert next_calls(observed) == [SetMinimumMasters(3)]
    assert next_replicas(observed, observed.layout.groups[0]) == 3
    assert next_replicas(replaced(observed, cluster=None), observed.layout.groups[0]) == 3, (
        "the current quorum is unknown"
    )
    raised = with_cluster(observed, settings={MINIMUM_MASTERS_SETTING: "3"})
    assert next_replicas(raised, raised.layout.groups[0]) == 5


def test_before_7_masters_are_added_one_by_one_if_the_quorum_cannot_be_raised() -> None:
    """Elasticsearch 6 rejects a quorum above its number of masters, which would block scaling from one to three."""
    desired = spec_of(node_set(count=3), version="6.8.23")

    def grown(to: int, agree: int) -> Observation:
        one = running(spec_of(node_set(count=to), version="6.8.23"))
        return asks_for(with_cluster(one, settings={MINIMUM_MASTERS_SETTING: str(agree)}), desired)

    assert next_calls(grown(1, 1)) == []
    assert next_replicas(grown(1, 1), grown(1, 1).layout.groups[0]) == 2
    assert next_calls(grown(2, 1)) == [SetMinimumMasters(2)]
    assert next_replicas(grown(2, 1), grown(2, 1).layout.groups[0]) == 2, "the cluster could split"
    assert next_replicas(grown(2, 2), grown(2, 2).layout.groups[0]) == 3


def test_before_7_masters_return_after_a_manual_scale_to_zero() -> None:
    """The quorum cannot be read without a master, which must not prevent creating one."""
    observed = running(spec_of(version="6.8.23"))
    stopped = tuple(msgspec.structs.replace(w, replicas=0) for w in observed.workloads)
    observed = replaced(observed, workloads=stopped, pods=(), cluster=None)
    assert next_replicas(observed, observed.layout.groups[0]) == 1


def test_newer_versions_need_no_quorum_setting() -> None:
    assert next_replicas(new(), new().layout.groups[0]) == 3


def test_pod_stuck_on_a_lost_kubernetes_node_is_reported() -> None:
    """Manual action is required, so the status must not just say that the node is restarting."""
    observed = running()
    assert observed.cluster is not None
    ends = msgspec.structs.replace(
        observed.pods[2], terminating=True, ready=False, termination_deadline=NOW - 600, node_name="rack-7"
    )
    gone = with_cluster(replaced(observed, pods=(*observed.pods[:2], ends)), nodes=observed.cluster.nodes[:2])
    for state in (gone, outdated(gone, "c-es-all-0"), asks_for(gone, spec_of(node_set(count=2)))):
        plan = analyze(state)
        assert plan.reasons[0].code == "PodCannotEnd"
        assert "kubectl taint nodes rack-7" in plan.reasons[0].message
        assert {c.type: c.status for c in plan.conditions}["Degraded"] == "True"
    ending = msgspec.structs.replace(ends, termination_deadline=NOW + 60)
    assert waits_for(replaced(gone, pods=(*observed.pods[:2], ending))) != "PodCannotEnd"


def test_failed_primary_allocation_is_retried() -> None:
    """After a brief memory shortage the index needs a retry, not a restore from a snapshot."""
    given_up = ShardCopy("i", "0", "UNASSIGNED", primary=True, why="ALLOCATION_FAILED", since=NOW - 3600)
    observed = with_cluster(running(), copies=(given_up,), health=health("red", unassigned_shards=1))
    assert next_calls(observed) == [RetryAllocation()]
    message = next(r.message for r in analyze(observed).reasons if r.code == "Red")
    assert ("fails to start" in message, "snapshot" in message) == (True, False)
    for seconds in (60, 3600 + 300):
        later = msgspec.structs.replace(given_up, since=NOW - seconds)
        assert next_calls(with_cluster(observed, copies=(later,))) == []


def test_failed_replica_allocation_is_retried_hourly() -> None:
    """Each retry may copy the whole of a large shard again."""
    yellow = health("yellow", unassigned_shards=1)
    for seconds, calls in ((660, []), (3660, [RetryAllocation()]), (4260, [])):
        given_up = ShardCopy("i", "0", "UNASSIGNED", why="ALLOCATION_FAILED", since=NOW - seconds)
        assert next_calls(with_cluster(running(), copies=(given_up,), health=yellow)) == calls


def test_unallocated_new_index_is_not_reported_as_lost() -> None:
    def red_message(why: str) -> str:
        copy = ShardCopy("i", "0", "UNASSIGNED", primary=True, why=why)
        return analyze(with_cluster(running(), copies=(copy,), health=health("red"))).reasons[0].message

    assert "allocation/explain" in red_message("INDEX_CREATED")
    assert "Bring the node or its volume back" in red_message("NODE_LEFT")


def test_paused_cluster_still_reports_its_health() -> None:
    """Otherwise no alert would fire, and an interrupted restart would go unnoticed."""
    held = with_cluster(running(spec_of(paused=True)), settings={ALLOCATION_SETTING: "primaries"}, health=health("red"))
    plan = analyze(held)
    assert plan.steps == ()
    assert plan.requeue_after is not None
    assert ALLOCATION_SETTING in next(c.message for c in plan.conditions if c.type == "Paused")


def test_cluster_with_an_invalid_spec_still_reports_its_health() -> None:
    wrong = asks_for(running(), spec_of(node_set(storage={"size": "1Gi"})))
    plan = analyze(with_cluster(wrong, health=health("red")))
    assert plan.refused
    assert plan.status["health"] == "red"
    assert {c.type: c.status for c in plan.conditions} == {
        "Accepted": "False",
        "Available": "False",
        "Degraded": "True",
        "Progressing": "False",
        "AtRisk": "False",
    }
    assert plan.requeue_after is not None


def test_paused_cluster_is_not_changed() -> None:
    observed = asks_for(running(), spec_of(node_set(count=1), paused=True))
    plan = analyze(observed)
    assert plan.steps == ()
    assert any(c.type == "Paused" for c in plan.conditions)


def test_unresponsive_node_is_distinguished_from_one_without_a_master() -> None:
    assert waits_for(replaced(running(), cluster=ClusterState(uuid=""))) == "NoMaster"


ENDINGS = Path(__file__).parent / "exit_logs"


@pytest.mark.parametrize("log", sorted(ENDINGS.iterdir()), ids=lambda path: path.stem)
def test_rejected_setting_is_parsed_from_the_log_tail(log: Path) -> None:
    """The kubelet truncates the log, so plain and JSON stack traces may lack their beginning."""
    assert parse_exit_error(log.read_text()).startswith("unknown setting [no.such.setting] please check")


def test_rejected_setting_is_reported_and_fixed_by_the_next_edit() -> None:
    observed = outdated(running(), "c-es-all-0", "c-es-all-1")
    assert observed.cluster is not None
    broken = pod(
        "c-es-all-2", "c-es-all", ready=False, exit_error="unknown setting [x]", failure_reason="CrashLoopBackOff: …"
    )
    stuck = with_cluster(replaced(observed, pods=(*observed.pods[:2], broken)), nodes=observed.cluster.nodes[:2])
    assert waits_for(stuck) == "NodesMissing", "no other node restarts"
    shown = next(c for c in analyze(stuck).conditions if c.type == "ElasticsearchStarts")
    assert (shown.reason, shown.message) == ("SettingRefused", "c-es-all-2: unknown setting [x]")
    assert next_calls(outdated(stuck)) == [ReplaceBrokenPod("c-es-all-2", "uid-c-es-all-2")]


def test_pod_waiting_for_a_missing_volume_gets_the_fixed_template() -> None:
    """If a podTemplate names a missing ConfigMap, the kubelet reports only ContainerCreating."""
    hanging = tuple(pod(f"c-es-all-{i}", "c-es-all", ready=False, started=False, revision=OLD) for i in range(3))
    observed = replaced(running(), pods=hanging, cluster=None)
    assert next_calls(observed) == [ReplaceBrokenPod("c-es-all-0", "uid-c-es-all-0")]
    just_made = replaced(observed, pods=tuple(msgspec.structs.replace(p, created=NOW - 5) for p in hanging))
    assert (next_calls(just_made), analyze(just_made).requeue_after) == ([], 300.0), "no watch reports the timeout"


def test_removed_node_set_that_cannot_start_must_be_added_back() -> None:
    """Edits no longer reach its pods, and their volumes may hold shards or votes."""
    observed = asks_for(running(), spec_of(node_set("other")))
    broken = pod(
        "c-es-all-2", "c-es-all", ready=False, exit_error="unknown setting [x]", failure_reason="CrashLoopBackOff: …"
    )
    stuck = replaced(observed, pods=(*observed.pods[:2], broken), cluster=None)
    shown = next(c for c in analyze(stuck).conditions if c.type == "ElasticsearchStarts")
    assert "Add its node set back" in shown.message


def stopping(observed: Observation, ends: float = NOW + 100) -> Observation:
    """The kubelet reports a pod whose process exited on SIGTERM as Failed, with the end of its log."""
    first, *others = observed.pods
    exited = {"failure_reason": "the pod is in phase Failed", "exit_error": "node closed", "ready": False}
    return replaced(
        observed, pods=(msgspec.structs.replace(first, terminating=True, termination_deadline=ends, **exited), *others)
    )


def test_terminating_pod_is_not_reported_as_failing_to_start() -> None:
    only = replaced(stopping(running(spec_of(node_set(count=1)))), cluster=None)
    assert waits_for(only) == "WaitingForPods"
    assert "ElasticsearchStarts" not in {c.type for c in analyze(only).conditions}


def test_terminating_pod_is_not_reported_as_a_node_that_cannot_join() -> None:
    observed = stopping(running())
    assert waits_for(with_cluster(observed, nodes=observed.cluster.nodes[1:])) == "NodesStart"


def test_only_pod_is_reported_when_it_is_stuck_in_terminating() -> None:
    only = replaced(running(spec_of(node_set(count=1))), cluster=None)
    assert analyze(stopping(only)).requeue_after is not None, "no watch reports that the deadline has passed"
    assert waits_for(stopping(only, ends=NOW - 100)) == "PodCannotEnd"
