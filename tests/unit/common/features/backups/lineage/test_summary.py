import uuid

import msgspec
from msgspec.structs import replace

from common.features.backups.coverage import Coverage, Part
from common.features.backups.formats.listing import FAILED, PARTIAL
from common.features.backups.formats.result import MAX_MESSAGE_BYTES
from common.features.backups.lineage.decision import Action, decide_latest
from common.features.backups.lineage.model import Branch
from common.features.backups.programs.list_program import search_result
from common.text import timestamp
from tests.support.lineage.records import backup, holding, owner


def uid(number):
    return str(uuid.uuid5(uuid.NAMESPACE_OID, str(number)))


def test_many_recoveries_fit_in_a_termination_message():
    records = []
    for number in range(40):
        if records:
            ancestry = decide_latest(holding(*records), now=timestamp(100 * number)).ancestry
            records.append(Branch(owner=owner(uid(number)), ancestry=ancestry))
        records.append(replace(backup(uid(number), 0, cluster_id=uid(-number)), time=timestamp(100 * number + 50)))
    result = search_result(holding(*records), "ns/db")
    decision = decide_latest(result.inventory)
    assert len(msgspec.json.encode(result)) <= MAX_MESSAGE_BYTES
    assert result.omitted_until
    assert (decision.action, decision.left_out) == (Action.RESTORE, ())
    assert decision.sources[0].newest.owner_uid == uid(39)


def test_shards_of_a_recreated_server_stay_one_cluster_with_the_largest_size():
    backups = [
        backup(resource, hour, shard=shard, cluster_id=uid(shard), size=shard, name=f"shard-{shard}/{hour}")
        for resource, hour in (("first", 1), ("recreated", 2))
        for shard in range(300)
    ]
    result = search_result(holding(*backups), "ns/db")
    decision = decide_latest(result.inventory)
    assert (result.omitted_until, decision.left_out) == ("", ())
    assert decision.sources[0].newest.size == 299


def test_size_is_that_of_the_backup_with_the_history_after_a_disk_was_lost():
    def shard(hour, start, size):
        coverage = Coverage(parts=(Part("shard-0", ((start, hour),)),))
        return backup("a", hour, shard=0, coverage=coverage, size=size, volume_bytes=2 * size)

    result = search_result(holding(shard(4, 0, 900), shard(5, 0, 500), shard(7, 6, 1)), "ns/db")
    newest = decide_latest(result.inventory).sources[0].newest
    assert (newest.size, newest.volume_bytes) == (500, 1000)


def test_overfull_summary_keeps_the_former_uid_of_the_newest_cluster():
    old = [backup(uid(number), 1) for number in range(150)]
    link = Branch(owner=owner("recreated"), former_uids=("first",))
    result = search_result(holding(*old, backup("first", 2), backup("recreated", 3), link), "ns/db")
    assert result.omitted_until
    assert decide_latest(result.inventory).sources[0].ids == {"first", "recreated"}


def test_overfull_summary_keeps_the_only_backup_with_data():
    empty = [backup(uid(number), 2, empty=True) for number in range(150)]
    result = search_result(holding(backup("a", 1), *empty), "ns/db")
    assert decide_latest(result.inventory).sources[0].newest.name == "a-1"


def test_partial_snapshot_between_failed_ones_is_a_source():
    states = enumerate((FAILED, PARTIAL, FAILED))
    nightly = [backup("a", hour, prefix="ns/db/nightly", state=state) for hour, state in states]
    result = search_result(holding(*nightly, backup("a", 4)), "ns/db")
    assert [source.newest.name for source in decide_latest(result.inventory).sources] == ["a-4", "a-1"]
