"""Spreads the members of a cluster over nodes. Pure."""

from __future__ import annotations

from collections.abc import Mapping

from common.json_types import JsonDict


def preferred_anti_affinity(selector: Mapping[str, str]) -> JsonDict:
    """Return a podAntiAffinity that keeps the selected pods apart, but lets them share a node if there is no other.

    Unlike a topology spread constraint, it leaves the scheduler's default spreading over zones in effect.
    """
    term = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": dict(selector)}}
    return {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 100, "podAffinityTerm": term}]}
