"""Prometheuses that only a person can mend. Nothing of what runs is changed meanwhile."""

from __future__ import annotations

from typing import Any

from common.control.plan import Refused
from prom_operator.configuration.duration import milliseconds
from prom_operator.configuration.size import size
from prom_operator.configuration.version import Version, parse
from prom_operator.observation import MOST_SHARDS, Observation
from prom_operator.rules.naming import refuse_name
from prom_operator.rules.retention import refuse_invalid_percentage
from prom_operator.rules.volumes import refuse_shrinking

OLDEST = Version(2, 0, 0)
FIRST_WEB_FILE = Version(2, 24, 0)
FIRST_HEADERS = Version(2, 31, 0)
FIRST_AGENT = Version(2, 32, 0)
NEWEST_MAJOR = 3
FORMAT_CHANGE = Version(2, 55, 0)
"""The first release that is promised to read what 3.x writes. Source: Prometheus, "Prometheus 3.0 migration guide"."""


def refuse_invalid(seen: Observation) -> None:
    """Raises Refused for the first thing that is wrong."""
    for check in (_shards, _name, _version, _agent, _web, _going_back, _times, _sizes, refuse_shrinking):
        check(seen)
    refuse_invalid_percentage(seen)


def _shards(seen: Observation) -> None:
    if seen.spec.shards > MOST_SHARDS:
        raise Refused(
            "InvalidSpec", f"spec.shards: {seen.spec.shards} are more than the {MOST_SHARDS} that are possible"
        )


def _name(seen: Observation) -> None:
    refuse_name(seen, seen.names.stateful_set(seen.name, seen.shard_count - 1))


def _version(seen: Observation) -> None:
    version = seen.version
    if version is None:
        raise Refused("InvalidSpec", f"spec.version: {seen.spec.version!r} is not a version such as v3.5.0")
    if version < OLDEST or version.major > NEWEST_MAJOR:
        raise Refused("UnsupportedVersion", f"spec.version: {version} is not supported; ask for 2.x or 3.x")


def _agent(seen: Observation) -> None:
    assert seen.version is not None  # noqa: S101 - checked before
    if seen.is_agent and seen.version < FIRST_AGENT:
        raise Refused(
            "UnsupportedVersion", f"spec.version: {seen.version} has no agent; ask for {FIRST_AGENT} or later"
        )
    if seen.mode not in ("", "StatefulSet"):
        raise Refused("InvalidSpec", f"spec.mode: {seen.mode!r} is not supported; leave it out for StatefulSets")


def _web(seen: Observation) -> None:
    """An older release would answer by HTTP, and say nothing."""
    assert seen.version is not None  # noqa: S101 - checked before
    web = seen.spec.web
    if web is not None and (web.tls_config or web.http_config) and seen.version < FIRST_WEB_FILE:
        raise Refused(
            "UnsupportedVersion",
            f"spec.version: {seen.version} knows neither web.tlsConfig nor web.httpConfig; ask for {FIRST_WEB_FILE}",
        )
    refuse_headers(seen.spec.web, seen.version, FIRST_HEADERS)


def refuse_headers(web: Any, version: Version, first: Version) -> None:
    """Raises Refused where an older release would not start, for a word of its web configuration that is news to it."""
    if web is not None and web.http_config is not None and web.http_config.headers and version < first:
        raise Refused("UnsupportedVersion", f"spec.web.httpConfig.headers: {version} sets none; ask for {first}")


def _going_back(seen: Observation) -> None:
    """3.x may write an index that a release before 2.55 cannot read: it would not start, with all its data there.

    None up to 3.16 does so yet, and 2.53 was seen to read all of 3.5's; which later one will, nobody has said.
    """
    assert seen.version is not None  # noqa: S101 - checked before
    runs = max((v for v in (parse(s.version) for s in seen.shards) if v is not None), default=None)
    if runs is not None and runs.major >= 3 and seen.version < FORMAT_CHANGE:
        raise Refused(
            "DowngradeNotPossible",
            f"spec.version: {seen.version} cannot read what {runs} wrote; go back to {FORMAT_CHANGE} first",
        )


def _times(seen: Observation) -> None:
    spec = seen.spec
    intervals = (("scrapeInterval", spec.scrape_interval), ("evaluationInterval", spec.evaluation_interval))
    for path, text in intervals:
        if text and not milliseconds(text):
            raise Refused("InvalidSpec", f"spec.{path}: {text!r} is not a duration such as 30s")
    timeout = milliseconds(spec.scrape_timeout) if spec.scrape_timeout else None
    interval = milliseconds(spec.scrape_interval or "30s")
    if timeout is not None and interval is not None and timeout > interval:
        raise Refused(
            "InvalidSpec",
            f"spec.scrapeTimeout {spec.scrape_timeout} is longer than spec.scrapeInterval {spec.scrape_interval}",
        )


def _sizes(seen: Observation) -> None:
    spec = seen.spec
    for path, text in (
        ("retentionSize", spec.retention_size),
        ("bodySizeLimit", spec.body_size_limit),
        ("enforcedBodySizeLimit", spec.enforced_body_size_limit),
    ):
        if text and size(text) is None:
            raise Refused("InvalidSpec", f"spec.{path}: {text!r} is not a size such as 10GB")
