"""The command line of Prometheus, by version and by what the resource asks for."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from common.control.plan import Refused
from prom_operator.api.shared import Argument
from prom_operator.api.thanos import ThanosSidecar
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.configuration.retention import DEFAULT_RETENTION
from prom_operator.configuration.version import Version
from prom_operator.servers.web import FILE

CONFIGURATION = "/etc/prometheus/config_out/prometheus.env.yaml"
DATABASE = "/prometheus"
WEB_FOLDER = "/etc/prometheus/web_config"
METADATA = "metadata-wal-records"
"""Feature without which Prometheus refuses a remote write of message version 2.0."""


def arguments(spec: PrometheusSpec, version: Version, *, agent: bool = False, by_file: bool = False) -> list[str]:
    """Every argument, the user's own last. Raises Refused where those repeat one that the operator sets.

    `by_file`: a file says how the web server answers.
    """
    return written(list(_generated(spec, version, agent, by_file)), spec.additional_args)


def written(generated: Sequence[tuple[str, str | None]], users: Sequence[Argument]) -> list[str]:
    """A command line. Raises Refused where the user's arguments repeat generated ones: the server would take one of the
    two, unsaid which.
    """
    taken = {name for name, _ in generated}
    for one in users:
        name = one.name.lstrip("-")
        if name in taken or name.removeprefix("no-") in taken:
            raise Refused(
                "ArgumentTaken", f"spec.additionalArgs: --{name} is set by the operator; use the field for it"
            )
    # A user's empty value is none, as with prometheus-operator: a flag that is only there would not take it.
    said = ((one.name.lstrip("-"), one.value or None) for one in users)
    return [_written(name, value) for name, value in (*generated, *said)]


def _written(name: str, value: str | None) -> str:
    return f"--{name}" if value is None else f"--{name}={value}"


def route(spec: PrometheusSpec) -> str:
    """The path that everything is served under, without a slash at its end."""
    prefix = spec.route_prefix.strip("/")
    return f"/{prefix}" if prefix else ""


def by_signal(spec: PrometheusSpec) -> bool:
    """Whether it is made to reload by SIGHUP, for those who want nobody to be able to by HTTP."""
    return spec.reload_strategy == "ProcessSignal"


def _generated(spec: PrometheusSpec, version: Version, agent: bool, by_file: bool) -> Iterator[tuple[str, str | None]]:
    yield "config.file", CONFIGURATION
    yield from _agents_storage(spec) if agent else _storage(spec, version)
    yield from _web(spec, version, by_file)
    yield from _evaluation(spec, version)
    features = list(spec.enable_features)
    if agent and version >= (3, 0):
        yield "agent", None
    elif agent and "agent" not in features:
        features.append("agent")
    if _takes_otlp(spec) and (2, 47) <= version < (3, 0):
        features.append("otlp-write-receiver")
    if version >= (2, 54) and METADATA not in features and any(e.message_version == "V2.0" for e in spec.remote_write):
        features.append(METADATA)
    if features:
        yield "enable-feature", ",".join(features)
    if spec.log_level and spec.log_level != "info":
        yield "log.level", spec.log_level
    if spec.log_format and spec.log_format != "logfmt":
        yield "log.format", spec.log_format


def _takes_otlp(spec: PrometheusSpec) -> bool:
    """Whether it takes OpenTelemetry's metrics: where nothing is said, an otlp section is the wish for it."""
    return spec.otlp is not None if spec.enable_otlp_receiver is None else spec.enable_otlp_receiver


