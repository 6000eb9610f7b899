"""The requests and limits of the containers that run etcd or restore its data."""

from __future__ import annotations

from collections.abc import Mapping

from common.sdk import Resources
from common.sdk.backups import JOB_CONTAINER
from common.sdk.kube import QuantityError, to_bytes
from common.sdk.workload import as_mapping, find_container, merge_pod_template, to_unstructured
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.workload.names import CONTAINER

DEFAULT_RESOURCES = Resources(requests={"cpu": "100m", "memory": "128Mi"})
"""Without requests, members on a busy node miss heartbeats and are restarted by their probes."""
HELPER_RESOURCES = {"requests": {"cpu": "50m", "memory": "96Mi"}}
MIN_RESTORE_MEMORY = "256Mi"  # the limit of the snapshot Jobs, which run the same program


def spec_resources(spec: EtcdClusterSpec) -> Resources:
    """Return `spec.resources`, or the default."""
    return spec.resources if spec.resources != Resources() else DEFAULT_RESOURCES


def restore_resources(spec: EtcdClusterSpec) -> dict[str, object]:
    """Return the resources of the init containers that restore a member, which are those of the member.

    A quota or LimitRange that admits the members must also admit them during a restore, when all have been stopped.
    """
    container = {"name": CONTAINER, "resources": to_unstructured(spec_resources(spec))}
    merged = merge_pod_template({"spec": {"containers": [container]}}, spec.pod_template)
    resources = dict(as_mapping(find_container(merged, CONTAINER).get("resources")))
    limits = as_mapping(resources.get("limits"))
    try:
        too_small = "memory" in limits and to_bytes(limits["memory"]) < to_bytes(MIN_RESTORE_MEMORY)
    except QuantityError:  # the API server reports it
        too_small = False
    return resources | {"limits": {**limits, "memory": MIN_RESTORE_MEMORY}} if too_small else resources


def job_etcd_resources(spec: EtcdClusterSpec) -> Mapping[str, object]:
    """Return the resources of a Job's containers that run the etcd image, which `spec.jobs` has no name for.

    If the Job's own container was given resources, the namespace probably requires them, so they get a member's.
    """
    configured = find_container(spec.jobs.pod_template, JOB_CONTAINER).get("resources")
    return restore_resources(spec) if configured else HELPER_RESOURCES
