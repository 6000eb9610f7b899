"""A recovery takes each part from the newest snapshot that covers it."""

from contextlib import asynccontextmanager, suppress

import msgspec
import pytest

from common.features.backups.api import Destination
from common.features.backups.formats.manifest import Owner
from common.features.backups.formats.result import MAX_MESSAGE_BYTES
from common.features.backups.lineage.model import decode_ancestry
from common.storage.failure import Failure
from common.storage.transfer.storage import BucketConfig
from common.text import timestamp
from es_operator.client.snapshots import SnapshotClient
from es_operator.rehearsal.spec import RESTORED_INDICES
from es_operator.restore.jobs import recovery
from es_operator.restore.jobs import restore as program
from es_operator.restore.observation import SourceRepository
from tests.support.es.recovery_api import RecoveryApi
from tests.unit.es_operator.backup.jobs.test_backup import OWNER, _no_pauses, make_request, take  # noqa: F401
from tests.unit.es_operator.restore.jobs import test_restore

PATH = "ns/c/u-1"


async def run(es, schedule, *indices, version="8.19.0", owner=OWNER, **more):
    return await take(es, make_request(schedule=schedule, label=schedule, indices=indices, **more), version, owner)


async def restore(es, **more):
    return await test_restore.restore_snapshot(es, test_restore.make_request(**more))


async def recover(es, **more):
    return await restore(es, closed_since=timestamp(es.clock), **more)


def schedules(es):
    """Return the schedule that each index was restored from."""
    return {index: snapshot.partition("-")[2] for index, snapshot in es.origins.items()}


async def lost_shop(version="8.19.0"):
    es = RecoveryApi("orders", "orders-old", "customers")
    await run(es, "nightly", version=version)
    es.target.indices.remove("orders-old")
    await run(es, "hourly", "orders*", version=version)
    return es.successor()


async def test_each_index_comes_from_its_newest_snapshot_and_a_deleted_one_stays_deleted():
    es = await lost_shop()
    result = await recover(es)
    assert schedules(es) == {"orders": "hourly", "customers": "nightly"}
    assert result.parts == (
        "orders, global state: snapshot 20261125t025511z-hourly of 2026-11-25T02:56:11Z",
        "customers: snapshot 20261125t025411z-nightly of 2026-11-25T02:55:11Z",
    )
    assert result.skipped == ("orders-old: deleted, according to a later snapshot",)
    assert decode_ancestry(result.ancestry).forks[0].ids == (OWNER.uid,)
    assert es.repositories == {}


@pytest.mark.parametrize(("indices", "partial"), [((), False), (("*",), False), (("orders",), True), (("-c*",), True)])
async def test_ancestry_records_that_only_some_indices_were_restored(indices, partial):
    result = await recover(await lost_shop(), indices=indices)
    assert decode_ancestry(result.ancestry).partial is partial


@pytest.mark.parametrize(("known", "deleted"), [((("hourly", ["orders*"]),), True), ((), False)])
async def test_snapshot_without_metadata_proves_a_deletion_only_if_its_schedule_is_known(known, deleted):
    es = await lost_shop("7.2.0")
    await recover(es, schedules=known)
    assert es.origins.keys() - {"orders-old"} == {"orders", "customers"}
    assert ("orders-old" not in es.origins) == deleted


async def test_named_snapshot_is_restored_alone():
    es = await lost_shop()
    await recover(es, key="20261125t025511z-hourly")
    assert schedules(es) == {"orders": "hourly"}


async def test_drill_verifies_all_that_a_recovery_would_take():
    es = await lost_shop()
    es.damaged = {"customers"}
    with pytest.raises(Failure, match=r"RestoreIncomplete.*customers"):
        await restore(es, drill=True)


async def test_restore_into_a_running_cluster_names_what_only_other_snapshots_have():
    es = await lost_shop()
    assert (await restore(es)).skipped[0].startswith("customers: in snapshot 20261125t025411z-nightly")
    assert (await restore(es.successor(), indices=("customers",))).key.endswith("nightly")


async def test_states_come_from_the_newest_snapshot_only():
    es = await lost_shop()
    for snapshot in es.stored["backups", PATH].values():
        snapshot["indices"].append(".security-7")
        snapshot["feature_states"] = [{"feature_name": "security", "indices": [".security-7"]}]
    nightly, _ = es.stored["backups", PATH].values()
    nightly["indices"].append(".tasks")
    nightly["feature_states"].append({"feature_name": "tasks", "indices": [".tasks"]})
    await recover(es, global_state=True, feature_states=("all",))
    requests = [(body["include_global_state"], body["feature_states"]) for body in es.bodies if "indices" in body]
    assert requests == [(True, ["security"]), (False, ["none"]), (False, ["none"])]


