"""Build the Thanos Ruler command line from the spec and the version."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from typing import NamedTuple

from common.sdk import Version
from prom_operator.api.shared import SecretKey
from prom_operator.api.thanos_ruler import ThanosRulerSpec
from prom_operator.server.names import RULER
from prom_operator.server.workload.pod import Arguments, command_line
from prom_operator.server.workload.thanos import GRPC_TLS_OPTIONS, go_duration, grpc_flags
from prom_operator.server.workload.web import WEB_CONFIG_FILE

DATA_DIR = RULER.data_directory
RULES_DIR = "/etc/thanos/rules"
CONFIG_DIR = "/etc/thanos/config"
WEB_DIR = "/etc/thanos/web_config"
REMOTE_WRITE_VOLUME = "remote-write-config"
REMOTE_WRITE_FILE = "remote-write.yaml"
RELABEL_FLAG = "alert.relabel-config-file"
REPLICA_LABEL = "thanos_ruler_replica"
HTTP_PORT = 10902
GRPC_PORT = 10901
_ESCAPED = re.compile(r'(?:[^"\\\n]|\\(?:[abfnrtv"\\]|[0-3][0-7]{2}|x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8}))*')


def container_args(spec: ThanosRulerSpec, version: Version, *, web_config_file: bool) -> list[str]:
    """Return all arguments, spec.additionalArgs last. Raise Refused if those repeat a generated flag."""
    grpc = grpc_flags(spec.grpc_server_tls_config, version, "spec.grpcServerTlsConfig")
    generated = [*_evaluation(spec, version), *_labels(spec), *_web(spec, web_config_file), *grpc, *_files(spec)]
    return ["rule", *command_line(generated, spec.additional_args, GRPC_TLS_OPTIONS)]


class SecretFile(NamedTuple):
    """A Secret key that the ruler mounts as a file, with the spec field that refers to it."""

    field: str
    key: SecretKey
    volume: str
    option: str


def secret_files(spec: ThanosRulerSpec) -> Iterator[SecretFile]:
    """Yield the configured Secret files. A field that gives a path in the container takes precedence."""
    query = spec.query_config
    alerts = spec.alertmanagers_config
    relabel = spec.alert_relabel_configs
    blocks = spec.object_storage_config
    traces = spec.tracing_config
    for field, key, path, volume, option in (
        ("queryConfig", query, "", "query-config", "query.config-file"),
        ("alertmanagersConfig", alerts, "", "alertmanager-config", "alertmanagers.config-file"),
        ("objectStorageConfig", blocks, spec.object_storage_config_file, "objstorage-config", "objstore.config-file"),
        ("tracingConfig", traces, spec.tracing_config_file, "tracing-config", "tracing.config-file"),
        ("alertRelabelConfigs", relabel, spec.alert_relabel_config_file, "alertrelabel-config", RELABEL_FLAG),
    ):
        if key is not None and not path:
            yield SecretFile(field, key, volume, option)


def _evaluation(spec: ThanosRulerSpec, version: Version) -> Arguments:
    yield "data-dir", DATA_DIR
    yield "eval-interval", go_duration(spec.evaluation_interval or "15s")
    yield "tsdb.retention", spec.retention or "24h"
    yield "rule-file", f"{RULES_DIR}/*/*.yaml"
    for since, name, value in (
        ((0, 0), "resend-delay", go_duration(spec.resend_delay)),
        ((0, 30), "for-outage-tolerance", go_duration(spec.rule_outage_tolerance)),
        ((0, 30), "for-grace-period", go_duration(spec.rule_grace_period)),
        ((0, 37), "rule-concurrent-evaluation", str(spec.rule_concurrent_eval or "")),
        ((0, 38), "rule-query-offset", go_duration(spec.rule_query_offset)),
        *(((0, 39), "enable-feature", feature) for feature in spec.enable_features),  # Thanos does not split a list
    ):
        if value and version >= since:
            yield name, value


def _labels(spec: ThanosRulerSpec) -> Arguments:
    """Yield the label flags. Alerts drop the replica label so that Alertmanager can deduplicate them."""
    yield "label", f'{REPLICA_LABEL}="$(POD_NAME)"'
    for name, value in sorted(spec.labels.items()):
        yield "label", f"{name}={_quoted(value)}"
    yield "alert.label-drop", REPLICA_LABEL
    for name in spec.alert_drop_labels:
        yield "alert.label-drop", name


def _quoted(value: str) -> str:
    """Return a label value as a Go string. One that was escaped for prometheus-operator is kept."""
    return f'"{value}"' if _ESCAPED.fullmatch(value) else json.dumps(value, ensure_ascii=False)


def _web(spec: ThanosRulerSpec, web_config_file: bool) -> Arguments:
    if spec.listen_local:
        yield "http-address", f"localhost:{HTTP_PORT}"
    if web_config_file:
        yield "http.config", f"{WEB_DIR}/{WEB_CONFIG_FILE}"
    for name, value in (
        ("web.external-prefix", spec.external_prefix),
        ("web.route-prefix", spec.route_prefix),
        ("alert.query-url", spec.alert_query_url),
        ("log.level", spec.log_level if spec.log_level != "info" else ""),
        ("log.format", spec.log_format),
    ):
        if value:
            yield name, value


def _files(spec: ThanosRulerSpec) -> Arguments:
    for file in secret_files(spec):
        yield file.option, f"{CONFIG_DIR}/{file.volume}/{file.key.key}"
    for option, path in (
        ("objstore.config-file", spec.object_storage_config_file),
        ("tracing.config-file", spec.tracing_config_file),
        (RELABEL_FLAG, spec.alert_relabel_config_file),
    ):
        if path:
            yield option, path
    if spec.remote_write:
        yield "remote-write.config-file", f"{CONFIG_DIR}/{REMOTE_WRITE_VOLUME}/{REMOTE_WRITE_FILE}"
    if spec.query_config is None:
        yield from (("query", endpoint) for endpoint in dict.fromkeys(spec.query_endpoints))
    if spec.alertmanagers_config is None:
        yield from (("alertmanagers.url", url) for url in spec.alertmanagers_url)
