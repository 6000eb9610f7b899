"""What etcd does after a loss, and in a drill, if nobody has set anything but a schedule."""

import pytest

from deploy.demo.tour import EtcdTour
from deploy.install.waiting import State, eventually
from tests.e2e.recreation.test_lost_namespace import lose_namespace

TIMEOUT_SECONDS = 180


@pytest.fixture
def tour(cluster, namespace):
    return EtcdTour(cluster, namespace)


@pytest.fixture
def schedule(bucket):
    return {"name": "yearly", "schedule": "@yearly", "destination": bucket.destination()}


def has_reason(etcd, reason):
    """Check the reason of the condition Ready, for the current spec."""
    resource = etcd.resource()
    for condition in resource.get("status", {}).get("conditions", ()):
        if condition["type"] == "Ready" and condition["observedGeneration"] == resource["metadata"]["generation"]:
            return State(condition["reason"] == reason, str(condition))
    return State(False, "not reconciled")


def write_after_the_snapshot(tour, schedule):
    """Create a cluster whose data is only in its continuous backup."""
    tour.create(size=1, snapshots=[schedule | {"continuous": True}])
    tour.snapshot(schedule["destination"])
    tour.write()
    tour.application.put("last", "1")
    revision = tour.application.delete_keys("last")
    eventually(lambda: tour.application.streamed(revision), TIMEOUT_SECONDS, "the continuous backup")


def test_restore_without_a_source_has_the_writes_after_the_snapshot(tour, schedule, triad):
    write_after_the_snapshot(tour, schedule)

    triad("restore", tour.application.name, "--yes")

    eventually(lambda: tour.has_data(tour.application), 30, "the streamed keys")


def test_new_cluster_stays_closed_beside_its_backups_until_it_is_told_to_restore(cluster, tour, schedule, bucket):
    write_after_the_snapshot(tour, schedule)
    etcd = tour.application
    manifest = {key: etcd.resource()[key] for key in ("apiVersion", "kind", "spec")} | {"metadata": {"name": etcd.name}}
    lose_namespace(etcd)
    bucket.give_access(cluster, etcd.namespace)

    def waits():
        assert not etcd.pods(), "an empty member has started"
        return has_reason(etcd, "EarlierBackupsExist")

    cluster.apply(manifest, etcd.namespace)
    eventually(waits, TIMEOUT_SECONDS, "the question")
    etcd.edit({"restoreFrom": {"optional": True}})
    tour.verify(etcd)


def test_drill_compares_the_data_of_a_cluster_with_users(tour, schedule, triad):
    etcd = tour.application
    tour.create(size=1)
    tour.write()
    etcd.edit({"auth": {}, "snapshots": [schedule | {"drill": "@every 20s"}]})
    eventually(lambda: has_reason(etcd, "Settled"), TIMEOUT_SECONDS, "authentication")
    tour.snapshot(schedule["destination"])

    eventually(lambda: State("drill" in etcd.resource()["status"], "no result"), TIMEOUT_SECONDS, "the drill")

    drill = etcd.resource()["status"]["drill"]
    assert drill["succeeded"] and "unchecked" not in drill and "Only the revision" not in drill["message"], drill
    assert "passed" in triad("status").stdout
