"""Version parsing, and the allowed upgrade and downgrade paths."""

from __future__ import annotations

import pytest

from etcd_operator.api.versions import (
    KNOWN_PATCH,
    MIN_UPGRADE_SOURCE,
    Version,
    parse_version,
    upgrade_path,
    version_change_blocker,
)


def version(text: str) -> Version:
    found = parse_version(text)
    assert found is not None
    return found


@pytest.mark.parametrize(
    ("now", "desired"),
    [
        ("3.5.35", "3.5.36"),
        ("3.5.35", "3.5.1"),
        ("3.5.35", "3.6.16"),
        ("3.5.26", "3.6.16"),
        ("3.4.27", "3.5.35"),
        ("3.6.11", "3.7.0"),
        ("3.7.3", "3.6.16"),
        ("3.6.16", "3.5.35"),
        ("3.9.1", "3.10.0"),
        ("3.6.0-rc.1", "3.6.0"),
    ],
)
def test_patch_or_adjacent_minor_is_allowed(now: str, desired: str) -> None:
    assert version_change_blocker(version(now), version(now), version(desired)) == ""


@pytest.mark.parametrize(
    ("now", "desired", "why"),
    [
        ("3.4.27", "3.6.16", "3.4.27 -> 3.5.35 -> 3.6.16"),
        ("3.4.23", "3.7.3", "3.4.23 -> 3.5.35 -> 3.6.16 -> 3.7.3"),
        ("3.5.21", "3.7.3", "3.5.21 -> 3.5.35 -> 3.6.16 -> 3.7.3"),
        ("3.8.1", "3.10.0", "3.8.1 -> 3.9.x -> 3.10.0"),
        ("3.7.3", "3.5.35", "3.7.3 -> 3.6.16 -> 3.5.35"),
        ("3.5.25", "3.6.16", "3.5.26 or later; upgrade one step at a time: 3.5.25 -> 3.5.35 -> 3.6.16"),
        ("3.6.8", "3.7.3", "3.6.11 or later; upgrade one step at a time: 3.6.8 -> 3.6.16 -> 3.7.3"),
        ("3.5.35", "3.4.34", "manual downgrade guide"),
        ("3.6.16", "3.4.34", "Downgrade API starts at"),
        ("3.4.27", "3.3.27", "Downgrade API starts at"),
        ("3.6.16", "4.0.0", "no upgrade path"),
    ],
)
def test_unsupported_change_is_refused_with_a_path(now: str, desired: str, why: str) -> None:
    assert why in version_change_blocker(version(now), version(now), version(desired))


def test_oldest_member_limits_upgrades_and_newest_limits_downgrades() -> None:
    slow = version("3.5.35")
    fast = version("3.6.16")
    assert "3.6.16 -> 3.7.3" in version_change_blocker(slow, fast, version("3.7.3"))
    assert (
        version_change_blocker(slow, fast, version("3.6.16"))
        == version_change_blocker(slow, fast, version("3.5.35"))
        == ""
    )
    assert "3.4" in version_change_blocker(slow, fast, version("3.4.34"))


def test_recommended_releases_pass_the_version_checks() -> None:
    for (major, minor), least in MIN_UPGRADE_SOURCE.items():
        assert Version(major, minor - 1, KNOWN_PATCH[major, minor - 1]) >= least
    assert upgrade_path(version("3.1.0"), version("3.7.3")).count("->") == 6


@pytest.mark.parametrize(("text", "canonical"), [("3.1.8", "3.1.8"), ("v3.1.8", "3.1.8"), ("3.6.0-rc.1", "3.6.0-rc.1")])
def test_version_is_parsed_with_or_without_a_v(text: str, canonical: str) -> None:
    assert str(parse_version(text)) == canonical


@pytest.mark.parametrize("text", ["", "3", "3.6", "latest", "vv3.6.1", "3.6.1\n", "3.6.1 ", "3.6.٣", "3.6.1;rm"])
def test_malformed_version_is_not_parsed(text: str) -> None:
    assert parse_version(text) is None


def test_pre_release_sorts_before_its_release() -> None:
    before = parse_version("3.6.0-rc.1")
    after = parse_version("3.6.0")
    assert before is not None
    assert after is not None
    assert before < after
