"""`triad history`'s Job reads a real continuous backup."""

import time
from datetime import UTC, datetime

import pytest
from aetcd import rpc

from common.storage.failure import Failure
from etcd_operator.keys.history_format import Deletion, Difference, LargeDeletions, Notice, Point, Write
from tests.support.etcd.history import RandomHistory
from tests.support.etcd.key_jobs import BackedUpEtcd
from tests.support.storages import age_key, encrypted, secret_folder, volume

ORDERS = {b"/orders/%03d" % number: b"order" for number in range(40)}


@pytest.fixture
def db(tmp_path):
    with BackedUpEtcd(tmp_path, volume(tmp_path / "backups")) as backed_up:
        yield backed_up.start()


def only(type_, records):
    return [record for record in records if isinstance(record, type_)]


def events_of(db, first, last):
    """Return what etcd's own watch reports."""
    request = rpc.WatchRequest(create_request={"key": b"\0", "range_end": b"\0", "start_revision": first})
    events = []
    responses = rpc.WatchStub(db.client.channel).Watch(iter([request]), timeout=60)
    for response in responses:
        events += ((e.kv.mod_revision, e.kv.key, None if e.type else e.kv.value) for e in response.events)
        if events and events[-1][0] >= last:
            responses.cancel()
            return [event for event in events if event[0] <= last]
    raise AssertionError("The watch ended")


def now():
    time.sleep(0.005)  # recorded times have milliseconds
    moment = datetime.now(UTC).isoformat()
    time.sleep(0.005)
    return moment


def one_segment_each(db, count):
    revisions = []
    for number in range(count):
        db.client.put(b"key", b"%d" % number)
        revisions.append(db.recorded())
    return revisions


@pytest.mark.parametrize("storage", ["volume", "azurite", pytest.param("fake_gcs", marks=pytest.mark.compiled)])
def test_changes_states_and_differences_equal_those_of_etcd(storage, tmp_path, request):
    plain = volume(tmp_path / "backups") if storage == "volume" else request.getfixturevalue(storage).destination()
    with BackedUpEtcd(tmp_path, encrypted(plain, secret_folder(tmp_path / "age", **{"key.txt": age_key()}))) as db:
        history = RandomHistory(db.start().client, seed=len(storage))
        first, last, _ = history.write(60), history.write(60), history.write(20)
        db.recorded()
        expected = [event for event in events_of(db, first + 1, last) if event[1].startswith(b"/3")]
        old, new = ({k: v for k, (v, _) in db.values(at).items() if k.startswith(b"/3")} for at in (first, last))
        db.close()  # the cluster is gone
        span = {"prefixes": ["/3"], "since": {"revision": first}, "until": {"revision": last}, "values": True}

        writes = only(Write, db.history(**span))
        assert [(write.revision, write.key, write.put and write.put.value) for write in writes] == expected != []
        assert {row.key: row.after.value for row in only(Difference, db.history("keys", **span))} == new
        records = db.history("diff", **span)
        assert [point.revision for point in only(Point, records)] == [first, last]
        found = {d.key: (d.before and d.before.value, d.after and d.after.value) for d in only(Difference, records)}
        assert found == {k: (old.get(k), new.get(k)) for k in old.keys() | new.keys() if old.get(k) != new.get(k)}


def test_values_are_sent_only_on_request(db):
    db.client.put(b"key", b"secret")
    db.recorded()

    (write,) = only(Write, db.history())
    (row,) = only(Difference, db.history("keys"))

    assert (write.put.size, write.put.value, row.after.size, row.after.value) == (6, None, 6, None)


def test_accident_stands_out_among_later_writes_whether_it_took_one_request_or_many(db):
    db.put_all(ORDERS | {b"/users/" + key: b"" for key in ORDERS})
    accident = db.delete_prefix(b"/orders/")
    for key in list(ORDERS)[:15]:
        db.delete(b"/users/" + key)
        db.client.put(b"busy")
    last = db.recorded()

    records = db.history(limit=5)

    assert [write.revision for write in only(Write, records)] == list(range(last - 4, last + 1))
    assert only(Notice, records) == [Notice(message="145 earlier changes are not shown; --limit 0 shows all")]
    found = [(one.revision, one.count, one.prefix) for one in only(LargeDeletions, records)[0].deletions]
    assert found == [(accident, 40, b"/orders/0"), (accident + 1, 15, b"/users//orders/0")]
    assert [one.count for one in only(Deletion, db.history(limit=200))] == [40]


def test_time_range_downloads_only_its_own_segments(db, monkeypatch):
    one_segment_each(db, 8)
    since = now()
    wanted = one_segment_each(db, 3)
    until = now()
    one_segment_each(db, 8)
    db.streamer.stop()
    reads = []
    read = db.bucket.read
    monkeypatch.setattr(db.bucket, "read", lambda key, *range_: reads.append(key) or read(key, *range_))
    monkeypatch.setattr(db.bucket, "stream", lambda key, *_: pytest.fail(f"{key} was downloaded"))

    writes = only(Write, db.history(since={"time": since}, until={"time": until}))

    assert [write.revision for write in writes] == wanted
    # Only its contents show that the next segment has no earlier revision.
    assert [int(key.split("-")[-2]) for key in sorted(reads) if key.endswith(".seg")] == [*wanted, wanted[-1] + 1]


@pytest.mark.parametrize("damage", ["missing", "corrupt"])
def test_listing_names_a_damaged_segment_and_continues_behind_it(db, damage):
    revisions = one_segment_each(db, 5)
    db.streamer.stop()
    store = db.streamer.store
    (timeline,) = store.timeline_ids()
    lost = next(segment for segment in store.segments(timeline) if segment.last == revisions[2])
    db.bucket.delete(lost.key) if damage == "missing" else db.bucket.write(lost.key, bytes(lost.size))

    records = db.history()

    assert [write.revision for write in only(Write, records)] == [*revisions[:2], *revisions[3:]]
    assert only(Notice, records) == [
        Notice(message=f"Revisions {lost.last} to {lost.last} of timeline {timeline} are missing or corrupt")
    ]


def test_missing_segment_at_the_start_of_a_time_range_is_named(db):
    one_segment_each(db, 1)
    since = now()
    lost, kept = one_segment_each(db, 2)
    db.streamer.stop()
    store = db.streamer.store
    db.bucket.delete(next(one.key for one in store.segments(store.timeline_ids()[0]) if one.last == lost))

    notice, write, *_ = db.history(since={"time": since})

    assert (notice.message.partition(" of ")[0], write.revision) == (f"Revisions {lost} to {lost}", kept)


def test_listing_shows_where_a_restore_began_another_timeline(db):
    empty = db.save()
    (before,) = one_segment_each(db, 1)
    db.roll_back(empty)
    (after,) = one_segment_each(db, 1)

    first, notice, second, start, end, _ = db.history()

    assert (first.revision, second.revision) == (start.revision, end.revision) == (before, after)
    assert f"Timeline {second.timeline} starts" in notice.message and "ClusterReplaced" in notice.message
    assert only(Write, db.history(until={"timeline": first.timeline})) == [first]
    with pytest.raises(Failure, match="There is no timeline 9-abc"):
        db.history(until={"timeline": "9-abc"})
