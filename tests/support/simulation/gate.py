"""Fails the operator's writes to Kubernetes and to the application, or kills the operator."""

from __future__ import annotations

import random

from common.kube.errors import ApiError, Unreachable
from tests.support.simulation.trace import Trace


class Killed(BaseException):
    """The operator was killed at this point."""


class Gate:
    """Intercepts every write, to fail it before or after it takes effect or to kill the operator."""

    def __init__(self, rng: random.Random, trace: Trace) -> None:
        self._rng = rng
        self._trace = trace
        self.writes = 0
        self.failing = 0.0
        """The fraction of writes that fail."""
        self.killed_in: int | None = None
        """The number of writes until the operator is killed; -1 kills it right after the next write."""
        self.is_closed = False
        """Whether the operator is dead, so that its concurrent steps must write nothing either."""

    def before(self, what: str) -> None:
        """Inject a fault before a write."""
        if self.is_closed:
            raise Killed
        if self.killed_in is not None:
            self.killed_in -= 1
            if self.killed_in < 0:
                self.killed_in = None
                self.is_closed = True
                self._trace.log("the operator is killed before: {}", what)
                raise Killed
        if self._rng.random() < self.failing / 2:
            self._trace.log("the API server rejects: {}", what)
            raise ApiError(500, "InternalError", "etcdserver: request timed out")

    def after(self, what: str) -> None:
        """Inject a fault after a write has taken effect."""
        self.writes += 1
        self._trace.log("  -> {}", what)
        if self._rng.random() < self.failing / 2:
            self._trace.log("the response is lost: {}", what)
            raise Unreachable("no response")
