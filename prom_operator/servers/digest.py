"""What a pod template is known by before it is applied."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from typing import Any

import msgspec

DIGEST_LENGTH = 16  # hexadecimal digits


def template_digest(template: Mapping[str, Any]) -> str:
    """Equal for equal templates."""
    return hashlib.sha256(msgspec.json.encode(template, order="sorted")).hexdigest()[:DIGEST_LENGTH]
