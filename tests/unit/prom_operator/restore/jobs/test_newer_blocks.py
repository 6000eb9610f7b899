"""A refresh downloads only the blocks with samples that the clone lacks."""

import json

import pytest

from prom_operator.backup.jobs.tsdb import read_blocks
from tests.support import storages
from tests.support.prom.snapshots import FORMATS, FakeServer, recover


def compacted_from(block, *sources):
    meta = block / "meta.json"
    meta.write_text(json.dumps(json.loads(meta.read_text()) | {"compaction": {"sources": sources}}))


@pytest.mark.parametrize("format", FORMATS)
def test_blocks_that_the_clone_has_compacted_or_let_expire_are_skipped(tmp_path, format):
    config = storages.volume(tmp_path / "bucket")
    source = FakeServer(tmp_path / "source", (0, 6), (6, 12), (12, 18), (7, 8), (18, 20))
    _expired, known, partly_new, late, new = source.blocks
    compacted_from(known, "a", "b")
    compacted_from(partly_new, "c", "d")
    clone = FakeServer(tmp_path / "clone", (6, 14))
    compacted_from(clone.blocks[0], "a", "b", "c", "own")
    source.back_up(config, 21, format)

    recover(config, tmp_path / "data", head_of=clone.data, only_newer=True)

    assert {block.ulid for block in read_blocks(tmp_path / "data")} == {partly_new.name, late.name, new.name}
