"""Which snapshot and version a copy starts from, and what its restore reports."""

import pytest

from common.features.backups.one_time.restore import initial_restore_name
from common.resources.decode import decode
from es_operator.api import v1, v1_restore, v1_snapshot
from es_operator.rehearsal.observe import observe_original, restored_backup, running_spec
from tests.support.es.observations import spec_of
from tests.unit.es_operator.restore.test_controller import PLACE, FakeCaches

SCHEDULED = spec_of(snapshots=[{"name": "daily", "schedule": "@daily", "destination": PLACE}])
SNAPSHOT = {"key": "k", "schedule": "daily", "time": "2026-11-25T02:00:00Z"}


@pytest.fixture
def caches():
    return FakeCaches()


def cluster(caches, spec, name="c", **status):
    return caches.world.resource(caches.add(v1.KIND, name, spec, **status))


async def test_scheduled_snapshots_come_before_an_on_demand_one_elsewhere(caches):
    assert (await observe_original(cluster(caches, SCHEDULED), caches.world)).code == "NoBackup"
    caches.add(v1_snapshot.KIND, "one", {"clusterName": "c", "destination": {"bucket": "other"}}, phase="Succeeded")
    assert (await observe_original(cluster(caches, SCHEDULED), caches.world)).snapshot_name == "one"
    assert not (await observe_original(cluster(caches, SCHEDULED, snapshots=[SNAPSHOT]), caches.world)).snapshot_name


async def test_the_refusal_says_why_a_snapshot_from_before_a_recreation_does_not_count(caches):
    taken = {"phase": "Succeeded", "completionTime": "2026-11-25T02:00:00Z"}
    caches.add(v1_snapshot.KIND, "earlier", {"clusterName": "c"}, **taken)
    metadata = {"name": "c", "namespace": "ns", "creationTimestamp": "2026-11-25T03:00:00Z"}
    refusal = await observe_original(decode(v1.KIND, {"metadata": metadata, "spec": SCHEDULED}), caches.world)
    assert (refusal.code, "since its resource was created" in refusal.message) == ("NoBackup", True)


def test_copy_starts_on_the_running_version_while_an_upgrade_waits(caches):
    waiting = cluster(caches, spec_of(version="9.2.0"), clusterUUID="u", version="8.19.0")
    assert running_spec(waiting, caches.world)["version"] == "8.19.0"


def test_copy_starts_with_the_default_roles_of_the_original(caches):
    assert "roles" not in running_spec(cluster(caches, spec_of()), caches.world)["nodeSets"][0]


def test_only_a_successful_restore_counts_and_what_it_skipped_is_unchecked(caches):
    cluster(caches, SCHEDULED, snapshots=[SNAPSHOT])
    copy = cluster(caches, spec_of(restoreFrom={"clusterName": "c"}), "copy")

    def after(**status):
        caches.add(v1_restore.KIND, initial_restore_name(copy.metadata), {"clusterName": "copy"}, **status)
        return restored_backup(copy, caches.world)

    assert after(phase="Restoring") is None
    assert after(phase="Failed", message="Access denied").message == "Access denied"
    backup = after(phase="Succeeded", key="k", skipped=["logs: incomplete"])
    assert (backup.time, backup.unchecked) == (SNAPSHOT["time"], ("Not restored: logs: incomplete",))
