"""The objects that only the specs of Prometheus, Alertmanager and ThanosRuler name."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import SECRET, SERVICE, JsonDict
from common.sdk.cli import value
from common.sdk.forecast import ObjectReference, named_at
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.server.names import ALERTMANAGER

_ALERTMANAGERS = ("spec", "alerting", "alertmanagers")


def references(manifest: JsonDict) -> Iterator[ObjectReference]:
    """Yield the Services of a server, and the base configuration of an Alertmanager."""
    yield from named_at(manifest, SERVICE, "spec", "serviceName", if_missing="note")
    for index, endpoint in enumerate(value(manifest, list, *_ALERTMANAGERS)):
        if name := value(endpoint, str, "name"):
            namespace = value(endpoint, str, "namespace")
            yield ObjectReference((*_ALERTMANAGERS, index, "name"), (SERVICE,), name, namespace, if_missing="note")
    if manifest["kind"] == ALERTMANAGER.resource.kind:
        yield from _base_configuration(manifest)


def _base_configuration(alertmanager: JsonDict) -> Iterator[ObjectReference]:
    if value(alertmanager, dict, "spec", "alertmanagerConfiguration"):
        yield from named_at(alertmanager, V1ALPHA1.resource, "spec", "alertmanagerConfiguration", "name")
    elif not value(alertmanager, str, "spec", "configSecret"):
        default = ALERTMANAGER.stateful_set(value(alertmanager, str, "metadata", "name"))
        yield ObjectReference(("spec", "configSecret"), (SECRET,), default)
