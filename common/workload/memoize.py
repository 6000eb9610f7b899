"""Caches what is derived from an observation, for as long as that observation exists. Pure."""

from __future__ import annotations

from collections.abc import Callable
from functools import wraps


def once_per_observation[ObservationT, ResultT](
    derive: Callable[[ObservationT], ResultT],
) -> Callable[[ObservationT], ResultT]:
    """Like `cached_property`, for a function in another module. The observation is a frozen Struct with `dict=True`."""
    key = f"{derive.__module__}.{derive.__name__}"

    @wraps(derive)
    def cached(observed: ObservationT) -> ResultT:
        cache = vars(observed)
        if key not in cache:
            cache[key] = derive(observed)
        result: ResultT = cache[key]
        return result

    return cached
