"""Sound resources with something wrong in them, at any place."""

from __future__ import annotations

import copy
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from hypothesis import strategies as st

from tests.integration.prom.resources import words
from tests.parity.cases import LATEST, Case, Manifest, cases

Path = tuple[str | int, ...]

anything = words | st.integers(-1, 3) | st.sampled_from([2**63, 2**64, True, False, None, [], {}, [None], {"a": None}])
VALID_CASES = [
    case for case in cases() if not case.of_agents and any(name == "v3-5-0" for _, name in case.prometheuses)
]
"""Those with a Prometheus of the release that promtool is of."""


def _paths(tree: Any, path: Path = ()) -> Iterator[Path]:
    """Where something stands, below the top."""
    if path:
        yield path
    if isinstance(tree, dict):
        for key, value in tree.items():
            yield from _paths(value, (*path, key))
    elif isinstance(tree, list):
        for i, value in enumerate(tree):
            yield from _paths(value, (*path, i))


def _changed(manifest: Manifest, path: Path, value: Any, as_key: bool) -> Manifest:
    """With a value, or a key, put in the place of what stands there."""
    whole = copy.deepcopy(manifest)
    parent = whole["spec"]
    for step in path[:-1]:
        parent = parent[step]
    last = path[-1]
    if as_key and isinstance(parent, dict) and isinstance(value, str):
        parent[value] = parent.pop(last)
    else:
        parent[last] = value
    return whole


@st.composite
def mutated(draw: st.DrawFn) -> Case:
    """A case of the comparison with prometheus-operator, with up to three places changed."""
    case = draw(st.sampled_from(VALID_CASES))
    desired = [item for item in case.manifests if item["kind"] != "Prometheus" or item["spec"].get("version") == LATEST]
    others = [i for i, item in enumerate(desired) if item.get("spec") and item["kind"] != "Prometheus"]
    for _ in range(draw(st.integers(1, 3))):
        # Mostly monitors: a Prometheus that is refused tells nothing.
        i = draw(st.sampled_from([i for i, item in enumerate(desired) if item.get("spec")] + others * 3))
        places = list(_paths(desired[i]["spec"]))
        path = draw(st.sampled_from(places))
        if path != ("version",):
            desired[i] = _changed(desired[i], path, draw(anything), draw(st.booleans()))
    return replace(case, manifests=tuple(desired), prometheuses=(("Prometheus", "v3-5-0"),))
