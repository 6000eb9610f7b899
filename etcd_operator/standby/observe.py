"""Asks the followers of a standby cluster for their reports."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping

from common.sdk.workload import decode_or_none
from etcd_operator.api.ports import METRICS_PORT
from etcd_operator.client.http import http_get
from etcd_operator.standby.observation import FRESH_PATH, FRESH_TIMEOUT_SECONDS, FollowerReport

MAX_REPORT_BYTES = 1 << 16


async def observe_followers(addresses: Mapping[str, str], *, fresh: bool) -> dict[str, FollowerReport]:
    """Return the reports of those that respond, by pod name."""
    reports = await asyncio.gather(
        *(fetch_report(address, METRICS_PORT, fresh=fresh) for address in addresses.values())
    )
    return {pod: report for pod, report in zip(addresses, reports, strict=True) if report is not None}


async def fetch_report(address: str, port: int, *, fresh: bool) -> FollowerReport | None:
    """Return a follower's report, or None if it does not answer with a valid one."""
    path = FRESH_PATH if fresh else "/status"
    response = await http_get(address, port, path, seconds=FRESH_TIMEOUT_SECONDS + 2, max_bytes=MAX_REPORT_BYTES)
    report = None if response is None else decode_or_none(response.body, FollowerReport)
    # The API server would reject a status with any other reason.
    return report if report is not None and f"A{report.reason}".isalnum() and report.reason.isascii() else None
