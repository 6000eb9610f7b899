"""What the status says about operations, volumes and backups, in every state of the cluster."""

from __future__ import annotations

import pytest
from msgspec.structs import replace

from common.control.admission import OperationType
from common.features.backups.schedules.observation import ObservedRun, ObservedSnapshots
from common.features.volumes.observation import StorageClasses
from es_operator.analyze import analyze
from es_operator.api.snapshots import SnapshotSummary
from tests.support.es.observations import (
    CLOSED_WINDOW,
    NOW,
    asks_for,
    condition,
    new,
    node_set,
    outdated,
    replaced,
    running,
    spec_of,
    with_cluster,
)
from tests.unit.es_operator.operations.test_admission import SCHEDULED, shrinking
from tests.unit.es_operator.rollout.test_hibernation import stopped
from tests.unit.es_operator.volumes import test_move as move

INVALID = {"config": {"cluster.name": "other"}}


def listed(observed):
    return [(operation.type, operation.waits_for or operation.state) for operation in analyze(observed).operations]


def test_operations_are_listed_with_what_they_wait_for():
    assert listed(running()) == []
    assert listed(new()) == [("Create", "Running")]
    assert listed(outdated(shrinking())) == [("ScaleDown", "Running"), ("Restart", "ScaleDown")]
    assert listed(move.draining(**CLOSED_WINDOW)) == [("VolumeMove", "Running"), ("VolumeMove", "ClosedWindow")]


def test_paused_cluster_lists_the_edits_that_wait():
    edit = spec_of(node_set(count=4, storage={"size": "20Gi"}), version="8.19.4", paused=True)
    observed = asks_for(running(claims=(move.pvc(move.FIRST),)), edit)
    assert listed(observed) == [("ScaleUp", "Pause"), ("Upgrade", "Pause"), ("VolumeGrowth", "Pause")]
    assert listed(move.edited(paused=True)) == [("VolumeMove", "Pause")]


def test_restart_is_listed_until_its_last_node_is_back():
    observed = running(reported_operations=frozenset({OperationType.RESTART}))
    assert listed(with_cluster(observed, nodes=observed.cluster.nodes[:2])) == [("Restart", "Running")]
    assert listed(observed) == []


@pytest.mark.parametrize("state", [{"hibernated": True}, {"paused": True}, INVALID], ids=str)
def test_failed_backup_is_reported_in_every_state(state):
    failed = ObservedRun(name="job", schedule="daily", started=NOW - 9, ended=NOW - 5, reason="AccessDenied")
    observed = running({**SCHEDULED, **state}, snapshots=ObservedSnapshots(runs=(failed,)))
    observed = stopped(observed) if "hibernated" in state else observed
    assert condition(observed, "SnapshotsSucceed").reason == "AccessDenied"


def test_refused_cluster_does_not_claim_that_its_schedules_run():
    taken = ObservedSnapshots(catalogue=(SnapshotSummary(key="k", schedule="daily", time="2023-11-14T00:00:00Z"),))
    assert condition(running(SCHEDULED, snapshots=taken), "SnapshotsSucceed").status == "True"
    assert condition(running({**SCHEDULED, **INVALID}, snapshots=taken), "SnapshotsSucceed").status == "Unknown"


def test_hibernated_cluster_reports_a_volume_that_cannot_grow():
    edit = spec_of(node_set(storage={"size": "20Gi"}), hibernated=True)
    observed = replaced(stopped(asks_for(running(), edit)), claims=tuple(map(move.pvc, running().layout.nodes)))
    environment = replace(observed.environment, volume_classes=StorageClasses(fixed=frozenset({"slow"})))
    assert condition(replaced(observed, environment=environment), "VolumesAsAsked").reason == "VolumesCannotGrow"


@pytest.mark.parametrize("state", [{"paused": True}, INVALID], ids=str)
def test_hibernated_cluster_that_is_paused_or_refused_is_not_an_outage(state):
    observed = stopped(running(spec_of(hibernated=True, **state)))
    assert condition(observed, "Hibernated").status == "True"
    assert condition(observed, "Degraded").status == "False"
    assert analyze(observed).metrics == {"cluster_hibernated": 1}
