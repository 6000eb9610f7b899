"""Alertmanager specs that together set every field that affects flags, volumes, ports or probes."""

from __future__ import annotations

from typing import Any

from tests.parity.credentials import credentials
from tests.support.prom.observations import NAMESPACE, Cluster, Manifest, alertmanager, alertmanager_config, applied

_CA = {"configMap": {"name": "settings", "key": "ca"}}
_PAIR = {"cert": {"secret": {"name": "credentials", "key": "cert"}}, "keySecret": {"name": "credentials", "key": "key"}}
_HEADERS = {
    "contentSecurityPolicy": "default-src 'self'", "xFrameOptions": "Deny", "xContentTypeOptions": "NoSniff",
    "xXSSProtection": "1", "strictTransportSecurity": "max-age=1",
}  # fmt: skip
_MOUNTED = "/etc/alertmanager/secrets/credentials"

VARIANTS: dict[str, dict[str, Any]] = {
    "flags": {
        "retention": "1h30m", "externalUrl": "https://example.com/am", "routePrefix": "/am//main/", "portName": "http",
        "logLevel": "debug", "logFormat": "json", "minReadySeconds": 1, "configSecret": "own",
        "enableFeatures": ["receiver-name-in-metrics", "classic-mode"], "hostNetwork": True,
        "limits": {"maxSilences": 5, "maxPerSilenceBytes": ".5KiB"},
        "web": {"timeout": 30, "getConcurrency": 4, "httpConfig": {"http2": False, "headers": _HEADERS}},
        "additionalArgs": [{"name": "alerts.gc-interval", "value": "1h"}],
        "secrets": ["credentials", "credentials"], "configMaps": ["settings"],
        "storage": {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}},
    },
    "cluster": {
        "replicas": 3, "serviceName": "members", "additionalPeers": ["127.0.0.1:1"], "clusterLabel": "east",
        "clusterAdvertiseAddress": "$(POD_IP):9094", "clusterGossipInterval": "100ms", "clusterPeerTimeout": "5s",
        "clusterPushpullInterval": "1m", "clusterPeerName": "$(POD_NAME).east",
        "clusterTLS": {
            "server": {**_PAIR, "client_ca": _CA, "clientAuthType": "RequireAndVerifyClientCert"},
            "client": {**_PAIR, "ca": _CA, "serverName": "members", "insecureSkipVerify": True},
        },
    },
    "zeros": {
        "forceEnableClusterMode": True, "retention": "0", "clusterGossipInterval": "0s", "clusterPeerTimeout": "0",
        "clusterPushpullInterval": "0ms", "minReadySeconds": 0, "web": {"timeout": 0, "getConcurrency": 0},
        "limits": {"maxSilences": 0, "maxPerSilenceBytes": "0"}, "storage": {"emptyDir": {}},
    },
    "local": {"listenLocal": True, "routePrefix": "am"},
    "local-tls": {
        "listenLocal": True,
        "web": {
            "tlsConfig": {
                **_PAIR, "client_ca": _CA, "clientAuthType": "VerifyClientCertIfGiven", "minVersion": "TLS12",
                "maxVersion": "TLS13", "cipherSuites": ["TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"],
                "preferServerCipherSuites": True, "curvePreferences": ["CurveP256"],
            },
        },
    },
    "tls-files": {
        "secrets": ["credentials"],
        "web": {
            "tlsConfig": {
                "certFile": f"{_MOUNTED}/cert", "keyFile": f"{_MOUNTED}/key", "clientCAFile": f"{_MOUNTED}/ca",
                "clientAuthType": "VerifyClientCertIfGiven",
            },
        },
    },
    "base": {
        "alertmanagerConfiguration": {
            "name": "base",
            "templates": [{"configMap": {"name": "templates", "key": "default.tmpl"}}],
            "global": {"httpConfig": {"tlsConfig": {**_PAIR, "ca": _CA}}},
        },
    },
}  # fmt: skip
DEBIAN_TEMPLATES = {
    "volumes": [{"name": "debian", "configMap": {"name": "templates"}}],
    "volumeMounts": [{"name": "debian", "mountPath": "/usr/share/prometheus/alertmanager"}],
}
"""Debian's build reads its default templates from files."""


def referenced() -> list[Manifest]:
    """Return the Secrets and ConfigMaps that the variants use."""
    own = {"alertmanager.yaml": "{route: {receiver: r}, receivers: [{name: r}]}"}
    templates = {"default.tmpl": '{{ define "a" }}{{ .Status | toUpper }}{{ end }}', "email.tmpl": ""}
    return [
        *credentials(NAMESPACE),
        {"kind": "Secret", "metadata": {"name": "own"}, "stringData": own},
        {"kind": "ConfigMap", "metadata": {"name": "templates"}, "data": templates},
    ]


def objects(variant: str, version: str, **more: Any) -> list[Manifest]:
    """Return the objects that the operator creates for a variant, and those that it refers to."""
    world = Cluster(alertmanager(**VARIANTS[variant], version=f"v{version}", **more), alertmanager_config("base"))
    for item in (used := referenced()):
        add = world.secret if item["kind"] == "Secret" else world.config_map
        add(item["metadata"]["name"], **item.get("stringData", item.get("data")))
    plan = world.plan("a", kind="Alertmanager")
    assert not plan.refused, plan.reasons
    return [*applied(plan), *used]
