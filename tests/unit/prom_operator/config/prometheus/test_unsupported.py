"""A field that is omitted for an older version is named in a condition."""

from typing import Any

import pytest

from tests.support.prom.observations import EVERYTHING, Cluster, config_text, prometheus, resource, service_monitor

ROLE = {"remoteWrite": [{"url": "http://a", "sigv4": {"roleArn": "r", "externalId": "x"}}]}


def ignored(cluster: Cluster, name: str = "p", kind: str = "Prometheus") -> str:
    conditions = cluster.plan(name, kind=kind).conditions
    return next((c.message for c in conditions if (c.type, c.status) == ("FieldsNotActedOn", "True")), "")


@pytest.mark.parametrize(
    ("spec", "monitor", "path", "setting", "before", "since"),
    [
        (ROLE, {}, "spec.remoteWrite[0].sigv4.externalId", "external_id", "3.10", "3.11"),
        ({"scrapeNativeHistograms": True}, {}, "spec.scrapeNativeHistograms", "scrape_native", "3.7", "3.8"),
        ({"scrapeClassicHistograms": True}, {}, "spec.scrapeClassicHistograms", "always_scrape", "3.4", "3.5"),
        ({"tsdb": {"chunkEncoding": {"floats": "Xor"}}}, {}, "spec.tsdb.chunkEncoding", "floats", "3.12", "3.13"),
        ({}, {"extraScrapeMetrics": False}, "default/m: spec.extraScrapeMetrics", "extra_scrape", "3.9", "3.10"),
    ],
)
def test_omitted_field_is_named(
    spec: dict[str, Any], monitor: dict[str, Any], path: str, setting: str, before: str, since: str
) -> None:
    old, new = (
        Cluster(prometheus(**EVERYTHING, **spec, version=f"v{version}.0"), service_monitor(spec=monitor))
        for version in (before, since)
    )
    assert setting not in config_text(old.plan())
    assert f"{path} (requires Prometheus {since})" in ignored(old)
    assert setting in config_text(new.plan())
    assert ignored(new) == ""


def test_defaults_are_not_named() -> None:
    assert ignored(Cluster(prometheus(**EVERYTHING, version="v2.30.0"), service_monitor())) == ""


def test_omitted_field_of_a_ruler_is_named() -> None:
    ruler = resource("ThanosRuler", "t", {"version": "v0.39.2", "queryEndpoints": ["q:9090"], **ROLE})
    assert "externalId (requires a Thanos that embeds Prometheus 3.11)" in ignored(Cluster(ruler), "t", "ThanosRuler")
