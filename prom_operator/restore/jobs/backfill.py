"""`python -m prom_operator backfill`: add what `restore --flush-head` has downloaded to the volume of a running server.

That server loads new blocks within a minute, and returns a sample that several blocks have only once. So an attempt can
be repeated. Source: Prometheus, tsdb/db.go.
"""

import argparse
import json
import shutil
import time
from collections.abc import Sequence
from datetime import datetime
from pathlib import Path

from common.sdk import Failure, timestamp
from common.sdk.jobs import add_termination_log_option, retry_failures, run_restore_job
from common.sdk.storage import VOLUME_TOO_SMALL, fsync_path, remove_path, translate_volume_errors
from prom_operator.backup.job_results import RestoreResult
from prom_operator.backup.jobs.archive import write_file
from prom_operator.backup.jobs.capture import capture
from prom_operator.backup.jobs.listing import SNAPSHOT_MISSING
from prom_operator.backup.jobs.tsdb import CHANGED, NOT_BLOCKS, BlockMeta, DataFile
from prom_operator.backup.jobs.wal.head import Head
from prom_operator.client.replica import PrometheusClient
from prom_operator.restore.jobs.restore import fit_result
from prom_operator.restore.jobs.volume import STAGING_DIR, read_record

STARTUP_TIMEOUT_SECONDS = 1800.0
POLL_SECONDS = 1.0
RESERVED_SHARE = 0.15
MAX_RESERVED_BYTES = 20 << 30
"""What stays free on the volume, for the samples that the server is scraping."""
PERMANENT_FAILURES = frozenset({SNAPSHOT_MISSING, NOT_BLOCKS, VOLUME_TOO_SMALL})
_TRIGGERED = "prometheus_tsdb_compactions_triggered_total"
_FAILED = "prometheus_tsdb_compactions_failed_total"
_HEAD_START = "prometheus_tsdb_head_min_time"


def backfill(data: Path, server: PrometheusClient, target: Path, before: float) -> RestoreResult:
    """Copy the blocks with the samples from before a time. Raises Failure."""
    record = read_record(data)
    if record is None:
        raise Failure(SNAPSHOT_MISSING, f"Nothing was restored to {data}")
    if record.parts:
        end = min(max(part.max_time for part in record.parts), round(before * 1000))
        _await_blocks(server, end)
        with capture(data) as tsdb:
            for block in _in_safe_order(tsdb.blocks, target, end):
                if block.min_time < end and not (target / block.ulid).exists():
                    files = [file for file in tsdb.block_files if file.name.startswith(f"{block.ulid}/")]
                    _add_block(block, files, target, end)
    return RestoreResult(**{name: getattr(record, name) for name in RestoreResult.__struct_fields__})


def _in_safe_order(blocks: Sequence[BlockMeta], target: Path, end: int) -> list[BlockMeta]:
    """The newest are first, in case the volume fills up. But those that replace the target's head leave no gap."""
    with capture(target) as tsdb:
        head_start = Head(tsdb).start
    oldest_first = sorted(blocks, key=lambda block: block.max_time)
    replacing = [block for block in oldest_first if min(block.max_time, end) > head_start]
    return [*replacing, *(block for block in reversed(oldest_first) if block not in replacing)]


def _await_blocks(server: PrometheusClient, end: int) -> None:
    """The server compacts once a minute, and the late samples last. So a run is over when the next one starts."""
    retry_failures(server.version, STARTUP_TIMEOUT_SECONDS)
    while (metrics := server.metrics(_TRIGGERED, _FAILED, _HEAD_START)).get(_TRIGGERED, 0) < 2:
        time.sleep(POLL_SECONDS)
    if metrics.get(_FAILED) or metrics.get(_HEAD_START, 0) < end:
        remedy = "See the log of the Job's container prometheus"
        raise Failure(NOT_BLOCKS, f"Prometheus did not write the last hours of the snapshot to blocks. {remedy}")


def _add_block(block: BlockMeta, files: Sequence[DataFile], target: Path, end: int) -> None:
    staging = target / STAGING_DIR
    remove_path(staging)
    _require_room(block, sum(file.size for file in files), target)
    try:
        for file in files:
            name = file.name.partition("/")[2]
            write_file(staging / name, [_ending_by(file, end)] if name == "meta.json" else file.read())
        for directory in (*filter(Path.is_dir, staging.iterdir()), staging):
            fsync_path(directory)
        # A server that restarts meanwhile deletes the directory, and would not start with a part of a block.
        if not all((staging / file.name.partition("/")[2]).exists() for file in files):
            raise Failure(CHANGED, "Prometheus restarted while a block was being added")
        staging.rename(target / block.ulid)
    finally:
        remove_path(staging)
    fsync_path(target)


def _ending_by(meta: DataFile, end: int) -> bytes:
    """A block ends at a multiple of two hours, and a server discards its own head up to the end of the newest one."""
    fields = json.loads(b"".join(meta.read()))
    return json.dumps({**fields, "maxTime": min(fields["maxTime"], end)}).encode()


def _require_room(block: BlockMeta, size: int, target: Path) -> None:
    usage = shutil.disk_usage(target)
    if usage.free - size < min(usage.total * RESERVED_SHARE, MAX_RESERVED_BYTES):
        problem = f"The volume has no room for the samples before {timestamp(block.max_time / 1000)}"
        raise Failure(VOLUME_TOO_SMALL, f"{problem}. Raise the size in spec.storage")


def main(arguments: Sequence[str]) -> int:
    """Run the command and return its exit code."""
    options = parser().parse_args(arguments)

    def work() -> RestoreResult:
        with translate_volume_errors(options.target):
            server = PrometheusClient(options.url)
            return fit_result(backfill(options.data, server, options.target, options.before.timestamp()))

    return run_restore_job(work, PERMANENT_FAILURES, options.termination_log)


def parser() -> argparse.ArgumentParser:
    """Return the parser for the options that restore/backfill_objects.py builds."""
    command = argparse.ArgumentParser(prog="prom-operator backfill", description="Add samples to a running server.")
    command.add_argument("--data", required=True, type=Path, metavar="FOLDER", help="directory that was restored to")
    command.add_argument("--url", required=True, help="URL of the server that runs on that directory")
    command.add_argument("--target", required=True, type=Path, metavar="FOLDER", help="TSDB directory to add to")
    command.add_argument(
        "--before", required=True, type=datetime.fromisoformat, metavar="TIME", help="when the target was created"
    )
    add_termination_log_option(command)
    return command
