"""Parse durations, sizes, URLs and regular expressions as Prometheus and Alertmanager do."""

from __future__ import annotations

import ipaddress
import re
from functools import lru_cache
from urllib.parse import SplitResult

from common.sdk import Version
from common.sdk.resources import PROMETHEUS_DURATION_PATTERN, did_you_mean
from prom_operator.config.regexp.parser import RegexError, matches_empty

_GO_SINCE = (
    ((3, 16), (1, 27)), ((3, 7), (1, 25)), ((2, 55), (1, 23)), ((2, 53), (1, 22)), ((2, 47), (1, 21)),
    ((2, 35), (1, 18)), ((2, 26), (1, 16)), ((0, 0), (1, 15)),
)  # fmt: skip
MAX_QUOTED_CHARS = 200  # how much of a regular expression a message includes

_UNIT_MS = {
    "y": 365 * 86_400_000,
    "w": 7 * 86_400_000,
    "d": 86_400_000,
    "h": 3_600_000,
    "m": 60_000,
    "s": 1000,
    "ms": 1,
}
_DURATION = re.compile("".join(rf"(?:0*([0-9]{{1,13}}){unit})?" for unit in _UNIT_MS))
MAX_DURATION_MS = 2**63 // 1_000_000  # Go stores durations as 64-bit nanoseconds
_AMOUNT = r"(?=\.?[0-9])0*+([0-9]{0,18}+(?:\.[0-9]{0,18}+)?)"
_SIZE = re.compile(rf"\+?(?:(?:{_AMOUNT}(?:[KMGTPE]i)?B)+|(?:{_AMOUNT}[KMGTPE]?B)+)")
"""A sum such as 1GB512MB, whose units are all spelled in one of the two ways. Both mean powers of 1024."""
_SIZE_TERM = re.compile(r"([0-9.]+)([BKMGTPE])")

_URL = re.compile(r"(?:([a-zA-Z][a-zA-Z0-9+.-]*+):)?(?://([^/?#]*+))?([^?#]*+)(?:\?([^#]*+))?(?:#(.*))?", re.DOTALL)
"""Source: RFC 3986, appendix B."""
_CONTROL = re.compile(r"[\x00-\x1f\x7f]")
_BAD_ESCAPE = re.compile(r"%(?![0-9a-fA-F]{2})")
_USER = re.compile(r"[\w.:~!$&'()*+,;=@%-]*", re.ASCII)
_HOST_NAME = r"(?:[^\x00-\x20\x7f%:\[{}|^`\\]|%(?:[89a-fA-F][0-9a-fA-F]|25))"
_HOST = re.compile(rf"(?:\[(?P<ipv6>[0-9a-fA-F:.]++)(?:%25[\w.~-]++)?\]|{_HOST_NAME}*+)(?::[0-9]*+)?")


def prometheus_go(version: Version) -> tuple[int, int]:
    """Return the Go release whose syntax of templates and regular expressions an official Prometheus release has.

    PromQL is an exception: Prometheus parses its regular expressions with a copy of the package from Go 1.22 at most.
    """
    return next(go for since, go in _GO_SINCE if version >= since)


def duration_ms(text: str) -> int | None:
    """Return a duration in milliseconds, or None if Prometheus would reject it."""
    if text == "0":
        return 0
    match = _DURATION.fullmatch(text)
    if match is None or not text:
        return None
    total = sum(int(n) * unit for n, unit in zip(match.groups("0"), _UNIT_MS.values(), strict=True))
    return total if total <= MAX_DURATION_MS else None


def not_a_duration(text: str, example: str = "30s") -> str:
    """Return the message for an invalid duration."""
    meant = did_you_mean(text, PROMETHEUS_DURATION_PATTERN)
    return f"{text!r} is not a duration" + (f". {meant}" if meant else f" such as {example}")


def not_a_size(text: str, example: str = "10GB") -> str:
    """Return the message for an invalid size."""
    meant = did_you_mean(text, rf"^(?:{_SIZE.pattern})\Z")
    return f"{text!r} is not a size" + (f". {meant}" if meant else f" such as {example}")


def size_bytes(text: str) -> int | None:
    """Return a size in bytes, or None if it has a minus sign or Prometheus would reject it."""
    if text in ("0", "+0"):
        return 0
    if _SIZE.fullmatch(text) is None:
        return None
    total = sum(float(amount) * 1024.0 ** "BKMGTPE".index(unit) for amount, unit in _SIZE_TERM.findall(text))
    return int(total) if total <= 2**63 else None


def parse_url(text: str) -> SplitResult | None:
    """Parse a URL, or return None if Go's net/url would reject it.

    Recent Go releases are stricter about colons and brackets in the host. Their rule applies to every version.
    """
    match = _URL.fullmatch(text)
    if match is None or _CONTROL.search(text.partition("#")[0]):
        return None
    scheme, authority, path, query, fragment = match.groups("")
    user, _, host = authority.rpartition("@")
    opaque = scheme and not path.startswith("/")  # as in mailto:a%b, which is not decoded
    valid = (
        _USER.fullmatch(user)
        and _is_host(host)
        and not _BAD_ESCAPE.search(f"{user}/{'' if opaque else path}#{fragment}")
        and (scheme or ":" not in path.partition("/")[0])
    )
    return SplitResult(scheme.lower(), authority, path, query, fragment) if valid else None


def _is_host(text: str) -> bool:
    match = _HOST.fullmatch(text)
    try:
        return match is not None and (match["ipv6"] is None or ipaddress.ip_address(match["ipv6"]).version == 6)
    except ValueError:
        return False


@lru_cache(maxsize=4096)
def regex_error(regex: str, go: tuple[int, int] = (1, 22)) -> str | None:
    """Return why a program with this Go release would reject a regular expression after anchoring it, or None."""
    try:
        matches_empty(f"^(?:{regex})$", go)
    except RegexError as error:
        return f"regex {regex[:MAX_QUOTED_CHARS]!r}: {error}"
    return None