def _storage(spec: PrometheusSpec, version: Version) -> Iterator[tuple[str, str | None]]:
    yield "storage.tsdb.path", DATABASE
    retention = spec.retention or ("" if spec.retention_size else DEFAULT_RETENTION)
    if retention:
        yield "storage.tsdb.retention.time", retention
    if spec.retention_size:
        yield "storage.tsdb.retention.size", spec.retention_size
    if spec.wal_compression is not None:
        yield f"{'' if spec.wal_compression else 'no-'}storage.tsdb.wal-compression", None
    if spec.allow_overlapping_blocks and version < (2, 39):
        yield "storage.tsdb.allow-overlapping-blocks", None
    if duration := blocks_stay(spec):
        yield "storage.tsdb.max-block-duration", duration
        yield "storage.tsdb.min-block-duration", duration
        if spec.tsdb is not None and spec.tsdb.out_of_order_time_window and version >= (2, 55):
            # Blocks of late samples would be compacted all the same (prometheus-operator #6829).
            yield "no-storage.tsdb.allow-overlapping-compaction", None


def blocks_stay(spec: PrometheusSpec) -> str:
    """How long a block is and stays where the server must not compact them; empty where it may.

    Thanos uploads what a block is at first, and would upload a compacted one as well.
    Source: Thanos, "Sidecar": compaction has to be off for uploads.
    """
    if spec.thanos is not None and (spec.disable_compaction or uploads(spec.thanos)):
        return spec.thanos.block_duration or "2h"
    return "2h" if spec.disable_compaction else ""


def uploads(sidecar: ThanosSidecar) -> bool:
    """Whether it sends blocks anywhere."""
    return sidecar.object_storage_config is not None or bool(sidecar.object_storage_config_file)


def _agents_storage(spec: PrometheusSpec) -> Iterator[tuple[str, str | None]]:
    yield "storage.agent.path", DATABASE
    if spec.wal_compression is not None:
        yield f"{'' if spec.wal_compression else 'no-'}storage.agent.wal-compression", None


def _web(spec: PrometheusSpec, version: Version, by_file: bool) -> Iterator[tuple[str, str | None]]:
    if not by_signal(spec):
        yield "web.enable-lifecycle", None
    if version < (3, 0):
        yield "web.console.templates", "/etc/prometheus/consoles"
        yield "web.console.libraries", "/etc/prometheus/console_libraries"
    if spec.listen_local:
        yield "web.listen-address", "127.0.0.1:9090"
    if spec.external_url:
        yield "web.external-url", spec.external_url
    yield "web.route-prefix", route(spec) or "/"
    if spec.web is not None and spec.web.page_title is not None and version >= (2, 6):
        yield "web.page-title", spec.web.page_title
    if spec.web is not None and spec.web.max_connections is not None:
        yield "web.max-connections", str(spec.web.max_connections)
    if by_file:
        yield "web.config.file", f"{WEB_FOLDER}/{FILE}"
    if spec.enable_admin_api:
        yield "web.enable-admin-api", None
    if spec.enable_remote_write_receiver and version >= (2, 33):
        yield "web.enable-remote-write-receiver", None
    if spec.remote_write_receiver_message_versions and version >= (2, 54):
        known = {"V1.0": "prometheus.WriteRequest", "V2.0": "io.prometheus.write.v2.Request"}
        said = [known.get(v, v) for v in spec.remote_write_receiver_message_versions]
        yield "web.remote-write-receiver.accepted-protobuf-messages", ",".join(said)
    if _takes_otlp(spec) and version >= (3, 0):
        yield "web.enable-otlp-receiver", None


def _evaluation(spec: PrometheusSpec, version: Version) -> Iterator[tuple[str, str | None]]:
    query = spec.query
    if query is not None:
        if query.lookback_delta is not None:
            yield "query.lookback-delta", query.lookback_delta
        if query.max_concurrency is not None:
            yield "query.max-concurrency", str(max(1, query.max_concurrency))
        if query.max_samples:  # by 0, no query would be answered
            yield "query.max-samples", str(query.max_samples)
        if query.timeout:
            yield "query.timeout", query.timeout
    alert = spec.rules.alert
    if alert.for_outage_tolerance is not None:
        yield "rules.alert.for-outage-tolerance", alert.for_outage_tolerance
    if alert.for_grace_period is not None:
        yield "rules.alert.for-grace-period", alert.for_grace_period
    if alert.resend_delay is not None:
        yield "rules.alert.resend-delay", alert.resend_delay
