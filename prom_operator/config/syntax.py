"""Parse durations, sizes, URLs and regular expressions as Prometheus and Alertmanager do."""

from __future__ import annotations

import re
from functools import lru_cache
from urllib.parse import SplitResult, urlsplit

import re2

_DURATION = re.compile(
    r"(?:(\d{1,12})y)?(?:(\d{1,12})w)?(?:(\d{1,12})d)?(?:(\d{1,12})h)?(?:(\d{1,12})m)?(?:(\d{1,12})s)?(?:(\d{1,12})ms)?"
)
_UNIT_MS = (365 * 86_400_000, 7 * 86_400_000, 86_400_000, 3_600_000, 60_000, 1000, 1)
MAX_DURATION_MS = 2**63 // 1_000_000  # Go stores durations as 64-bit nanoseconds
_SIZE = re.compile(r"([0-9]{1,18}(?:\.[0-9]{1,18})?)(B|[KMGTPE]i?B)")
_POWERS = {"B": 0, "K": 1, "M": 2, "G": 3, "T": 4, "P": 5, "E": 6}
_USER = re.compile(r"(?:[\w.:~!$&'()*+,;=@-]|%[0-9a-fA-F]{2})*", re.ASCII)
_HOST = re.compile(r"(?:[^%{}|^`\\]|%(?:[89a-fA-F][0-9a-fA-F]|25))*")
_PATH = re.compile(r"(?:[^%]|%[0-9a-fA-F]{2})*")
_RE2_OPTIONS = re2.Options()
_RE2_OPTIONS.log_errors = False
_ANY_BYTE = r"\C"
_ESCAPES = re.compile(r"\\Q.*?(?:\\E|\Z)|\\.", re.DOTALL)


def duration_ms(text: str) -> int | None:
    """Return a duration in milliseconds, or None if Prometheus would reject it."""
    if text == "0":
        return 0
    match = _DURATION.fullmatch(text)
    if match is None or not text:
        return None
    total = sum(int(n) * unit for n, unit in zip(match.groups("0"), _UNIT_MS, strict=True))
    return total if total < MAX_DURATION_MS else None


def size_bytes(text: str) -> int | None:
    """Return a size in bytes, or None if Prometheus would reject it."""
    if text == "0":
        return 0
    match = _SIZE.fullmatch(text)
    if match is None:
        return None
    return int(float(match[1]) * 1024 ** _POWERS[match[2][0]])


def parse_url(text: str) -> SplitResult | None:
    """Parse a URL, or return None if it has whitespace or Go would reject it. Source: Go, net/url, Parse."""
    try:
        parts = urlsplit(text)
        parts.port  # noqa: B018 - raises ValueError if the port is not a number
    except ValueError:
        return None
    user, _, host = parts.netloc.rpartition("@")
    valid = _USER.fullmatch(user) and _HOST.fullmatch(host) and _PATH.fullmatch(f"{parts.path}#{parts.fragment}")
    return parts if valid and not any(c.isspace() or ord(c) < 0x20 or ord(c) == 0x7F for c in text) else None


@lru_cache(maxsize=4096)
def regex_error(regex: str) -> str | None:
    """Return why a regular expression is invalid, or None."""
    try:
        re2.compile(f"^(?s:{regex})$", _RE2_OPTIONS)
    except re2.error as error:
        result = error.args[0] if error.args else ""
        return f"regex {regex!r}: {result.decode(errors='replace') if isinstance(result, bytes) else result}"
    if _ANY_BYTE in regex and _ANY_BYTE in _ESCAPES.findall(regex):
        return f"regex {regex!r}: invalid escape sequence: {_ANY_BYTE}"
    return None
