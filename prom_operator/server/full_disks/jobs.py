"""`python -m prom_operator check-room`: check that a volume has room for the repair of its write-ahead log (WAL)."""

from __future__ import annotations

import argparse
import shutil
from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path

from common.sdk import BaseResult, Failure
from common.sdk.jobs import add_termination_log_option, run_restore_job
from common.sdk.storage import VOLUME_TOO_SMALL, translate_volume_errors

MARGIN_BYTES = 64 << 20
"""For the samples that arrive until the server stops, and the chunks that it writes while it replays the WAL."""
SEGMENT_BYTES = 128 << 20
"""The default limit of a segment."""
_SEGMENTS = ("w[ab]l/[0-9]*", "*/w[ab]l/[0-9]*")
"""The database is at the root of its volume or in a subPath. `wbl` is the log of out-of-order samples."""


def segment_sizes(volume: Path) -> Iterator[int]:
    """Yield the bytes of each WAL segment. A repair copies the damaged one."""
    for pattern in _SEGMENTS:
        for path in volume.glob(pattern):
            with suppress(FileNotFoundError):  # the server has truncated its WAL
                yield path.stat().st_size


def check_room(volume: Path) -> None:
    """Raise Failure unless a copy of any segment fits. If none is found, assume a complete one."""
    needed = max(segment_sizes(volume), default=SEGMENT_BYTES) + MARGIN_BYTES
    free = shutil.disk_usage(volume).free
    if free < needed:
        raise Failure(VOLUME_TOO_SMALL, f"{free >> 20}Mi are free, and the repair needs {-(-needed >> 20)}Mi")


def main(arguments: Sequence[str]) -> int:
    """Run the command and return its exit code."""
    options = parser().parse_args(arguments)

    def work() -> BaseResult:
        with translate_volume_errors(options.volume):
            check_room(options.volume)
        return BaseResult()

    return run_restore_job(work, {VOLUME_TOO_SMALL}, options.termination_log)


def parser() -> argparse.ArgumentParser:
    """Return the parser for the options that server/full_disks/objects.py builds."""
    description = "Check that a volume has room for the repair of its write-ahead log."
    command = argparse.ArgumentParser(prog="prom-operator check-room", description=description)
    command.add_argument("--volume", required=True, type=Path, metavar="FOLDER", help="mount path of the volume")
    add_termination_log_option(command)
    return command
