"""Validation errors name fields as the CRD spells them, and never quote a URL."""

from typing import Any

import pytest

from tests.support.prom import alertmanager
from tests.support.prom.observations import (
    Manifest,
    alertmanager_config,
    refusal,
    resource,
    service_monitor,
    skipped_message,
)

KEY = {"name": "missing", "key": "k"}


def scrape_config(**spec: Any) -> Manifest:
    return {**resource("ScrapeConfig", "m", spec), "apiVersion": "monitoring.coreos.com/v1alpha1"}


@pytest.mark.parametrize(
    ("monitor", "expected"),
    [
        (service_monitor(spec={"sampleLimit": 2**63}), f"sampleLimit: {2**63} is out of range"),
        (scrape_config(azureSDConfigs=[{"subscriptionID": " "}]), "azureSDConfigs[0]: subscriptionID is required"),
        (scrape_config(consulSDConfigs=[{"server": "a", "pathPrefix": "/p"}]), "pathPrefix requires Prometheus 2.45"),
        (scrape_config(consulSDConfigs=[{"server": "a", "tokenRef": KEY}]), "consulSDConfigs[0].tokenRef: Secret"),
    ],
)
def test_monitor_error_uses_the_crd_spelling(monitor: Manifest, expected: str) -> None:
    assert expected in skipped_message(monitor, version="v2.44.0")


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ({"azureAd": {}}, "azureAd: set exactly one"),
        ({"azureAd": {"sdk": {}, "cloud": "Other"}}, "azureAd.cloud: "),
        ({"queueConfig": {"maxShards": 2**63}}, "queueConfig.maxShards: "),
        ({"metadataConfig": {"maxSamplesPerSend": 2**63}}, "metadataConfig.maxSamplesPerSend: "),
    ],
)
def test_remote_write_error_names_the_endpoint(settings: Manifest, expected: str) -> None:
    endpoints = [{"url": "http://a"}, {"url": "http://b", **settings}]
    assert f"spec.remoteWrite[1].{expected}" in refusal(remoteWrite=endpoints)


def test_unsupported_receiver_error_uses_the_crd_spelling() -> None:
    spec = {"route": {"receiver": "r"}, "receivers": [{"name": "r", "snsConfigs": [{"topicARN": "t"}]}]}
    message = alertmanager.skipped_message(alertmanager_config("team", spec), version="v0.22.0")
    assert "spec.receivers[0].snsConfigs: requires Alertmanager 0.23" in message


def test_tracing_error_names_tls_config() -> None:
    tracing = {"endpoint": "a:4317", "tlsConfig": {"certFile": "/cert.pem"}}
    assert "spec.tracingConfig.tlsConfig: " in refusal(tracingConfig=tracing)


def test_rejected_remote_write_url_is_not_quoted() -> None:
    message = refusal(remoteWrite=[{"url": "http://me:50%swordfish@host"}])
    assert message == "InvalidURL: spec.remoteWrite[0].url: must be a URL such as http://host/path"


@pytest.mark.parametrize(
    ("monitor", "expected"),
    [
        (scrape_config(httpSDConfigs=[{"url": "ftp://me:swordfish@host"}]), "httpSDConfigs[0].url: must be"),
        (scrape_config(dockerSDConfigs=[{"host": "tcp://me:swordfish@a b"}]), "dockerSDConfigs[0].host: must be"),
    ],
)
def test_rejected_discovery_url_is_not_quoted(monitor: Manifest, expected: str) -> None:
    message = skipped_message(monitor)
    assert expected in message
    assert "swordfish" not in message
