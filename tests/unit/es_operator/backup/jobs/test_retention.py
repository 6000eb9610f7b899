"""Retention keeps the last snapshot of an index that nobody has deleted."""

import pytest
from msgspec.structs import replace

from common.text import epoch
from tests.support.es.recovery_api import RecoveryApi
from tests.unit.es_operator.backup.jobs.test_backup import OWNER, _no_pauses  # noqa: F401
from tests.unit.es_operator.restore.jobs.test_assembly import recover, run

SHRANK = "CoverageShrank: The newest snapshot lacks customers."


@pytest.fixture
async def es():
    es = RecoveryApi("orders", "customers")
    es.clock += 0.5
    await run(es, "nightly")
    return es


async def test_closed_index_is_kept_until_the_user_releases_it(es):
    es.closed = {"customers"}
    for _ in range(3):
        result = await run(es, "nightly", count=1)
    assert result.warning.startswith(SHRANK)
    assert [one["indices"] for one in es.snapshots.values()] == [["customers", "orders"], ["orders"]]
    result = await run(es, "nightly", count=1, released_until=epoch(result.warning.rpartition("=")[2]))
    assert (result.warning, len(es.snapshots)) == ("", 1)


async def test_deleted_index_expires(es):
    es.target.indices.remove("customers")
    result = await run(es, "nightly", count=1)
    assert (result.warning, result.deleted) == ("", 1)


async def test_narrowed_schedule_keeps_an_index_until_another_saves_it(es):
    assert (await run(es, "nightly", "orders", count=1)).warning.startswith(SHRANK)
    await run(es, "weekly")
    result = await run(es, "nightly", "orders", count=1)
    assert (result.warning, result.deleted) == ("", 2)


async def test_index_that_was_lost_with_the_cluster_state_is_kept_and_recovered(es):
    es.target.indices.remove("customers")
    for _ in range(2):
        result = await run(es, "nightly", count=1, owner=replace(OWNER, cluster_id="formed-again"))
    assert result.warning.startswith(SHRANK)
    assert (await recover(es.successor())).indices == 2


async def test_lost_index_that_a_client_has_created_again_is_kept_until_it_is_restored(es):
    owner = replace(OWNER, cluster_id="formed-again")
    (original,) = es.snapshots
    created = es.created.pop("customers")
    for _ in range(2):
        assert (await run(es, "nightly", count=1, owner=owner)).warning.startswith(SHRANK)
    skipped = (await recover(es.successor())).skipped
    assert skipped[0].startswith(f"customers: lost and created again; the earlier documents are in snapshot {original}")

    es.target.indices.remove("customers")  # to make way for the restore
    await run(es, "nightly", count=1, owner=owner)
    assert original in es.snapshots

    es.target.indices.add("customers")
    es.created["customers"] = created
    assert (await run(es, "nightly", count=1, owner=owner)).warning == ""
    assert original not in es.snapshots
