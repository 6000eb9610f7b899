"""The history of a Prometheus outlives the PrometheusSnapshots that have stored it."""

import pytest

from common.cli.backup.places import _former_places
from common.cli.backup.subject import subject_of
from common.cli.features.cluster import Cluster
from common.features.backups.location_records import ClusterName, recorded_locations
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import at
from prom_operator.api.v1 import KIND
from prom_operator.cli import APPLICATION
from tests.conformance.prom.adapter import SNAPSHOT, Prometheus
from tests.conformance.test_first_snapshot import edit_schedule, newest_time
from tests.conformance.test_locations import Storage


class Often(Prometheus):
    schedule = "*/5 * * * *"


class Schedules:
    def __init__(self, scenario):
        self.scenario = scenario
        self.api = scenario.kubernetes.api
        self.storage = Storage(scenario)

    def create(self, name, prefix, **fields):
        spec = SNAPSHOT | {"schedule": Often.schedule, "destination": SNAPSHOT["destination"] | {"prefix": prefix}}
        self.api.create({"metadata": {"name": name}, "spec": spec | fields}, APPLICATION.snapshot)

    def delete(self, name):
        self.api.delete(APPLICATION.snapshot, name)

    def locations(self, name):
        found = at(self.api.get(APPLICATION.snapshot, name), "status", "backupLocations") or ()
        return [f"{one['state']} {one['url'].removeprefix('s3://backups/')}" for one in found]

    def expect(self, name, *locations):
        self.scenario.wait(600, lambda: self.locations(name) == list(locations))
        assert self.locations(name) == list(locations)

    def expiry(self):
        assert self.scenario.wait(600, lambda: self.storage.expiries)
        return self.storage.expiries[0]


@pytest.fixture
def schedules():
    with open_scenario(Often) as scenario:
        schedules = Schedules(scenario)
        edit_schedule(scenario, retention={"count": 2}, destination={"prefix": "first"})
        scenario.user.submit()
        assert scenario.wait(900, lambda: newest_time(scenario))
        scenario.wait(2)
        yield schedules


@pytest.mark.parametrize("successor", ["db", "a-name-that-is-too-long-for-a-spec"])
def test_the_backups_of_a_replaced_schedule_are_listed_until_they_have_expired(schedules, successor):
    schedules.delete("db")
    schedules.create(successor, "second")
    schedules.expect(successor, "Current second", "Former first")
    job = schedules.expiry()
    assert [job.option(name) for name in ("prefix", "schedule", "keep", "successor")] == ["first", "db", "2", successor]

    schedules.storage.remaining = 0
    schedules.expect(successor, "Current second")
    assert not schedules.scenario.wait(300, lambda: schedules.locations(successor)[1:])
    assert "backups/first" not in str(schedules.scenario.user.cluster["metadata"])


def test_a_remaining_schedule_has_the_location_only_until_the_deleted_one_is_back(schedules):
    schedules.create("other", "second")
    schedules.delete("db")
    schedules.expect("other", "Current second", "Former first")
    schedules.create("db", "first")
    schedules.expect("other", "Current second")
    schedules.scenario.wait(30)
    schedules.storage.expiries.clear()
    assert not schedules.scenario.wait(400, lambda: schedules.storage.expiries)
    assert schedules.locations("db") == ["Current first"]


def test_a_schedule_that_was_suspended_just_before_its_deletion_keeps_its_backups(schedules):
    schedules.create("other", "second")
    edit_schedule(schedules.scenario, suspend=True)
    schedules.scenario.wait(3)
    schedules.delete("db")
    assert not schedules.expiry().option("keep")


def test_the_commands_find_the_backups_of_a_server_without_a_schedule(schedules):
    schedules.delete("db")
    schedules.scenario.wait(30)
    (place,) = _former_places(subject_of(Cluster(APPLICATION, KIND, schedules.scenario.user.cluster)), [])
    assert (place.schedule, place.destination.prefix) == ("db.former", "first")
    assert not schedules.storage.expiries

    schedules.create("later", "second")
    schedules.expect("later", "Current second", "Former first")


def test_a_copy_of_the_manifest_does_not_get_the_history(schedules):
    annotations = schedules.scenario.user.cluster["metadata"]["annotations"]
    assert recorded_locations(ClusterName("default", "db"), annotations)
    assert not recorded_locations(ClusterName("default", "copy"), annotations)
