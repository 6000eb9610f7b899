"""`triad why` for monitors, rules, routes and Services."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING

from common.sdk import SERVICE
from common.sdk.cli import USAGE, Cluster, CommandError
from common.sdk.control import Diagnosis
from common.sdk.doctor import Reads
from prom_operator.cli.why.chain import diagnose_object
from prom_operator.cli.why.inspection import Inspection
from prom_operator.cli.why.service import diagnose_service

if TYPE_CHECKING:
    from common.sdk.cli import Api


def diagnose(api: Api, resource: Cluster, alert: Mapping[str, str]) -> Iterator[Diagnosis]:
    """Follow the chain of an object, or the way of an alert with these labels. Raises CommandError."""
    inspection = Inspection(Reads(api), resource.namespace)
    if alert:
        raise CommandError(f"--alert does not apply to {resource}. Name an Alertmanager or its configuration.", USAGE)
    if resource.kind.resource == SERVICE:
        return diagnose_service(inspection, resource.object)
    return diagnose_object(inspection, resource.object)
