"""Losses: what is waited for, and what is only said."""

from pathlib import Path

import msgspec
import pytest

from es_operator.analyze import analyze
from es_operator.api.snapshots import SnapshotSummary
from es_operator.objects.services import pod_disruption_budget
from es_operator.observation.backup import BackupObservation
from es_operator.observation.calls import ReplaceBrokenPod, RetryAllocation, SetMinimumMasters
from es_operator.observation.cluster import Observation
from es_operator.observation.elasticsearch import ClusterState, ShardCopy
from es_operator.observation.settings import ALLOCATION_SETTING, MINIMUM_MASTERS_SETTING
from es_operator.observe.workloads import parse_exit_error
from es_operator.rules.scaling import next_replicas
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
from tests.unit.es_operator.act.test_keystore import SCHEDULE


def test_all_nodes_stopped_at_once_is_no_loss() -> None:
    stopped = replaced(running(), pods=(), cluster=None)
    assert waits_for(stopped) == "WaitingForPods"
    assert analyze(stopped).requeue_after is None, "every change that matters arrives by a watch"


def test_a_cluster_that_does_not_answer_is_left_alone() -> None:
    assert waits_for(replaced(running(), cluster=None)) == "NotAnswering"


def test_no_master_is_first_waited_for_and_then_explained() -> None:
    assert waits_for(with_cluster(running(), health=None)) == "NoMaster"
    long = tuple(pod(p.name, p.group, ready_since=NOW - 3600) for p in running().pods)
    assert waits_for(with_cluster(replaced(running(), pods=long), health=None)) == "NoMasterElected"


def test_red_names_the_shard() -> None:
    observed = with_cluster(running(), health=health("red"), copies=copies("orders", ""))
    plan = analyze(observed)
    assert plan.reasons[0].code == "Red"
    assert "orders[0]" in plan.reasons[0].message
    available = next(c for c in plan.conditions if c.type == "Available")
    assert (available.status, available.reason) == ("False", "Red")


def test_red_names_the_newest_snapshot_of_a_schedule_that_takes_the_index() -> None:
    schedules = [{**SCHEDULE, "name": "rest", "indices": ["*", "-ord*"]}, SCHEDULE]
    taken = tuple(
        SnapshotSummary(key=f"of-{name}", repository="r", schedule=name, time="2026-01-31T12:00:00Z")
        for name in ("rest", "hourly")
    )
    observed = running(spec_of(snapshots=schedules), snapshots=BackupObservation(catalogue=taken))
    plan = analyze(with_cluster(observed, health=health("red"), copies=copies("orders", "")))
    assert "the newest for orders is of-hourly, of 2026-01-31T12" in plan.reasons[0].message


def test_why_a_pod_does_not_start_is_passed_on() -> None:
    broken = tuple(pod(p.name, p.group, ready=False, trouble="ErrImagePull: no such host") for p in running().pods)
    plan = analyze(replaced(running(), pods=broken, cluster=None))
    assert "no such host" in plan.reasons[0].message


def test_evictions_follow_the_health() -> None:
    def allowed(observed: object) -> int:
        return int(pod_disruption_budget(observed)["spec"]["maxUnavailable"])

    assert allowed(running()) == 1
    assert allowed(with_cluster(running(), health=health("yellow"))) == 0
    assert allowed(replaced(running(), cluster=None)) == 0
    one = node_set("m", 1, roles=["master"])
    assert allowed(running(spec_of(one, node_set("d", 2, roles=["data"])))) == 0, "the only one of its kind"


def test_a_single_node_keeps_no_machine_from_being_drained() -> None:
    """It never turns green, and an upgrade of Kubernetes waited for it for ever."""
    alone = with_cluster(running(spec_of(node_set(count=1))), health=health("yellow"))
    assert pod_disruption_budget(alone)["spec"]["maxUnavailable"] == 1
    to_be = asks_for(with_cluster(running(), health=health("yellow")), spec_of(node_set(count=1)))
    assert pod_disruption_budget(to_be)["spec"]["maxUnavailable"] == 0, "two others still hold shards"


