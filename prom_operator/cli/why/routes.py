"""The chain of an AlertmanagerConfig, and the way of an alert through an Alertmanager."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from datetime import UTC, datetime
from functools import lru_cache

import msgspec

from common.sdk import CustomResource
from common.sdk.control import Diagnosis, Link
from common.sdk.doctor import Unreadable
from prom_operator.api.ignored import ignored_fields
from prom_operator.cli.why.alertmanager import RunningAlertmanager
from prom_operator.cli.why.inspection import Inspection, Server
from prom_operator.config.alertmanager.fragment import SelectedConfig
from prom_operator.config.errors import ConfigError
from prom_operator.config.regexp.matching import Undecided
from prom_operator.diagnosis.routes.alert import ALERT, diagnose_alert, diagnose_alert_in, diagnose_firing
from prom_operator.diagnosis.routes.loading import LOADING, diagnose_loading
from prom_operator.diagnosis.routes.muting import MUTING, diagnose_muting
from prom_operator.diagnosis.routes.notifications import NOTIFICATIONS, diagnose_notifications
from prom_operator.diagnosis.routes.resource import ROUTES, Membership, diagnose_spec
from prom_operator.diagnosis.routes.senders import SENDERS, diagnose_senders
from prom_operator.diagnosis.routes.tree import Labels, Route
from prom_operator.diagnosis.selection import is_base_configuration

_SENDING_KINDS = ("Prometheus", "ThanosRuler")
_running = lru_cache(maxsize=64)(RunningAlertmanager)


def diagnose_route(
    inspection: Inspection, found: CustomResource, server: Server, alert: Labels | None = None
) -> Iterator[Diagnosis]:
    """Follow an AlertmanagerConfig on one Alertmanager, and with `alert` the way of that alert through it."""
    running = _running(server)
    member = Membership(_selected(found), server.ref.name, running.context, is_base_configuration(found, server))
    try:
        route = member.route()
    except ConfigError as error:
        yield ROUTES.failed(error.code, f"The operator skips it: {error.message}", "Correct the route.", error.field)
        return
    checks = list(diagnose_spec(member))
    yield from checks
    if route is None or any(check.result == "failed" for check in checks):
        return
    yield from _guarded(LOADING, _loading(member, route, running))
    yield from _guarded(SENDERS, _senders(inspection, running))
    if alert:
        yield from _guarded(ALERT, _alert_in(member, route, alert, running))
    else:
        yield from _guarded(NOTIFICATIONS, _notifications(route.receivers, running))


def diagnose_routing(inspection: Inspection, server: Server, alert: Mapping[str, str]) -> Iterator[Diagnosis]:
    """Follow an alert with these labels through an Alertmanager."""
    running = _running(server)
    yield from _guarded(SENDERS, _senders(inspection, running))
    yield from _guarded(ALERT, _alert(alert, running))


def _guarded(link: Link, checks: Iterable[Diagnosis]) -> Iterator[Diagnosis]:
    """A link that cannot be checked does not end the chain."""
    try:
        yield from checks
    except Unreadable as error:
        yield link.not_checked(str(error))
    except Undecided as error:
        yield link.not_checked(f"The result is unknown, because {error}", "Try `amtool config routes test`.")


def _selected(found: CustomResource) -> SelectedConfig:
    ignored = ignored_fields(msgspec.json.decode(found.spec_json or b"{}"), found.kind.spec)
    return SelectedConfig(found.metadata.namespace, found.metadata.name, found.spec, ignored)


def _loading(member: Membership, route: Route, running: RunningAlertmanager) -> Iterator[Diagnosis]:
    yield diagnose_loading(member, route, running.loaded)


def _senders(inspection: Inspection, running: RunningAlertmanager) -> Iterator[Diagnosis]:
    servers = inspection.servers(*_SENDING_KINDS)
    yield from diagnose_senders(running.destination, servers, all_listed=inspection.unlisted.isdisjoint(_SENDING_KINDS))


def _alert(labels: Labels, running: RunningAlertmanager) -> Iterator[Diagnosis]:
    config = running.configuration
    yield from diagnose_alert(labels, config, running.context, _now(running))
    yield from _delivery(labels, config.route.destinations(labels), running)


def _alert_in(member: Membership, route: Route, labels: Labels, running: RunningAlertmanager) -> Iterator[Diagnosis]:
    config = running.configuration
    if route.receivers <= config.integrations.keys():
        yield from diagnose_alert_in(member, route, labels, config, _now(running))
        yield from _delivery(labels, route.destinations(labels), running)
    else:
        yield ALERT.not_checked(f"The configuration of {member.server} does not have its receivers yet")


def _delivery(labels: Labels, reached: Iterable[Route], running: RunningAlertmanager) -> Iterator[Diagnosis]:
    yield from _guarded(MUTING, _muting(labels, running))
    yield from _guarded(NOTIFICATIONS, _notifications({route.receiver for route in reached}, running))


def _muting(labels: Labels, running: RunningAlertmanager) -> Iterator[Diagnosis]:
    yield diagnose_firing(labels, running.configuration, running.firing)
    yield from diagnose_muting(labels, running.configuration, running.silences, running.firing)


def _notifications(receivers: Iterable[str], running: RunningAlertmanager) -> Iterator[Diagnosis]:
    deliveries = running.deliveries
    yield from diagnose_notifications(receivers, running.configuration, deliveries)


def _now(running: RunningAlertmanager) -> datetime:
    return datetime.fromtimestamp(running.server.reads.api.now(), UTC)
