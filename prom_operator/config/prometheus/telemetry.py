"""OpenTelemetry: what becomes of its metrics, and where Prometheus' own traces go."""

from __future__ import annotations

from typing import Any

from prom_operator.api.scraping import Otlp, Tracing
from prom_operator.config.errors import ConfigError
from prom_operator.config.prometheus import compat
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.prometheus.http_client import tls
from prom_operator.config.prometheus.limits import parse_number
from prom_operator.config.prometheus.remote import check_headers
from prom_operator.config.references import Resolver

_STRATEGIES = {
    "UnderscoreEscapingWithSuffixes": (3, 0),
    "NoUTF8EscapingWithSuffixes": (3, 0),
    "NoTranslation": (3, 4),
}


def otlp(spec: Otlp, context: PrometheusContext) -> dict[str, Any] | None:
    """The otlp section; None where there is nothing to say."""
    if not context.at_least(2, 55):
        raise ConfigError("InvalidOTLP", f"otlp: Prometheus {context.version} does not have this section; 2.55 has")
    strategy = spec.translation_strategy
    if strategy is not None and context.version < _STRATEGIES.get(strategy, (10**6,)) and context.at_least(3, 0):
        raise ConfigError(
            "InvalidOTLP", f"otlp.translationStrategy: {strategy!r} is news to Prometheus {context.version}"
        )
    if strategy == "NoUTF8EscapingWithSuffixes" and context.spec.name_validation_scheme == "Legacy":
        raise ConfigError("InvalidOTLP", f"otlp.translationStrategy: {strategy} needs the nameValidationScheme UTF8")
    if spec.promote_all_resource_attributes and spec.promote_resource_attributes:
        raise ConfigError("InvalidOTLP", "otlp: promoteAllResourceAttributes excludes promoteResourceAttributes")
    if spec.ignore_resource_attributes and not spec.promote_all_resource_attributes:
        raise ConfigError("InvalidOTLP", "otlp: ignoreResourceAttributes needs promoteAllResourceAttributes")
    config = {name: getattr(spec, name) for name in spec.__struct_fields__}
    plain = {name: list(value) or None if isinstance(value, tuple) else value for name, value in config.items()}
    return compat.supported(plain, compat.OTLP, context.version) or None


def tracing(spec: Tracing, context: PrometheusContext, values: Resolver) -> dict[str, Any]:
    """The tracing section."""
    if not spec.endpoint:
        raise ConfigError("InvalidTracing", "tracingConfig.endpoint: Required, but missing")
    if spec.client_type not in (None, "http", "grpc"):
        raise ConfigError("InvalidTracing", f"tracingConfig.clientType: {spec.client_type!r} is neither http nor grpc")
    if spec.compression not in (None, "", "gzip"):
        raise ConfigError("InvalidTracing", f"tracingConfig.compression: {spec.compression!r} is not gzip")
    check_headers(spec.headers, "tracingConfig")
    config = {
        "endpoint": spec.endpoint,
        "client_type": spec.client_type,
        "sampling_fraction": parse_number(spec.sampling_fraction, "tracingConfig.samplingFraction"),
        "insecure": spec.insecure,
        "headers": dict(sorted(spec.headers.items())) or None,
        "compression": spec.compression or None,
        "timeout": spec.timeout or None,
        "tls_config": None if spec.tls_config is None else tls(spec.tls_config, context, values, "tracingConfig.tls"),
    }
    return {name: value for name, value in config.items() if value is not None}
