"""A cluster passes an edit of its backups only with a backup that has worked."""

import pytest

from common.features.classes.waves.summary import Health, Trial
from tests.support.class_rollout import DEADLINE, SOAK, Fleet

DAY = 86400


def at_first_cluster(trial, names="dev/a dev/b dev/c"):
    fleet = Fleet(names, maxConcurrent=5)
    assert fleet.edit("bucket") == ["dev/a"]
    fleet.set("dev/a", trial=trial)
    assert fleet.finish("dev/a") == []
    return fleet


def test_the_soak_begins_with_the_snapshot_however_long_that_takes():
    fleet = at_first_cluster(Trial.AWAITS_SNAPSHOT)
    assert fleet.reconcile(DAY) == []
    assert "Waiting for a backup of dev/a" in fleet.message
    fleet.set("dev/a", trial=Trial.SUCCEEDED)
    assert fleet.reconcile(1) == []
    assert fleet.reconcile(SOAK) == ["dev/b", "dev/c"]


def test_only_the_first_cluster_waits_for_its_second_copy():
    fleet = at_first_cluster(Trial.AWAITS_COPY, "dev/a dev/b prod/c")
    assert fleet.reconcile(DAY) == []
    fleet.set("dev/a", trial=Trial.SUCCEEDED)
    assert fleet.finish_and_soak("dev/a") == ["dev/b"]
    fleet.set("dev/b", trial=Trial.AWAITS_COPY)
    assert fleet.finish_and_soak("dev/b") == ["prod/c"]


def test_a_standby_passes_and_the_next_cluster_tries_the_backups_alone():
    fleet = at_first_cluster(Trial.IMPOSSIBLE)
    assert fleet.reconcile(SOAK) == ["dev/b"]
    assert fleet.finish_and_soak("dev/b") == ["dev/c"]


@pytest.mark.parametrize("reason", ["Paused", "Hibernated"])
def test_a_cluster_that_stops_before_its_snapshot_makes_way_for_the_next(reason):
    fleet = at_first_cluster(Trial.AWAITS_SNAPSHOT)
    assert fleet.report("dev/a", Health.STOPPED, reason) == ["dev/b"]


def test_a_wave_of_stopped_clusters_is_passed_over_and_is_no_trial():
    fleet = Fleet("dev/a prod/b prod/c", maxConcurrent=5)
    fleet.set("dev/a", health=Health.STOPPED)
    assert fleet.edit("bucket") == ["prod/b"]


def test_backups_that_failed_before_come_last_and_never_verify_an_edit():
    fleet = Fleet("dev/a dev/b prod/c")
    fleet.set("dev/a", backup_failure="AccessDenied", trial=Trial.AWAITS_SNAPSHOT)
    assert fleet.edit("bucket") == ["dev/b"]
    assert fleet.finish_and_soak("dev/b") == ["dev/a"]
    assert fleet.finish("dev/a") + fleet.reconcile(DEADLINE) == ["prod/c"]

    fleet = at_first_cluster(Trial.AWAITS_SNAPSHOT)
    fleet.set("dev/a", backup_failure="AccessDenied")
    assert fleet.reconcile(1) + fleet.reconcile(DEADLINE) + fleet.reconcile(DAY) + fleet.reconcile(DAY) == []
    assert "halted at cluster dev/a (AccessDenied)" in fleet.message


def test_a_backup_to_a_destination_of_its_own_verifies_no_credentials_of_the_class():
    fleet = Fleet("dev/a dev/b dev/c", maxConcurrent=5)
    assert fleet.edit("credentials") == ["dev/a"]
    fleet.set("dev/a", own_values={"snapshots": 7})
    assert fleet.finish_and_soak("dev/a") == ["dev/b"]
