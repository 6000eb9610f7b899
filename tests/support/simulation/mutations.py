"""Mutation testing: each mutation disables one safeguard of an operator, and the simulation must detect it."""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager
from typing import Any
from unittest.mock import patch

from tests.support.simulation.run import run
from tests.support.simulation.scenario import Scenario

Mutation = Callable[[ExitStack], None]
SEEDS = 300
STEPS = 60


class Mutations(dict[str, Mutation]):
    """Mutations by name. Each disables one safeguard while its exit stack is open."""

    def add(self, change: Mutation) -> Mutation:
        """Register a mutation under its function's name."""
        self[change.__name__] = change
        return change

    @contextmanager
    def applied(self, name: str) -> Iterator[None]:
        """Apply a mutation for the duration of the block."""
        with ExitStack() as stack:
            self[name](stack)
            yield

    def first_failure(self, name: str, scenario: Scenario[Any], first: Iterable[int] = ()) -> Exception:
        """Return the failure of the first seed that detects a mutation. The seeds in `first` run before the rest."""
        with self.applied(name):
            broken = run(scenario, [*first, *range(SEEDS)], STEPS, stop_at=1)
        assert broken, f"{SEEDS} seeds did not notice: {name}"
        assert not run(scenario, list(broken), STEPS), f"the seed also fails without {name}, so it detected nothing"
        (error,) = broken.values()
        return error


def patch_everywhere(stack: ExitStack, original: Any, replacement: Any) -> None:
    """Replace a function in every module that has imported it."""
    for name, module in list(sys.modules.items()):
        if "_operator" in name or name.startswith("common."):
            for attribute in [a for a, value in vars(module).items() if value is original]:
                stack.enter_context(patch.object(module, attribute, replacement))
