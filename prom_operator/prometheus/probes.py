"""The probes of the Prometheus container."""

from __future__ import annotations

from common.sdk import Refused, Version
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.prometheus.arguments import WEB_DIR
from prom_operator.server.workload.pod import container_patch, is_distroless, route_prefix, wget_probe
from prom_operator.server.workload.web import probe_files, requires_client_certificate

STARTUP_PERIOD_SECONDS = 3
MAX_STARTUP_SECONDS = 900  # default time allowed for WAL replay
PROMTOOL_SINCE = Version(2, 44, 0)
PATHS = {"startup": "ready", "liveness": "healthy", "readiness": "ready"}


def probes(spec: PrometheusSpec, version: Version, scheme: str) -> dict[str, object]:
    """Return the probes as variables of the pod template."""
    longest = spec.maximum_startup_duration_seconds or MAX_STARTUP_SECONDS
    timing = {
        "startup": {"periodSeconds": STARTUP_PERIOD_SECONDS, "failureThreshold": -(-longest // STARTUP_PERIOD_SECONDS)},
        "liveness": {"periodSeconds": 5, "failureThreshold": 6},
        "readiness": {"periodSeconds": 5, "failureThreshold": 3},
    }
    return {
        f"{probe}_probe": {**_handler(path, spec, version, scheme), "timeoutSeconds": 3, **timing[probe]}
        for probe, path in PATHS.items()
    }


def local_url(spec: PrometheusSpec, scheme: str) -> str:
    """Return the URL of the server within its pod."""
    return f"{scheme}://localhost:9090{route_prefix(spec)}"


def refuse_failing_probes(spec: PrometheusSpec, version: Version) -> None:
    """Raise Refused if the generated probes could never succeed, unless spec.containers has its own."""
    if "startupProbe" in container_patch(spec, "prometheus"):
        return
    alternative = "or replace the probes in spec.containers"
    if requires_client_certificate(spec.web):
        problem = "the probes and the config reloader have no client certificate; use VerifyClientCertIfGiven"
        raise Refused.at("InvalidTLS", "spec.web.tlsConfig.clientAuthType", f"{problem}, {alternative}")
    if spec.listen_local and version < PROMTOOL_SINCE and is_distroless(spec, "prometheus"):
        problem = f"a distroless image of {version} has no program to probe localhost; use {PROMTOOL_SINCE} or later"
        raise Refused.at("UnsupportedVersion", "spec.listenLocal", f"{problem}, {alternative}")


def _handler(path: str, spec: PrometheusSpec, version: Version, scheme: str) -> dict[str, object]:
    if not spec.listen_local:
        port = spec.port_name or "web"
        return {"httpGet": {"path": f"{route_prefix(spec)}/-/{path}", "port": port, "scheme": scheme.upper()}}
    # The kubelet cannot reach localhost. Every variant of the upstream image contains promtool.
    if version < PROMTOOL_SINCE:
        return wget_probe(f"{local_url(spec, scheme)}/-/{path}")
    client = [f"--http.config.file={WEB_DIR}/{name}" for name in probe_files(spec, scheme)]
    return {"exec": {"command": ["/bin/promtool", "check", path, f"--url={local_url(spec, scheme)}", *client]}}
