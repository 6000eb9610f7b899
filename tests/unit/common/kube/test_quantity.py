from __future__ import annotations

from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from common.kube.quantity import QuantityError, format_bytes, parse_quantity, to_bytes


@pytest.mark.parametrize(
    ("one", "other"),
    [("1000m", "1"), ("0.5", "500m"), ("1024Mi", "1Gi"), ("1.5Gi", "1536Mi"), ("1k", "1e3"), ("1E", "1e18"), (1, "1"),
     (0.5, "500m"), ("+1", "1"), (".5", "0.5"), ("1.", "1"), ("100u", "0.1m"), ("0.0000000001", "1n")],
)  # fmt: skip
def test_equivalent_notations_are_equal(one: str | int | float, other: str) -> None:
    assert parse_quantity(one) == parse_quantity(other)


@pytest.mark.parametrize("text", ["", "Gi", "1GiB", "1 Gi", "1K", "-", "1e", "٣", "1\n", "9" * 100, "1e99999"])
def test_invalid_quantity_is_rejected(text: str) -> None:
    with pytest.raises(QuantityError):
        parse_quantity(text)


@given(st.integers(-(10**15), 10**15), st.sampled_from(["", "k", "Mi", "m", "G"]))
def test_integers_keep_their_order(number: int, suffix: str) -> None:
    assert (parse_quantity(f"{number}{suffix}") > 0) == (number > 0)
    assert parse_quantity(f"{number}{suffix}") - parse_quantity(f"{number - 1}{suffix}") == parse_quantity(f"1{suffix}")


def test_decimal_and_binary_suffixes_differ() -> None:
    assert parse_quantity("1M") == Decimal(10) ** 6
    assert parse_quantity("1Mi") == Decimal(2) ** 20


@pytest.mark.parametrize("quantity", ["0", "1024", "1536Mi", "16Gi", "10G", "2Ti", "1000001"])
def test_bytes_are_formatted_in_the_largest_exact_unit(quantity):
    assert format_bytes(to_bytes(quantity)) == quantity


def test_a_size_beyond_the_precision_of_decimals_is_formatted():
    assert format_bytes(to_bytes("1e999")).endswith("Ei")
