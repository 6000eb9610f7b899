"""etcd's flags and environment variables by version, as `--help` of each version lists them."""

from __future__ import annotations

from typing import Any

import pytest

from etcd_operator.analyze import analyze
from etcd_operator.api.v1 import EtcdOptions
from etcd_operator.api.versions import Version, parse_version
from etcd_operator.workload.flags import etcd_flags, unsupported_settings
from tests.support.etcd.observations import cluster, spec

EVERY = EtcdOptions(
    quota_backend="8Gi", heartbeat_interval="250ms", election_timeout="2.5s", snapshot_count=5000, max_request="2Mi",
    log_level="debug",
)  # fmt: skip
NAMES = {
    "3.1.20": "auto-compaction-retention quota-backend-bytes heartbeat-interval election-timeout snapshot-count debug",
    "3.3.27": "listen-metrics-urls auto-compaction-mode auto-compaction-retention quota-backend-bytes "
    "heartbeat-interval election-timeout snapshot-count max-request-bytes debug",
    "3.4.23": "listen-metrics-urls auto-compaction-mode auto-compaction-retention quota-backend-bytes "
    "heartbeat-interval election-timeout snapshot-count max-request-bytes experimental-initial-corrupt-check logger "
    "log-level",
    "3.5.35": "listen-metrics-urls auto-compaction-mode auto-compaction-retention quota-backend-bytes "
    "heartbeat-interval election-timeout snapshot-count max-request-bytes experimental-initial-corrupt-check "
    "experimental-compact-hash-check-enabled log-level",
    "3.6.16": "listen-metrics-urls auto-compaction-mode auto-compaction-retention quota-backend-bytes "
    "heartbeat-interval election-timeout snapshot-count max-request-bytes feature-gates log-level",
    "3.7.3": "listen-metrics-urls auto-compaction-mode auto-compaction-retention quota-backend-bytes "
    "heartbeat-interval election-timeout snapshot-count max-request-bytes feature-gates log-level",
}


def version(text: str) -> Version:
    found = parse_version(text)
    assert found is not None
    return found


@pytest.mark.parametrize("text", NAMES)
def test_only_flags_that_the_version_has(text: str) -> None:
    given = {flag.removeprefix("--").partition("=")[0] for flag in etcd_flags(version(text), EVERY)}
    assert given == set(NAMES[text].split())


def test_3_6_never_gets_a_feature_as_both_variable_and_gate() -> None:
    old = frozenset({"ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK"})
    assert not any("orrupt" in flag for text in ("3.5.35", "3.6.16") for flag in etcd_flags(version(text), EVERY, old))
    assert "--feature-gates=CompactHashCheck=true" in etcd_flags(version("3.6.16"), EVERY, old)
    assert "--feature-gates=InitialCorruptCheck=true,CompactHashCheck=true" in etcd_flags(version("3.7.3"), EVERY, old)
    every = old | {"ETCD_EXPERIMENTAL_COMPACT_HASH_CHECK_ENABLED"}
    assert not any("gates" in flag for flag in etcd_flags(version("3.6.16"), EVERY, every))


@pytest.mark.parametrize(
    ("text", "variable", "unknown"),
    [
        ("3.6.16", "ETCD_EXPERIMENTAL_MAX_LEARNERS", False),
        ("3.7.3", "ETCD_EXPERIMENTAL_MAX_LEARNERS", True),
        ("3.5.35", "ETCD_ENABLE_V2", False),
        ("3.6.16", "ETCD_ENABLE_V2", True),
        ("3.5.35", "ETCD_FEATURE_GATES", True),
        ("3.6.16", "ETCD_FEATURE_GATES", False),
        ("3.3.27", "ETCD_LOG_LEVEL", True),
        ("3.6.16", "GODEBUG", False),
    ],
)
def test_ignored_variables_are_reported(text: str, variable: str, unknown: bool) -> None:
    assert unsupported_settings(version(text), spec().etcd, [variable]) == ([variable] if unknown else [])


def test_settings_that_an_old_version_does_not_have_are_named() -> None:
    assert unsupported_settings(version("3.1.20"), EtcdOptions(max_request="2Mi", log_level="warn"), []) == [
        "spec.etcd.maxRequest", "spec.etcd.logLevel"
    ]  # fmt: skip


def test_unsupported_settings_appear_in_a_condition() -> None:
    env = [{"name": "ETCD_EXPERIMENTAL_MAX_LEARNERS", "value": "2"}]
    observed = cluster(
        made="3.7.3", version="3.7.3", podTemplate={"spec": {"containers": [{"name": "etcd", "env": env}]}}
    )
    condition = next(c for c in analyze(observed).conditions if c.type == "FieldsNotActedOn")
    assert "ETCD_EXPERIMENTAL_MAX_LEARNERS (not supported by etcd 3.7.3)" in condition.message


@pytest.mark.parametrize(
    ("options", "kept"),
    [
        ({"auto_compaction_retention": "5h"}, ["--auto-compaction-retention=5"]),
        ({"auto_compaction_retention": "5"}, ["--auto-compaction-retention=5"]),
        ({"auto_compaction_retention": "10m"}, ["--auto-compaction-retention=1"]),
        ({"auto_compaction_retention": "0h"}, []),
        ({"auto_compaction_mode": "revision", "auto_compaction_retention": "100000"}, []),
    ],
)
def test_before_3_3_history_is_kept_for_whole_hours_and_never_for_less_than_asked(
    options: dict[str, Any], kept: list[str]
) -> None:
    version = parse_version("3.2.32")
    assert version is not None
    assert etcd_flags(version, EtcdOptions(**options)) == kept


@pytest.mark.parametrize(
    ("retention", "flags"),
    [
        ("1h", ["--auto-compaction-mode=periodic", "--auto-compaction-retention=1h"]),
        ("1000", ["--auto-compaction-mode=revision", "--auto-compaction-retention=1000"]),
    ],
)
def test_a_time_is_never_taken_for_a_number_of_revisions(retention: str, flags: list[str]) -> None:
    """etcd reads an hour as 3,600,000,000,000 revisions: it would compact nothing until the quota is reached."""
    options = EtcdOptions(auto_compaction_mode="revision", auto_compaction_retention=retention)
    assert [f for f in etcd_flags(version("3.6.16"), options) if "auto-compaction" in f] == flags
    by_variable = etcd_flags(version("3.6.16"), options, frozenset({"ETCD_AUTO_COMPACTION_RETENTION"}))
    assert "--auto-compaction-mode=revision" in by_variable
