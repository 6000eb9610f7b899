import uuid

import msgspec
from msgspec.structs import replace

from common.control.condition import timestamp
from common.snapshot.lineage.decision import Action, latest
from common.snapshot.lineage.model import Branch
from common.snapshot.list_program import search_result
from common.snapshot.result import MAX_MESSAGE_BYTES
from tests.support.lineage.records import backup, holding, owner


def uid(number):
    return str(uuid.uuid5(uuid.NAMESPACE_OID, str(number)))


def test_many_recoveries_fit_in_a_termination_message():
    records = []
    for number in range(40):
        if records:
            ancestry = latest(holding(*records), now=timestamp(100 * number)).ancestry
            records.append(Branch(owner=owner(uid(number)), ancestry=ancestry))
        records.append(replace(backup(uid(number), 0, cluster_id=uid(-number)), time=timestamp(100 * number + 50)))
    result = search_result(holding(*records), "ns/db")
    decision = latest(result.inventory)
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
    decision = latest(result.inventory)
    assert (result.omitted_until, decision.left_out) == ("", ())
    assert decision.sources[0].newest.size == 299
