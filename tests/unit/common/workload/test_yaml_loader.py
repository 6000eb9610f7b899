"""YAML is parsed as `kubectl` parses it."""

from __future__ import annotations

from typing import Any

import pytest
import yaml

from common.workload.yaml_loader import Loader


@pytest.mark.parametrize(
    ("written", "read"),
    [
        ("17:30", "17:30"), ("190:20:30.15", "190:20:30.15"), ("2024-01-01", "2024-01-01"), ("=", "="),
        ("15", 15), ("0644", 0o644), ("0x1F", 31), ("-1.5", -1.5), (".5", 0.5), ("1_000", 1000), ("yes", True),
    ],
)  # fmt: skip
def test_unquoted_scalars_resolve_as_in_go(written: str, read: Any) -> None:
    assert yaml.load(f"a: {written}", Loader) == {"a": read}
