"""A new cluster that starts from the snapshot in `spec.restoreFrom`."""

from __future__ import annotations

from typing import Any

import msgspec

from etcd_operator.analyze import analyze
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.recovery import FinishedRecovery, RecoveryState
from etcd_operator.observation.restore import restore_from_id
from etcd_operator.rules.state import desired_replicas, next_record
from tests.support.etcd.observations import applied, cluster, new, reasons

FROM: dict[str, Any] = {"restoreFrom": {"destination": {"bucket": "backups"}}}


def test_a_new_cluster_does_not_start_before_its_snapshot_is_chosen() -> None:
    observed = new(**FROM)
    assert desired_replicas(observed) == 0
    assert reasons(observed)[0] == "Verifying"
    args = applied(observed, "Job")["spec"]["template"]["spec"]["containers"][0]["args"]
    assert "--prefix=default/db" in args
    assert "--etcd-version=3.6.16" in args
    assert next_record(observed).recovery.awaits


def test_the_field_counts_at_the_first_start_only() -> None:
    assert reasons(cluster("abc", **FROM)) == reasons(cluster("abc"))
    assert desired_replicas(cluster("abc", **FROM)) == 3


def ignored(observed: Observation) -> str:
    return next((c.message for c in analyze(observed).conditions if c.type == "FieldsNotActedOn"), "")


def test_that_old_volumes_went_before_the_snapshot_that_was_asked_for_is_told() -> None:
    """Who makes a broken cluster anew to have a snapshot back would believe that he has it."""
    observed = cluster("abc", **FROM)
    assert "spec.restoreFrom (it counts for a new cluster only" in ignored(observed)
    assert observed.record is not None
    assert observed.spec.restore_from is not None
    done = FinishedRecovery(
        id=restore_from_id(observed.meta.uid, observed.spec.restore_from), time="2026-11-25T03:00:00Z", source="k"
    )
    for recovery in (RecoveryState(finished=(done,)), RecoveryState(awaits=True)):
        record = msgspec.structs.replace(observed.record, recovery=recovery)
        assert ignored(msgspec.structs.replace(observed, record=record)) == ""


def test_a_new_cluster_starts_empty_where_the_field_is_taken_out_again() -> None:
    record = next_record(new(**FROM))
    observed = msgspec.structs.replace(new(), record=record)
    assert desired_replicas(observed) == 3
    assert not next_record(observed).recovery.awaits
