"""An event loop whose clock jumps to the next timer, so that waiting costs nothing."""

from __future__ import annotations

import asyncio
import selectors
from collections.abc import Callable
from typing import Any

START_TIME = 1_780_272_000.0
"""2026-06-01T00:00:00Z."""


class _SkippingSelector(selectors.SelectSelector):
    elapsed = 0.0

    def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
        if timeout is None:
            raise RuntimeError("Every task waits for I/O, which the simulation does not perform")
        self.elapsed += timeout
        return []


class VirtualLoop(asyncio.SelectorEventLoop):
    """Polls no sockets and starts no threads, so a run is repeatable."""

    def __init__(self) -> None:
        self._skipping = _SkippingSelector()
        super().__init__(self._skipping)

    def time(self) -> float:
        """Return the virtual seconds since the start."""
        return self._skipping.elapsed

    def now(self) -> float:
        """Return the virtual Unix time."""
        return START_TIME + self._skipping.elapsed

    def advance(self, seconds: float) -> None:
        """Run all that is due in this time."""
        self.call_later(seconds, self.stop)
        self.run_forever()

    def run_in_executor(self, executor: Any, func: Callable[..., Any], *args: Any) -> asyncio.Future[Any]:  # type: ignore[override]
        """Call the function at once."""
        future = self.create_future()
        try:
            future.set_result(func(*args))
        except Exception as error:
            future.set_exception(error)
        return future

    def shut_down(self) -> None:
        """Cancel all tasks, and close the loop."""
        while tasks := asyncio.all_tasks(self):
            for task in tasks:
                task.cancel()
            self.run_until_complete(asyncio.gather(*tasks, return_exceptions=True))
        self.close()
