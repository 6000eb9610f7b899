"""Build the Prometheus command line from the spec and the version."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import Version
from prom_operator.api.thanos import DEFAULT_VERSION, ThanosSidecar
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.config.prometheus.remote import PROTOBUF_MESSAGES
from prom_operator.config.prometheus.retention import DEFAULT_RETENTION, RETENTION_IN_FILE_SINCE
from prom_operator.config.version import parse
from prom_operator.server.defaults.size_limit import has_retention_in_users_file
from prom_operator.server.names import SERVER
from prom_operator.server.workload.pod import FEATURE_FLAG, Arguments, command_line, log_flags, route_prefix
from prom_operator.server.workload.web import WEB_CONFIG_FILE

CONFIG_FILE = "/etc/prometheus/config_out/prometheus.env.yaml"
DATA_DIR = SERVER.data_directory
WEB_DIR = "/etc/prometheus/web_config"
METADATA_FEATURE = "metadata-wal-records"
"""Without this feature flag, remote write 2.0 sends no metadata, and releases before 3.4 reject it."""
SHIPPER_FILE = "thanos.shipper.json"
"""The file in which the Thanos sidecar lists the blocks that it has uploaded."""
_DELAY_FLAG = "storage.tsdb.delay-compact-file.path"
_SHIPPER_FLAGS = ("shipper.meta-file-name", "shipper.ignore-unequal-block-size", "shipper.upload-compacted")
_RETENTION_FLAGS = ("storage.tsdb.retention.time", "storage.tsdb.retention.size")
_SINCE = {
    "rules.alert.for-outage-tolerance": (2, 4),
    "rules.alert.for-grace-period": (2, 4),
    "rules.alert.resend-delay": (2, 4),
    "query.max-samples": (2, 5),
    "log.format": (2, 6),
    "web.page-title": (2, 6),
    "storage.tsdb.retention.size": (2, 7),
    "storage.tsdb.allow-overlapping-blocks": (2, 8),
    "storage.tsdb.wal-compression": (2, 11),
    FEATURE_FLAG: (2, 25),
    "web.enable-remote-write-receiver": (2, 33),
    "web.remote-write-receiver.accepted-protobuf-messages": (2, 54),
    "storage.tsdb.allow-overlapping-compaction": (2, 55),
    "web.enable-otlp-receiver": (3, 0),
    "agent": (3, 0),
}
"""The first release with each flag. Older ones run without it, because they would not start."""


def container_args(
    spec: PrometheusSpec, version: Version, *, agent: bool = False, web_config_file: bool = False
) -> list[str]:
    """Return all arguments, spec.additionalArgs last. Raise Refused if those repeat a generated flag."""
    # prometheus-operator passes no retention flags to these releases, so its users may have added their own.
    replaceable = _RETENTION_FLAGS if version >= RETENTION_IN_FILE_SINCE else ()
    generated = _generated(spec, version, agent, web_config_file)
    known = [(name, value) for name, value in generated if version >= _SINCE.get(name.removeprefix("no-"), (2, 0))]
    return command_line(known, spec.additional_args, replaceable)


def reloads_by_signal(spec: PrometheusSpec) -> bool:
    """Whether Prometheus is reloaded by SIGHUP, with the HTTP lifecycle API disabled."""
    return spec.reload_strategy == "ProcessSignal"


def receives_samples(spec: PrometheusSpec) -> bool:
    """Whether clients can push samples, by remote write or OTLP."""
    options = {*spec.enable_features, *(item.name.lstrip("-") for item in spec.additional_args)}
    return (
        spec.enable_remote_write_receiver or _otlp_enabled(spec) or any(name.endswith("-receiver") for name in options)
    )


def _generated(spec: PrometheusSpec, version: Version, agent: bool, web_config_file: bool) -> Arguments:
    yield "config.file", CONFIG_FILE
    yield from _agent_storage(spec) if agent else _storage(spec, version)
    yield from _web(spec, version, web_config_file)
    yield from _receivers(spec)
    yield from _evaluation(spec, version)
    if agent:
        yield "agent", None
    if features := list(_features(spec, version, agent)):
        yield FEATURE_FLAG, ",".join(features)
    yield from log_flags(spec)


def _features(spec: PrometheusSpec, version: Version, agent: bool) -> Iterator[str]:
    """Yield the user's features, followed by those that other fields need."""
    yield from spec.enable_features
    if agent and version < (3, 0) and "agent" not in spec.enable_features:
        yield "agent"
    if _otlp_enabled(spec) and (2, 47) <= version < (3, 0):
        yield "otlp-write-receiver"
    encoding = spec.tsdb.chunk_encoding if spec.tsdb is not None else None
    for feature, needed in (
        (METADATA_FEATURE, version >= (2, 54) and any(item.message_version == "V2.0" for item in spec.remote_write)),
        ("extra-scrape-metrics", spec.extra_scrape_metrics and (2, 32) <= version < (3, 10)),
        ("xor2-encoding", encoding is not None and encoding.floats == "Xor2" and version >= (3, 13) and not agent),
    ):
        if needed and feature not in spec.enable_features:
            yield feature


def _otlp_enabled(spec: PrometheusSpec) -> bool:
    """Whether the OTLP receiver is enabled. By default, it is if spec.otlp is set."""
    return spec.otlp is not None if spec.enable_otlp_receiver is None else spec.enable_otlp_receiver


