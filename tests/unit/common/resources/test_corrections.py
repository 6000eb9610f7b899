"""What is suggested for a value as people type it."""

import pytest

from common.resources.corrections import did_you_mean
from common.resources.fields import QUANTITY_PATTERN


@pytest.mark.parametrize(
    ("name", "value", "meant"),
    [
        ("memory", "1g", "1Gi"),
        ("memory", "512mb", "512M or 512Mi"),
        ("size", "10GB", "10G or 10Gi"),
        ("size", "10 GiB", "10Gi"),
        ("size", "1,5Gi", "1.5Gi"),
        ("size", 1.5, "1.5Gi"),
        ("cpu", "0,5", "500m"),
        ("cpu", "2 cores", "2000m"),
    ],
)
def test_quantity_is_suggested(name, value, meant):
    assert did_you_mean(value, QUANTITY_PATTERN, name) == f"Did you mean {meant}?"


@pytest.mark.parametrize("value", ["1,500Mi", "ten", "5 minutes", True, "9" * 200])
def test_nothing_is_suggested_for_an_ambiguous_or_unrelated_value(value):
    assert did_you_mean(value, QUANTITY_PATTERN, "size") == ""


def test_suggestion_never_repeats_a_password():
    assert did_you_mean("user:hunter2@minio:9000", "^https://.*") == ""
