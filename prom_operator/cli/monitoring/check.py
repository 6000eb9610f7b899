"""Finds the Prometheus that watches each cluster, or else what the closest one lacks.

Nothing here fails: monitoring is optional, and another system may provide it.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property

from msgspec.structs import replace

from common.sdk.cli import Cluster
from common.sdk.doctor import (
    Finding,
    Namespace,
    Survey,
    Unreadable,
    deployment_name,
    guarded,
    installations,
    join_first,
)
from prom_operator.api.v1 import KIND
from prom_operator.cli import APPLICATION
from prom_operator.cli.monitoring.gaps import gaps
from prom_operator.cli.monitoring.needs import Catalog, Need
from prom_operator.cli.monitoring.server import MONITORING, Server


def check_monitoring(survey: Survey) -> Iterator[Finding]:
    """Check every cluster. Those of a namespace share the findings that they have in common."""
    monitoring = _Monitoring(survey)
    for namespace in survey.namespaces:
        affected: dict[Finding, list[str]] = {}
        for cluster in namespace.clusters:
            for finding in _collected(monitoring.check(namespace, cluster)):
                affected.setdefault(finding, []).append(str(cluster))
        for finding, clusters in affected.items():
            yield replace(finding, namespace=namespace.name, message=f"{join_first(clusters)}: {finding.message}")


class _Monitoring:
    """The servers, monitors and rules of all namespaces."""

    def __init__(self, survey: Survey) -> None:
        self._survey = survey
        self._catalog = Catalog(survey)

    def check(self, namespace: Namespace, cluster: Cluster) -> Iterator[Finding]:
        if not self._servers:
            remedy = "Set one up as in docs/monitoring.md, unless another system evaluates the alerts."
            yield MONITORING.warning("No Prometheus resource exists in any namespace", remedy)
            return
        operators = (i for i in installations(self._survey, cluster.application) if i.watches(cluster.namespace))
        if (operator := next(operators, None)) is None:
            message = f"No Deployment of {deployment_name(cluster.application)} watches this namespace"
            yield MONITORING.not_checked(message, "The alerts need its metrics. See the check Operators.")
            return
        needs = list(self._catalog.needs(namespace, cluster, operator))
        missing = [MONITORING.warning(need.absence, need.remedy) for need in needs if not need.candidates]
        by_server = {server: _server_gaps(server, cluster, needs) for server in self._servers}
        closest = min(by_server, key=lambda server: _distance(by_server[server]))
        watched = MONITORING.ok(f"{closest} has the monitors and rules, and an Alertmanager")
        yield from [*missing, *by_server[closest]] or [watched]

    @cached_property
    def _servers(self) -> list[Server]:
        if not self._survey.serves(KIND.resource):
            return []
        try:
            listed = self._survey.by_namespace(KIND.resource, None)
        except Unreadable as error:
            raise Unreadable(f"{error} in other namespaces") from None
        kind = next(kind for kind in APPLICATION.clusters if kind.key == KIND.key)
        return [Server(self._survey, Cluster(APPLICATION, kind, one)) for found in listed.values() for one in found]


def _server_gaps(server: Server, cluster: Cluster, needs: Sequence[Need]) -> list[Finding]:
    found: list[Finding] = []
    for need in needs:
        by_candidate = (_collected(gaps(server, cluster, need, candidate)) for candidate in need.candidates)
        closest = min(by_candidate, key=_distance, default=None)
        found += closest or ()
    return [*found, *_collected(server.state_gaps()), *_collected(server.delivery_gaps())]


def _distance(findings: Sequence[Finding]) -> tuple[int, int]:
    """What could not be read may be in order, so it is closer than a known gap."""
    return sum(finding.result == "warning" for finding in findings), len(findings)


def _collected(findings: Iterable[Finding]) -> list[Finding]:
    return list(guarded(MONITORING, findings))
