"""Which of Elasticsearch's operations wait for which, and the steps that confirm their turn."""

from __future__ import annotations

import pytest
from msgspec.structs import replace

from common.control.admission import Operation, OperationType
from common.control.plan import Apply
from common.features.backups.schedules.observation import ObservedCronJob, ObservedRun, ObservedSnapshots
from common.features.rebalance.rules import REBALANCED_ANNOTATION
from es_operator.analyze import analyze
from es_operator.cluster import calls
from tests.support.es.observations import (
    CLOSED_WINDOW,
    NOW,
    asks_for,
    condition,
    copies,
    emptying,
    health,
    new,
    next_calls,
    node_set,
    outdated,
    recorded,
    replaced,
    running,
    spec_of,
    waits_for,
    with_cluster,
)
from tests.support.es.s3_access import rolled_out, scheduled
from tests.unit.es_operator.operations.test_maintenance import applied_versions
from tests.unit.es_operator.repositories.test_rules import VOLUME, volume
from tests.unit.es_operator.rollout.test_hibernation import SCHEDULE, applied, replicas
from tests.unit.es_operator.rollout.test_rebalancing import crowded
from tests.unit.es_operator.volumes import test_move as move

SNAPSHOT = Operation(OperationType.SNAPSHOT, "snapshot one")
RESTORE = Operation(OperationType.RESTORE, "restore one")
MASTERS = node_set("m", roles=["master"])
SCHEDULED = spec_of(snapshots=[SCHEDULE])


def during(observed, operation, **changes):
    return replaced(observed, backup_operations=(replace(operation, **changes),))


def shrinking(**spec):
    large = running(spec_of(MASTERS, node_set("d", 3, roles=["data"])))
    return asks_for(large, spec_of(MASTERS, node_set("d", 2, roles=["data"]), **spec))


def drained(**spec):
    return with_cluster(shrinking(**spec), settings=emptying("c-es-d-2"))


def before_next_volume(**spec):
    return move.with_extra_node(move.recreated(recorded(move.edited(**spec))))


def before_upgrade():
    return asks_for(running(SCHEDULED), {**SCHEDULED, "version": "9.2.4"})


def suspended(observed):
    return [cron_job["spec"]["suspend"] for cron_job in applied(observed, "CronJob")]


def admissions(observed):
    steps = [step for step in analyze(observed).steps if step.admission is not None]
    names = [s.action.object["kind"] if isinstance(s.action, Apply) else type(s.action).__name__ for s in steps]
    return {name: step.admission.operation.type for name, step in zip(names, steps, strict=True)}


BEGINNINGS = {
    "restart": (outdated(running()), next_calls),
    "drain": (shrinking(), next_calls),
    "upgrade": (asks_for(running(), spec_of(version="8.19.4")), lambda o: applied_versions(o) == {"8.19.4"}),
    "snapshot before an upgrade": (before_upgrade(), admissions),
    "volume move": (before_next_volume(), lambda observed: recorded(observed).draining),
    "rebalancing": (
        crowded(rebalancing="Move"),
        lambda observed: REBALANCED_ANNOTATION in analyze(observed).annotations,
    ),
    "hibernation": (running(spec_of(hibernated=True)), lambda observed: replicas(observed) == [0]),
}


@pytest.mark.parametrize("first", [SNAPSHOT, RESTORE], ids=lambda operation: operation.type)
@pytest.mark.parametrize("name", BEGINNINGS)
def test_snapshot_or_restore_goes_first_unless_it_cannot_start(name, first):
    observed, begins = BEGINNINGS[name]
    assert begins(during(observed, first, obstacle="a restart"))
    for started in (False, True):
        waiting = during(observed, first, started=started)
        assert not begins(waiting)
        assert first.type in {operation.waits_for for operation in analyze(waiting).operations}
        assert condition(waiting, "Degraded").status == "False"


@pytest.mark.parametrize("observed", [drained(), move.without_vote(move.draining())], ids=["drain", "volume move"])
def test_emptied_node_stays_during_a_restore_but_not_for_a_snapshot(observed):
    assert waits_for(during(observed, RESTORE, started=True)) == "OperationWaits"
    assert next_calls(during(observed, SNAPSHOT, started=True)) == next_calls(observed) != []


def test_master_gets_no_removal_record_before_its_turn():
    data = node_set("d", roles=["data"])
    observed = asks_for(running(spec_of({**MASTERS, "count": 4}, data)), spec_of(MASTERS, data))
    observed = with_cluster(observed, shutdowns=())
    assert [type(call) for call in next_calls(observed)] == [calls.RegisterShutdown]
    assert next_calls(during(observed, SNAPSHOT)) == []


