"""The structure of written files. tests/integration/snapshot has bbolt itself check them."""

from __future__ import annotations

from pathlib import Path

import pytest

from etcd_operator.backup.jobs.snapshot_file import BRANCH, DIGEST_BYTES, PAGE, BoltReader, VerifiedStream
from etcd_operator.restore.jobs.replay.bolt_writer import write_snapshot

PAGE_BYTES = 512  # small, so that few keys make a deep tree


def written(folder: Path, count: int, key_bytes: int, value_bytes: int) -> bytes:
    """Write a bucket, check that it reads back, and return the file."""
    elements = [(number.to_bytes(key_bytes), bytes([number % 256]) * value_bytes) for number in range(count)]
    write_snapshot(folder / "db", [(b"empty", []), (b"full", iter(elements))], PAGE_BYTES)
    content = b"".join(VerifiedStream([(folder / "db").read_bytes()]))
    reader = BoltReader(lambda first, length: content[first : first + length])
    assert {name: list(reader.items(name)) for name in reader.bucket_names()} == {b"empty": [], b"full": elements}
    return content


@pytest.mark.parametrize(("key_bytes", "value_bytes"), [(17, 0), (17, 215), (200, 10), (600, 3000)])
def test_pages_are_numbered_in_place_and_no_branch_has_one_child(
    tmp_path: Path, key_bytes: int, value_bytes: int
) -> None:
    for count in (*range(40), 500):
        content = written(tmp_path, count, key_bytes, value_bytes)
        number = 0
        while number * PAGE_BYTES < len(content) - DIGEST_BYTES:
            recorded, flags, children, overflow = PAGE.unpack_from(content, number * PAGE_BYTES)
            assert recorded == number
            assert flags != BRANCH or children >= 2
            number += 1 + overflow
        assert len(content) == number * PAGE_BYTES + DIGEST_BYTES


@pytest.mark.parametrize("value_bytes", [100, 250, 520, 1030])
def test_values_just_above_a_share_of_a_page_waste_little(tmp_path: Path, value_bytes: int) -> None:
    assert len(written(tmp_path, 1000, 17, value_bytes)) < 1.25 * 1000 * (16 + 17 + value_bytes)
