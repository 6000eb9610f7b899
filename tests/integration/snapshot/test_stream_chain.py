"""Reading a segment that one large revision made, on a real S3 server."""

import os

from etcd_operator.stream.jobs.format.chain import read_revisions
from etcd_operator.stream.jobs.format.segment import Event, Revision, encode_block, next_digest
from tests.integration.snapshot.test_stream_store import START, History


def test_a_large_segment_is_never_downloaded_as_a_whole(s3, monkeypatch):
    history = History(s3)
    events = [Event(os.urandom(1 << 20)) for _ in range(10)]
    base = history.base(0)
    store = history.store
    number = START + 1
    digest = next_digest(0, events)
    segment = b"".join(encode_block([Revision(number, [e], digest, 5, partial=e is not events[-1])]) for e in events)
    store.write_segment(history.id, segment, first=number, last=number, observed=5)
    read = store.bucket.read
    sizes = []

    def measured_read(*arguments):
        sizes.append(len(body := read(*arguments)))
        return body

    monkeypatch.setattr(store.bucket, "read", measured_read)
    assert list(read_revisions(store, base)) == [Revision(number, events, digest, 5)]
    assert max(sizes) < len(segment) / 2
    assert list(read_revisions(store, base, with_events=False)) == [Revision(number, [], digest, 5)]
