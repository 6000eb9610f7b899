"""Tells which blocks of its source a running clone does not have yet.

Both servers compact, so their blocks differ. But each block lists the first ones that it descends from, and the clone's
blocks go on listing those of the source. Source: Prometheus, tsdb/compact.go.
"""

from collections.abc import Callable
from pathlib import Path

from prom_operator.backup.jobs.capture import capture
from prom_operator.backup.jobs.tsdb import BlockMeta


def lacked_by(running: Path) -> Callable[[BlockMeta], bool]:
    """Return the test for a block. One from before all of the clone's is what its retention has deleted."""
    with capture(running) as tsdb:
        present = {ulid for block in tsdb.blocks for ulid in _origins(block)}
        start = min((block.min_time for block in tsdb.blocks), default=float("-inf"))
    return lambda block: block.max_time > start and not present.issuperset(_origins(block))


def _origins(block: BlockMeta) -> tuple[str, ...]:
    return block.compaction.sources or (block.ulid,)
