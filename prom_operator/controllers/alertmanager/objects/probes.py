"""The probes of the Alertmanager container."""

from __future__ import annotations

from typing import Any

from common.workload.version import Version
from prom_operator.api.alertmanager import AlertmanagerSpec
from prom_operator.controllers.alertmanager.objects.arguments import WEB_DIR
from prom_operator.server.objects.pod import is_distroless, route_prefix, wget_probe
from prom_operator.server.objects.web import probe_files

AMTOOL_SINCE = (0, 25)
"""The first version whose amtool reads a file with HTTP client settings."""


def probes(spec: AlertmanagerSpec, version: Version, scheme: str, *, corrected: bool) -> dict[str, Any]:
    """Return the probes as variables of the pod template. Unless `corrected`, they never use amtool."""
    url = f"{scheme}://localhost:9093{route_prefix(spec)}"

    def handler(what: str) -> dict[str, Any]:
        if not spec.listen_local:
            path = f"{route_prefix(spec)}/-/{what}"
            return {"httpGet": {"path": path, "port": spec.port_name or "web", "scheme": scheme.upper()}}
        # The kubelet cannot reach localhost. The wget of BusyBox supports few ciphers, and distroless images lack it.
        if corrected and version >= AMTOOL_SINCE and (scheme == "https" or is_distroless(spec, "alertmanager")):
            client = [f"--http.config.file={WEB_DIR}/{name}" for name in probe_files(spec, scheme)]
            return {"exec": {"command": ["/bin/amtool", "config", "show", f"--alertmanager.url={url}", *client]}}
        return wget_probe(f"{url}/-/{what}")

    timing = {"timeoutSeconds": 3, "failureThreshold": 10}
    return {
        "liveness_probe": {**handler("healthy"), **timing, "periodSeconds": 10},
        "readiness_probe": {**handler("ready"), **timing, "periodSeconds": 5, "initialDelaySeconds": 3},
    }
