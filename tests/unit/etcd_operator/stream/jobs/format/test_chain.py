"""Joining the parts of a revision, and verifying them without keeping them."""

from types import SimpleNamespace

import pytest

from etcd_operator.stream.jobs.format.chain import _Chain
from etcd_operator.stream.jobs.format.segment import Event, Revision, encode_block, next_digest

PUT = Event(b"put", False, 7, 60)
DELETE = Event(b"delete", True)
DIGEST = next_digest(0, [PUT, DELETE])
BEGUN = encode_block([Revision(2, [PUT], 1, 1000, partial=True)])


def read(segment, with_events):
    chain = _Chain(SimpleNamespace(revision=1, digest=0), with_events)
    return list(chain.extend("key", [segment])), chain.problem


@pytest.mark.parametrize("with_events", [True, False])
def test_a_revision_in_several_blocks_is_returned_whole_or_not_at_all(with_events):
    whole = BEGUN + encode_block([Revision(2, [DELETE], DIGEST, 1000)])
    assert read(whole * 2, with_events) == ([Revision(2, [PUT, DELETE] * with_events, DIGEST, 1000)], "")
    for broken in (BEGUN, BEGUN + encode_block([Revision(3, [PUT], 2, 1000)])):
        assert read(broken, with_events) == ([], "key has only a part of revision 2")
    other = BEGUN + encode_block([Revision(2, [PUT], DIGEST, 1000)])
    assert read(other, with_events) == ([], "key belongs to a different history")
