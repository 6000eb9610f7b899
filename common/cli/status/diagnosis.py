"""`triad why` for the objects that configure a cluster: each link between the object and its effect."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Protocol

import msgspec

from common.cli.errors import USAGE, CommandError
from common.cli.features.cluster import Cluster
from common.cli.status.overview import Data
from common.cli.terminal import Line, Part, Styled, table
from common.control.diagnosis import Diagnosis

if TYPE_CHECKING:
    from common.cli.api import Api

_STYLES = {"ok": "green", "failed": "bold red", "warning": "yellow", "note": "cyan", "not checked": "dim"}
_STATES = {"failed": "Ineffective", "warning": "Degraded", "not checked": "Unknown"}
"""The state that a result implies. The first that occurs decides."""


class Why(Protocol):
    """The module `cli.why` of an application that has `diagnosed` kinds.

    For `triad plan`, its submodule `manifests` has `check_effects(documents, namespace, api) -> list[SpecFinding]`.
    """

    def diagnose(self, api: Api, resource: Cluster, alert: Mapping[str, str]) -> Iterable[Diagnosis]:
        """Follow the chain of an object, or the way of an alert with these labels. Raises CommandError."""


def diagnosis_data(api: Api, resource: Cluster, alert: Mapping[str, str]) -> Data:
    """Return what `triad why` shows, with the keys that it has for a cluster. Raises CommandError."""
    if not resource.application.diagnosed:
        raise CommandError(f"--alert does not apply to {resource}. Name an Alertmanager or its configuration.", USAGE)
    module: Why = resource.application.feature("why")
    checks = list(dict.fromkeys(module.diagnose(api, resource, alert)))
    results = {check.result for check in checks}
    return {
        "namespace": resource.namespace,
        "name": resource.name,
        "kind": resource.kind.key,
        "reference": str(resource),
        "state": next((state for result, state in _STATES.items() if result in results), "OK"),
        "settled": True,
        "blockers": _with_result(checks, "failed"),
        "causes": [],
        "warnings": _with_result(checks, "warning"),
        "forbidden": [],
        "checks": msgspec.to_builtins(checks),
    }


def diagnosis_lines(data: Data) -> list[Line]:
    """Return the checks in order, each with its remedy."""
    rows: list[list[Part]] = []
    for check in data["checks"]:
        message = f"{check['reason']}: {check['message']}" if "reason" in check else check["message"]
        rows.append([check["check"], Styled(check["result"], _STYLES[check["result"]]), message])
        rows += (["", "", f"{name.title()}: {check[name]}"] for name in ("field", "remedy") if name in check)
    result = next((result for result, state in _STATES.items() if state == data["state"]), "ok")
    state = Styled(data["state"], _STYLES[result])
    title: Line = [Styled(data["reference"], "bold"), f" in namespace {data['namespace']}: ", state]
    return [title, *table((), rows, "  ", prose=True)]


def _with_result(checks: Sequence[Diagnosis], result: str) -> list[Data]:
    return [msgspec.to_builtins(check) for check in checks if check.result == result]
