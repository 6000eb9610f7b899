"""How a Job program reacts to SIGTERM: it raises an exception, so that its cleanup runs."""

from __future__ import annotations

import logging
import signal
import threading
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager

log = logging.getLogger(__name__)
_received: list[None] = []


class Terminated(KeyboardInterrupt):
    """The pod received SIGTERM. It is a KeyboardInterrupt, because asyncio only logs other errors of a callback."""


def sigterm_count() -> int:
    """Return a number that grows with each SIGTERM, for the threads that Terminated does not reach."""
    return len(_received)


@contextmanager
def raise_on_sigterm() -> Iterator[None]:
    """Raise Terminated in the main thread when SIGTERM arrives, and in place of any error that follows from it.

    Code that is interrupted can fail in its own way. In `threading.Condition.wait`, that is a RuntimeError.
    """

    def terminate() -> None:
        raise Terminated

    before = sigterm_count()
    try:
        with _handle_sigterm(terminate):
            yield
    except Exception as error:
        if sigterm_count() == before:
            raise
        log.warning("Error after SIGTERM", exc_info=error)
        raise Terminated from error


def ignore_sigterm() -> AbstractContextManager[None]:
    """Discard SIGTERM."""
    return _handle_sigterm(lambda: None)


@contextmanager
def defer_sigterm() -> Iterator[None]:
    """Deliver SIGTERM only after the block, for a step that must not stop halfway."""
    received: list[None] = []
    try:
        with _handle_sigterm(lambda: received.append(None)):
            yield
    finally:
        if received:
            signal.raise_signal(signal.SIGTERM)


@contextmanager
def _handle_sigterm(handler: Callable[[], None]) -> Iterator[None]:
    if threading.current_thread() is not threading.main_thread():  # a signal never interrupts another thread
        yield
        return

    def handle(*_: object) -> None:
        _received.append(None)
        handler()

    previous = signal.signal(signal.SIGTERM, handle)
    try:
        yield
    finally:
        signal.signal(signal.SIGTERM, previous)
