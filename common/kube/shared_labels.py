"""Lets cached objects with equal labels share one dictionary."""

from __future__ import annotations

from functools import lru_cache
from itertools import chain
from sys import intern

INTERN_CACHE_SIZE = 4096  # distinct label sets, and distinct owner lists
_POD_NAME_LABEL = "statefulset.kubernetes.io/pod-name"
"""This label is unique to each pod, so a label set that contains it cannot be shared."""


def shared_labels(labels: dict[str, str]) -> dict[str, str]:
    """Return equal labels, which the caller must not change."""
    if _POD_NAME_LABEL in labels:
        return {intern(key): intern(value) for key, value in labels.items()}
    return _labels_of(*map(intern, chain.from_iterable(labels.items())))


@lru_cache(INTERN_CACHE_SIZE)
def _labels_of(*keys_and_values: str) -> dict[str, str]:
    """The cache keeps its arguments, so they are interned and not paired."""
    return dict(zip(keys_and_values[::2], keys_and_values[1::2], strict=True))