def test_before_7_the_majority_is_raised_before_masters_come() -> None:
    old = running(spec_of(version="6.8.23"))
    observed = asks_for(
        with_cluster(old, settings={MINIMUM_MASTERS_SETTING: "2"}), spec_of(node_set(count=5), version="6.8.23")
    )
    assert next_calls(observed) == [SetMinimumMasters(3)]
    assert next_replicas(observed, observed.layout.groups[0]) == 3
    assert next_replicas(replaced(observed, cluster=None), observed.layout.groups[0]) == 3, (
        "nobody knows who must agree"
    )
    raised = with_cluster(observed, settings={MINIMUM_MASTERS_SETTING: "3"})
    assert next_replicas(raised, raised.layout.groups[0]) == 5


def test_before_7_masters_come_one_by_one_where_too_few_are_there_to_agree() -> None:
    """Elasticsearch 6 refuses a number that is higher than that of its masters: one never became three."""
    wanted = spec_of(node_set(count=3), version="6.8.23")

    def grown(to: int, agree: int) -> Observation:
        one = running(spec_of(node_set(count=to), version="6.8.23"))
        return asks_for(with_cluster(one, settings={MINIMUM_MASTERS_SETTING: str(agree)}), wanted)

    assert next_calls(grown(1, 1)) == []
    assert next_replicas(grown(1, 1), grown(1, 1).layout.groups[0]) == 2
    assert next_calls(grown(2, 1)) == [SetMinimumMasters(2)]
    assert next_replicas(grown(2, 1), grown(2, 1).layout.groups[0]) == 2, "they could part"
    assert next_replicas(grown(2, 2), grown(2, 2).layout.groups[0]) == 3


def test_before_7_masters_come_back_that_a_person_scaled_away() -> None:
    """With none of them left there was nobody to ask how many must agree, and none was ever made."""
    observed = running(spec_of(version="6.8.23"))
    stopped = tuple(msgspec.structs.replace(w, replicas=0) for w in observed.workloads)
    observed = replaced(observed, workloads=stopped, pods=(), cluster=None)
    assert next_replicas(observed, observed.layout.groups[0]) == 1


def test_a_new_one_needs_nothing_of_the_kind() -> None:
    assert next_replicas(new(), new().layout.groups[0]) == 3


def test_a_pod_on_a_machine_that_is_gone_is_told_of() -> None:
    """Nothing happened for days: the node was said to restart, and no word of what only a person can do."""
    observed = running()
    assert observed.cluster is not None
    ends = msgspec.structs.replace(observed.pods[2], leaving=True, ready=False, ends=NOW - 600, machine="rack-7")
    gone = with_cluster(replaced(observed, pods=(*observed.pods[:2], ends)), nodes=observed.cluster.nodes[:2])
    for state in (gone, outdated(gone, "c-es-all-0"), asks_for(gone, spec_of(node_set(count=2)))):
        plan = analyze(state)
        assert plan.reasons[0].code == "PodCannotEnd"
        assert "kubectl taint node rack-7" in plan.reasons[0].message
        assert {c.type: c.status for c in plan.conditions}["Degraded"] == "True"
    ending = msgspec.structs.replace(ends, ends=NOW + 60)
    assert waits_for(replaced(gone, pods=(*observed.pods[:2], ending))) != "PodCannotEnd"


def test_a_copy_that_was_given_up_is_tried_again() -> None:
    """Memory was short for a minute. The index stayed red, and the status said to restore it from a snapshot."""
    given_up = ShardCopy("i", "0", "UNASSIGNED", primary=True, why="ALLOCATION_FAILED", since=NOW - 3600)
    observed = with_cluster(running(), copies=(given_up,), health=health("red", unassigned_shards=1))
    assert next_calls(observed) == [RetryAllocation()]
    said = next(r.message for r in analyze(observed).reasons if r.code == "Red")
    assert ("fails to start" in said, "snapshot" in said) == (True, False)
    for seconds in (60, 3600 + 300):
        later = msgspec.structs.replace(given_up, since=NOW - seconds)
        assert next_calls(with_cluster(observed, copies=(later,))) == []


def test_a_replica_that_was_given_up_is_tried_again_each_hour() -> None:
    """Where it fails at the end of a large shard, all of that is copied anew each time."""
    yellow = health("yellow", unassigned_shards=1)
    for seconds, calls in ((660, []), (3660, [RetryAllocation()]), (4260, [])):
        given_up = ShardCopy("i", "0", "UNASSIGNED", why="ALLOCATION_FAILED", since=NOW - seconds)
        assert next_calls(with_cluster(running(), copies=(given_up,), health=yellow)) == calls


