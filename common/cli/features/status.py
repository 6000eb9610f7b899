"""What each application's `cli.status` module knows about its clusters."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, NamedTuple, Protocol

if TYPE_CHECKING:
    from common.cli.api import Api, Object
    from common.cli.features.application import ClusterKind
    from common.cli.features.cluster import Cluster


class Summary(NamedTuple):
    """What a resource says about itself."""

    ready: int
    desired: int
    version: str
    """Empty to take it from the pods."""


@dataclass
class Facts:
    """The details of a cluster. The keys of the mappings are those of `-o json`."""

    cluster: Mapping[str, object] = field(default_factory=dict)
    members: Mapping[str, Mapping[str, object]] = field(default_factory=dict)
    """By pod name: `role`, `version`, `shards`, `dataBytes`, `diskPercent` and `pending`, as far as they are known."""


class Status(Protocol):
    """The module `cli.status` of an application. It must be quick to import."""

    ADVISORY_REASONS: frozenset[str]
    """Warnings about a choice in the spec, which the list of clusters omits."""
    BACKUP_KINDS: frozenset[str]
    """The kinds that snapshots and restores can refer to."""
    RUN_KINDS: Sequence[ClusterKind]
    """The kinds of snapshots and restores."""

    def summary(self, cluster: Cluster) -> Summary:
        """Read the resource."""

    def facts(self, cluster: Cluster, pods: Sequence[Object]) -> Facts:
        """Read the resource and its pods."""

    def live_facts(self, api: Api, cluster: Cluster, running: Sequence[Object]) -> Facts:
        """Ask the running pods for what the resource lacks. Raises CommandError or ApiError."""


def status_module(cluster: Cluster) -> Status:
    """Return the module of the cluster's application."""
    module: Status = cluster.application.feature("status")
    return module


def known_facts(facts: Mapping[str, object]) -> dict[str, object]:
    """Return the facts that have a value."""
    return {name: fact for name, fact in facts.items() if fact not in (None, "", [], {})}
