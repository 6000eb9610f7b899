"""The flags of the kubelet Service, with prometheus-operator's names and defaults."""

from __future__ import annotations

import argparse
import re
from collections.abc import Callable

from common.sdk.control import add_flag, add_switch
from common.sdk.resources import LABEL_PATTERN, duration_seconds
from prom_operator.settings import KubeletSettings

MAX_NAME_LENGTH = 63
MIN_SYNC_PERIOD_SECONDS = 1.0


def add_kubelet_flags(group: argparse._ActionsContainer, parse_selector: Callable[[str], object]) -> None:
    """Add the flags. The API server evaluates the node selector, which `parse_selector` only has to validate."""

    def selector(text: str) -> str:
        parse_selector(text)
        return text

    add_flag(group, "kubelet-service", "NAMESPACE/NAME", "maintain this Service for scraping the kubelets", _service)
    add_flag(group, "kubelet-selector", "SELECTOR", "list only the nodes that match this label selector", selector)
    priority = "address to prefer for a node: internal (the default) or external"
    add_flag(group, "kubelet-node-address-priority", "TYPE", priority, _priority, "internal")
    add_switch(group, "kubelet-endpoints", "write the Service's Endpoints (default: true)", default=True)
    add_switch(group, "kubelet-endpointslice", "write the Service's EndpointSlices (default: false)")
    add_switch(group, "kubelet-http-metrics", "list the read-only port 10255 (default: true)", default=True)
    period = "interval at which manual changes to the kubelet objects are reverted (default: 3m)"
    add_flag(group, "kubelet-sync-period", "DURATION", period, _period, "3m")


def read_kubelet_flags(options: argparse.Namespace) -> KubeletSettings | None:
    """Return the settings, or None without --kubelet-service. Raises ValueError if no endpoints would be written."""
    if not options.kubelet_service:
        return None
    if not (options.kubelet_endpoints or options.kubelet_endpointslice):
        raise ValueError("--kubelet-service needs --kubelet-endpoints or --kubelet-endpointslice; enable one of them")
    namespace, name = options.kubelet_service.split("/")
    return KubeletSettings(
        namespace=namespace,
        name=name,
        node_selector=options.kubelet_selector,
        prefer_external=options.kubelet_node_address_priority == "external",
        endpoints=options.kubelet_endpoints,
        endpoint_slices=options.kubelet_endpointslice,
        http_metrics=options.kubelet_http_metrics,
        resync_seconds=options.kubelet_sync_period,
    )


def _service(text: str) -> str:
    namespace, _, name = text.partition("/")
    if text and not all(len(part) <= MAX_NAME_LENGTH and re.match(LABEL_PATTERN, part) for part in (namespace, name)):
        raise argparse.ArgumentTypeError(f"{text!r} is not a namespace and a name such as kube-system/kubelet")
    return text


def _priority(text: str) -> str:
    if text not in ("internal", "external"):
        raise argparse.ArgumentTypeError(f"{text!r} is not internal or external")
    return text


def _period(text: str) -> float:
    seconds = duration_seconds(text)
    if seconds is None or seconds < MIN_SYNC_PERIOD_SECONDS:
        raise argparse.ArgumentTypeError(f"{text!r} is not a duration of at least a second, such as 3m")
    return seconds
