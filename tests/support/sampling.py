"""Divides the parameters of a scenario between `make test` and `make rare`."""

import pytest


def sampled(values, every):
    """Return the values as parameters, of which all but the first and each `every`-th after it are rare."""
    return [pytest.param(value, marks=pytest.mark.rare if index % every else ()) for index, value in enumerate(values)]
