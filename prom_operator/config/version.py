"""Prometheus versions: what a version can do decides what its configuration may say."""

from __future__ import annotations

import re

from common.workload.version import Version

_SYNTAX = re.compile(r"v?(\d{1,5})\.(\d{1,5})(?:\.(\d{1,5}))?(-[0-9A-Za-z.-]+)?(?:\+[0-9A-Za-z.-]+)?")


def parse(text: str) -> Version | None:
    """The version that a text names, with or without v; None when it names none."""
    match = _SYNTAX.fullmatch(text)
    if match is None:
        return None
    return Version(int(match[1]), int(match[2]), int(match[3] or 0))


def image_tag(text: str) -> str:
    """A version as upstream's images are tagged: with a v, all three numbers, and what makes it a pre-release."""
    match = _SYNTAX.fullmatch(text)
    return text if match is None else f"v{match[1]}.{match[2]}.{match[3] or 0}{match[4] or ''}"
