"""The real check of each application finds what its snapshot Job has reported, and notices an emptied bucket."""

from random import Random

import pytest

from common.features.backups.schedules import storage_checks
from tests.conformance.recoverable.life import open_life
from tests.conformance.recoverable.test_recoverable import APPLICATIONS, create, operator_namespace
from tests.conformance.test_objectives import reported, with_the_replicated_application

__all__ = ["operator_namespace", "with_the_replicated_application"]


@pytest.mark.parametrize("application", APPLICATIONS)
def test_a_check_fails_only_once_the_snapshots_are_gone(application, tmp_path, monkeypatch):
    monkeypatch.setattr(storage_checks, "INTERVAL_SECONDS", 20)
    monkeypatch.setattr(storage_checks, "SPREAD_SECONDS", 1)
    with open_life(APPLICATIONS[application], tmp_path, Random(0)) as life:
        for schedule in life.git.schedules.values():
            schedule.cron = "@yearly"
        create(life, "db")

        def is_checked():
            entry = reported(life)
            assert entry.result == "BackedUp", entry.problems
            return entry.read_time > entry.loss.recovery_point and "exits with 0: {}" in str(life.kubernetes.trace)

        life.kubernetes.trace.clear()
        life.expect("No check passes", is_checked)
        for objects in life.kubernetes.buckets.objects.values():
            objects.clear()
        life.expect("No check fails", lambda: "(SnapshotMissing)" in str(reported(life).problems))
        life.expect("No snapshot follows", life.recovery_point)
