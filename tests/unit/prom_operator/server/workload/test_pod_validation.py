"""A value with which the pod would not start is refused, and the message names its field."""

from __future__ import annotations

from typing import Any

import pytest

from tests.support.prom.observations import Cluster, refusal, resource

FILES = {"certFile": "/tls/c", "keyFile": "/tls/k"}
MUTUAL = {"tlsConfig": {**FILES, "clientCAFile": "/tls/ca", "clientAuthType": "RequireAndVerifyClientCert"}}
OWN_PROBES = [{"name": "prometheus", "startupProbe": {"tcpSocket": {"port": 9090}}}]


@pytest.mark.parametrize(
    ("spec", "field"),
    [
        ({"portName": "a-name-of-16-chr"}, "portName"),
        ({"portName": "9090"}, "portName"),
        ({"portName": "grpc", "thanos": {}}, "portName"),
        ({"routePrefix": "/a b"}, "routePrefix"),
        ({"externalUrl": "10.0.0.1:9090"}, "externalUrl"),
        ({"externalUrl": "'https://example.com'"}, "externalUrl"),
        ({"retention": "1000y"}, "retention"),
        ({"query": {"lookbackDelta": "300"}}, "query.lookbackDelta"),
        ({"rules": {"alert": {"resendDelay": "1.5m"}}}, "rules.alert.resendDelay"),
        ({"queryLogFile": "/queries.log"}, "queryLogFile"),
        ({"additionalArgs": [{"name": "--"}]}, "additionalArgs"),
        ({"walCompression": False, "additionalArgs": [{"name": "storage.tsdb.wal-compression"}]}, "additionalArgs"),
        ({"shardingStrategy": {"mode": "Topology", "topology": {"values": ["a", "b"]}}}, "shards"),
        ({"web": {"maxConnections": 0}}, "web.maxConnections"),
        ({"web": MUTUAL}, "web.tlsConfig.clientAuthType"),
        ({"web": {"tlsConfig": {**FILES, "clientAuthType": "Optional"}}}, "web.tlsConfig.clientAuthType"),
        ({"web": {"tlsConfig": {**FILES, "clientCAFile": "/tls/ca"}}}, "web.tlsConfig"),
        ({"web": {"tlsConfig": {**FILES, "minVersion": "1.2"}}}, "web.tlsConfig.minVersion"),
        ({"web": {"tlsConfig": {**FILES, "cipherSuites": ["AES128-SHA"]}}}, "web.tlsConfig.cipherSuites"),
        ({"web": {"tlsConfig": {**FILES, "curvePreferences": ["P-256"]}}}, "web.tlsConfig.curvePreferences"),
        ({"version": "v2.42.0-distroless", "listenLocal": True}, "listenLocal"),
        ({"thanos": {"minTime": "yesterday"}}, "thanos.minTime"),
        ({"thanos": {"getConfigInterval": "0"}}, "thanos.getConfigInterval"),
        ({"thanos": {"grpcServerTlsConfig": {"certFile": "/tls/c"}}}, "thanos.grpcServerTlsConfig"),
    ],
)
def test_a_prometheus_is_refused(spec: dict[str, Any], field: str) -> None:
    assert f"{field}: " in refusal(**spec)


@pytest.mark.parametrize(
    "spec",
    [
        {"portName": "grpc"},
        {"externalUrl": "http://$(POD_NAME):$(PORT)/"},
        {"externalUrl": "example.com/a b"},
        {"web": MUTUAL, "containers": OWN_PROBES},
        {"version": "v3.14.0", "retention": "1d", "additionalArgs": [{"name": "storage.tsdb.retention.time"}]},
    ],
)
def test_a_prometheus_is_accepted(spec: dict[str, Any]) -> None:
    assert refusal(**spec) == ""


@pytest.mark.parametrize(("field", "value"), [("portName", "grpc"), ("routePrefix", "/*"), ("alertQueryUrl", "%")])
def test_a_ruler_is_refused(field: str, value: str) -> None:
    ruler = resource("ThanosRuler", "p", {"queryEndpoints": ["query:9090"], field: value})
    assert Cluster(ruler).plan(kind="ThanosRuler").reasons[0].message.startswith(f"spec.{field}: ")
