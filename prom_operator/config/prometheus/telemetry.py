"""Generate the OpenTelemetry sections: `otlp` for ingested metrics and `tracing` for exported traces."""

from __future__ import annotations

from prom_operator.api.scraping import Otlp, Tracing
from prom_operator.config.errors import ConfigError
from prom_operator.config.prometheus import compat
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.prometheus.http_client import tls
from prom_operator.config.prometheus.limits import parse_number
from prom_operator.config.prometheus.remote import check_headers
from prom_operator.config.references import Resolver

_STRATEGIES = {
    "UnderscoreEscapingWithSuffixes": (2, 55),
    "NoUTF8EscapingWithSuffixes": (2, 55),
    "NoTranslation": (3, 4),
    "UnderscoreEscapingWithoutSuffixes": (3, 6),
}
"""The first version for which each strategy is accepted. Prometheus 2.55 has no such setting, so it is omitted."""


def otlp(spec: Otlp, context: PrometheusContext) -> dict[str, object] | None:
    """Return the `otlp` section, or None if nothing is configured."""
    if not context.at_least(2, 55):
        raise ConfigError.at("InvalidOTLP", "otlp", f"requires Prometheus 2.55 or later, not {context.version}")
    strategy = spec.translation_strategy
    if strategy is not None and context.version < _STRATEGIES.get(strategy, (10**6,)):
        raise ConfigError.at(
            "InvalidOTLP", "otlp.translationStrategy", f"Prometheus {context.version} does not support {strategy!r}"
        )
    if strategy in ("NoUTF8EscapingWithSuffixes", "NoTranslation") and context.spec.name_validation_scheme == "Legacy":
        raise ConfigError.at(
            "InvalidOTLP", "otlp.translationStrategy", f"{strategy} requires nameValidationScheme UTF8"
        )
    if spec.promote_all_resource_attributes and spec.promote_resource_attributes:
        raise ConfigError.at(
            "InvalidOTLP", "otlp", "promoteAllResourceAttributes conflicts with promoteResourceAttributes"
        )
    if spec.ignore_resource_attributes and not spec.promote_all_resource_attributes:
        raise ConfigError.at("InvalidOTLP", "otlp", "ignoreResourceAttributes requires promoteAllResourceAttributes")
    config = {name: getattr(spec, name) for name in spec.__struct_fields__}
    plain = {name: list(value) or None if isinstance(value, tuple) else value for name, value in config.items()}
    return compat.supported(plain, compat.OTLP, context.version) or None


def tracing(spec: Tracing, context: PrometheusContext, values: Resolver) -> dict[str, object]:
    """Return the `tracing` section."""
    if not spec.endpoint:
        raise ConfigError.at("InvalidTracing", "tracingConfig.endpoint", "Required, but missing")
    client_type = (spec.client_type or "").lower()
    compression = (spec.compression or "").lower()
    if client_type not in ("", "http", "grpc"):
        raise ConfigError.at("InvalidTracing", "tracingConfig.clientType", f"{spec.client_type!r} must be http or grpc")
    if compression not in ("", "gzip"):
        raise ConfigError.at(
            "InvalidTracing", "tracingConfig.compression", f"{spec.compression!r} must be gzip or empty"
        )
    check_headers(spec.headers, "tracingConfig")
    tls_path = "tracingConfig.tlsConfig"
    config = {
        "endpoint": spec.endpoint,
        "client_type": client_type or None,
        "sampling_fraction": parse_number(spec.sampling_fraction, "tracingConfig.samplingFraction"),
        "insecure": spec.insecure,
        "headers": dict(sorted(spec.headers.items())) or None,
        "compression": compression or None,
        "timeout": spec.timeout or None,
        "tls_config": None if spec.tls_config is None else tls(spec.tls_config, context, values, tls_path),
    }
    return {name: value for name, value in config.items() if value is not None}
