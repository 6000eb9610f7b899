"""What the SnapshotsSucceed condition says about retention and addressing."""

import msgspec
import pytest

from common.features.backups.api import SnapshotSchedule
from common.features.backups.schedules.observation import ObservedRun, ObservedSnapshots, SnapshotOutcome
from common.features.backups.schedules.rules import snapshot_condition, snapshot_events
from etcd_operator.api.v1 import SnapshotTaken

TAKEN = SnapshotTaken(key="db/2.db", schedule="h", time="2026-01-01T00:00:00Z", revision=2, size=1)


def schedules(**destination):
    spec = {"name": "h", "schedule": "@hourly", "destination": {"bucket": "backups", **destination}}
    return [msgspec.convert(spec, SnapshotSchedule)]


def after_runs(*warnings):
    """Return the state after successful runs with these warnings, newest first."""
    runs = tuple(
        ObservedRun(
            name="job", schedule="h", ended=1, succeeded=True, taken=TAKEN, outcome=SnapshotOutcome(warning=text)
        )
        for text in warnings
    )
    return ObservedSnapshots(catalogue=(TAKEN,), runs=runs)


@pytest.mark.parametrize(
    ("warning", "reason"),
    [
        ("ObjectLocked: remove the hold", "ObjectLocked"),
        ("LogDamaged: check the disk", "LogDamaged"),
        ("AccessDenied: check the policy", "RetentionFailed"),
    ],
)
def test_blocked_retention_is_reported_until_a_run_has_no_warning(warning, reason):
    condition = snapshot_condition(after_runs(warning), schedules(), 2)
    assert (condition.status, condition.reason) == ("True", reason)
    assert condition.message.startswith("db/2.db was taken at 2026-01-01T00:00:00Z; Schedule h: ")
    assert condition.message.endswith(warning.partition(": ")[2])
    assert [event.reason for event in snapshot_events(after_runs(warning), str)] == ["SnapshotTaken", reason]
    assert snapshot_condition(after_runs("", warning), schedules(), 2).reason == "Verified"


@pytest.mark.parametrize(
    ("destination", "reason"),
    [
        ({"endpoint": "http://10.0.0.1:9000", "pathStyle": False}, "VirtualHostUnusable"),
        ({"endpoint": "http://[fd00::1]:9000", "pathStyle": False}, "VirtualHostUnusable"),
        ({"endpoint": "https://s3.example.com", "bucket": "my.backups", "pathStyle": False}, "VirtualHostUnusable"),
        ({"endpoint": "https://s3.example.com", "pathStyle": False}, "NoneYet"),
        ({"bucket": "my.backups", "pathStyle": False}, "NoneYet"),
        ({"endpoint": "http://10.0.0.1:9000"}, "NoneYet"),
    ],
)
def test_an_impossible_virtual_host_is_reported_before_the_first_run(destination, reason):
    assert snapshot_condition(ObservedSnapshots(), schedules(**destination), 0).reason == reason


def test_a_lifecycle_rule_that_breaks_the_backups_is_reported_until_it_is_accepted():
    outcome = SnapshotOutcome(expiry="Lifecycle rule 'old' deletes objects")
    run = ObservedRun(name="job", schedule="h", ended=1, succeeded=True, taken=TAKEN, outcome=outcome)
    observed = ObservedSnapshots(catalogue=(TAKEN,), runs=(run,))
    condition = snapshot_condition(observed, schedules(), 2)
    assert (condition.status, condition.reason) == ("False", "BucketExpiresObjects")
    assert condition.message.startswith(outcome.expiry)
    accepted = msgspec.structs.replace(observed, accepted_risks=frozenset({condition.reason}))
    assert snapshot_condition(accepted, schedules(), 2).status == "True"
