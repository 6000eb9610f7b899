"""Intentional differences from prometheus-operator."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import yaml

EXPLAINED: list[dict[str, Any]] = yaml.safe_load((Path(__file__).parent / "explained.yaml").read_text())


def explained(difference: str, case: str, name: str) -> bool:
    """Whether explained.yaml lists this line of `differences`."""
    return any(
        item["case"] == case and item.get("prometheus", name) == name and item["where"] in difference.split(": ")[0]
        for item in EXPLAINED
    )
