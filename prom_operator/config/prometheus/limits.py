"""Scrape limits and protocols. The lower of the monitor's limit and the enforced limit applies."""

from __future__ import annotations

import math

from common.sdk.kube import QuantityError, parse_quantity
from prom_operator.api.monitors import Histograms, ScrapeSpec
from prom_operator.config.errors import ConfigError, crd_name
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.syntax import not_a_size, size_bytes

NUMERIC_LIMITS = (
    "sample_limit", "target_limit", "label_limit", "label_name_length_limit", "label_value_length_limit",
    "keep_dropped_targets",
)  # fmt: skip
MAX_INT64 = 2**63 - 1
GLOBAL_LIMITS_SINCE = (2, 45)
"""First version in which global limits apply to jobs that set none."""
_PROTOCOLS = {
    "PrometheusProto": (2, 49),
    "OpenMetricsText0.0.1": (2, 49),
    "OpenMetricsText1.0.0": (2, 49),
    "PrometheusText0.0.4": (2, 49),
    "PrometheusText1.0.0": (3, 0),
}


def limits(spec: ScrapeSpec, context: PrometheusContext, fallback: str | None) -> dict[str, object]:
    """Return the limits, scrape protocols and histogram settings of a job."""
    config: dict[str, object] = {name: _limit(spec, name, context) for name in NUMERIC_LIMITS}
    config["scrape_protocols"] = protocols(spec.scrape_protocols, context) or None
    fallback = spec.fallback_scrape_protocol or fallback
    if fallback is not None and context.at_least(3, 0):
        config["fallback_scrape_protocol"] = protocols((fallback,), context)[0]
    config["extra_scrape_metrics"] = spec.extra_scrape_metrics
    return config | _histograms(spec, context)


def _limit(spec: ScrapeSpec, name: str, context: PrometheusContext) -> int | None:
    number = _effective(getattr(spec, name), getattr(context.spec, f"enforced_{name}"), context)
    if number is not None and not 0 <= number <= MAX_INT64:
        raise ConfigError.at("InvalidLimit", f"{crd_name(spec, name)}", f"{number} is out of range")
    return number


def _effective(own: int | None, enforced: int | None, context: PrometheusContext) -> int | None:
    if not enforced:
        return own
    if not own:
        return None if context.version >= GLOBAL_LIMITS_SINCE else enforced
    return min(own, enforced)


def _histograms(spec: Histograms, context: PrometheusContext) -> dict[str, object]:
    buckets = spec.native_histogram_bucket_limit
    if buckets is not None and not 0 <= buckets <= MAX_INT64:
        raise ConfigError.at("InvalidLimit", "nativeHistogramBucketLimit", "is out of range")
    classic = "always_scrape_classic_histograms" if context.at_least(3, 0) else "scrape_classic_histograms"
    return {
        "scrape_native_histograms": spec.scrape_native_histograms,
        "native_histogram_bucket_limit": buckets,
        "native_histogram_min_bucket_factor": parse_number(
            spec.native_histogram_min_bucket_factor, "nativeHistogramMinBucketFactor"
        ),
        classic: spec.scrape_classic_histograms,
        "convert_classic_histograms_to_nhcb": spec.convert_classic_histograms_to_nhcb,
    }


def check_int64(value: int | None, path: str) -> int | None:
    """Return `value` if it fits in 64 bits, or raise ConfigError."""
    if value is not None and not -MAX_INT64 <= value <= MAX_INT64:
        raise ConfigError.at("InvalidNumber", path, f"{value} is out of range")
    return value


def parse_number(quantity: int | str | None, path: str) -> float | None:
    """Parse a Kubernetes quantity, which the API uses in place of floating-point numbers."""
    if quantity is None:
        return None
    try:
        value = float(parse_quantity(quantity))
    except QuantityError as error:
        raise ConfigError.at("InvalidNumber", path, f"{error}") from None
    if math.isinf(value):
        raise ConfigError.at("InvalidNumber", path, f"{quantity} is out of range")
    return int(value) if value.is_integer() and abs(value) <= MAX_INT64 else value


def protocols(spec: tuple[str, ...], context: PrometheusContext) -> list[str]:
    """Return the protocols that this version supports. Raises ConfigError for unknown or duplicate names."""
    for name in spec:
        if name not in _PROTOCOLS:
            raise ConfigError.at("InvalidScrapeProtocol", "scrapeProtocols", f"unknown protocol {name!r}")
    if len(set(spec)) != len(spec):
        raise ConfigError.at("InvalidScrapeProtocol", "scrapeProtocols", "duplicate protocol")
    return [name for name in spec if context.version >= _PROTOCOLS[name]]


def supported_protocols(context: PrometheusContext) -> list[str]:
    """Return all protocols that this version supports."""
    return protocols(tuple(_PROTOCOLS), context)


def body_size(own: str | None, context: PrometheusContext) -> str | None:
    """Return the body size limit of a job. It defaults to the enforced limit, not to the global one."""
    enforced = context.spec.enforced_body_size_limit
    own_bytes = size_bytes(own) if own else None
    if own and own_bytes is None:
        raise ConfigError.at("InvalidLimit", "bodySizeLimit", f"{not_a_size(own, '10MB')}")
    if not enforced or own_bytes is None:
        return own or enforced or None
    enforced_bytes = size_bytes(enforced)
    return enforced if enforced_bytes is not None and own_bytes > enforced_bytes else own
