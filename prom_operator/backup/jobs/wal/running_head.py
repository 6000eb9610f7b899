"""Saves the samples that a running server would discard when it gets the blocks of another.

A server that loads a block drops its whole head up to the end of that block, whichever series the block has. So the
blocks must have those samples too. Source: Prometheus, tsdb/db.go.
"""

from pathlib import Path

from prom_operator.backup.jobs.archive import write_file
from prom_operator.backup.jobs.capture import capture
from prom_operator.backup.jobs.wal.head import Head
from prom_operator.backup.jobs.wal.merge import merge_heads


def include_head(data: Path, running: Path, end: int) -> None:
    """Add the samples from before `end` in the head of a running server to a TSDB that no server uses."""
    logs = data / "head-running"
    with capture(running) as tsdb:
        head = Head(tsdb)
        if head.start >= end:
            return
        for file in head.files:
            write_file(logs / file.name, file.read())
    merge_heads(data, [logs], before=end)
