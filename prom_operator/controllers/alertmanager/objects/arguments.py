"""Build the Alertmanager command line from the spec and the version."""

from __future__ import annotations

from collections.abc import Iterator

from common.control.plan import Refused
from common.workload.version import Version
from prom_operator.api.alertmanager import AlertmanagerSpec
from prom_operator.config.syntax import size_bytes
from prom_operator.server.names import ALERTMANAGER
from prom_operator.server.objects.pod import command_line
from prom_operator.server.objects.web import WEB_CONFIG_FILE

CONFIG_FILE = "/etc/alertmanager/config_out/alertmanager.env.yaml"
DATA_DIR = "/alertmanager"
WEB_DIR = "/etc/alertmanager/web_config"
CLUSTER_TLS_DIR = "/etc/alertmanager/cluster_tls_config"
CLUSTER_TLS_FILE = "cluster-tls-config.yaml"
DEFAULT_RETENTION = "120h"
SEED_PEERS = 2
"""Members discover the rest from these peers. Listing all members would restart every pod on each scale-up."""
GOSSIP_PORT = 9094


def container_args(namespace: str, name: str, spec: AlertmanagerSpec, version: Version) -> list[str]:
    """Return all arguments, spec.additionalArgs last. Raise Refused if those repeat a generated flag."""
    return command_line(list(_generated(namespace, name, spec, version)), spec.additional_args)


def is_clustered(spec: AlertmanagerSpec) -> bool:
    """Whether cluster mode is enabled."""
    return spec.replicas != 1 or spec.force_enable_cluster_mode or bool(spec.additional_peers)


def _generated(namespace: str, name: str, spec: AlertmanagerSpec, version: Version) -> Iterator[tuple[str, str | None]]:
    yield "config.file", CONFIG_FILE
    yield "storage.path", DATA_DIR
    yield "data.retention", spec.retention or DEFAULT_RETENTION
    if version >= (0, 28) and spec.limits is not None:
        yield from _limits(spec)
    yield from _web(spec, version)
    yield from _cluster(namespace, name, spec, version)
    if spec.enable_features and version >= (0, 27):
        yield "enable-feature", ",".join(spec.enable_features)
    if spec.log_level and spec.log_level != "info":
        yield "log.level", spec.log_level
    if spec.log_format and spec.log_format != "logfmt":
        yield "log.format", spec.log_format


def _limits(spec: AlertmanagerSpec) -> Iterator[tuple[str, str | None]]:
    assert spec.limits is not None  # noqa: S101 - checked by the caller
    if spec.limits.max_silences is not None:
        yield "silences.max-silences", str(spec.limits.max_silences)
    if spec.limits.max_per_silence_bytes:
        limit = size_bytes(spec.limits.max_per_silence_bytes)
        if limit is None:
            raise Refused("InvalidSpec", "spec.limits.maxPerSilenceBytes: expected a size such as 1MB")
        yield "silences.max-silence-size-bytes", str(limit)


def _web(spec: AlertmanagerSpec, version: Version) -> Iterator[tuple[str, str | None]]:
    yield "web.listen-address", "127.0.0.1:9093" if spec.listen_local else ":9093"
    yield "web.config.file", f"{WEB_DIR}/{WEB_CONFIG_FILE}"
    if spec.external_url:
        yield "web.external-url", spec.external_url
    yield "web.route-prefix", spec.route_prefix or "/"
    if spec.web is not None and spec.web.get_concurrency is not None:
        yield "web.get-concurrency", str(spec.web.get_concurrency)
    if spec.web is not None and spec.web.timeout is not None:
        yield "web.timeout", str(spec.web.timeout)


def _cluster(namespace: str, name: str, spec: AlertmanagerSpec, version: Version) -> Iterator[tuple[str, str | None]]:
    if not is_clustered(spec):
        yield "cluster.listen-address", ""
        return
    yield "cluster.listen-address", f"[$(POD_IP)]:{GOSSIP_PORT}"
    for option, value in (
        ("advertise-address", spec.cluster_advertise_address),
        ("gossip-interval", spec.cluster_gossip_interval),
        ("pushpull-interval", spec.cluster_pushpull_interval),
        ("peer-timeout", spec.cluster_peer_timeout),
    ):
        if value:
            yield f"cluster.{option}", value
    if version >= (0, 26):
        # Pod IPs are reused, so without a label a member of another cluster could join this one.
        yield "cluster.label", f"{namespace}/{name}" if spec.cluster_label is None else spec.cluster_label
    if spec.cluster_tls is not None and version >= (0, 24):
        yield "cluster.tls-config", f"{CLUSTER_TLS_DIR}/{CLUSTER_TLS_FILE}"
    service = spec.service_name or ALERTMANAGER.governing_service
    for i in range(min(SEED_PEERS, spec.replicas)):
        yield "cluster.peer", f"{ALERTMANAGER.stateful_set(name)}-{i}.{service}:{GOSSIP_PORT}"
    for peer in spec.additional_peers:
        yield "cluster.peer", peer
    # A restarted member has a new address, and the default would keep the old one in the peer list for six hours.
    yield "cluster.reconnect-timeout", "5m"
