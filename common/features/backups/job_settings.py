"""The spec field that configures the snapshot, restore and drill Jobs of a resource."""

from __future__ import annotations

from typing import Annotated

from msgspec import Meta, Struct

from common.resources.fields import Embedded, doc

JOB_RESOURCES = {"Job": "spec.jobs.podTemplate, for the container named job"}
CLUSTER_JOB_RESOURCES = {"Job": "the cluster's spec.jobs.podTemplate, for the container named job"}
"""`Kind.container_resources` of a kind that has `spec.jobs`, and of one whose cluster has it."""
JOB_CONTAINER = "job"
"""In `podTemplate`, this name stands for every container that runs the operator image."""


class JobSettings(Struct, rename="camel", frozen=True, kw_only=True):
    """Settings of the Jobs. Their pods inherit placement, identity and mesh opt-outs from the application's pods."""

    pod_template: Annotated[
        Embedded, doc("Strategic merge patch for the pod template of every Job. The container is named job.")
    ] = {}
    active_deadline_seconds: Annotated[
        Annotated[int, Meta(ge=30, le=604800)] | None,
        doc("Time limit of a Job. Defaults to 2 hours for etcd, 6 for Prometheus and 24 for Elasticsearch."),
    ] = None

    def deadline(self, default_seconds: float) -> float:
        """Return the time limit in seconds."""
        return self.active_deadline_seconds or default_seconds
