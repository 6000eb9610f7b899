"""Enumerates and runs the ordered pairs of an application's actions."""

from __future__ import annotations

import os
from collections.abc import Sequence
from contextlib import closing
from itertools import product

from common.testing.conformance.actions import REQUIRED
from common.testing.conformance.scenario import AdapterFactory, Scenario, open_scenario
from common.testing.conformance.user import UserAction
from common.testing.kubernetes.cluster import FakeKubernetes

TIMINGS = ("during", "with", "after")
TIMINGS_VARIABLE = "TRIAD_TIMINGS"
_RUNS = frozenset({"snapshot", "restore"})
_STOPS_PODS = frozenset({"hibernate", "restart", "scale-down", "move"})


def declared_actions(adapter: AdapterFactory) -> dict[str, UserAction]:
    """Return the actions of an application. Raises ValueError if it lacks a required one without a reason."""
    kubernetes = FakeKubernetes()
    with closing(kubernetes.loop):
        actions = adapter(kubernetes).actions()
    if missing := [name for name in REQUIRED if not actions.get(name)]:
        raise ValueError(f"Add {', '.join(missing)} to the adapter's actions, or the reason why there is none")
    return {name: action for name, action in actions.items() if isinstance(action, UserAction)}


def conformance_pairs(adapter: AdapterFactory, timings: Sequence[str] = ()) -> list[str]:
    """Name every ordered pair, such as `hibernate.during.upgrade`, in which the upgrade is requested first.

    The timings are `during`, `with` and `after`. The default is the list in TRIAD_TIMINGS, or else `during` for
    all pairs and `with` for those in which two controllers compete.
    """
    timings = timings or os.environ.get(TIMINGS_VARIABLE, "").replace(",", " ").split()
    names = declared_actions(adapter)
    return [
        f"{second}.{timing}.{first}"
        for first, second in product(names, names)
        for timing in timings or _default_timings({first, second})
    ]


def _default_timings(pair: set[str]) -> tuple[str, ...]:
    compete = pair & _RUNS and pair <= _RUNS | _STOPS_PODS
    return ("during", "with") if compete else ("during",)


def check_pair(adapter: AdapterFactory, pair: str) -> None:
    """Run one of `conformance_pairs`. Raises an AssertionError with the violated invariant and a trace."""
    second, _, rest = pair.partition(".")
    timing, _, first = rest.partition(".")
    with open_scenario(adapter) as scenario:
        if timing not in TIMINGS or not {first, second} <= scenario.actions.keys():
            raise ValueError(f"{pair} is not a pair of the adapter's actions, such as hibernate.during.upgrade")
        scenario.kubernetes.log(f"=== pair {pair}")
        _prepare(scenario, first, second)
        scenario.request(first)
        if timing == "during":
            scenario.await_under_way(first)
        elif timing == "after":
            scenario.hold()
        scenario.request(second)
        scenario.finish()
        if first == second:
            scenario.reports.check_exercised(scenario.actions[first])
            scenario.raise_violation()


def _prepare(scenario: Scenario, first: str, second: str) -> None:
    if scenario.actions[first].creates or scenario.actions[second].creates:
        return
    scenario.user.submit()
    scenario.settle()
    names = [first] if first == second or (first, second) == ("hibernate", "resume") else [first, second]
    for name in sorted(names, key=lambda name: name == "resume"):  # the others need a running cluster
        if (prepare := scenario.actions[name].prepare) is not None:
            prepare(scenario.user)
    scenario.forecasts.clear()
    scenario.kubernetes.trace[1:] = ["          (the cluster is created and prepared)"]
