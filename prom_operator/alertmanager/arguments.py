"""Build the Alertmanager command line from the spec and the version."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Refused, Version
from common.sdk.resources import duration_seconds, go_duration
from prom_operator.api.alertmanager import AlertmanagerSpec, Silences
from prom_operator.config.alertmanager.compat import supported
from prom_operator.config.syntax import size_bytes
from prom_operator.server.names import ALERTMANAGER
from prom_operator.server.workload.pod import Arguments, command_line, log_flags, route_prefix
from prom_operator.server.workload.web import WEB_CONFIG_FILE

CONFIG_FILE = "/etc/alertmanager/config_out/alertmanager.env.yaml"
DATA_DIR = ALERTMANAGER.data_directory
WEB_DIR = "/etc/alertmanager/web_config"
CLUSTER_TLS_DIR = "/etc/alertmanager/cluster_tls_config"
CLUSTER_TLS_FILE = "cluster-tls-config.yaml"
DEFAULT_RETENTION = "120h"
SEED_PEERS = 2
"""Members discover the rest from these peers. Listing all members would restart every pod on each scale-up."""
GOSSIP_PORT = 9094
PEER_NAME_SINCE = START_DELAY_SINCE = (0, 30)
DURATIONS = ("retention", "cluster_gossip_interval", "cluster_pushpull_interval", "cluster_peer_timeout")
_POSITIVE_DURATIONS_SINCE = (0, 34)
_ADDED_FLAGS = ("cluster.peer-name", "dispatch.start-delay")
"""With 0.1.0, users could set these only in spec.additionalArgs, which therefore takes precedence."""


def container_args(
    namespace: str, name: str, spec: AlertmanagerSpec, version: Version, *, corrected: bool = True
) -> list[str]:
    """Return all arguments, spec.additionalArgs last. Raise Refused if those repeat a generated flag.

    Unless `corrected`, they are those of 0.1.0, as far as the version starts with them.
    """
    if corrected or version >= _POSITIVE_DURATIONS_SINCE:
        spec = replace(spec, **dict.fromkeys(zero_durations(spec), ""))
    flags = _generated(namespace, name, supported(spec, version), version)
    generated = [(flag, value) for flag, value in flags if corrected or flag not in _ADDED_FLAGS]
    return command_line(generated, spec.additional_args, replaceable=_ADDED_FLAGS)


def zero_durations(spec: AlertmanagerSpec) -> list[str]:
    """Return the attributes that are zero. They get their defaults, because recent versions exit otherwise."""
    return [name for name in DURATIONS if duration_seconds(go_duration(getattr(spec, name))) == 0]


def is_clustered(spec: AlertmanagerSpec) -> bool:
    """Whether cluster mode is enabled."""
    return spec.replicas != 1 or spec.force_enable_cluster_mode or bool(spec.additional_peers)


def _generated(namespace: str, name: str, spec: AlertmanagerSpec, version: Version) -> Arguments:
    yield "config.file", CONFIG_FILE
    yield "storage.path", DATA_DIR
    yield "data.retention", go_duration(spec.retention) or DEFAULT_RETENTION
    if spec.limits is not None:
        yield from _limits(spec.limits)
    if spec.min_ready_seconds is not None and version >= START_DELAY_SINCE:
        # A restarted member has no alerts until Prometheus resends them, and would notify about incomplete groups.
        yield "dispatch.start-delay", f"{spec.min_ready_seconds}s"
    yield from _web(spec)
    yield from _cluster(namespace, name, spec, version)
    if spec.enable_features:
        yield "enable-feature", ",".join(spec.enable_features)
    yield from log_flags(spec)


def _limits(spec: Silences) -> Arguments:
    if spec.max_silences is not None:
        yield "silences.max-silences", str(spec.max_silences)
    if spec.max_per_silence_bytes:
        limit = size_bytes(spec.max_per_silence_bytes)
        if limit is None or limit >= 2**63:
            raise Refused.at("InvalidSpec", "spec.limits.maxPerSilenceBytes", "expected a size such as 1MB")
        yield "silences.max-silence-size-bytes", str(limit)


def _web(spec: AlertmanagerSpec) -> Arguments:
    yield "web.listen-address", "127.0.0.1:9093" if spec.listen_local else ":9093"
    yield "web.config.file", f"{WEB_DIR}/{WEB_CONFIG_FILE}"
    if spec.external_url:
        yield "web.external-url", spec.external_url
    # Alertmanager trims slashes, but does not clean the path as the probes do.
    is_clean = spec.route_prefix.strip("/") == route_prefix(spec).lstrip("/")
    yield "web.route-prefix", (spec.route_prefix if is_clean else route_prefix(spec)) or "/"
    if spec.web is not None and spec.web.get_concurrency is not None:
        yield "web.get-concurrency", str(spec.web.get_concurrency)
    if spec.web is not None and spec.web.timeout is not None:
        yield "web.timeout", f"{spec.web.timeout}s" if spec.web.timeout else "0"


def _cluster(namespace: str, name: str, spec: AlertmanagerSpec, version: Version) -> Arguments:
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
    if version >= PEER_NAME_SINCE:
        yield "cluster.peer-name", spec.cluster_peer_name or "$(POD_NAME)"
    if version >= (0, 26):
        # Pod IPs are reused, so without a label a member of another cluster could join this one.
        yield "cluster.label", f"{namespace}/{name}" if spec.cluster_label is None else spec.cluster_label
    if spec.cluster_tls is not None:
        yield "cluster.tls-config", f"{CLUSTER_TLS_DIR}/{CLUSTER_TLS_FILE}"
    service = spec.service_name or ALERTMANAGER.governing_service
    for i in range(min(SEED_PEERS, spec.replicas)):
        yield "cluster.peer", f"{ALERTMANAGER.stateful_set(name)}-{i}.{service}:{GOSSIP_PORT}"
    for peer in spec.additional_peers:
        yield "cluster.peer", peer
    # A restarted member has a new address, and the default would keep the old one in the peer list for six hours.
    yield "cluster.reconnect-timeout", "5m"
