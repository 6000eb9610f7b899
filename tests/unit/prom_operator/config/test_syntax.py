"""Parsing of durations, sizes, regular expressions and versions."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from common.workload.version import Version
from prom_operator.config.syntax import duration_ms, parse_url, prometheus_go, regex_error, size_bytes
from prom_operator.config.version import parse


@pytest.mark.parametrize(
    ("text", "length"),
    [
        ("0", 0),
        ("30s", 30_000),
        ("1h30m", 5_400_000),
        ("1d", 86_400_000),
        ("1w", 604_800_000),
        ("500ms", 500),
        ("1y", 31_536_000_000),
        ("", None),
        ("1.5h", None),
        ("30", None),
        ("s", None),
        ("1m1h", None),
        ("-1s", None),
        ("30s\n", None),
        ("9999999999y", None),
        ("٣s", None),
        ("0000000000000001s", 1000),
        ("9223372036854ms", 9_223_372_036_854),
        ("9223372036855ms", None),
    ],
)
def test_durations(text: str, length: int | None) -> None:
    assert duration_ms(text) == length


@pytest.mark.parametrize(
    ("text", "length"),
    [
        ("10MB", 10 * 1024**2),
        ("1GiB", 1024**3),
        ("0.5KB", 512),
        ("7B", 7),
        ("0", 0),
        ("10", None),
        ("MB", None),
        ("1mb", None),
        (".5KB", 512),
        ("1KB1B", 1025),
        ("1MB1KiB", None),
        ("9EB", None),
    ],
)
def test_sizes(text: str, length: int | None) -> None:
    assert size_bytes(text) == length


@pytest.mark.parametrize(
    ("text", "version"),
    [
        ("v3.5.0", (3, 5, 0)),
        ("3.5.0", (3, 5, 0)),
        ("v2.53", (2, 53, 0)),
        ("v3.0.0-rc.1", (3, 0, 0)),
        ("latest", None),
        ("", None),
        ("v3", None),
        ("3.5.0 ", None),
        ("3.5.0\n", None),
    ],
)
def test_versions(text: str, version: tuple[int, int, int] | None) -> None:
    assert parse(text) == version


@given(st.integers(0, 99), st.integers(0, 99), st.integers(0, 99))
def test_version_round_trips(major: int, minor: int, patch: int) -> None:
    assert parse(str(Version(major, minor, patch))) == (major, minor, patch)


@pytest.mark.parametrize(
    ("regex", "accepts", "rejects"),
    [
        ("(?<name>a)", Version(2, 53, 0), Version(2, 42, 0)),
        (r"\p{Kawi}", Version(2, 47, 0), Version(2, 42, 0)),
        (r"\p{Letter}", Version(3, 7, 0), Version(3, 6, 0)),
        (r"\p{Old_Italic}", Version(3, 6, 0), Version(3, 7, 0)),
        (r"\p{Old_Italic}", Version(3, 16, 0), Version(3, 14, 0)),
    ],
)
def test_regex_syntax_depends_on_the_version(regex: str, accepts: Version, rejects: Version) -> None:
    assert regex_error(regex, prometheus_go(accepts)) is None
    assert regex_error(regex, prometheus_go(rejects)) is not None


@pytest.mark.parametrize(
    ("regex", "valid"),
    [(r"\pL{1000}", True), ("a)|(b", True), (r"\Qa", False), ("(?P<é>a)", False), ("(" * 1001 + ")" * 1001, False)],
    ids=lambda value: str(value)[:12],
)
def test_regexes_where_go_differs_from_re2_or_anchoring_matters(regex: str, valid: bool) -> None:
    assert (regex_error(regex) is None) == valid


@given(st.text("0189.+ywdhmsKEiB:/?#[]@%()\\{}|*^-,pPxQ<>é٣\0\n") | st.text())
def test_any_text_gets_a_verdict(text: str) -> None:
    assert 0 <= (duration_ms(text) or 0) * 1_000_000 < 2**63
    assert 0 <= (size_bytes(text) or 0) <= 2**63
    assert (regex_error(text) or "regex").startswith("regex")
    parts = parse_url(text)
    assert parts is None or all(part in text for part in parts[1:])
