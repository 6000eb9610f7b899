"""A new cluster that starts from the snapshot in `spec.restoreFrom`."""

from __future__ import annotations

from typing import Any

import msgspec

from etcd_operator.analyze import analyze
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.record import desired_replicas, next_record
from etcd_operator.restore.observation import restore_from_id
from etcd_operator.restore.recovery import FinishedRecovery, RecoveryState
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


def test_restore_from_applies_only_at_the_first_start() -> None:
    assert reasons(cluster("abc", **FROM)) == reasons(cluster("abc"))
    assert desired_replicas(cluster("abc", **FROM)) == 3


def ignored(observed: Observation) -> str:
    return next((c.message for c in analyze(observed).conditions if c.type == "FieldsNotActedOn"), "")


def test_restore_from_ignored_because_of_old_pvcs_is_reported() -> None:
    """A user who recreates a broken cluster would otherwise assume that the snapshot was restored."""
    observed = cluster("abc", **FROM)
    assert "spec.restoreFrom (it applies only to a new cluster" in ignored(observed)
    assert observed.record is not None
    assert observed.spec.restore_from is not None
    done = FinishedRecovery(
        id=restore_from_id(observed.meta.uid, observed.spec.restore_from), time="2026-11-25T03:00:00Z", source="k"
    )
    for recovery in (RecoveryState(finished=(done,)), RecoveryState(awaits=True)):
        record = msgspec.structs.replace(observed.record, recovery=recovery)
        assert ignored(msgspec.structs.replace(observed, record=record)) == ""


def test_new_cluster_starts_empty_if_restore_from_is_removed() -> None:
    record = next_record(new(**FROM))
    observed = msgspec.structs.replace(new(), record=record)
    assert desired_replicas(observed) == 3
    assert not next_record(observed).recovery.awaits
