"""Valid resources with random mutations."""

from __future__ import annotations

import copy
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from hypothesis import strategies as st

from deploy.local.builds import PROMETHEUS_VERSION
from tests.integration.prom.resources import words
from tests.parity.cases import LATEST, Case, Manifest, cases

Path = tuple[str | int, ...]

anything = words | st.integers(-1, 3) | st.sampled_from([2**63, 2**64, True, False, None, [], {}, [None], {"a": None}])
NAME = LATEST.replace(".", "-")
VALID_CASES = [case for case in cases() if ("Prometheus", NAME) in case.prometheuses]


def _paths(tree: Any, path: Path = ()) -> Iterator[Path]:
    """Yield the path of every value below the root."""
    if path:
        yield path
    if isinstance(tree, dict):
        for key, value in tree.items():
            yield from _paths(value, (*path, key))
    elif isinstance(tree, list):
        for i, value in enumerate(tree):
            yield from _paths(value, (*path, i))


def _changed(manifest: Manifest, path: Path, value: Any, as_key: bool) -> Manifest:
    """Return the manifest with the value or the key at a path replaced."""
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
    """Draw a parity case with up to three mutations."""
    case = draw(st.sampled_from(VALID_CASES))
    desired = [item for item in case.manifests if item["kind"] != "Prometheus" or item["spec"].get("version") == LATEST]
    desired[0] = _changed(desired[0], ("version",), f"v{PROMETHEUS_VERSION}", as_key=False)  # that of promtool
    others = [i for i, item in enumerate(desired) if item.get("spec") and item["kind"] != "Prometheus"]
    for _ in range(draw(st.integers(1, 3))):
        # Mutate mostly monitors, because a rejected Prometheus produces nothing to check.
        i = draw(st.sampled_from([i for i, item in enumerate(desired) if item.get("spec")] + others * 3))
        places = list(_paths(desired[i]["spec"]))
        path = draw(st.sampled_from(places))
        if path != ("version",):
            desired[i] = _changed(desired[i], path, draw(anything), draw(st.booleans()))
    return replace(case, manifests=tuple(desired), prometheuses=(("Prometheus", NAME),))
