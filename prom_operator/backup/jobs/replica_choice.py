"""Decides whether a snapshot Job's replica has the fullest history of its shard.

The Jobs of all replicas ask the same servers and apply the same rule, so they need neither the operator nor a lock.
"""

from __future__ import annotations

import argparse
import logging
import math
import time
from collections.abc import Mapping
from contextlib import suppress
from functools import partial
from pathlib import Path

import msgspec

from common.sdk import Failure
from common.sdk.control import configure_logging
from common.sdk.jobs import EXIT_PERMANENT, retry_failures
from prom_operator.backup.referral import FULLER_REPLICA, Referral
from prom_operator.client.replica import PrometheusClient

log = logging.getLogger(__name__)

OLDEST_SAMPLE_METRIC = "prometheus_tsdb_lowest_timestamp"
"""In milliseconds. A server without samples reports a time in the far future."""
MAX_PROBES = 1000
"""At how many points in time the replicas are compared, to find their gaps."""
TOLERANCE = 0.005
"""Histories that differ by less than this share are equal. Every restart leaves a short gap."""
TAKE_OVER_SECONDS = 10.0
GIVE_UP_SECONDS = 60.0
"""Replicas do not start at once. If the chosen one lacks an amount between these two, both take a snapshot."""


def add_replica_options(command: argparse.ArgumentParser) -> None:
    """Add the options that describe the other replicas."""
    command.add_argument(
        "--peer",
        action="append",
        default=[],
        type=_peer,
        metavar="ORDINAL=URL",
        help="replica to compare, including that of --url; repeatable, the preferred one first",
    )
    command.add_argument(
        "--peer-volume-uid", action="append", default=[], metavar="UID", help="PVC of another replica; repeatable"
    )


def _peer(text: str) -> tuple[int, str]:
    ordinal, url = text.split("=", 1)
    return int(ordinal), url


def leave_to_other_replica(options: argparse.Namespace) -> int | None:
    """Return the Job's exit code if another replica should take the snapshot, and otherwise None.

    The Job of the preferred replica fails then, so that its success always means that a snapshot was stored.
    """
    urls = dict(options.peer)
    own = next((ordinal for ordinal, url in urls.items() if url == options.url), None)
    if own is None:
        return None
    preferred = next(iter(urls))
    histories = read_histories(urls, options.startup_timeout)
    chosen = fullest(histories, preferred, TAKE_OVER_SECONDS)
    if own == chosen or own == preferred == fullest(histories, preferred, GIVE_UP_SECONDS):
        return None
    result = Referral(message=f"The snapshot is left to replica {chosen}")
    if own == preferred:
        problem = "has less history" if own in histories else "is not ready"
        message = f"Replica {own} {problem}. The fallback CronJob or the operator takes a snapshot of replica {chosen}"
        result = Referral(reason=FULLER_REPLICA, message=message, fuller=chosen)
    configure_logging("json", "info")
    log.info(result.message, extra={"seconds_of_history": str(histories)})
    if options.termination_log:
        Path(options.termination_log).write_bytes(msgspec.json.encode(result))
    return EXIT_PERMANENT if result.reason else 0


def fullest(histories: Mapping[int, float], default: int, min_seconds: float) -> int:
    """Return the first replica whose history is about as long as the longest."""
    longest = max(histories.values(), default=0.0)
    enough = longest - max(min_seconds, longest * TOLERANCE)
    return next((ordinal for ordinal, seconds in histories.items() if seconds and seconds >= enough), default)


def read_histories(urls: Mapping[int, str], timeout: float) -> dict[int, float]:
    """Return for how many seconds each ready replica has samples. The first is awaited, as it may be restarting."""
    servers = {ordinal: PrometheusClient(url) for ordinal, url in urls.items()}
    oldest = {}
    for position, (ordinal, server) in enumerate(servers.items()):
        with suppress(Failure):
            oldest[ordinal] = retry_failures(partial(_oldest_sample, server), 0 if position else timeout)
    now = time.time()
    spans = {ordinal: max(0.0, now - first) for ordinal, first in oldest.items()}
    compared = [ordinal for ordinal, span in spans.items() if span]
    if len(compared) < 2:
        return spans
    # The probes are aligned, so that Jobs which start a little apart agree.
    longest = max(spans.values())
    step = 2 ** math.ceil(math.log2(max(1.0, longest / MAX_PROBES)))
    probes = range(int(now - longest) // step * step, int(now) + 1, step)
    try:
        scraped = {ordinal: _scraped_at(servers[ordinal], probes) for ordinal in compared}
    except Failure:
        return spans
    by_any = set().union(*scraped.values())
    for ordinal, times in scraped.items():
        spans[ordinal] -= step * sum(missed >= oldest[ordinal] for missed in by_any - times)
    return spans


def _oldest_sample(server: PrometheusClient) -> float:
    """Return seconds since the epoch. Replicas that lack the metric count as equally old."""
    server.version()  # fails until the server is ready
    return server.metrics(OLDEST_SAMPLE_METRIC).get(OLDEST_SAMPLE_METRIC, 0.0) / 1000


def _scraped_at(server: PrometheusClient, probes: range) -> set[float]:
    query = {"query": "count(up)", "start": probes[0], "end": probes[-1], "step": probes.step}
    series = server.get("/api/v1/query_range", query)["result"]
    return {moment for one in series for moment, _ in one["values"]}