def test_hibernation_waits_for_the_verification_of_a_repository():
    verifying = ObservedSnapshots(runs=(ObservedRun(name="c-repository-1", schedule="daily", started=NOW),))
    assert replicas(running(spec_of(hibernated=True), snapshots=verifying)) == [3]


def test_drained_pvcs_are_deleted_one_at_a_time_and_not_during_a_restore():
    claims = tuple(replace(move.pvc(f"c-es-all-{ordinal}"), drained=True) for ordinal in (3, 4))
    assert [call.node for call in next_calls(running(claims=claims))] == ["c-es-all-3"]
    assert next_calls(during(running(claims=claims), RESTORE, started=True)) == []


def test_nodes_are_added_during_a_restore():
    assert replicas(during(asks_for(running(), spec_of(node_set(count=4))), RESTORE, started=True)) == [4]


def test_upgrade_does_not_begin_during_a_drain():
    observed = with_cluster(drained(version="8.19.4"), copies=copies("logs", "c-es-d-2"))
    assert applied_versions(observed) == {"8.19.0"}
    assert "the drain of c-es-d-2" in condition(observed, "VersionAsAsked").message


def test_steps_that_stop_a_pod_or_start_a_snapshot_confirm_their_turn():
    assert admissions(outdated(running())) == {"RestartNode": "Restart"}
    assert admissions(drained()) == {"LowerReplicas": "ScaleDown"}
    assert admissions(move.without_vote(move.draining())) == {"ReplaceVolume": "VolumeMove"}
    assert admissions(running(spec_of(hibernated=True))) == {"StatefulSet": "Hibernate"}
    assert admissions(before_upgrade()) == {"Job": "Snapshot"}


def crashing(observed, *names):
    pods = [replace(p, ready=False, failure_reason="CrashLoopBackOff") if p.name in names else p for p in observed.pods]
    nodes = tuple(node for node in observed.cluster.nodes if node.name not in names)
    observed = replaced(observed, pods=tuple(pods))
    return with_cluster(observed, nodes=nodes) if nodes else replaced(observed, cluster=None)


def test_patch_release_does_not_wait_for_the_window_if_every_node_crashes_without_it():
    observed = asks_for(running(), spec_of(version="8.19.4", **CLOSED_WINDOW))
    assert applied_versions(crashing(observed, "c-es-all-0")) == {"8.19.0"}
    assert applied_versions(crashing(observed, *observed.layout.nodes)) == {"8.19.4"}


def test_volume_on_which_a_node_cannot_start_is_replaced_outside_the_window():
    assert recorded(crashing(before_next_volume(**CLOSED_WINDOW), move.LAST)).draining == (move.LAST,)


def test_schedules_are_suspended_during_creation_a_restore_and_a_snapshot_that_a_restart_waits_for():
    assert suspended(new(SCHEDULED)) == [True]
    assert suspended(during(running(SCHEDULED), RESTORE, started=True)) == [True]
    assert suspended(during(outdated(running(SCHEDULED)), SNAPSHOT, started=True)) == [True]
    assert suspended(outdated(running(SCHEDULED))) == [False]


def test_schedules_resume_once_the_shards_have_started_or_no_more_will():
    observed = running(SCHEDULED)
    operations = replace(observed.operations, hibernation=replace(observed.operations.hibernation, resuming=True))
    observed = replaced(observed, operations=operations)
    recovering = with_cluster(observed, health=health("red", initializing_shards=1))
    assert suspended(replaced(observed, cluster=None)) == suspended(recovering) == [True]
    assert suspended(observed) == suspended(with_cluster(observed, health=health("red"))) == [False]
    assert suspended(replaced(recovering, now=NOW + 1800)) == [False]


@pytest.mark.parametrize("record", [None, running().record], ids=["new", "recreated"])
def test_schedules_start_although_the_operator_never_reaches_the_nodes(record):
    observed = replaced(running(SCHEDULED), cluster=None, record=record)
    assert suspended(observed) == [True]
    assert suspended(replaced(observed, now=NOW + 1800)) == [False]


def test_schedule_keeps_its_destination_until_the_nodes_can_reach_the_new_one():
    observed = running(scheduled(to=VOLUME, **CLOSED_WINDOW), s3=volume("shared", probed=True))
    assert suspended(observed) == [True]
    existing = ObservedCronJob(applied(observed, "CronJob")[0]["metadata"]["name"], "u", observed.hub.snapshots[0].name)
    observed = replaced(observed, snapshots=ObservedSnapshots(schedules=(existing,)))
    assert applied(observed, "CronJob") == []
    assert suspended(rolled_out(observed)) == [False]
