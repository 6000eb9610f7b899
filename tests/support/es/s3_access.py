"""Builders for clusters with an S3 destination, and accessors for the pods that the operator gives them."""

from __future__ import annotations

from typing import Any

import msgspec

from es_operator.cluster.observation import Observation
from es_operator.repositories.observation import ACCESS_ANNOTATION, RepositoryObservation
from es_operator.upgrade.rules import target_release
from es_operator.workload.objects import workload_manifest
from tests.support.es.observations import replaced, spec_of

ROLE = {"roleArn": "arn:aws:iam::111122223333:role/search"}
WITH_CA = RepositoryObservation(cas={"s3": "digest-1"})


def scheduled(version: str = "8.19.0", *, to: dict[str, Any] | None = None, **spec: Any) -> dict[str, Any]:
    """Return a spec with one schedule. `to` has the fields of its destination besides the bucket."""
    schedule = {"name": "daily", "schedule": "@daily", "destination": {"bucket": "backups", **(to or {})}}
    distribution = "opensearch" if version < "5" else "elasticsearch"
    return spec_of(version=version, distribution=distribution, snapshots=[schedule], **spec)


def node_pod(observed: Observation) -> dict[str, Any]:
    """Return the pod template of the first node group."""
    manifest = workload_manifest(observed, observed.layout.groups[0], target_release(observed), 1)
    template: dict[str, Any] = manifest["spec"]["template"]
    return template


def container(pod: dict[str, Any], name: str) -> dict[str, Any]:
    """Return a container or init container; empty if there is none."""
    return next((c for c in (*pod["spec"]["initContainers"], *pod["spec"]["containers"]) if c["name"] == name), {})


def with_pods(observed: Observation, **changes: Any) -> Observation:
    """Change the same fields of every workload and pod."""
    return replaced(
        observed,
        workloads=tuple(msgspec.structs.replace(workload, **changes) for workload in observed.workloads),
        pods=tuple(msgspec.structs.replace(pod, **changes) for pod in observed.pods),
    )


def rolled_out(observed: Observation) -> Observation:
    """Return the cluster after its pods have restarted with the desired template."""
    return with_pods(observed, s3_access=node_pod(observed)["metadata"]["annotations"].get(ACCESS_ANNOTATION, ""))
