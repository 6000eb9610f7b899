"""Reads what a Prometheus has loaded, and whether it can deliver alerts.

It relies only on the objects and names that triad shares with prometheus-operator, so either may run the server.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache, cached_property
from typing import TYPE_CHECKING

from common.sdk import CONFIG_MAP, POD, STATEFUL_SET, CustomResource, Version
from common.sdk.cli import Cluster, CommandError, mappings, resource_in_effect, value
from common.sdk.doctor import (
    Account,
    Check,
    Finding,
    Permission,
    Survey,
    Unreadable,
    denied_permissions,
    describe_permissions,
    describe_scope,
)
from common.sdk.kube import ENDPOINT_SLICE
from prom_operator.api.v1 import KIND, PrometheusSpec
from prom_operator.cli.discovery import configurations, discovery_permissions
from prom_operator.config.errors import ResourceRef
from prom_operator.config.prometheus.compat import NEWEST_KNOWN
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.server.names import RULES_LABEL

if TYPE_CHECKING:
    from common.sdk.cli import Object

MONITORING = Check("Monitoring")
_SERVICE_NAME = "kubernetes.io/service-name"


class Server:
    """One Prometheus. Its methods raise Unreadable."""

    def __init__(self, survey: Survey, cluster: Cluster) -> None:
        self.survey = survey
        self.cluster = cluster
        self.ref = ResourceRef("Prometheus", cluster.namespace, cluster.name)
        self._denied = cache(self._review)

    def __str__(self) -> str:
        return str(self.ref)

    @cached_property
    def spec(self) -> PrometheusSpec:
        """The spec in effect."""
        try:
            spec: PrometheusSpec = resource_in_effect(self.cluster, KIND).spec
        except CommandError as error:
            raise Unreadable(str(error)) from None
        return spec

    @cached_property
    def context(self) -> PrometheusContext:
        """The settings for its monitors and rules. The version affects neither selection nor enforcement."""
        return PrometheusContext(self.cluster.namespace, Version(*NEWEST_KNOWN, 0), self.spec.shards, self.spec)

    def jobs_of(self, monitor: CustomResource) -> list[Object]:
        """Return the scrape jobs that its configuration has for a monitor."""
        return self._jobs.get(f"{monitor.kind.singular}/{monitor.metadata.namespace}/{monitor.metadata.name}", [])

    def has_rule_file(self, rule: CustomResource) -> bool:
        """Whether its ConfigMaps have the file of a PrometheusRule."""
        namespace = self.cluster.namespace
        listed = self.survey.by_namespace(CONFIG_MAP, namespace, f"{RULES_LABEL}={self.cluster.name}")
        return any(rule.metadata.uid in file for found in listed.get(namespace, ()) for file in found.get("data", ()))

    def discovery_gaps(self, config: object) -> Iterator[Finding]:
        """Yield the permissions that it lacks for a part of its configuration."""
        for scope, needed in discovery_permissions([config], self.cluster.namespace).items():
            if missing := self._denied(scope, tuple(needed)):
                yield MONITORING.warning(
                    f"{self} may not {describe_permissions(missing)} {describe_scope(scope)}",
                    f"Bind a {'Role' if scope else 'ClusterRole'} with these permissions to {self._account}.",
                )

    def state_gaps(self) -> Iterator[Finding]:
        """Yield why it does not evaluate rules reliably."""
        verdict = self.survey.verdict(self.cluster)
        why = f"Run `triad why {self.cluster.argument}`."
        if not any(value(found, int, "status", "readyReplicas") for found in self._stateful_sets):
            yield MONITORING.warning(f"{self} has no ready pod", why if self.spec.replicas else "Raise spec.replicas.")
        elif verdict["state"] not in ("Ready", "Progressing"):
            yield MONITORING.warning(f"{self} is {verdict['state']}: {verdict['blockers'][0]['reason']}", why)
        elif POD.qualified_name in verdict["forbidden"]:
            raise Unreadable(f"You may not list the pods of {self}")
        if any(warning["reason"] == "ReloadFailed" for warning in verdict["warnings"]):
            remedy = f"Run `triad status {self.cluster.argument}`."
            yield MONITORING.warning(f"{self} failed to load its current configuration", remedy)
        if self.spec.shards > 1:
            yield MONITORING.warning(
                f"Each shard of {self} evaluates the rules on only a part of the targets",
                "Use a Prometheus with one shard for these alerts, or a ThanosRuler.",
            )

    def delivery_gaps(self) -> Iterator[Finding]:
        """Yield why its alerts reach no Alertmanager."""
        targets = self.spec.alerting.alertmanagers if self.spec.alerting else ()
        services = [(target.namespace or self.cluster.namespace, target.name, target.port) for target in targets]
        if any(self._has_endpoint(*service) for service in services):
            for config in self._configurations:
                yield from self.discovery_gaps({"alerting": value(config, dict, "alerting")})
        elif self.spec.additional_alert_manager_configs is not None:
            yield MONITORING.not_checked(
                f"{self} relies on additionalAlertManagerConfigs", "Check that the alert Watchdog arrives."
            )
        elif services:
            namespace, name, port = services[0]
            yield MONITORING.warning(
                f"{self} reaches no Alertmanager: Service {namespace}/{name} has no ready endpoint with port {port}",
                "Start the Alertmanager, or correct spec.alerting.alertmanagers.",
            )
        else:
            yield MONITORING.warning(
                f"{self} sends alerts to no Alertmanager",
                "Add one to its spec.alerting.alertmanagers, such as {name: alertmanager-operated, port: web}.",
            )

    def _has_endpoint(self, namespace: str, service: str, port: int | str) -> bool:
        slices = self.survey.by_namespace(ENDPOINT_SLICE, namespace, f"{_SERVICE_NAME}={service}")
        return any(
            value(endpoint, dict, "conditions").get("ready") is not False
            for found in slices.get(namespace, ())
            if any(port in (offered.get("name"), offered.get("port")) for offered in mappings(found, "ports"))
            for endpoint in mappings(found, "endpoints")
        )

    @property
    def _account(self) -> Account:
        return Account(self.cluster.namespace, self.spec.service_account_name or "default")

    def _review(self, scope: str | None, needed: tuple[Permission, ...]) -> list[Permission]:
        return denied_permissions(self.survey.api, needed, scope, self._account)

    @cached_property
    def _stateful_sets(self) -> list[Object]:
        """prometheus-operator copies the resource's labels to them, so only the owner identifies them."""
        namespace = self.cluster.namespace
        uid = self.cluster.object["metadata"]["uid"]
        listed = self.survey.by_namespace(STATEFUL_SET, namespace).get(namespace, ())
        return [s for s in listed if any(owner["uid"] == uid for owner in mappings(s, "metadata", "ownerReferences"))]

    @cached_property
    def _configurations(self) -> list[object]:
        return configurations(self.survey, self.cluster, self._stateful_sets)

    @cached_property
    def _jobs(self) -> dict[str, list[Object]]:
        by_monitor: dict[str, list[Object]] = {}
        for job in (job for config in self._configurations for job in mappings(config, "scrape_configs")):
            by_monitor.setdefault(value(job, str, "job_name").rpartition("/")[0].lower(), []).append(job)
        return by_monitor
