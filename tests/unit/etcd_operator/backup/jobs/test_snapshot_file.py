"""Reading the revision from synthetic bbolt files. tests/integration/snapshot reads real ones."""

from __future__ import annotations

import struct

import pytest

from common.storage.failure import Failure
from etcd_operator.backup.jobs.snapshot_file import BBOLT_MAGIC, NOT_AN_ETCD_SNAPSHOT, read_revision

PAGE = 4096
BRANCH = 1
LEAF = 2


def revision(main: int, sub: int = 0) -> bytes:
    return struct.pack(">q", main) + b"_" + struct.pack(">q", sub)


def leaf(elements: list[tuple[bytes, bytes]], number: int = 0) -> bytes:
    head = struct.pack("<QHHI", number, LEAF, len(elements), 0)
    table = b""
    body = b""
    for index, (key, value) in enumerate(elements):
        position = (len(elements) - index) * 16 + len(body)
        table += struct.pack("<IIII", 0, position, len(key), len(value))
        body += key + value
    return head + table + body


def branch(children: list[tuple[bytes, int]], number: int) -> bytes:
    head = struct.pack("<QHHI", number, BRANCH, len(children), 0)
    table = b""
    body = b""
    for index, (key, page) in enumerate(children):
        table += struct.pack("<IIQ", (len(children) - index) * 16 + len(body), len(key), page)
        body += key
    return head + table + body


def meta(number: int, root: int, txid: int) -> bytes:
    return struct.pack("<QHHI", number, 4, 0, 0) + struct.pack(
        "<IIIIQQQQQ", BBOLT_MAGIC, 2, PAGE, 0, root, 0, 0, 9, txid
    )


def file(*pages: bytes) -> bytes:
    return b"".join(page.ljust(PAGE, b"\0") for page in pages)


def bucket(root: int = 0, inline: bytes = b"") -> bytes:
    return struct.pack("<QQ", root, 0) + inline


def read(content: bytes) -> int:
    return read_revision(lambda first, length: content[first : first + length])


def small(last: int, compacted: dict[bytes, int]) -> bytes:
    keys = leaf([(revision(r), b"value") for r in range(2, last + 1)])
    meta_leaf = leaf([(name, revision(r)) for name, r in compacted.items()])
    root = leaf([(b"key", bucket(inline=keys)), (b"meta", bucket(inline=meta_leaf))], 2)
    return file(meta(0, 2, 7), meta(1, 2, 6), root)


def test_the_last_key_has_the_revision() -> None:
    assert read(small(6, {})) == 6


def test_empty_database_is_at_revision_1() -> None:
    assert read(small(1, {})) == 1


@pytest.mark.parametrize("name", [b"finishedCompactRev", b"scheduledCompactRev"])
def test_compact_revision_counts_if_the_last_keys_were_compacted(name: bytes) -> None:
    """Before 3.5.16 a deletion that was compacted left nothing behind."""
    assert read(small(6, {name: 9})) == 9
    assert read(small(6, {name: 4})) == 6


def test_newer_meta_page_is_used() -> None:
    old, new = (leaf([(b"key", bucket(inline=leaf([(revision(r), b"")]))), (b"meta", bucket(inline=leaf([])))], n)
                for r, n in ((5, 2), (8, 3)))  # fmt: skip
    assert read(file(meta(0, 2, 10), meta(1, 3, 11), old, new)) == 8
    assert read(file(meta(0, 3, 12), meta(1, 2, 11), old, new)) == 8


def test_rightmost_branch_is_followed() -> None:
    root = leaf([(b"key", bucket(3)), (b"meta", bucket(inline=leaf([])))], 2)
    keys = branch([(revision(2), 4), (revision(50), 5)], 3)
    left = leaf([(revision(2), b"x" * 99)], 4)
    right = leaf([(revision(50), b""), (revision(77, 3), b"y" * 99)], 5)
    assert read(file(meta(0, 2, 7), meta(1, 2, 6), root, keys, left, right)) == 77


def test_cyclic_tree_is_rejected() -> None:
    root = leaf([(b"key", bucket(3)), (b"meta", bucket(inline=leaf([])))], 2)
    with pytest.raises(Failure) as failed:
        read(file(meta(0, 2, 7), meta(1, 2, 6), root, branch([(revision(2), 3)], 3)))
    assert failed.value.reason == NOT_AN_ETCD_SNAPSHOT


def test_bbolt_file_of_another_application_is_rejected() -> None:
    with pytest.raises(Failure) as failed:
        read(file(meta(0, 2, 7), meta(1, 2, 6), leaf([(b"users", bucket(inline=leaf([])))], 2)))
    assert "no bucket key" in failed.value.message