def test_a_new_index_without_a_place_is_not_lost() -> None:
    def said(why: str) -> str:
        copy = ShardCopy("i", "0", "UNASSIGNED", primary=True, why=why)
        return analyze(with_cluster(running(), copies=(copy,), health=health("red"))).reasons[0].message

    assert "allocation/explain" in said("INDEX_CREATED")
    assert "bring the node or its volume back" in said("NODE_LEFT")


def test_of_a_paused_cluster_one_hears_on() -> None:
    """Its health was that of the moment in which it was paused, and no alarm rang. What was begun was forgotten."""
    held = with_cluster(running(spec_of(paused=True)), settings={ALLOCATION_SETTING: "primaries"}, health=health("red"))
    plan = analyze(held)
    assert plan.steps == ()
    assert plan.requeue_after is not None
    assert ALLOCATION_SETTING in next(c.message for c in plan.conditions if c.type == "Paused")


def test_of_a_cluster_with_a_mistake_in_its_resource_one_hears_on() -> None:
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


def test_paused_means_hands_off() -> None:
    observed = asks_for(running(), spec_of(node_set(count=1), paused=True))
    plan = analyze(observed)
    assert plan.steps == ()
    assert any(c.type == "Paused" for c in plan.conditions)


def test_a_node_without_an_answer_is_told_from_one_without_a_master() -> None:
    assert waits_for(replaced(running(), cluster=ClusterState(uuid=""))) == "NoMaster"


ENDINGS = Path(__file__).parent / "exit_logs"


@pytest.mark.parametrize("log", sorted(ENDINGS.iterdir()), ids=lambda path: path.stem)
def test_the_end_of_the_log_says_what_elasticsearch_refuses(log: Path) -> None:
    """As the kubelet cuts it: stack traces of lines, and of JSON without its beginning."""
    assert parse_exit_error(log.read_text()).startswith("unknown setting [no.such.setting] please check")


def test_a_setting_that_is_refused_is_shown_and_the_next_edit_mends_it() -> None:
    observed = outdated(running(), "c-es-all-0", "c-es-all-1")
    assert observed.cluster is not None
    broken = pod("c-es-all-2", "c-es-all", ready=False, said="unknown setting [x]", trouble="CrashLoopBackOff: …")
    stuck = with_cluster(replaced(observed, pods=(*observed.pods[:2], broken)), nodes=observed.cluster.nodes[:2])
    assert waits_for(stuck) == "NodesMissing", "no other node follows"
    shown = next(c for c in analyze(stuck).conditions if c.type == "ElasticsearchStarts")
    assert (shown.reason, shown.message) == ("SettingRefused", "c-es-all-2: unknown setting [x]")
    assert next_calls(outdated(stuck)) == [ReplaceBrokenPod("c-es-all-2", "uid-c-es-all-2")]


def test_a_pod_that_waits_for_a_volume_in_vain_takes_the_template_that_mends_it() -> None:
    """A podTemplate named a ConfigMap that is not there: the kubelet tells no reason but ContainerCreating."""
    hanging = tuple(pod(f"c-es-all-{i}", "c-es-all", ready=False, started=False, revision=OLD) for i in range(3))
    observed = replaced(running(), pods=hanging, cluster=None)
    assert next_calls(observed) == [ReplaceBrokenPod("c-es-all-0", "uid-c-es-all-0")]
    just_made = replaced(observed, pods=tuple(msgspec.structs.replace(p, created=NOW - 5) for p in hanging))
    assert (next_calls(just_made), analyze(just_made).requeue_after) == ([], 300.0), (
        "no watch tells when it was too long"
    )


def test_who_takes_a_node_set_out_that_does_not_start_is_told_to_put_it_back() -> None:
    """No edit reaches its pods any more, and shards or votes may be on their volumes."""
    observed = asks_for(running(), spec_of(node_set("other")))
    broken = pod("c-es-all-2", "c-es-all", ready=False, said="unknown setting [x]", trouble="CrashLoopBackOff: …")
    stuck = replaced(observed, pods=(*observed.pods[:2], broken), cluster=None)
    shown = next(c for c in analyze(stuck).conditions if c.type == "ElasticsearchStarts")
    assert "put its node set back" in shown.message