async def test_ancestor_in_another_bucket_counts_up_to_the_fork():
    first = RecoveryApi("orders", "customers")
    await run(first, "nightly", place=BucketConfig(bucket="other"))
    ancestor = SourceRepository(PATH, timestamp(first.clock), Destination(bucket="other"), "s3-a")
    await run(first, "later", place=BucketConfig(bucket="other"))
    second = first.successor()
    await recover(second, sources=(ancestor,))
    await run(second, "hourly", "orders", owner=Owner(uid="u-2", cluster_id="c-2"))
    third = second.successor()
    await recover(third, sources=(SourceRepository(PATH), ancestor))
    assert schedules(third) == {"orders": "hourly", "customers": "nightly"}


async def test_source_without_snapshots_fails_the_recovery():
    es = await lost_shop()
    with pytest.raises(Failure, match="SnapshotMissing"):
        await recover(es, sources=(SourceRepository(PATH), SourceRepository("gone")))
    assert not es.restored


async def test_partial_snapshot_counts_for_its_complete_indices():
    es = RecoveryApi("a", "b")
    await run(es, "complete")
    es.state = "PARTIAL"
    with suppress(Failure):
        await run(es, "partial")
    es = es.successor()
    await recover(es)
    assert schedules(es) == {"a": "complete", "b": "partial"}


@pytest.mark.parametrize("restarted", [False, True])
async def test_next_attempt_replaces_only_what_is_incomplete(restarted):
    es = await lost_shop()
    es.damaged = {"customers"}
    with pytest.raises(Failure, match="RestoreIncomplete"):
        await recover(es)
    es.restarted = restarted
    result = await recover(es)
    assert result.indices == 2
    assert [line for line in es.log if line.startswith("DELETE") and "_snapshot" not in line] == ["DELETE customers"]
    assert any(line.startswith("orders: kept from an earlier attempt") for line in result.skipped) == restarted


async def test_incomplete_index_that_has_taken_writes_is_not_deleted():
    es = await lost_shop()
    es.damaged = {"customers"}
    with pytest.raises(Failure, match="RestoreIncomplete"):
        await recover(es)
    es.writes = {"customers": 1}
    with pytest.raises(Failure, match="IndexExists: A client has written to customers"):
        await recover(es)
    assert "DELETE customers" not in es.log


async def test_index_that_came_from_no_snapshot_fails_the_recovery():
    es = await lost_shop()
    es.target.indices.add("orders")
    with pytest.raises(Failure, match="IndexExists"):
        await recover(es)


async def test_former_write_index_is_restored_without_its_alias():
    es = RecoveryApi("logs-1", "users")
    es.target.write_aliases = {"logs-1": "logs", "users": "people"}
    await run(es, "nightly")
    es.target.indices.add("logs-2")
    es.target.write_aliases = {"logs-2": "logs", "users": "people"}
    await run(es, "hourly", "logs-2")
    new = es.successor()
    await recover(new)
    assert new.origins.keys() == es.target.indices
    assert new.target.write_aliases == es.target.write_aliases


async def test_closed_indices_are_recovered_although_their_names_exceed_the_metadata():
    archives = {f"archive-{n}-{'é' * 100}" for n in range(100)}
    es = RecoveryApi("orders", "deleted", *archives)
    await run(es, "nightly")
    es.closed = set(archives)
    es.target.indices.remove("deleted")
    await run(es, "nightly")
    es = es.successor()
    result = await recover(es)
    assert es.origins.keys() == {"orders", *archives}
    assert len(msgspec.json.encode(result)) < MAX_MESSAGE_BYTES
    assert not any("closed" in line for line in result.skipped)


async def test_snapshots_of_an_emptied_cluster_hide_nothing():
    es = RecoveryApi("orders")
    await run(es, "nightly")
    es.target.indices.clear()
    await run(es, "hourly")
    es = es.successor()
    await recover(es)
    assert schedules(es) == {"orders": "nightly"}


async def test_old_snapshot_proves_no_deletion_of_an_index_that_a_later_one_records_as_closed():
    es = RecoveryApi("orders", "archive")
    await run(es, "nightly", version="7.2.0")
    es.closed = {"archive"}
    await run(es, "nightly", version="7.2.0")
    await run(es, "nightly", version="7.17.0")
    assert (await recover(es.successor(), schedules=(("nightly", []),))).indices == 2


async def test_cluster_that_came_back_on_retained_volumes_is_not_changed():
    es = RecoveryApi("orders")
    await run(es, "nightly")
    es.uuid = OWNER.cluster_id
    with pytest.raises(Failure, match=r"IndexExists.*took snapshot .* itself.*empty: Once"):
        await recover(es, global_state=True)
    assert not any(line.endswith("_restore") for line in es.log)


async def test_index_that_is_still_starting_from_its_disk_is_not_deleted(monkeypatch):
    monkeypatch.setattr(recovery, "POLL_SECONDS", 0)
    es = await lost_shop()
    await recover(es)
    es.restarted = True
    es.starting = {"orders"}
    await recover(es)
    assert "DELETE orders" not in es.log


