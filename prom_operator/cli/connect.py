"""The web port of a Prometheus, agent, Alertmanager or ThanosRuler."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING
from urllib.parse import quote

from common.sdk.cli import Cluster, Endpoint, read_data, resource_in_effect
from prom_operator.api import agent, alertmanager, thanos_ruler, v1
from prom_operator.api.web import ServerTls
from prom_operator.server.workload.pod import route_prefix

if TYPE_CHECKING:
    from common.sdk.cli import Api

_SERVERS = {
    "Prometheus": (9090, "/api/v1/status/tsdb"),
    "PrometheusAgent": (9090, "/api/v1/targets"),
    "Alertmanager": (9093, "/api/v2/alerts"),
    "ThanosRuler": (10902, "/api/v1/rules"),
}
"""The port of each kind, and a path to try."""


def endpoint(api: Api, cluster: Cluster) -> Endpoint:
    """These servers have no users. A forwarded port also reaches one with `listenLocal`."""
    spec = resource_in_effect(cluster, v1.KIND, agent.KIND, alertmanager.KIND, thanos_ruler.KIND).spec
    port, example = _SERVERS[cluster.kind.resource.kind]
    plain = Endpoint(port=port, path=quote(route_prefix(spec)), example=f"curl {{url}}{example}")
    if spec.web is None or spec.web.tls_config is None:
        return plain
    served = _certificate(api, cluster, spec.web.tls_config)
    # The spec names no CA, so the certificate itself is trusted, as curl allows from 7.68.
    return replace(plain, tls=True, ca_bundle=served, server_certificate=served)


def _certificate(api: Api, cluster: Cluster, tls: ServerTls) -> bytes:
    """Return the server's certificate, or nothing if it is only a file in the pod."""
    if tls.cert is None or (source := tls.cert.secret or tls.cert.config_map) is None:
        return b""
    return read_data(api, cluster, source.name, source.key, config_map=tls.cert.secret is None)[source.key]
