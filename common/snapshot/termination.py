"""How a Job program reacts to SIGTERM: it raises an exception, so that its cleanup runs."""

from __future__ import annotations

import signal
import threading
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager

_received: list[None] = []


class Terminated(KeyboardInterrupt):
    """The pod received SIGTERM. It is a KeyboardInterrupt, because asyncio only logs other errors of a callback."""


def sigterm_count() -> int:
    """Return a number that grows with each SIGTERM, for the threads that Terminated does not reach."""
    return len(_received)


def raise_on_sigterm() -> AbstractContextManager[None]:
    """Raise Terminated in the main thread when SIGTERM arrives."""

    def terminate() -> None:
        raise Terminated

    return _handle_sigterm(terminate)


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
