"""The settings with which Prometheus 3 scrapes and writes as Prometheus 2 did. The user's own take precedence.

Source: "Prometheus 3.0 migration guide".
"""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Version
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.config.prometheus.compat import GLOBAL

FALLBACK_PROTOCOL = "PrometheusText0.0.4"
"""Prometheus 2 assumes it for a target with a missing or unknown Content-Type."""


def with_http2(spec: PrometheusSpec) -> PrometheusSpec:
    """Return the spec with HTTP/2 for remote write."""
    endpoints = (replace(item, enable_http2=True) if item.enable_http2 is None else item for item in spec.remote_write)
    return replace(spec, remote_write=tuple(endpoints))


def with_escaped_names(spec: PrometheusSpec, version: Version) -> PrometheusSpec:
    """Return the spec with which targets keep exposing a name such as `http.requests` as `http_requests`."""
    if spec.name_validation_scheme or spec.name_escaping_scheme or "utf8-names" in spec.enable_features:
        return spec
    if version >= GLOBAL["metric_name_escaping_scheme"]:
        return replace(spec, name_escaping_scheme="Underscores")
    # Legacy validation conflicts with some settings for OTLP.
    return replace(spec, name_validation_scheme="Legacy") if spec.otlp is None else spec
