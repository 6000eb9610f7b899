"""What a retirement hides and deletes in one prefix."""

from argparse import Namespace
from functools import partial

import pytest

from common.control.annotations.values import parse_retirement
from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage.model import Ancestry, Branch, Fork
from common.features.backups.lineage.store import claim_prefix, read_branches, read_inventory, record_branch
from common.features.backups.programs import pruning
from common.features.backups.programs.catalog import index_objects, upload_object, write_manifest
from common.features.backups.programs.entrypoint import UploadRequest
from common.features.backups.programs.list_program import described_snapshots
from common.features.backups.programs.retirement import expire_retired, record_retirement
from common.features.backups.retirement.records import RetirementRecord, in_effect
from common.features.backups.retirement.selection import is_continued, of_predecessor, without_retired
from common.features.backups.retirement.store import read_retirements, write_retirement
from common.storage.backends import open_storage
from common.storage.failure import Failure
from common.storage.transfer.object_lock import Lock
from common.text import timestamp
from common.workload.retirement import Retirement
from tests.support.storages import volume

PREFIX = "shop/db"
RETIRED_AT = 1e9
RETIREMENT = Retirement(time=timestamp(RETIRED_AT), expire_after="0s")
FORMAT = pruning.PruneFormat(partial(pruning.removable_snapshots, ours=lambda _: True))


class Prefix:
    def __init__(self, config):
        self.config = config
        self.storage = open_storage(config)

    def back_up(self, uid, seconds, data_id=""):
        request = UploadRequest(place=self.config, owner=Owner(uid=uid, cluster_id=data_id or uid), prefix=PREFIX)
        write_manifest(self.storage, upload_object(self.storage, request, f"{uid}.db", [b"data"], RETIRED_AT + seconds))

    def snapshots(self):
        return list(described_snapshots(self.storage, index_objects(self.storage.list_(PREFIX)), PREFIX))

    def stored(self):
        return sorted(one.owner_uid for one in self.snapshots())

    def recoverable(self, uid="next"):
        inventory = read_inventory(self.storage, PREFIX, self.snapshots())
        records = in_effect(read_retirements(self.storage, PREFIX))
        return sorted(one.owner_uid for one in without_retired(inventory, records, uid).backups)

    def expire(self):
        options = Namespace(prefix=PREFIX, retirement=RETIREMENT, owner_uid="", whole_prefix=False)
        return expire_retired(FORMAT, self.storage, self.snapshots(), options)


@pytest.fixture
def prefix(tmp_path):
    created = Prefix(volume(tmp_path / "backups"))
    created.back_up("old", -10)
    created.back_up("old", 10)
    write_retirement(created.storage, PREFIX, RetirementRecord(time=RETIREMENT.time, declared_by="EtcdClass gold"))
    return created


def test_only_the_cluster_that_existed_is_hidden_and_deleted(prefix):
    prefix.back_up("later", 20)
    prefix.storage.write(f"{PREFIX}/notes.txt", b"not from triad")
    assert prefix.recoverable() == ["later"]
    assert prefix.expire().remaining == 0
    assert (prefix.stored(), prefix.storage.read(f"{PREFIX}/notes.txt")) == (["later"], b"not from triad")


@pytest.mark.parametrize("source", ["retained PVCs", "a restore"])
def test_data_that_a_later_cluster_has_is_not_retired(prefix, source):
    prefix.back_up("later", 20, "old" if source == "retained PVCs" else "")
    if source == "a restore":
        ancestry = Ancestry(forks=(Fork(("old",), timestamp(RETIRED_AT + 10)),), time=timestamp(RETIRED_AT + 15))
        record_branch(prefix.storage, PREFIX, Branch(owner=Owner(uid="later"), ancestry=ancestry))
    prefix.expire()
    assert prefix.recoverable() == ["later", "old", "old"]