def _storage(spec: PrometheusSpec, version: Version) -> Arguments:
    yield "storage.tsdb.path", DATA_DIR
    in_users_file = has_retention_in_users_file(spec, version)
    if retention := spec.retention or ("" if spec.retention_size or in_users_file else DEFAULT_RETENTION):
        yield "storage.tsdb.retention.time" if version >= (2, 7) else "storage.tsdb.retention", retention
    if spec.retention_size:
        yield "storage.tsdb.retention.size", spec.retention_size
    if spec.wal_compression is not None:
        yield f"{'' if spec.wal_compression else 'no-'}storage.tsdb.wal-compression", None
    if spec.allow_overlapping_blocks and version < (2, 39):
        yield "storage.tsdb.allow-overlapping-blocks", None
    if not (duration := fixed_block_duration(spec)):
        return
    if delays_compaction(spec, version):
        yield _DELAY_FLAG, f"{DATA_DIR}/{SHIPPER_FILE}"
    else:
        yield "storage.tsdb.max-block-duration", duration
        yield "storage.tsdb.min-block-duration", duration
    if spec.tsdb is not None and spec.tsdb.out_of_order_time_window:
        # Out-of-order blocks would otherwise still be compacted (prometheus-operator #6829).
        yield "no-storage.tsdb.allow-overlapping-compaction", None


def delays_compaction(spec: PrometheusSpec, version: Version) -> bool:
    """Whether compaction stays on and waits for the sidecar's uploads.

    It does not if the user sets the size of the blocks, or flags that depend on compaction being off.
    """
    sidecar = spec.thanos
    if sidecar is None or not uploads_blocks(sidecar) or spec.disable_compaction or fixed_block_duration(spec) != "2h":
        return False
    additional = {item.name.lstrip("-") for item in (*spec.additional_args, *sidecar.additional_args)}
    supported = version >= (3, 9) and sidecar_version(sidecar) >= (0, 42)
    return supported and additional.isdisjoint((_DELAY_FLAG, *_SHIPPER_FLAGS))


def sidecar_version(sidecar: ThanosSidecar) -> Version:
    """Return the Thanos version. One that cannot be parsed, such as the tag of a nightly build, counts as current."""
    version = parse(sidecar.version or "") or parse(DEFAULT_VERSION)
    assert version is not None  # noqa: S101 - the default is valid
    return version


def fixed_block_duration(spec: PrometheusSpec) -> str:
    """Return the block duration that disables compaction, or an empty string if nothing restricts compaction.

    Thanos would upload both the original and the compacted blocks. Source: Thanos, "Sidecar".
    """
    if spec.thanos is not None and (spec.disable_compaction or uploads_blocks(spec.thanos)):
        return spec.thanos.block_duration or "2h"
    return "2h" if spec.disable_compaction else ""


def uploads_blocks(sidecar: ThanosSidecar) -> bool:
    """Whether the sidecar uploads blocks to object storage."""
    return sidecar.object_storage_config is not None or bool(sidecar.object_storage_config_file)


def _agent_storage(spec: PrometheusSpec) -> Arguments:
    yield "storage.agent.path", DATA_DIR
    if spec.wal_compression is not None:
        yield f"{'' if spec.wal_compression else 'no-'}storage.agent.wal-compression", None


def _web(spec: PrometheusSpec, version: Version, web_config_file: bool) -> Arguments:
    if not reloads_by_signal(spec):
        yield "web.enable-lifecycle", None
    if version < (3, 0):
        yield "web.console.templates", "/etc/prometheus/consoles"
        yield "web.console.libraries", "/etc/prometheus/console_libraries"
    if spec.listen_local:
        yield "web.listen-address", "127.0.0.1:9090"
    if spec.external_url:
        yield "web.external-url", spec.external_url
    yield "web.route-prefix", route_prefix(spec) or "/"
    if spec.web is not None and spec.web.page_title is not None:
        yield "web.page-title", spec.web.page_title
    if spec.web is not None and spec.web.max_connections is not None:
        yield "web.max-connections", str(spec.web.max_connections)
    if web_config_file:
        yield "web.config.file", f"{WEB_DIR}/{WEB_CONFIG_FILE}"
    if spec.enable_admin_api:
        yield "web.enable-admin-api", None


def _receivers(spec: PrometheusSpec) -> Arguments:
    if spec.enable_remote_write_receiver:
        yield "web.enable-remote-write-receiver", None
    for name in dict.fromkeys(spec.remote_write_receiver_message_versions):  # the flag does not take a list
        yield "web.remote-write-receiver.accepted-protobuf-messages", PROTOBUF_MESSAGES.get(name, name)
    if _otlp_enabled(spec):
        yield "web.enable-otlp-receiver", None


def _evaluation(spec: PrometheusSpec, version: Version) -> Arguments:
    query = spec.query
    if query is not None:
        if query.lookback_delta:
            yield "query.lookback-delta", query.lookback_delta
        if query.max_concurrency is not None:
            yield "query.max-concurrency", str(max(1, query.max_concurrency))
        if query.max_samples:  # a limit of 0 would fail every query
            yield "query.max-samples", str(query.max_samples)
        if query.timeout:
            yield "query.timeout", query.timeout
    alert = spec.rules.alert
    if alert.for_outage_tolerance:
        yield "rules.alert.for-outage-tolerance", alert.for_outage_tolerance
    if alert.for_grace_period:
        yield "rules.alert.for-grace-period", alert.for_grace_period
    if alert.resend_delay:
        yield "rules.alert.resend-delay", alert.resend_delay
