"""The retry policy of every request to S3, Azure and Google Cloud Storage."""

from __future__ import annotations

import logging
import os
import random
import time
from collections.abc import Callable, Iterator
from concurrent.futures import Future, wait
from contextlib import contextmanager
from contextvars import ContextVar

from common.storage.failure import Failure, Unavailable
from common.storage.runtime.termination import sigterm_count
from common.storage.transfer.storage import MAX_ATTEMPTS

log = logging.getLogger(__name__)

RETRY_SECONDS = 300.0
"""How long a request is retried without progress."""
RETRY_VARIABLE = "TRIAD_STORAGE_RETRY_SECONDS"
"""Replaces RETRY_SECONDS."""
FIRST_CONTACT_SECONDS = 65.0
"""The limit if the endpoint has never accepted a connection. It may be wrong, or be down for a minute."""
INTERACTIVE_SECONDS = 10.0
"""The limit if somebody waits for the answer."""
PROMPT_SECONDS = 1.0
"""The limit for a caller that has its own loop, or that can do without the answer."""
FIRST_DELAY_SECONDS = 0.05
MAX_DELAY_SECONDS = 8.0
_POLL_SECONDS = 0.2
_guards: ContextVar[tuple[Callable[[], object], ...]] = ContextVar("guards", default=())


class Retrier:
    """Retries the requests to one destination. Threads share it."""

    def __init__(self, limit_seconds: float | None = None) -> None:
        configured = _configured_seconds()
        self._seconds = configured if limit_seconds is None else min(configured, limit_seconds)
        self._sigterms = sigterm_count()
        self._connected = False
        self._gave_up = False

    def call[V](self, request: Callable[[], V]) -> V:
        """Repeat a request while it raises Unavailable."""
        backoff = Backoff(self)
        while True:
            try:
                result = request()
            except Unavailable as unavailable:
                backoff.wait(unavailable)
            except Failure:
                self.record_answer()
                raise
            else:
                self.record_answer()
                return result

    def record_answer(self) -> None:
        """Note that the server works."""
        self._connected = True
        self._gave_up = False

    def record_failure(self, unavailable: Unavailable) -> None:
        """Note whether the endpoint exists."""
        self._connected = self._connected or unavailable.connected

    def give_up(self) -> None:
        """Keep queued requests and clean-up from each waiting for minutes too, until the server answers again."""
        self._gave_up = True

    @property
    def seconds(self) -> float:
        """How long a request is retried at present."""
        if self._gave_up or sigterm_count() != self._sigterms:
            return 0.0
        return self._seconds if self._connected else min(self._seconds, FIRST_CONTACT_SECONDS)


class Backoff:
    """The consecutive failures of one request."""

    def __init__(self, retrier: Retrier) -> None:
        self._retrier = retrier
        self._failures = 0
        self._since = 0.0
        self._delay = FIRST_DELAY_SECONDS

    def wait(self, unavailable: Unavailable) -> None:
        """Sleep until the next attempt, or raise the failure if the policy allows none."""
        self._retrier.record_failure(unavailable)
        self._failures += 1
        if self._failures == 1:
            self._since = time.monotonic()
        if self._exhausted():
            self._retrier.give_up()
            raise unavailable
        if self._retrier.seconds > PROMPT_SECONDS:
            log.warning("Retrying a storage request", extra={"attempts": self._failures, "error": unavailable.message})
        until = time.monotonic() + self._delay * random.uniform(0.5, 1)  # noqa: S311 - jitter
        self._delay = min(self._delay * 3, MAX_DELAY_SECONDS)
        while (remaining := until - time.monotonic()) > 0 and not self._exhausted():
            time.sleep(min(remaining, _POLL_SECONDS))
            _run_guards()

    def _exhausted(self) -> bool:
        return self._failures >= MAX_ATTEMPTS and time.monotonic() - self._since >= self._retrier.seconds


@contextmanager
def while_waiting(guard: Callable[[], object]) -> Iterator[None]:
    """Call `guard` several times a second while this thread waits for a retry, or for a part to be sent.

    It raises Failure to stop a transfer that holds something which the application needs.
    """
    token = _guards.set((*_guards.get(), guard))
    try:
        yield
    finally:
        _guards.reset(token)


def guarded_result[V](future: Future[V]) -> V:
    """Return a future's result, and call this thread's guards until it has one."""
    while not wait([future], _POLL_SECONDS).done:
        _run_guards()
    return future.result()


def _run_guards() -> None:
    for guard in _guards.get():
        guard()


def _configured_seconds() -> float:
    value = os.environ.get(RETRY_VARIABLE, "").strip()
    if value.isdecimal():
        return float(value)
    if value:
        log.warning("Ignoring a value that is not a number of seconds, such as 600", extra={"variable": RETRY_VARIABLE})
    return RETRY_SECONDS