def test_a_locked_backup_stays_retired_after_the_earlier_ones_are_deleted(prefix, monkeypatch):
    newest = max(one.key for one in prefix.snapshots())
    with monkeypatch.context() as locked:
        locked.setattr(prefix.storage, "lock", lambda key, now: Lock("legal hold") if key == newest else None)
        result = prefix.expire()
    assert (result.remaining, result.warning) == (1, "It has a legal hold")
    assert (prefix.stored(), prefix.recoverable()) == (["old"], [])
    assert (prefix.expire().remaining, prefix.stored()) == (0, [])


def test_only_the_marked_cluster_withdraws_its_retirement(tmp_path):
    prefix = Prefix(volume(tmp_path / "other"))
    prefix.back_up("marked", 10)

    def record(uid, retirement):
        options = Namespace(prefix=PREFIX, owner_uid=uid, retirement=retirement, retired_cluster="shop/db")
        record_retirement(prefix.storage, options)

    record("marked", RETIREMENT)
    record("next", None)
    assert (prefix.recoverable(), prefix.recoverable("marked")) == ([], ["marked"])
    record("marked", None)
    prefix.expire()
    assert prefix.recoverable() == ["marked"]


def test_a_prefix_that_another_cluster_owns_gets_no_record(tmp_path):
    prefix = Prefix(volume(tmp_path / "other"))
    claim_prefix(prefix.storage, PREFIX, Owner(uid="theirs", namespace="shop", name="other"))
    prefix.back_up("theirs", -10)
    options = Namespace(prefix=PREFIX, owner_uid="marked", retirement=RETIREMENT, retired_cluster="shop/db")
    record_retirement(prefix.storage, options)
    assert prefix.recoverable() == ["theirs"]


@pytest.mark.parametrize(("seconds", "left"), [(-20, []), (20, ["second"])], ids=["before", "after"])
def test_a_recreation_counts_by_its_time_if_the_listing_has_only_the_last_uid(tmp_path, seconds, left):
    prefix = Prefix(volume(tmp_path / "other"))
    for uid in ("first", "second"):
        claim_prefix(prefix.storage, PREFIX, Owner(uid=uid, cluster_id="data"), now=RETIRED_AT + seconds)
    prefix.back_up("second", -10, "data")
    record = RetirementRecord(time=RETIREMENT.time, declared_by="ElasticsearchClass gold")
    write_retirement(prefix.storage, PREFIX, record)
    assert (prefix.recoverable(), is_continued(record, read_branches(prefix.storage, PREFIX))) == (left, bool(left))
    prefix.expire()
    assert prefix.stored() == left


def test_a_successor_gets_only_the_last_owner_of_the_name(prefix):
    def offered(*records):
        inventory = read_inventory(prefix.storage, PREFIX, prefix.snapshots())
        return {one.owner_uid for one in of_predecessor(inventory, records).backups}

    first = RetirementRecord(time=RETIREMENT.time)
    second = timestamp(RETIRED_AT + 30)
    assert offered(first) == {"old"}
    assert offered(first, RetirementRecord(time=second, expired=True)) == set()
    prefix.back_up("later", 20)
    assert offered(first) == offered(first, RetirementRecord(time=second)) == {"later"}


def test_a_damaged_record_is_not_an_absent_one(prefix):
    prefix.storage.write(f"{PREFIX}/.retired/damaged.retirement", b"{")
    with pytest.raises(Failure, match="not a valid record"):
        prefix.recoverable()


def test_the_annotation_takes_a_plain_time_and_refuses_what_is_no_retirement():
    assert parse_retirement("{time: 2026-01-31T13:00:00+01:00, expireAfter: 90d}").utc_time == "2026-01-31T12:00:00Z"
    for text in ("true", "{expireAfter: 90d}", "{time: 2026-02-31T00:00:00Z}", "{time: 2026-01-31T12:00:00Z, ttl: 1d}"):
        assert isinstance(parse_retirement(text), str)