@pytest.mark.parametrize(
    ("pattern", "closed", "kept", "note"),
    [
        ("orders", set(), [], "The alias orders of v1: removed"),
        ("v2", set(), ["orders"], "The alias orders of v1: may be outdated"),
        ("*", {"v1"}, ["orders"], "The alias orders of v1: may be outdated"),
    ],
)
async def test_alias_that_has_moved_does_not_silently_point_to_both_indices(pattern, closed, kept, note):
    es = RecoveryApi("v1", "v2")
    es.aliases = {"v1": ["orders"]}
    await run(es, "nightly")
    es.aliases = {"v2": ["orders"]}
    es.closed = closed
    await run(es, "hourly", pattern)
    es = es.successor()
    result = await recover(es)
    assert es.aliases == {"v1": kept, "v2": ["orders"]}
    assert any(line.startswith(note) for line in result.skipped)


async def test_closed_index_keeps_the_alias_by_which_a_schedule_selects_it():
    es = RecoveryApi("v1", "v2")
    es.aliases = {"v1": ["orders"], "v2": ["orders"]}
    await run(es, "hourly", "orders")
    es.closed = {"v1"}
    await run(es, "hourly", "orders")
    new = es.successor()
    await recover(new)
    assert new.aliases == es.aliases


async def test_backing_index_that_only_partial_snapshots_have_is_named():
    first, second = (f".ds-logs-2026.11.25-00000{generation}" for generation in (1, 2))
    es = RecoveryApi(first)
    await run(es, "nightly")
    es.target.indices.add(second)
    await run(es, "nightly")
    complete, partial = es.snapshots.values()
    complete["data_streams"] = ["logs"]
    partial |= {"data_streams": ["logs"], "state": "PARTIAL", "failures": [{"index": first}]}
    result = await recover(es.successor())
    assert result.skipped[0].startswith(f"{second}: its data stream is incomplete in snapshot {partial['snapshot']}")


async def test_repository_with_only_partial_snapshots_is_recovered_but_fails_its_drill():
    es = RecoveryApi("a", "b")
    es.state = "PARTIAL"
    with suppress(Failure):
        await run(es, "nightly")
    es = es.successor()
    with pytest.raises(Failure, match="SnapshotMissing"):
        await restore(es, drill=True)
    assert (await recover(es)).skipped[0].startswith("a: incomplete")
    assert schedules(es) == {"b": "nightly"}


@pytest.mark.parametrize(("reason", "restores"), [("CredentialsMissing", True), ("EndpointUnreachable", False)])
async def test_outage_is_not_taken_for_a_prefix_without_successors(reason, restores, monkeypatch):
    es = await lost_shop()
    es.clients.add("default")

    @asynccontextmanager
    async def connected(*_):
        yield SnapshotClient(es, es.target.version), "new"

    def unreadable(*_):
        raise Failure(reason, "")

    monkeypatch.setattr(program, "connect_when_ready", connected)
    monkeypatch.setattr(program, "open_storage", unreadable)
    with suppress(Failure):
        await program.run_restore(msgspec.structs.replace(test_restore.make_request(base_path=PATH), client=""))
    assert bool(es.restored) == restores


@pytest.mark.parametrize("fewer_nodes", [False, True])
async def test_copy_of_a_rehearsal_gets_no_policies_watches_or_searchable_snapshots(fewer_nodes):
    es = RecoveryApi("orders", "frozen", ".watches")
    await run(es, "nightly")
    es = es.successor()
    es.mounted = {"frozen"}
    result = await recover(es, rehearsal=True, fewer_nodes=fewer_nodes, indices=RESTORED_INDICES["elasticsearch"])
    assert (list(es.origins), es.repositories) == (["orders"], {})
    assert result.skipped == ("frozen: mounted from a searchable snapshot",)
    body = es.bodies[-1]
    assert not body["include_global_state"]
    assert "index.lifecycle.*" in body["ignore_index_settings"]
    assert ("index.routing.allocation.*" in body["ignore_index_settings"]) == ("index_settings" in body) == fewer_nodes


async def test_snapshot_after_a_recovery_does_not_hide_the_monitors_that_it_skipped():
    monitors = ".opendistro-alerting-config"
    first = RecoveryApi("orders", monitors)
    await run(first, "nightly")
    second = first.successor()
    await recover(second)
    assert second.restored.keys() == {"orders"}
    await run(second, "nightly", owner=Owner(uid="u-2", cluster_id="c-2"), place=BucketConfig(bucket="other"))
    third = second.successor()
    newer = SourceRepository(PATH, "", Destination(bucket="other"), "s3-a")
    await recover(third, sources=(newer, SourceRepository(PATH)), indices=("*", monitors))
    assert third.restored.keys() == {"orders", monitors}


async def test_drill_names_the_data_that_it_could_not_check():
    es = RecoveryApi()
    await run(es, "nightly")
    assert (await restore(es.successor(), drill=True)).unchecked == "the snapshots have none of your indices"
    es.target.indices = {"orders"}
    es.closed = {"archive"}
    await run(es, "nightly")
    assert (await restore(es.successor(), drill=True)).unchecked == "archive: not saved in full"
