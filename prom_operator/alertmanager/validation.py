"""Refuse an Alertmanager whose pods could not be created or would not start."""

from __future__ import annotations

import ipaddress

from common.sdk import Refused, Version
from common.sdk.control import has_predecessor
from common.sdk.resources import duration_seconds, go_duration
from prom_operator.alertmanager.arguments import DURATIONS, is_clustered
from prom_operator.alertmanager.observation import Observation
from prom_operator.api.alertmanager import AlertmanagerSpec
from prom_operator.config.alertmanager.compat import NEWEST_KNOWN, requirement, supported
from prom_operator.config.errors import crd_name
from prom_operator.config.strict.connections import split_host_port
from prom_operator.config.syntax import MAX_DURATION_MS, parse_url
from prom_operator.config.version import parse
from prom_operator.server.names import ALERTMANAGER
from prom_operator.server.validation import parsed_version, refuse_headers, refuse_name
from prom_operator.server.volumes.rules import refuse_missing_size
from prom_operator.server.workload.pod import FEATURE_FLAG, container_patch
from prom_operator.server.workload.pod_validation import refuse_port_name, refuse_route_prefix
from prom_operator.server.workload.web import requires_client_certificate

MIN_VERSION = Version(0, 22, 0)
"""The first release with the current matcher syntax, which allows several matchers for one label."""
HEADERS_SINCE = Version(0, 24, 0)
CLUSTER_TLS_SINCE = Version(0, 24, 0)
MAX_LABEL_BYTES = 255
FEATURES_SINCE = {
    **dict.fromkeys(("receiver-name-in-metrics", "classic-mode", "utf8-strict-mode"), (0, 27)),
    **dict.fromkeys(("auto-gomemlimit", "auto-gomaxprocs"), (0, 28)),
    **dict.fromkeys(("alert-names-in-metrics", "group-key-in-metrics", "event-recorder"), (0, 29)),
    "muted-alerts-in-nflog": (0, 35),
}
"""Alertmanager exits on any other feature. Those that 0.28 lacks and whose release is unknown are listed for 0.29."""
_FEATURES_REMOVED = {"auto-gomaxprocs": (0, 33)}
_PORT_NAMES = ("mesh-tcp", "mesh-udp", "tcp-mesh", "udp-mesh")
"""The names of the gossip ports, in the container and in the Service."""


def refuse_invalid(observed: Observation) -> None:
    """Raise Refused for the first problem in the spec."""
    refuse_name(observed, ALERTMANAGER.stateful_set(observed.name))
    version = parsed_version(observed, "v0.28.1")
    if version < MIN_VERSION or version.major > 0:
        message = f"spec.version: {version} is not supported; use {MIN_VERSION} or a later 0.x release"
        raise Refused("UnsupportedVersion", message, field="spec.version")
    spec = supported(observed.spec, version)
    refuse_headers(spec.web, version, HEADERS_SINCE)
    refuse_port_name(observed, _PORT_NAMES)
    refuse_route_prefix(observed)
    _check_durations(spec)
    _check_web(spec)
    _check_features(spec, version)
    if is_clustered(spec):
        _check_cluster(spec)
        _check_cluster_tls(observed)
    refuse_missing_size(observed)


def _check_durations(spec: AlertmanagerSpec) -> None:
    for name in DURATIONS:
        text = getattr(spec, name)
        path = crd_name(spec, name)
        seconds = duration_seconds(go_duration(text) if name == "retention" else text)
        if text and (seconds is None or seconds * 1000 > MAX_DURATION_MS):
            raise Refused.at("InvalidSpec", f"spec.{path}", f"{text!r} is not a duration such as 120h")


def _check_web(spec: AlertmanagerSpec) -> None:
    url = spec.external_url
    if url and "$(" not in url and ((parts := parse_url(url)) is None or parts.scheme not in ("http", "https")):
        raise Refused.at("InvalidSpec", "spec.externalUrl", f"{url!r} is not a URL such as https://example.com/alerts")
    if requires_client_certificate(spec.web) and "readinessProbe" not in container_patch(spec, "alertmanager"):
        problem = "the probes and the config reloader have no client certificate"
        advice = "use VerifyClientCertIfGiven, or replace the probes in spec.containers"
        raise Refused.at("InvalidTLS", "spec.web.tlsConfig.clientAuthType", f"{problem}; {advice}")


def _check_features(spec: AlertmanagerSpec, version: Version) -> None:
    joined = ",".join(spec.enable_features)
    features = joined.split(",") if joined else []
    if spec.enable_features and any(item.name.lstrip("-") == FEATURE_FLAG for item in spec.additional_args):
        raise Refused.at("ArgumentTaken", "spec.additionalArgs", f"move --{FEATURE_FLAG} to spec.enableFeatures")
    if {"classic-mode", "utf8-strict-mode"} <= set(features):
        raise Refused.at("InvalidSpec", "spec.enableFeatures", "set only one of classic-mode and utf8-strict-mode")
    for name in features:
        if version < FEATURES_SINCE.get(name, ()):
            raise Refused.at("UnsupportedVersion", "spec.enableFeatures", f"{name} {requirement(FEATURES_SINCE[name])}")
        unknown = name not in FEATURES_SINCE and version[:2] <= NEWEST_KNOWN
        if unknown or (name in _FEATURES_REMOVED and version >= _FEATURES_REMOVED[name]):
            raise Refused.at("InvalidSpec", "spec.enableFeatures", f"Alertmanager {version} lacks {name!r}; remove it")


def _check_cluster(spec: AlertmanagerSpec) -> None:
    """A value with a variable is known only in the pod."""
    for i, peer in enumerate(spec.additional_peers):
        if "$(" not in peer and split_host_port(peer) is None:
            raise Refused.at(
                "InvalidSpec", f"spec.additionalPeers[{i}]", f"{peer!r} is not an address such as host:9094"
            )
    address = spec.cluster_advertise_address
    if address and "$(" not in address and not _is_ip_and_port(address):
        problem = f"{address!r} is not an IP address with a port, such as 10.0.0.1:9094"
        raise Refused.at("InvalidSpec", "spec.clusterAdvertiseAddress", problem)
    if len((spec.cluster_label or "").encode()) > MAX_LABEL_BYTES:
        raise Refused.at("InvalidSpec", "spec.clusterLabel", f"use at most {MAX_LABEL_BYTES} bytes")


def _check_cluster_tls(observed: Observation) -> None:
    """Refuse TLS that the version would drop, unless the cluster already runs that way."""
    version = observed.valid_version
    if observed.spec.cluster_tls is None or version >= CLUSTER_TLS_SINCE:
        return
    was_set = any(item.name == ALERTMANAGER.cluster_tls_secret(observed.name) for item in observed.owned)
    too_old = (item for item in observed.running if (parse(item.version) or version) < CLUSTER_TLS_SINCE)
    is_recreated = not observed.shards and (bool(observed.claims) or has_predecessor(observed.meta))
    if not is_recreated and not any(was_set or item.adopted for item in too_old):
        advice = f"use {CLUSTER_TLS_SINCE} or later, or remove the field"
        raise Refused.at("UnsupportedVersion", "spec.clusterTLS", f"{version} would gossip without TLS; {advice}")


def _is_ip_and_port(address: str) -> bool:
    host, port = split_host_port(address) or ("", "")
    try:
        ipaddress.ip_address(host or "::")  # without a host, Alertmanager advertises the address that it listens on
    except ValueError:
        return False
    return port.isascii() and port.isdecimal()
