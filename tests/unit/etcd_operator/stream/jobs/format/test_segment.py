"""The segment codec."""

import os

import pytest
from hypothesis import given
from hypothesis import strategies as st

from etcd_operator.stream.jobs.format.segment import (
    CorruptSegment,
    Event,
    Revision,
    decode_chunks,
    decode_parts,
    encode_block,
)

PUT = Event(b"put", False, 7, 60)
DELETE = Event(b"delete", True)
SEGMENT = encode_block([Revision(2, [PUT], 1, 1000, 900)]) + encode_block([Revision(3, [PUT, DELETE], 2, 2000)])
VERSION_1 = (
    "545249414453454700010000002a1de39837b3e29b4dcc7a4ee46b6af904baa1498ff809fb6d15e9f0443c010996"
    "78019b388d79d29423cc05a52587d86da61c614b49cd492d493dccc0c07496fdc259d63b8700ec2a0e20"
)


def test_a_stored_segment_of_version_1_can_be_read() -> None:
    assert list(decode_parts(bytes.fromhex(VERSION_1))) == [Revision(3, [PUT, DELETE], 2, 2000, 1500)]


@given(st.integers(0, len(SEGMENT) - 1), st.integers(1, 255))
def test_any_changed_byte_is_detected_before_a_revision_is_returned(at: int, flip: int) -> None:
    with pytest.raises(CorruptSegment):
        next(decode_parts(SEGMENT[:at] + bytes([SEGMENT[at] ^ flip]) + SEGMENT[at + 1 :]))


@given(st.integers(0, len(SEGMENT) - 1), st.integers(1, 255), st.integers(1, len(SEGMENT)))
def test_chunks_of_any_size_give_the_same_revisions_and_detect_a_changed_byte(at: int, flip: int, size: int) -> None:
    def decode(segment):
        return list(decode_chunks(segment[first : first + size] for first in range(0, len(segment), size)))

    assert [revision.events for revision in decode(SEGMENT)] == [[PUT], [PUT, DELETE]]
    for corrupt in (SEGMENT[:at] + bytes([SEGMENT[at] ^ flip]) + SEGMENT[at + 1 :], SEGMENT[:-1], b""):
        with pytest.raises(CorruptSegment):
            decode(corrupt)


@pytest.mark.parametrize(
    ("value", "most"), [(b"text " * 40_000, 5000), (os.urandom(200_000), 200_200)], ids=["text", "random"]
)
def test_large_values_are_compressed_if_that_helps(value: bytes, most: int) -> None:
    revisions = [Revision(2, [Event(value)], 1, 1000)]
    assert len(encode_block(revisions)) < most
    assert list(decode_parts(encode_block(revisions))) == revisions
