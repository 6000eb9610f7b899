"""The steps of a volume move, and what each of them waits for. tests/world/es/test_routine.py runs whole moves."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.plan import Delete
from common.workload.volume_spec import VolumeSpec
from es_operator.analyze import analyze
from es_operator.cluster import calls
from es_operator.cluster.elasticsearch import Node, VotingConfiguration
from es_operator.settings.observation import Watermark
from es_operator.volumes.move_observation import MoveProgress, encode_progress
from es_operator.workload.observation import Pvc
from tests.support.es.observations import (
    CLOSED_WINDOW,
    asks_for,
    condition,
    copies,
    disk,
    emptying,
    health,
    next_calls,
    node_set,
    outdated,
    pod,
    recorded,
    replaced,
    running,
    spec_of,
    waits_for,
    with_annotations,
    with_cluster,
)

GI = 1 << 30
GROUP = "c-es-all"
FIRST = "c-es-all-0"
LAST = "c-es-all-2"
EXTRA = "c-es-all-3"


def pvc(node, storage_class="slow", size=10 * GI):
    return Pvc(
        name=f"data-{node}", uid=f"pvc-{node}", requested=size, capacity=size, storage_class=storage_class, group=GROUP,
        node=node,
    )  # fmt: skip


def edited(size="5Gi", count=3, version="8.19.0", **spec):
    """Return nodes on 10Gi of the class slow, with 2Gi of shards each, right after an edit to the class fast."""
    before = running(spec_of(node_set(count=count, storage={"storageClassName": "slow"}), version=version))
    after = spec_of(node_set(count=count, storage={"size": size, "storageClassName": "fast"}), version=version, **spec)
    observed = replaced(asks_for(before, after), edited=True, claims=tuple(map(pvc, before.layout.nodes)))
    return with_cluster(observed, disks=tuple(disk(node, 2 * GI, 2 * GI, 10 * GI) for node in before.layout.nodes))


def recreated(observed):
    workload = replace(observed.workloads[0], created_for=observed.moves[GROUP].target)
    return replaced(observed, workloads=(workload,))


def with_extra_node(observed):
    name = f"{GROUP}-{observed.workloads[0].replicas}"
    observed = with_annotations(observed, encode_progress(MoveProgress(GROUP)))
    workload = replace(observed.workloads[0], replicas=observed.workloads[0].replicas + 1)
    pods = (*observed.pods, pod(name, GROUP))
    claims = (*observed.claims, pvc(name, "fast", 5 * GI))
    nodes = (*observed.cluster.nodes, Node(name, f"id-{name}", "mdi", version="8.19.0"))
    observed = replaced(observed, workloads=(workload,), pods=pods, claims=claims)
    return with_cluster(observed, nodes=nodes, disks=(*observed.cluster.disks, disk(name)))


def draining(node=LAST, **edit):
    observed = with_extra_node(recreated(recorded(edited(**edit))))
    observed = with_annotations(observed, encode_progress(MoveProgress(GROUP, f"pvc-{node}")))
    return with_cluster(observed, settings=emptying(node))


def without_vote(observed):
    return with_cluster(observed, votes=VotingConfiguration(((LAST, f"id-{LAST}"),)))


def test_move_is_recorded_before_the_stateful_set_is_recreated_and_a_node_is_added():
    assert next_calls(edited()) == []
    listed = recorded(edited())
    assert listed.moves[GROUP].target == VolumeSpec("fast", 5 * GI)
    assert [type(call) for call in next_calls(listed)] == [calls.RecreateStatefulSet]
    assert recorded(listed).layout.size == 3
    assert recorded(recreated(listed)).layout.nodes[-1] == EXTRA


def test_old_volumes_are_not_expanded_if_the_class_changes_too():
    assert next_calls(edited("20Gi")) == []


def test_data_must_stay_below_the_low_watermark():
    observed = recorded(edited("2200Mi"))
    assert next_calls(observed) == []
    assert "needs 2410Mi" in condition(observed, "VolumesAsAsked").message
    assert next_calls(with_cluster(observed, watermark=Watermark("95%"))) != []


def test_nothing_starts_while_the_disks_are_unknown():
    assert waits_for(with_cluster(recorded(edited()), disks=())) == "MovingVolumes"


def test_single_master_does_not_move_before_7():
    assert condition(recorded(edited(count=1, version="6.8.23")), "VolumesAsAsked").reason == "MoveImpossible"


def test_no_node_is_drained_until_the_extra_one_has_joined():
    observed = with_extra_node(recreated(recorded(edited())))
    assert recorded(with_cluster(observed, nodes=observed.cluster.nodes[:3])).draining == ()
    assert recorded(observed).draining == (LAST,)


def test_volume_is_replaced_once_its_node_has_no_shard_and_no_vote():
    assert waits_for(with_cluster(draining(), copies=copies("logs", LAST))) == "Draining"
    assert next_calls(draining()) == [calls.ExcludeFromVoting(LAST)]
    assert next_calls(without_vote(draining())) == [calls.ReplaceVolume(f"data-{LAST}", f"pvc-{LAST}", LAST)]


def test_volume_is_kept_while_the_cluster_is_incomplete():
    ready = without_vote(draining())
    assert waits_for(with_cluster(ready, health=health("red"))) == "Red"
    assert waits_for(with_cluster(ready, health=health("yellow", initializing_shards=1))) == "Recovering"
    absent = with_cluster(ready, nodes=ready.cluster.nodes[:3])
    assert not any(isinstance(call, calls.ReplaceVolume) for call in next_calls(absent))


def test_drain_outlasts_the_window_but_the_next_one_waits():
    assert isinstance(next_calls(without_vote(draining(**CLOSED_WINDOW)))[0], calls.ReplaceVolume)
    between = recorded(with_extra_node(recreated(recorded(edited(**CLOSED_WINDOW)))))
    assert between.draining == ()
    assert "the replacement of PVC" in condition(between, "MaintenancePending").message


def test_restart_interrupts_the_drain():
    assert recorded(outdated(draining(), FIRST)).draining == ()


def test_only_a_copy_that_every_other_node_has_is_dropped():
    single = draining(FIRST, count=1)
    assert next_calls(with_cluster(single, copies=copies("logs", FIRST, "c-es-all-1"))) == [
        calls.DropSurplusCopies(FIRST)
    ]
    recovering = (*copies("logs", FIRST), *copies("logs", "c-es-all-1", state="INITIALIZING"))
    assert waits_for(with_cluster(single, copies=recovering)) == "Draining"
    assert waits_for(with_cluster(draining(), copies=copies("logs", FIRST, LAST))) == "Draining"


def test_pvc_that_was_never_bound_is_replaced_although_no_node_runs():
    observed = recreated(recorded(edited(count=1)))
    unbound = replace(observed.claims[0], waits=True, capacity=0, resource_version="9")
    pending = replace(observed.pods[0], ready=False, started=False, failure_reason="Unschedulable")
    plan = analyze(replaced(observed, claims=(unbound,), pods=(pending,), cluster=None))
    assert [step.action for step in plan.steps if isinstance(step.action, Delete)] == [
        Delete("v1", "PersistentVolumeClaim", "ns", unbound.name, unbound.uid, "9"),
        Delete("v1", "Pod", "ns", pending.name, pending.uid),
    ]


def test_pod_that_has_started_is_not_deleted_with_an_unbound_pvc():
    observed = recreated(recorded(edited(count=1)))
    plan = analyze(replaced(observed, claims=(replace(observed.claims[0], waits=True, capacity=0),)))
    assert [step.action.kind for step in plan.steps if isinstance(step.action, Delete)] == ["PersistentVolumeClaim"]


def test_pvc_that_a_deleted_stateful_set_created_from_its_old_template_is_moved_too():
    observed = edited()
    listed = recorded(replaced(observed, claims=observed.claims[:2]))
    for workloads in ((), (replace(observed.workloads[0], terminating=True),)):
        late = recorded(replaced(listed, claims=observed.claims, workloads=workloads))
        assert f"pvc-{LAST}" in late.moves[GROUP].pvcs


def test_move_without_a_record_is_listed_as_waiting_for_an_edit():
    unedited = replaced(edited("10Gi"), edited=False)
    workload = replace(unedited.workloads[0], created_for=VolumeSpec("fast", 10 * GI))
    for observed in (unedited, replaced(unedited, workloads=(workload,))):
        (move,) = analyze(observed).operations
        assert (move.type, move.state) == ("VolumeMove", "Waiting")
        assert move.message.endswith("the edit that the StorageAsAsked condition names")
        assert condition(observed, "StorageAsAsked").reason == "StorageClassStays"
