"""Parse the versions of Prometheus, Alertmanager and Thanos."""

from __future__ import annotations

import re

from common.sdk import Version

_SYNTAX = re.compile(r"v?(\d{1,5})\.(\d{1,5})(?:\.(\d{1,5}))?(-[0-9A-Za-z.-]+)?(?:\+[0-9A-Za-z.-]+)?")


def parse(text: str) -> Version | None:
    """Parse a version with or without a leading v. Return None if it is invalid."""
    match = _SYNTAX.fullmatch(text)
    if match is None:
        return None
    return Version(int(match[1]), int(match[2]), int(match[3] or 0))


def image_tag(text: str) -> str:
    """Return the upstream image tag of a version: a v, three numbers and any pre-release suffix."""
    match = _SYNTAX.fullmatch(text)
    return text if match is None else f"v{match[1]}.{match[2]}.{match[3] or 0}{match[4] or ''}"
