"""Enumerates and runs the ordered pairs and longer sequences of an application's actions."""

from __future__ import annotations

import os
from collections.abc import Iterable, Mapping, Sequence
from contextlib import closing
from itertools import product

from common.testing.conformance.actions import REQUIRED
from common.testing.conformance.scenario import AdapterFactory, Scenario, open_scenario
from common.testing.conformance.sequences import ENDINGS, draw_sequence, parse_sequence
from common.testing.conformance.user import UserAction
from common.testing.kubernetes.cluster import FakeKubernetes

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
    all pairs and `with` for those in which two controllers compete. An action's `partners` limit that default.
    """
    timings = timings or os.environ.get(TIMINGS_VARIABLE, "").replace(",", " ").split()
    names = declared_actions(adapter)
    return [
        f"{second}.{timing}.{first}"
        for first, second in product(names, names)
        for timing in timings or _default_timings({first, second}, names)
    ]


def _default_timings(pair: set[str], actions: Mapping[str, UserAction]) -> tuple[str, ...]:
    for name in pair:
        partners = actions[name].partners
        if partners is not None and not pair <= {name, *partners}:
            return ()
    compete = pair & _RUNS and pair <= _RUNS | _STOPS_PODS
    return ("during", "with") if compete else ("during",)


def random_sequences(adapter: AdapterFactory, seeds: Iterable[int]) -> list[str]:
    """Name a sequence of four to eight actions with mixed timings for each seed."""
    actions = declared_actions(adapter)
    return [draw_sequence(actions, seed) for seed in seeds]


def check_pair(adapter: AdapterFactory, pair: str) -> None:
    """Run one of `conformance_pairs`. Raises an AssertionError with the violated invariant and a trace."""
    check_sequence(adapter, pair)


def check_sequence(adapter: AdapterFactory, sequence: str) -> None:
    """Like `check_pair`, for any number of actions, such as `scale-down.with.hibernate.during.upgrade`."""
    with open_scenario(adapter) as scenario:
        if needs_cluster(scenario, sequence):
            create_cluster(scenario)
        play(scenario, sequence)


def needs_cluster(scenario: Scenario, sequence: str) -> bool:
    """Whether a sequence starts from a running cluster, because none of its actions creates one."""
    return not any(scenario.actions[name].creates for name in _names(scenario, sequence))


def create_cluster(scenario: Scenario) -> None:
    """Create the cluster, and wait until it has settled."""
    scenario.user.submit()
    scenario.settle()


def play(scenario: Scenario, sequence: str) -> None:
    """Request the actions of a sequence, and check the invariants until the cluster has converged."""
    names = _names(scenario, sequence)
    if needs_cluster(scenario, sequence):
        _prepare(scenario, names)
    scenario.kubernetes.log(f"=== sequence {sequence}")
    previous = ""
    for step in parse_sequence(sequence, scenario.actions):
        _await_turn(scenario, step.timing, previous)
        if step.name in ENDINGS:
            scenario.lift(ENDINGS[step.name])
        else:
            scenario.request(step.name)
        previous = step.name
    scenario.finish()
    if len(names) == 2 and names[0] == names[1]:
        scenario.reports.check_exercised(scenario.actions[names[0]])
        scenario.raise_violation()


def _names(scenario: Scenario, sequence: str) -> list[str]:
    return [step.name for step in parse_sequence(sequence, scenario.actions) if step.name not in ENDINGS]


def _await_turn(scenario: Scenario, timing: str, previous: str) -> None:
    if timing == "during":
        scenario.await_under_way(ENDINGS.get(previous, previous))
    elif timing == "after":
        scenario.hold()
    elif timing != "with":
        scenario.wait(float(timing.removesuffix("s")))


def _prepare(scenario: Scenario, names: Sequence[str]) -> None:
    prepared = [name for name in dict.fromkeys(names) if name != "resume"]
    if "resume" in names and "hibernate" not in names[: names.index("resume")]:
        prepared.append("resume")  # last, because the others need a running cluster
    for name in prepared:
        if (prepare := scenario.actions[name].prepare) is not None:
            prepare(scenario.user)
    scenario.forecasts.clear()
    scenario.kubernetes.trace[:] = ["          (the cluster is created and prepared)"]
