"""`python -m prom_operator drill`: check that a server returns the samples that `restore` has downloaded."""

from __future__ import annotations

import argparse
import json
from collections.abc import Iterator, Sequence
from itertools import islice
from pathlib import Path

from common.sdk import Failure, timestamp
from common.sdk.jobs import add_termination_log_option, retry_failures, run_restore_job
from common.sdk.storage import CHECKSUM_MISMATCH
from prom_operator.backup.job_results import DrillResult
from prom_operator.backup.jobs.capture import capture
from prom_operator.backup.jobs.listing import SNAPSHOT_MISSING
from prom_operator.backup.jobs.tsdb import NOT_BLOCKS, BlockMeta
from prom_operator.backup.jobs.wal.probes import Probe, choose_probes
from prom_operator.client.replica import PrometheusClient
from prom_operator.restore.jobs.volume import read_record

STARTUP_TIMEOUT_SECONDS = 600.0
QUERY_TIMEOUT_SECONDS = 120.0
MAX_SERIES = 50
"""How many series of a block are tried. Some have only deleted samples or staleness markers."""
PERMANENT_FAILURES = frozenset({SNAPSHOT_MISSING, CHECKSUM_MISMATCH, NOT_BLOCKS})


def run_drill(data: Path, server: PrometheusClient, timeout: float = STARTUP_TIMEOUT_SECONDS) -> DrillResult:
    """Query the time range of each block, and compare samples of each log segment. Raises Failure."""
    record = read_record(data)
    if record is None or not record.key:
        raise Failure(SNAPSHOT_MISSING, "The shard has no snapshot; check that its schedule succeeds")
    if record.damage:
        raise Failure(CHECKSUM_MISMATCH, record.damage)
    version = retry_failures(server.version, timeout)
    with capture(data) as tsdb:
        probes = choose_probes(tsdb)
    returned = {segment: sum(_returns(server, probe) for probe in chosen) for segment, chosen in probes.items()}
    restored = f"after a restore of {record.key}"
    for segment, count in returned.items():
        # A log also has the few samples that the server rejected as duplicates.
        if 2 * count <= len(probes[segment]):
            problem = f"returns {count} of {len(probes[segment])} compared samples of {segment}"
            raise Failure(NOT_BLOCKS, f"Prometheus {version} {problem} {restored}")
    blocks = tsdb.blocks
    empty = [block for block in blocks if not _has_samples(server, block)]
    unexplained = [block for block in empty if not block.stats.num_tombstones]
    has_head = bool(probes) or (not blocks and _has_series(server))
    if unexplained or (len(empty) == len(blocks) and not has_head):
        span = f" {_span(unexplained[:1])}" if unexplained else ""
        raise Failure(NOT_BLOCKS, f"Prometheus {version} returns no samples{span} {restored}")
    checked = []
    if probes:
        checked.append(f"{sum(returned.values())} of {sum(map(len, probes.values()))} compared samples of the logs")
    if blocks:
        checked.append(f"samples for {len(blocks) - len(empty)} of {len(blocks)} blocks {_span(blocks)}")
    note = f"Prometheus {version} returned {' and '.join(checked) or 'series, whose samples were not compared'}"
    return DrillResult(key=record.key, note=f"{note}; the others have deleted series" if empty else note)


def _returns(server: PrometheusClient, probe: Probe) -> bool:
    parameters = {"query": f"{_selector(probe.labels)}[1s]", "time": probe.time / 1000}
    found = server.get("/api/v1/query", parameters, QUERY_TIMEOUT_SECONDS)["result"]
    samples = ((round(at * 1000), float(value)) for series in found for at, value in series.get("values", ()))
    return (probe.time, probe.value) in samples


def _has_series(server: PrometheusClient) -> bool:
    return bool(server.get("/api/v1/label/__name__/values", timeout=QUERY_TIMEOUT_SECONDS))


def _has_samples(server: PrometheusClient, block: BlockMeta) -> bool:
    for selector in islice(_selectors(server, block), MAX_SERIES):
        query = f"count_over_time({selector}[{block.max_time - block.min_time}ms])"
        parameters = {"query": query, "time": (block.max_time - 1) / 1000}
        if server.get("/api/v1/query", parameters, QUERY_TIMEOUT_SECONDS)["result"]:
            return True
    return False


def _selectors(server: PrometheusClient, block: BlockMeta) -> Iterator[str]:
    """Yield one series of each metric. `up` is first: it has few series, and some servers ignore the limit."""
    span = {"start": block.min_time / 1000, "end": (block.max_time - 1) / 1000}
    names = server.get("/api/v1/label/__name__/values", span, QUERY_TIMEOUT_SECONDS)
    for name in sorted(names, key=lambda name: name != "up"):
        parameters = {**span, "match[]": _selector({"__name__": name}), "limit": 1}
        yield from map(_selector, server.get("/api/v1/series", parameters, QUERY_TIMEOUT_SECONDS)[:1])


def _selector(labels: dict[str, str]) -> str:
    """Omit the label names that need quotes, which Prometheus 2 does not accept."""
    plain = {name: value for name, value in labels.items() if name.isascii() and name.isidentifier()}
    return "{" + ",".join(f"{name}={json.dumps(value, ensure_ascii=False)}" for name, value in plain.items()) + "}"


def _span(blocks: Sequence[BlockMeta]) -> str:
    start = min(block.min_time for block in blocks)
    end = max(block.max_time for block in blocks)
    return f"from {timestamp(start / 1000)} to {timestamp(end / 1000)}"


def main(arguments: Sequence[str]) -> int:
    """Run the command and return its exit code."""
    options = parser().parse_args(arguments)

    def work() -> DrillResult:
        return run_drill(options.data, PrometheusClient(options.url), options.startup_timeout)

    return run_restore_job(work, PERMANENT_FAILURES, options.termination_log)


def parser() -> argparse.ArgumentParser:
    """Return the parser for the options of a drill's main container."""
    command = argparse.ArgumentParser(prog="prom-operator drill", description="Query a restored snapshot.")
    command.add_argument("--data", required=True, type=Path, metavar="FOLDER", help="directory that was restored to")
    command.add_argument("--url", required=True, help="URL of the server that runs on the directory")
    command.add_argument(
        "--patience",
        dest="startup_timeout",
        type=float,
        default=STARTUP_TIMEOUT_SECONDS,
        metavar="SECONDS",
        help="how long to wait for the server",
    )
    add_termination_log_option(command)
    return command
