"""The repositories below an explicit prefix, as Jobs without a cluster claim and list them."""

import json

import pytest
from msgspec.structs import replace

from common.features.backups.coverage import assemble
from common.features.backups.lineage.graph import Lineage
from common.features.backups.lineage.model import Ancestry, Fork
from common.features.backups.programs.copy_retention import CopyRetention
from common.storage.backends import open_storage
from common.storage.failure import Failure
from common.text import epoch
from es_operator.backup.jobs import listing
from es_operator.backup.jobs.backup import claim_repository
from es_operator.backup.jobs.schedule_record import ScheduleRecord, write_record
from es_operator.restore.jobs.restore import with_sources
from tests.support.storages import volume
from tests.unit.es_operator.backup.jobs.test_backup import OWNER, make_request
from tests.unit.es_operator.restore.jobs import test_restore

SUCCESSOR = replace(OWNER, uid="u-2", cluster_id="c-2")
ANCESTRY = Ancestry(forks=(Fork((OWNER.uid,), "2026-01-01T00:00:00Z"),), time="2026-01-02T00:00:00Z")


@pytest.fixture
def place(tmp_path):
    return volume(tmp_path / "backups")


def claim(place, owner, ancestry=None):
    return claim_repository(replace(make_request(place=place), base_path="shop", ancestry=ancestry), owner)[0]


def name(day, label):
    return f"2026010{day}t000000z-{label}"


def store(place, path, *snapshots, partial=()):
    """Write the index of a repository. Each snapshot is a day, a label and its indices."""
    data = {"snapshots": [], "indices": {}}
    for day, label, *indices in snapshots:
        start = int(epoch(f"2026-01-0{day}T00:00:00Z") * 1000)
        entry = {"name": name(day, label), "uuid": str(day), "start_time_millis": start}
        data["snapshots"].append(entry | {"state": 3 if day in partial else 1})
        for index in indices:
            data["indices"].setdefault(index, {"snapshots": []})["snapshots"].append(str(day))
    open_storage(place).write(f"{path}/index-0", json.dumps(data).encode())


def test_successor_never_shares_a_repository_and_keeps_its_own(place):
    assert claim(place, OWNER) == "shop"
    own = claim(place, SUCCESSOR, ANCESTRY)
    assert own.startswith("shop/")
    assert claim(place, OWNER) == "shop", "the first cluster may still be running"
    open_storage(place).delete("shop/.owner.json")
    assert claim(place, replace(SUCCESSOR, uid="recreated"), ANCESTRY) == own


def test_cluster_with_another_name_is_refused(place):
    claim(place, OWNER)
    with pytest.raises(Failure, match="PrefixTaken"):
        claim(place, replace(SUCCESSOR, name="copy"), ANCESTRY)


def test_no_cluster_writes_to_a_scheduled_copy(place):
    open_storage(place).write("shop/.read-only", b"")
    with pytest.raises(Failure, match=r"PrefixTaken.*is a copy"):
        claim(place, OWNER)


@pytest.mark.parametrize("ancestry", [ANCESTRY, None])
def test_earlier_repository_is_a_source_or_is_named(place, ancestry):
    store(place, claim(place, OWNER), (1, "nightly", "orders", "customers"))
    own = claim(place, SUCCESSOR, ancestry)
    store(place, own, (3, "hourly", "orders"))
    request = with_sources(open_storage(place), test_restore.make_request(), "shop")
    assert [source.path for source in request.sources] == ([own, "shop"] if ancestry else [own])
    assert bool(request.left_out) == (ancestry is None)


@pytest.mark.parametrize("limit", [0, listing.MAX_LISTED_PARTS])
def test_coverage_is_recorded_or_derived_from_the_previous_run(place, limit, monkeypatch):
    monkeypatch.setattr(listing, "MAX_LISTED_PARTS", limit)
    nightly = ("nightly", "orders", "orders-old", ".ds-logs-2026.01.01-000001")
    store(place, "shop", (1, *nightly, "gone"), (2, *nightly), (3, "hourly", "orders"), (4, "hourly", "orders"))
    record = ScheduleRecord(
        snapshot=name(4, "hourly"),
        schedule="hourly",
        scope=("orders*",),
        volumes=(("data", 5),),
        namesakes=(name(3, "hourly"),),
    )
    write_record(open_storage(place), "shop", record)
    found = listing.stored_snapshots(open_storage(place), "shop")
    pieces = {piece.backup.name: [part.name for part in piece.parts] for piece in assemble(found)}
    assert pieces == {name(4, "hourly"): ["orders", "global state"], name(2, "nightly"): ["logs"]}
    assert [one.schedule for one in found] == ["hourly", "", "", ""]
    assert found[0].group_volume_bytes == (("data", 5),)


@pytest.mark.parametrize(
    ("secured", "index", "anonymous_access"),
    [(False, "orders", True), (True, "orders", False), (False, ".opendistro_security", False), (None, "orders", False)],
    ids=["plain", "secured", "secured under 0.3.0", "no record"],
)
def test_access_counts_as_anonymous_only_with_a_record(place, secured, index, anonymous_access):
    store(place, "shop", (1, "nightly", index))
    if secured is not None:
        write_record(open_storage(place), "shop", ScheduleRecord(snapshot=name(1, "nightly"), secured=secured))
    (found,) = listing.stored_snapshots(open_storage(place), "shop")
    assert found.anonymous_access is anonymous_access


@pytest.mark.parametrize(
    ("scope", "newest", "expired_days"),
    [(("*", "-new"), ["orders"], [1]), (("*",), ["orders"], [1, 2, 3]), (("*",), ["orders", "new"], [1, 2, 3])],
    ids=["closed", "deleted", "saved"],
)
@pytest.mark.parametrize("limit", [0, listing.MAX_LISTED_PARTS])
def test_copy_keeps_the_partial_snapshots_that_may_alone_have_an_index(
    place, scope, newest, expired_days, limit, monkeypatch
):
    monkeypatch.setattr(listing, "MAX_LISTED_PARTS", limit)
    runs = [["orders"], ["orders", "new"], ["orders", "new"], newest]
    store(place, "shop", *((day, "nightly", *indices) for day, indices in enumerate(runs, 1)), partial=(2, 3))
    record = ScheduleRecord(snapshot=name(4, "nightly"), schedule="nightly", scope=scope)
    write_record(open_storage(place), "shop", record)
    found = listing.stored_snapshots(open_storage(place), "shop")
    expired = CopyRetention(count=1).expired(found, Lineage(), found[0].taken)
    assert expired == {name(day, "nightly") for day in expired_days}
