"""Behavior of newer fields that a recording of prometheus-operator cannot show."""

from typing import Any

import pytest

from tests.support.prom.observations import (
    EVERYTHING,
    Cluster,
    configured,
    job_of,
    parsed_config,
    prometheus,
    refusal,
    service_monitor,
)

UUID = "00000000-0000-0000-0000-000000000000"


def write(**settings: Any) -> dict[str, Any]:
    return {"remoteWrite": [{"url": "http://a", **settings}]}


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        (write(sigv4={"externalId": "x"}), "remoteWrite[0].sigv4.externalId: requires roleArn"),
        (write(azureAd={"sdk": {}, "scope": "a,b"}), "remoteWrite[0].azureAd.scope: must be a scope such as"),
        (write(azureAd={"workloadIdentity": {"clientId": "", "tenantId": UUID}}), "clientId: '' must be a UUID"),
        (write(queueConfig={"minShards": 51}), "queueConfig: minShards 51 exceeds maxShards 50"),
        (write(queueConfig={"capacity": -1}), "queueConfig.capacity: must be positive"),
        ({"tsdb": {"chunkEncoding": {"floats": "xor3"}}}, "tsdb.chunkEncoding.floats: 'xor3' must be Xor or Xor2"),
        ({"alerting": {"alertmanagers": [{"name": "a", "port": 1, "scheme": "ftp"}]}}, "alertmanagers[0].scheme: "),
    ],
)
def test_invalid_value_that_our_schema_admits_is_refused(spec: dict[str, Any], expected: str) -> None:
    assert expected in refusal(version="v3.16.0", **spec)


def test_empty_durations_are_omitted() -> None:
    """Prometheus rejects a file with an empty duration."""
    config = configured(ruleQueryOffset="", **write(queueConfig={"sampleAgeLimit": ""}))
    assert "rule_query_offset" not in config["global"]
    assert config["remote_write"][0]["queue_config"] == {}


def test_log_level_is_omitted_while_older_pods_run() -> None:
    cluster = Cluster(prometheus(**EVERYTHING, version="v3.14.0", logLevel="debug", replicas=0))
    cluster.settle()
    cluster.put(prometheus(**EVERYTHING, version="v3.15.0", logLevel="debug", replicas=0))
    assert "runtime" not in parsed_config(cluster.settle())
    assert parsed_config(cluster.plan())["runtime"] == {"log_level": "debug"}


@pytest.mark.parametrize(("own", "expected"), [({"type": "Own"}, "Own"), ({}, "Bearer")])
def test_authorization_without_credentials_gets_those_of_the_scrape_class(own: dict[str, str], expected: str) -> None:
    classes = [{"name": "a", "default": True, "authorization": {"credentialsFile": "/token"}}]
    job = job_of(service_monitor(endpoints=[{"port": "web", "authorization": own}]), scrapeClasses=classes)
    assert job["authorization"] == {"type": expected, "credentials_file": "/token"}
