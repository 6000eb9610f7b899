"""Reads the reports of streamers, so that one that hangs does not delay reconciliation."""

from __future__ import annotations

import asyncio
import time
from dataclasses import dataclass

import msgspec

from common.sdk import ResponseTooLarge
from common.sdk.resources import epoch
from etcd_operator.client.http import http_get
from etcd_operator.stream.report import STREAM_PORT, StreamReport

REQUEST_TIMEOUT_SECONDS = 5.0
WAIT_SECONDS = 1.0
MIN_INTERVAL_SECONDS = 2.0
FORGET_AFTER_SECONDS = 600.0
MAX_REPORT_BYTES = 1 << 20
PollResult = StreamReport | ResponseTooLarge | None


@dataclass
class _Poll:
    task: asyncio.Task[PollResult]
    started: float
    previous: PollResult
    """The result of the request before, which stands until this one ends."""

    @property
    def report(self) -> PollResult:
        return self.task.result() if self.task.done() and not self.task.cancelled() else self.previous


class StreamerPoller:
    """Keeps the last report of each pod. Requests outlive the reconcile that started them."""

    def __init__(self, port: int = STREAM_PORT) -> None:
        self._port = port
        self._polls: dict[str, _Poll] = {}

    async def report(self, pod_uid: str, address: str) -> PollResult:
        """Return the newest report, or None if the last request failed. Waits briefly, and not after a failure."""
        now = time.monotonic()
        last = self._polls.get(pod_uid)
        if last is None:
            self._polls = {uid: p for uid, p in self._polls.items() if now - p.started < FORGET_AFTER_SECONDS}
        elif not last.task.done() or now - last.started < MIN_INTERVAL_SECONDS:
            return last.report
        request = asyncio.create_task(self._fetch(address))
        poll = self._polls[pod_uid] = _Poll(request, now, last.report if last is not None else None)
        if last is None or poll.previous is not None:
            await asyncio.wait([request], timeout=WAIT_SECONDS)
        return poll.report

    async def _fetch(self, address: str) -> PollResult:
        """An oversized report must not fail the reconcile, because the members do not depend on their streamer."""
        try:
            return await fetch_report(address, self._port)
        except ResponseTooLarge as error:
            return error.with_traceback(None)


async def fetch_report(address: str, port: int) -> StreamReport | None:
    """Return a streamer's report, or None if it does not answer with a valid one. Raises ResponseTooLarge."""
    response = await http_get(address, port, "/status", seconds=REQUEST_TIMEOUT_SECONDS, max_bytes=MAX_REPORT_BYTES)
    try:
        return None if response is None else _checked(msgspec.json.decode(response.body, type=StreamReport))
    except ValueError, msgspec.MsgspecError:
        return None


def _checked(report: StreamReport) -> StreamReport:
    """Raise ValueError for values that would fail a rule or the status write, and with it the whole reconcile."""
    if report.reason and not (report.reason.isascii() and report.reason.isalnum() and report.reason[0].isalpha()):
        raise ValueError("invalid reason")
    for moment in (*(w.last_time for w in report.windows), report.last_gap.time if report.last_gap else ""):
        epoch(moment)
    return report
