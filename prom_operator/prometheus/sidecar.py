"""The Thanos sidecar of a server, with prometheus-operator's names and ports."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import JsonMapping, Refused
from common.sdk.workload import as_mapping, container_security
from prom_operator.api.thanos import DEFAULT_VERSION, ThanosSidecar
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.config.references import Reference
from prom_operator.prometheus.arguments import (
    DATA_DIR,
    SHIPPER_FILE,
    sidecar_version,
    uploads_blocks,
)
from prom_operator.server.workload import pod, thanos

GRPC_PORT = 10901
HTTP_PORT = 10902


def sidecars(
    spec: PrometheusSpec, scheme: str, database: JsonMapping, *, delays_compaction: bool = False
) -> Iterator[dict[str, object]]:
    """Yield the sidecar container if spec.thanos is set. The other parameters describe the server."""
    desired = spec.thanos
    if desired is None:
        return
    storage, tracing = _secret_keys(desired)
    flags = list(_arguments(desired, spec, scheme))
    if delays_compaction:
        flags += (("shipper.meta-file-name", SHIPPER_FILE), ("shipper.ignore-unequal-block-size", None))
    yield {
        "name": "thanos-sidecar",
        "image": pod.image(desired, desired.version or DEFAULT_VERSION, pod.THANOS_REPOSITORY),
        "imagePullPolicy": spec.image_pull_policy or "IfNotPresent",
        "args": ["sidecar", *pod.command_line(flags, desired.additional_args, thanos.GRPC_TLS_OPTIONS)],
        "env": [
            *_secret_env("OBJSTORE_CONFIG", storage, "objectStorageConfig"),
            *_secret_env("TRACING_CONFIG", tracing, "tracingConfig"),
        ],
        "ports": [{"name": "http", "containerPort": HTTP_PORT}, {"name": "grpc", "containerPort": GRPC_PORT}],
        "resources": desired.resources or {},
        "securityContext": container_security(),
        "terminationMessagePolicy": "FallbackToLogsOnError",
        "volumeMounts": [*desired.volume_mounts, *([dict(database)] if uploads_blocks(desired) else [])],
    }


def secret_references(spec: PrometheusSpec, namespace: str) -> Iterator[Reference]:
    """Yield the Secret keys that the sidecar gets as variables."""
    for key in () if spec.thanos is None else _secret_keys(spec.thanos):
        if key and key.get("name") and key.get("key"):
            yield Reference("Secret", namespace, str(key["name"]), str(key["key"]))


def _secret_keys(desired: ThanosSidecar) -> Iterator[JsonMapping | None]:
    """Yield those of the object storage and of tracing. Helm chart values nest a key under existingSecret."""
    for file, configured in (
        (desired.object_storage_config_file, desired.object_storage_config),
        (desired.tracing_config_file, desired.tracing_config),
    ):
        yield None if file or configured is None else as_mapping(configured.get("existingSecret") or configured)


def _secret_env(name: str, key: JsonMapping | None, field: str) -> Iterator[dict[str, object]]:
    """Yield a variable from a Secret key, or raise Refused."""
    if key is None:
        return
    if not key.get("name") or not key.get("key"):
        raise Refused.at("InvalidSpec", f"spec.thanos.{field}", "the name and key of a Secret are required")
    yield {"name": name, "valueFrom": {"secretKeyRef": {k: key[k] for k in ("name", "key", "optional") if k in key}}}


def _arguments(desired: ThanosSidecar, spec: PrometheusSpec, scheme: str) -> pod.Arguments:
    yield "prometheus.url", f"{scheme}://localhost:9090{pod.route_prefix(spec) or '/'}"
    if scheme == "https":
        # The connection stays in the pod, and the certificate is not issued for localhost.
        yield "prometheus.http-client", '{"tls_config": {"insecure_skip_verify":true}}'
    yield "grpc-address", f"{'127.0.0.1' if desired.listen_local or desired.grpc_listen_local else ''}:{GRPC_PORT}"
    yield "http-address", f"{'127.0.0.1' if desired.listen_local or desired.http_listen_local else ''}:{HTTP_PORT}"
    if uploads_blocks(desired):
        yield "tsdb.path", DATA_DIR
    yield from _files(desired)
    version = sidecar_version(desired)
    yield from thanos.grpc_flags(desired.grpc_server_tls_config, version, "spec.thanos.grpcServerTlsConfig")
    for since, name, value in (
        ((0, 0), "log.level", desired.log_level or spec.log_level),
        ((0, 0), "log.format", desired.log_format or spec.log_format),
        ((0, 0), "min-time", desired.min_time),
        ((0, 0), "prometheus.ready_timeout", thanos.go_duration(desired.ready_timeout)),
        ((0, 29), "prometheus.get_config_interval", thanos.go_duration(desired.get_config_interval)),
        ((0, 29), "prometheus.get_config_timeout", thanos.go_duration(desired.get_config_timeout)),
    ):
        if value and version >= since:
            yield name, value


def _files(desired: ThanosSidecar) -> pod.Arguments:
    if desired.object_storage_config_file:
        yield "objstore.config-file", desired.object_storage_config_file
    elif desired.object_storage_config is not None:
        yield "objstore.config", "$(OBJSTORE_CONFIG)"
    if desired.tracing_config_file:
        yield "tracing.config-file", desired.tracing_config_file
    elif desired.tracing_config is not None:
        yield "tracing.config", "$(TRACING_CONFIG)"
