"""What is seen of one Prometheus at one moment, and the questions that rules ask of it."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property
from typing import Any

from common.workload.version import Version
from prom_operator.api.v1 import DEFAULT_VERSION, PrometheusSpec
from prom_operator.config.errors import ResourceRef
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.prometheus.fragment import Monitor
from prom_operator.config.prometheus.retention import RETENTION_IN_FILE_SINCE, retention_section
from prom_operator.config.prometheus.split import JOB_FILE_COUNTS
from prom_operator.config.references import reloader_variables
from prom_operator.config.rule_files.generate import SelectedRule
from prom_operator.config.version import parse
from prom_operator.server.names import AGENT, SERVER, PrometheusNames
from prom_operator.server.observation.bindings import BindingState
from prom_operator.server.observation.workload import Workload

MAX_SHARDS = 1000  # each is a StatefulSet, and is looked at every time


class Observation(Workload, frozen=True, kw_only=True, dict=True):
    """One Prometheus at one moment."""

    DEFAULT_VERSION = DEFAULT_VERSION
    GOVERNING_SERVICE = ""  # unused; public since 0.1.0

    names: PrometheusNames = SERVER
    """Of its objects; they say too whether it is a server or an agent."""
    spec: PrometheusSpec
    mode: str = ""
    """Of an agent: what runs its pods, where something is said."""
    monitors: tuple[Monitor, ...] = ()
    """Selected; ServiceMonitors before PodMonitors, each by namespace and name."""
    rule_sets: tuple[SelectedRule, ...] = ()
    told: Mapping[ResourceRef, BindingState] = {}
    """What this Prometheus has said of monitors and rules, as it stands in their statuses."""
    sidecars: bool = False
    """A Prometheus of this namespace has a Thanos sidecar: the Service that they share leads to those too."""
    configured: bool = False
    """The Secret with its configuration is there, whoever wrote it."""

    @cached_property
    def shard_count(self) -> int:
        """At least one, and never so many that a slip of the hand takes all memory: that is refused later."""
        return min(max(1, self.spec.shards), MAX_SHARDS + 1)

    @cached_property
    def context(self) -> PrometheusContext:
        """What the configuration takes over from the Prometheus. Only for a version that is known."""
        assert self.version is not None  # noqa: S101 - refused before
        own = reloader_variables(self.spec.containers) | {"SHARD"}
        return PrometheusContext(self.meta.namespace, self.version, self.shard_count, self.spec, own)

    @cached_property
    def version_without_retention_flags(self) -> Version | None:
        """The newest version among prometheus-operator's pods that may have their retention in the file only.

        It can differ from `version`: where spec.version is not set, each operator has its own default.
        """
        adopted = (parse(item.version) for item in self.running if item.adopted and not self.is_agent)
        return max((item for item in adopted if item is not None and item >= RETENTION_IN_FILE_SINCE), default=None)

    @cached_property
    def retention(self) -> dict[str, Any] | None:
        """The retention section of the configuration file."""
        running = [version for item in self.running if (version := parse(item.version)) is not None]
        needed = self.version_without_retention_flags is not None
        return retention_section(self.spec, self.context.version, running, needed)

    @property
    def retains_shards(self) -> bool:
        """Whether shards above spec.shards keep running, so that their data can still be queried."""
        return (self.spec.shard_retention_policy or {}).get("whenScaled") == "Retain"

    @property
    def job_files(self) -> int:
        """Over how many files its jobs are divided so far; 0 where one Secret holds the configuration."""
        existing = {item.name for item in self.owned}
        return max(
            (n for n in JOB_FILE_COUNTS if not existing.isdisjoint(self.names.config_secrets(self.name, n))), default=0
        )

    @property
    def is_agent(self) -> bool:
        """It scrapes and sends on: there are no rules, and nothing is kept to be asked for."""
        return self.names is AGENT

    @property
    def pod_management(self) -> str:
        """Whether pods of a StatefulSet start together: replicas do not know each other, so they may."""
        return self.spec.pod_management_policy or "Parallel"
