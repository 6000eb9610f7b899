"""The `data.triad.dev/v1` PrometheusRehearsal."""

from __future__ import annotations

from typing import Annotated

from msgspec import field

from common.sdk import Embedded, RehearsalOptions, Resource, doc
from common.sdk.rehearsal import rehearsal_kind
from common.sdk.resources import ObjectName


class PrometheusRehearsalSpec(RehearsalOptions, rename="camel", frozen=True, kw_only=True):
    """The edit to rehearse. The copy has all shards, and members limits the replicas of each."""

    cluster_name: Annotated[ObjectName, doc("Name of the Prometheus in the same namespace.")] = field(
        name="prometheusName"
    )
    template: Annotated[Embedded, doc("The whole spec of the Prometheus after the edit.")]

    @property
    def prometheus_name(self) -> str:
        """The name of the original, as snapshots and restores have it."""
        return self.cluster_name


KIND = rehearsal_kind(
    Resource("data.triad.dev", "v1", "PrometheusRehearsal", "prometheusrehearsals"),
    PrometheusRehearsalSpec,
    "A trial of an edit on a disposable copy of a Prometheus, restored from its newest snapshot.",
    short_names=("promrehearsal",),
    target="prometheus",
)
