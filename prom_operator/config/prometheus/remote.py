"""Generate the `remote_write` and `remote_read` sections."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from common.sdk import JsonDict
from prom_operator.api.scraping import (
    AzureAd,
    AzureSdk,
    ManagedIdentity,
    MetadataConfig,
    QueueConfig,
    RemoteEndpoint,
    RemoteRead,
    RemoteWrite,
    WorkloadIdentity,
)
from prom_operator.config.errors import ConfigError, crd_name
from prom_operator.config.prometheus import compat
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.prometheus.http_client import check_url, client_config, sigv4
from prom_operator.config.prometheus.limits import check_int64
from prom_operator.config.references import Resolver
from prom_operator.config.strict.connections import RESERVED_HEADERS
from prom_operator.config.syntax import duration_ms

PROTOBUF_MESSAGES = {"V1.0": "prometheus.WriteRequest", "V2.0": "io.prometheus.write.v2.Request"}
_QUEUE_FIELDS = (
    "capacity", "min_shards", "max_shards", "max_samples_per_send", "batch_send_deadline", "min_backoff", "max_backoff",
)  # fmt: skip
QUEUE_CHECKED_SINCE = (3, 12)
"""First version that rejects a file with contradictory queue settings."""

UUID = re.compile(r"[0-9a-fA-F]{8}(?:-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}")
_AZURE_SCOPE = re.compile(r"[\w\t\n\f\r :/.\\-]+", re.ASCII)


def check_names(endpoints: Sequence[RemoteEndpoint], path: str) -> None:
    """Raise ConfigError for duplicate names, which Prometheus rejects because its metrics are labeled by name."""
    names = [endpoint.name for endpoint in endpoints if endpoint.name]
    duplicate = next((name for i, name in enumerate(names) if name in names[:i]), None)
    if duplicate is not None:
        raise ConfigError.at("InvalidRemote", path, f"duplicate name {duplicate!r}")


def check_headers(headers: Iterable[str], path: str) -> None:
    """Raise ConfigError for a header that Prometheus reserves."""
    reserved = next((name for name in headers if name.lower() in RESERVED_HEADERS), None)
    if reserved is not None:
        raise ConfigError.at("InvalidHeader", f"{path}.headers", f"{reserved} is reserved by Prometheus; remove it")


def write_config(spec: RemoteWrite, i: int, context: PrometheusContext, values: Resolver) -> JsonDict:
    """Return one `remote_write` entry."""
    path = f"remoteWrite[{i}]"
    config = {
        **_endpoint(spec, path, context, values),
        "protobuf_message": PROTOBUF_MESSAGES.get(spec.message_version or ""),
        "send_exemplars": spec.send_exemplars,
        "send_native_histograms": spec.send_native_histograms,
        "write_relabel_configs": context.relabelings(spec.write_relabel_configs, f"{path}.writeRelabelConfigs") or None,
        "sigv4": None if spec.sigv4 is None else sigv4(spec.sigv4, context, values, f"{path}.sigv4"),
        "azuread": None if spec.azure_ad is None else _azure(spec.azure_ad, f"{path}.azureAd", context, values),
        "queue_config": spec.queue_config and _queue(spec.queue_config, f"{path}.queueConfig", context),
        "metadata_config": None if spec.metadata_config is None else _metadata(spec.metadata_config, path, context),
        "round_robin_dns": spec.round_robin_dns,
    }
    return compat.supported(config, compat.REMOTE_WRITE, context.version)


def prometheus_write_config(
    spec: RemoteWrite, i: int, context: PrometheusContext, values: Resolver
) -> dict[str, object]:
    """Return one `remote_write` entry without settings that have no effect.

    A ThanosRuler keeps those settings, because any change of its file restarts the pods.
    """
    config = write_config(spec, i, context, values)
    if spec.message_version == "V2.0" and "metadata_config" in config:
        config["metadata_config"]["send"] = False  # the messages carry the metadata
    if config.get("azuread", {}).get("managed_identity") == {"client_id": ""}:
        config["azuread"]["managed_identity"] = {}
    return config


def read_config(spec: RemoteRead, i: int, context: PrometheusContext, values: Resolver) -> dict[str, object]:
    """Return one `remote_read` entry."""
    config = {
        **_endpoint(spec, f"remoteRead[{i}]", context, values),
        "required_matchers": dict(sorted(spec.required_matchers.items())) or None,
        "read_recent": spec.read_recent or None,
        "filter_external_labels": spec.filter_external_labels,
    }
    return compat.supported(config, compat.REMOTE_READ, context.version)


def _endpoint(spec: RemoteEndpoint, path: str, context: PrometheusContext, values: Resolver) -> dict[str, object]:
    check_headers(spec.headers, path)
    return {
        "url": check_url(spec.url, f"{path}.url"),
        "remote_timeout": spec.remote_timeout or None,
        "headers": dict(sorted(spec.headers.items())) or None,
        "name": spec.name or None,
        **client_config(spec, context, values),
    }


def _queue(spec: QueueConfig, path: str, context: PrometheusContext) -> dict[str, object]:
    config: dict[str, object] = {}
    for name in _QUEUE_FIELDS:
        value = getattr(spec, name)
        config[name] = (
            check_int64(value, f"{path}.{crd_name(spec, name)}") if isinstance(value, int) else value
        ) or None
    config["retry_on_http_429"] = spec.retry_on_rate_limit or None
    config["sample_age_limit"] = spec.sample_age_limit or None
    if context.version >= QUEUE_CHECKED_SINCE:
        _check_queue(spec, path)
    if not context.at_least(2, 11):
        config["max_retries"] = spec.max_retries or None
    return compat.supported(config, compat.QUEUE, context.version)


def _check_queue(spec: QueueConfig, path: str) -> None:
    """Unset fields count with their defaults. Source: prometheus/prometheus, config/config.go, QueueConfig.Validate."""
    for name in ("capacity", "min_shards", "max_shards", "max_samples_per_send"):
        if (getattr(spec, name) or 0) < 0:
            raise ConfigError.at("InvalidRemote", f"{path}.{crd_name(spec, name)}", "must be positive")
    fewest = spec.min_shards or 1
    most = spec.max_shards or 50
    if fewest > most:
        raise ConfigError.at("InvalidRemote", path, f"minShards {fewest} exceeds maxShards {most}")
    shortest = spec.min_backoff or "30ms"
    longest = spec.max_backoff or "5s"
    if (duration_ms(shortest) or 0) > (duration_ms(longest) or 0):
        raise ConfigError.at("InvalidRemote", path, f"minBackoff {shortest} exceeds maxBackoff {longest}")


def _metadata(spec: MetadataConfig, remote_path: str, context: PrometheusContext) -> dict[str, object]:
    config = {
        "send": spec.send,
        "send_interval": spec.send_interval or None,
        "max_samples_per_send": check_int64(
            spec.max_samples_per_send, f"{remote_path}.metadataConfig.maxSamplesPerSend"
        ),
    }
    return compat.supported(config, {"max_samples_per_send": (2, 29)}, context.version)


def _azure(spec: AzureAd, path: str, context: PrometheusContext, values: Resolver) -> dict[str, object]:
    _check_azure(spec, path, context)
    oauth = spec.oauth
    identity = spec.managed_identity
    sdk = spec.sdk
    workload = spec.workload_identity
    config = {
        "cloud": spec.cloud,
        "managed_identity": None if identity is None else {"client_id": identity.client_id or ""},
        "oauth": None if oauth is None else {
            "client_id": oauth.client_id,
            "client_secret": values.secret(oauth.client_secret, f"{path}.oauth.clientSecret"),
            "tenant_id": oauth.tenant_id,
        },
        "sdk": None if sdk is None else {"tenant_id": sdk.tenant_id or ""},
        "workload_identity": workload and {"client_id": workload.client_id, "tenant_id": workload.tenant_id},
        "scope": spec.scope or None,
    }  # fmt: skip
    return compat.supported(config, compat.AZURE, context.version)


def _check_azure(spec: AzureAd, path: str, context: PrometheusContext) -> None:
    methods = [name for name in ("managed_identity", "oauth", "sdk", "workload_identity") if getattr(spec, name)]
    if len(methods) != 1:
        problem = "set exactly one of managedIdentity, oauth, sdk and workloadIdentity"
        raise ConfigError.at("ConflictingCredentials", path, problem)
    method = getattr(spec, methods[0])
    at = f"{path}.{crd_name(spec, methods[0])}"
    since = compat.AZURE.get(methods[0], ())
    if context.version < since:
        raise ConfigError.at("InvalidRemote", at, f"requires Prometheus {since[0]}.{since[1]} or later")
    if spec.cloud not in (None, "AzureChina", "AzureGovernment", "AzurePublic"):
        raise ConfigError.at("InvalidRemote", f"{path}.cloud", f"{spec.cloud!r} is not a cloud such as AzurePublic")
    if spec.scope and not _AZURE_SCOPE.fullmatch(spec.scope):
        raise ConfigError.at(
            "InvalidRemote", f"{path}.scope", "must be a scope such as https://monitor.azure.com/.default"
        )
    if isinstance(method, ManagedIdentity) and not method.client_id:
        if not context.at_least(3, 5):
            raise ConfigError.at("InvalidRemote", f"{at}.clientId", "required before Prometheus 3.5")
    elif not isinstance(method, AzureSdk) and not UUID.fullmatch(method.client_id):
        raise ConfigError.at("InvalidRemote", f"{at}.clientId", f"{method.client_id!r} must be a UUID")
    if isinstance(method, WorkloadIdentity) and not UUID.fullmatch(method.tenant_id):
        raise ConfigError.at("InvalidRemote", f"{at}.tenantId", f"{method.tenant_id!r} must be a UUID")
