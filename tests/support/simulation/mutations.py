"""An operator that has forgotten one of its lessons. A world that does not notice proves nothing of that lesson."""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager
from typing import Any
from unittest.mock import patch

from tests.support.simulation.play import Course
from tests.support.simulation.run import run

Mutation = Callable[[ExitStack], None]
SEEDS, STEPS = 300, 60


class Mutations(dict[str, Mutation]):
    """By name. Each takes one lesson away for as long as its stack is open."""

    def add(self, change: Mutation) -> Mutation:
        """Register one, under its function's name."""
        self[change.__name__] = change
        return change

    @contextmanager
    def forgotten(self, name: str) -> Iterator[None]:
        """The operator without one of its lessons."""
        with ExitStack() as stack:
            self[name](stack)
            yield

    def harm(self, name: str, course: Course[Any], first: Iterable[int] = ()) -> Exception:
        """What the first seed says that notices; those that do so of old are played before the others."""
        with self.forgotten(name):
            broken = run(course, [*first, *range(SEEDS)], STEPS, stop_at=1)
        assert broken, f"{SEEDS} seeds did not notice: {name}"
        (error,) = broken.values()
        return error


def everywhere(stack: ExitStack, original: Any, replacement: Any) -> None:
    """Put another function in the place of one, in all modules that know it."""
    for name, module in list(sys.modules.items()):
        if "_operator" in name or name.startswith("common."):
            for attribute in [a for a, value in vars(module).items() if value is original]:
                stack.enter_context(patch.object(module, attribute, replacement))
