"""A Prometheus serves HTTPS with the user's certificate if spec.web configures it."""

from __future__ import annotations

import base64
from typing import Any

import pytest
import yaml

from tests.support.prom.observations import (
    EVERYTHING,
    Cluster,
    Manifest,
    alertmanager,
    applied,
    find_applied,
    prometheus,
    resource,
)

TLS = {"cert": {"secret": {"name": "web", "key": "tls.crt"}}, "keySecret": {"name": "web", "key": "tls.key"}}


def cluster(**web: Any) -> Cluster:
    made = Cluster(prometheus(**EVERYTHING, web=web))
    made.secret("web", tls_crt="certificate", tls_key="key")
    return made


def pod(made: Cluster) -> Manifest:
    template: Manifest = find_applied(made.plan(), "StatefulSet", "prometheus-p")["spec"]["template"]["spec"]
    return template


def test_certificates_are_mounted_from_the_users_secret_and_all_containers_use_https() -> None:
    made = cluster(tlsConfig=TLS, httpConfig={"http2": False})
    secret = find_applied(made.plan(), "Secret", "prometheus-p-web-config")
    result = yaml.safe_load(base64.b64decode(secret["data"]["web-config.yaml"]))
    assert result == {
        "tls_server_config": {"cert_file": "cert.pem", "key_file": "key.pem"}, "http_server_config": {"http2": False},
    }  # fmt: skip
    template = pod(made)
    server, reloader = template["containers"][:2]
    assert "--web.config.file=/etc/prometheus/web_config/web-config.yaml" in server["args"]
    assert server["readinessProbe"]["httpGet"]["scheme"] == "HTTPS"
    assert "--reload-url=https://localhost:9090/-/reload" in reloader["args"]
    assert "--web-config-file=/etc/prometheus/web_config/web-config.yaml" in reloader["args"]
    assert "/etc/prometheus/web_config" in {m["mountPath"] for m in reloader["volumeMounts"]}
    volume = next(v for v in template["volumes"] if v["name"] == "web-config")
    assert [s["secret"]["name"] for s in volume["projected"]["sources"]] == ["prometheus-p-web-config", "web", "web"]


FILES = {"tlsConfig": {"certFile": "/own/tls.crt", "keyFile": "/own/tls.key"}}


@pytest.mark.parametrize(
    ("kind", "name", "made"),
    [
        ("Prometheus", "prometheus-p", prometheus("p", web=FILES)),
        ("Alertmanager", "alertmanager-p", alertmanager("p", web=FILES)),
        ("ThanosRuler", "thanos-ruler-p", resource("ThanosRuler", "p", {"queryEndpoints": ["q:1"], "web": FILES})),
    ],
)
def test_reloader_does_not_use_paths_in_the_server_container(kind: str, name: str, made: Manifest) -> None:
    """The reloader would crash-loop on the missing files."""
    template = find_applied(Cluster(made).plan("p", kind=kind), "StatefulSet", name)["spec"]["template"]["spec"]
    (reloader,) = (c["args"] for c in template["containers"] if c["name"] == "config-reloader")
    assert any(a.startswith("--reload-url=https:") for a in reloader)
    assert not any(a.startswith("--web-config-file") for a in reloader)


def test_no_web_configuration_by_default() -> None:
    made = cluster(pageTitle="ours")
    assert not [m for m in applied(made.plan()) if m["metadata"]["name"].endswith("web-config")]
    assert not [word for word in pod(made)["containers"][0]["args"] if "web.config" in word]


@pytest.mark.parametrize(
    ("web", "version", "code"),
    [
        ({"tlsConfig": {"cert": TLS["cert"]}}, "v3.5.0", "InvalidTLS"),
        ({"tlsConfig": {**TLS, "keySecret": {"name": "other", "key": "tls.key"}}}, "v3.5.0", "ReferenceMissing"),
        ({"tlsConfig": TLS}, "v2.23.0", "UnsupportedVersion"),
        ({"httpConfig": {"headers": {"xFrameOptions": "Deny"}}}, "v2.30.0", "UnsupportedVersion"),
    ],
)
def test_unusable_web_configuration_is_refused(web: Any, version: str, code: str) -> None:
    made = cluster()
    made.put(prometheus(**EVERYTHING, web=web, version=version))
    plan = made.plan()
    assert plan.refused and not plan.steps
    assert code in {r.code for r in plan.reasons} | {c.reason for c in plan.conditions}
