"""Rewrite a spec so that it yields the pods of 0.1.0, and a configuration that they can load."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Version
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.config.prometheus.retention import DEFAULT_RETENTION
from prom_operator.prometheus import arguments, probes
from prom_operator.server.workload.pod import is_distroless, wget_probe
from prom_operator.server.workload.thanos import without_options


def uncorrected_pods(spec: PrometheusSpec, version: Version) -> PrometheusSpec:
    """Return the spec without the corrections that affect only the pods."""
    sidecar = spec.thanos
    containers = spec.containers
    if spec.listen_local and spec.web and spec.web.tls_config and not is_distroless(spec, "prometheus"):
        url = probes.local_url(spec, "https")
        patch = {f"{probe}Probe": wget_probe(f"{url}/-/{path}") for probe, path in probes.PATHS.items()}
        containers = [{"name": "prometheus", **patch}, *containers]
    if version < (2, 24):  # these got the flags of later releases, which work if spec.image is one
        containers = [{"name": "prometheus", "args": arguments.container_args(spec, Version(2, 25, 0))}, *containers]
    return replace(
        spec,
        retention=spec.retention or ("" if spec.retention_size else DEFAULT_RETENTION),
        extra_scrape_metrics=None,
        disable_compaction=spec.disable_compaction or arguments.delays_compaction(spec, version),
        thanos=sidecar and replace(sidecar, grpc_server_tls_config=without_options(sidecar.grpc_server_tls_config)),
        containers=containers,
    )


def uncorrected_config(spec: PrometheusSpec) -> PrometheusSpec:
    """Return the spec without the settings that need a variable or a feature flag in the pods."""
    return replace(spec, sharding_strategy=None, tsdb=spec.tsdb and replace(spec.tsdb, chunk_encoding=None))
