"""`triad why` for monitors, rules, routes and Services."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import partial
from typing import TYPE_CHECKING

from common.sdk import SERVICE
from common.sdk.cli import USAGE, Cluster, CommandError, resource_in_effect
from common.sdk.control import Diagnosis
from common.sdk.doctor import Reads
from prom_operator.api.alertmanager import KIND as ALERTMANAGER_KIND
from prom_operator.cli.why.chain import diagnose_object
from prom_operator.cli.why.inspection import Inspection, Server
lazy from prom_operator.cli.why.routes import diagnose_route, diagnose_routing
lazy from prom_operator.cli.why.service import diagnose_service

if TYPE_CHECKING:
    from common.sdk.cli import Api


def diagnose(api: Api, resource: Cluster, alert: Mapping[str, str]) -> Iterator[Diagnosis]:
    """Follow the chain of an object, or the way of an alert with these labels. Raises CommandError."""
    inspection = Inspection(Reads(api), resource.namespace)
    if alert:
        return _diagnose_alert(inspection, resource, alert)
    if resource.kind.resource == SERVICE:
        return diagnose_service(inspection, resource.object)
    return diagnose_object(inspection, resource.object)


def _diagnose_alert(inspection: Inspection, resource: Cluster, alert: Mapping[str, str]) -> Iterator[Diagnosis]:
    kind = resource.kind.resource.kind
    if kind == "AlertmanagerConfig":
        return diagnose_object(inspection, resource.object, partial(diagnose_route, alert=alert))
    if kind != "Alertmanager":
        raise CommandError(f"--alert does not apply to {resource}. Name an Alertmanager or its configuration.", USAGE)
    server = Server(inspection.reads, resource, resource_in_effect(resource, ALERTMANAGER_KIND))
    return diagnose_routing(inspection, server, alert)
