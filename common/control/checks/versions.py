"""The rejection of a malformed version. Each application has its own parser. Pure."""

from __future__ import annotations

from common.control.plan import Refused

_MAX_QUOTED_LENGTH = 80


def not_a_version(text: str, example: str) -> Refused:
    """Return the rejection of this value of `spec.version`."""
    problem = f"{text[:_MAX_QUOTED_LENGTH]!r} is not a version such as {example}"
    return Refused.at("InvalidSpec", "spec.version", problem)
