"""Whether a Prometheus sends its alerts to an Alertmanager. Others may send too, such as Loki or another cluster."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import NamedTuple

from msgspec import Struct, field

from common.sdk.control import Diagnosis, Link
from prom_operator.api.alertmanager import AlertmanagerSpec
from prom_operator.api.scraping import Alertmanager as Endpoint
from prom_operator.api.thanos_ruler import ThanosRulerSpec
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.config.errors import ResourceRef
from prom_operator.config.regexp.matching import Undecided, full_match
from prom_operator.config.syntax import regex_error
from prom_operator.diagnosis.selection import Selecting
from prom_operator.server.names import ALERTMANAGER
from prom_operator.server.workload.pod import route_prefix

SENDERS = Link("Senders")
WEB_PORT = 9093


class ServicePort(Struct, frozen=True, rename="camel"):
    """A port of a Service."""

    port: int
    name: str = ""
    target_port: int | str | None = None


class ServiceSpec(Struct, frozen=True):
    """The parts of a Service that lead to a pod."""

    selector: dict[str, str] = field(default_factory=dict)
    ports: tuple[ServicePort, ...] = ()


class Destination(NamedTuple):
    """An Alertmanager, as a Prometheus can discover it."""

    ref: ResourceRef
    spec: AlertmanagerSpec
    pod_labels: Mapping[str, str]
    services: Mapping[str, ServiceSpec]
    """All Services of its namespace."""
    received: int | None
    """The number of alerts since its pods started, if it is known."""

    @property
    def own_services(self) -> dict[str, ServiceSpec]:
        """The Services that select its pods."""
        labels = self.pod_labels.items()
        return {name: item for name, item in self.services.items() if item.selector and item.selector.items() <= labels}

    @property
    def port_name(self) -> str:
        """The name of its web port."""
        return self.spec.port_name or "web"


def diagnose_senders(target: Destination, servers: Sequence[Selecting], *, all_listed: bool) -> Iterator[Diagnosis]:
    """Find the senders among the Prometheus and ThanosRuler `servers`, or the mistake in those that mean to be one."""
    senders = []
    mistakes = []
    for server in servers:
        for i, endpoint in enumerate(_endpoints(server)):
            if not (services := _named_services(endpoint, server.ref.namespace, target)):
                continue
            if (mistake := _mistake(endpoint, services, target)) is None:
                senders.append(str(server.ref))
            else:
                cause, edit = mistake
                message = f"{server.ref} does not reach {target.ref}: {cause}"
                mistakes.append((message, f"In its spec.alerting.alertmanagers[{i}], {edit}."))
    problem = SENDERS.note if senders else SENDERS.warning if target.received else SENDERS.failed
    yield from (problem("AlertmanagerNotReached", message, remedy) for message, remedy in mistakes)
    if senders:
        yield _configured(", ".join(dict.fromkeys(senders)), target)
    elif not mistakes:
        yield _without_sender(target, may_have_others=not all_listed or any(map(_has_other_targets, servers)))


def _configured(senders: str, target: Destination) -> Diagnosis:
    if target.received == 0:
        message = f"{target.ref} has received no alert since it started, although it is a target of {senders}"
        return SENDERS.note("NoAlertReceived", message, "If an alert is firing, run `triad doctor` for the sender.")
    return SENDERS.ok(f"{target.ref} is a target of {senders}")


def _without_sender(target: Destination, *, may_have_others: bool) -> Diagnosis:
    message = f"No Prometheus that you can list names a Service of {target.ref}"
    example = f"{{namespace: {target.ref.namespace}, name: {ALERTMANAGER.governing_service}, port: {target.port_name}}}"
    remedy = f"Add {example} to the spec.alerting.alertmanagers of a Prometheus."
    if target.received:
        return SENDERS.note("NoSender", f"{message}, but it has received alerts from elsewhere", remedy)
    if may_have_others or target.received is None:
        return SENDERS.not_checked(f"{message}, but something else may send to it", remedy)
    return SENDERS.failed("NoSender", f"No Prometheus sends to {target.ref}, and it has received no alert", remedy)


def _endpoints(server: Selecting) -> Sequence[Endpoint]:
    spec = server.spec
    return spec.alerting.alertmanagers if isinstance(spec, PrometheusSpec) and spec.alerting else ()


def _has_other_targets(server: Selecting) -> bool:
    """Whether it has Alertmanagers that are given by URL or in a Secret."""
    spec = server.spec
    if isinstance(spec, ThanosRulerSpec):
        return bool(spec.alertmanagers_url or spec.alertmanagers_config)
    return isinstance(spec, PrometheusSpec) and spec.additional_alert_manager_configs is not None


def _named_services(endpoint: Endpoint, home: str, target: Destination) -> list[ServiceSpec]:
    if (endpoint.namespace or home) != target.ref.namespace:
        return []
    return [service for name, service in target.own_services.items() if _is_kept(endpoint.name, name)]


def _mistake(endpoint: Endpoint, services: Sequence[ServiceSpec], target: Destination) -> tuple[str, str] | None:
    """Return the cause and the edit. Behind another port than Alertmanager's own, a proxy may change the request."""
    ports = [port for service in services for port in service.ports]
    direct = [port.name for port in ports if (port.target_port or port.port) in (WEB_PORT, target.port_name)]
    if isinstance(endpoint.port, int):
        is_direct = endpoint.port == WEB_PORT
    elif any(_is_kept(endpoint.port, port.name) for port in ports):
        is_direct = endpoint.port in direct
    else:
        correct = next(filter(None, direct), WEB_PORT)
        return f"Service {endpoint.name} has no port named {endpoint.port}", f"set port to {correct}"
    if not is_direct or endpoint.relabelings:
        return None
    prefix = route_prefix(target.spec)
    if endpoint.path_prefix.strip("/") != prefix.strip("/"):
        return f"the Alertmanager serves its API under {prefix or '/'}", f"set pathPrefix to {prefix or '/'}"
    has_tls = target.spec.web is not None and target.spec.web.tls_config is not None
    if has_tls and endpoint.scheme.lower() != "https":
        return "the Alertmanager accepts only TLS", "set scheme to https, and add a tlsConfig"
    return None


def _is_kept(pattern: str, name: str) -> bool:
    """The names of the Service and its port become regular expressions of relabeling steps."""
    with suppress(Undecided):
        return regex_error(pattern) is None and full_match(pattern, name)
    return True
