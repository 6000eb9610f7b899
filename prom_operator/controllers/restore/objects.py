"""The claims of a Prometheus that is not there yet, and the Jobs that fill them. Pure."""

from __future__ import annotations

from typing import Any

from common.kube.objects import ObjectMeta
from common.snapshot.arguments import bucket_options, format_args, s3_mounts
from common.snapshot.jobs import JobTemplate
from common.snapshot.restore import CREATED_BY_RESTORE
from common.workload import names as common_names
from common.workload.manifests import owner_reference
from prom_operator.api.v1_restore import KIND, PrometheusRestoreSpec
from prom_operator.controllers.prometheus.objects.arguments import DATA_DIR
from prom_operator.controllers.restore.observation import SnapshotLocation
from prom_operator.controllers.snapshot.objects import DEADLINE_SECONDS
from prom_operator.controllers.snapshot.replica import Replica
from prom_operator.server import names

APPLICATION = "prometheus-restore"
"""The label that keeps these pods out of the Service and the count of servers."""


def restore_pvc(replica: Replica, owner: ObjectMeta) -> dict[str, Any]:
    """As the StatefulSet would make it: it takes the one that is there."""
    template = replica.pvc_template
    metadata = template["metadata"]
    return {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": {
            "name": replica.pvc_name,
            "namespace": owner.namespace,
            "labels": {**metadata.get("labels", {}), **names.SERVER.pod_selector(replica.name, replica.shard)},
            "annotations": {**metadata.get("annotations", {}), CREATED_BY_RESTORE: owner.uid},
        },
        "spec": template["spec"],
    }


def restore_task(
    replica: Replica, location: SnapshotLocation, owner: ObjectMeta, spec: PrometheusRestoreSpec, image: str
) -> JobTemplate:
    """One run for one volume."""
    prometheus, secrets = replica.spec, s3_mounts(location.destination)
    labels = common_names.labels(names.OPERATOR, APPLICATION, KIND.key, owner.name)
    placement = {"affinity": _anti_affinity(prometheus.affinity, labels), "nodeSelector": prometheus.node_selector}
    key = location.keys.get(replica.shard)
    configured = {
        "data": DATA_DIR,
        **bucket_options(location.destination),
        "prefix": location.prefix,
        "shard": replica.shard,
        "shards": max(1, prometheus.shards),
        "schedule": location.schedule or None,
        "key": key,
        # All replicas take the same one, also where a snapshot is taken meanwhile.
        "before": None if key else spec.source.before or owner.creation_timestamp,
        "path-style": location.destination.path_style,
    }
    return JobTemplate(
        program="restore",
        namespace=owner.namespace,
        labels=labels,
        owner=owner_reference(KIND.resource, owner),
        image=image,
        arguments=["prom_operator", "restore", *format_args(configured)],
        secrets=secrets,
        longest=DEADLINE_SECONDS,
        pod_template=replica.pod_template,
        more=replica.pod_patch("restore", secrets, placement),
    )


def _anti_affinity(affinity: dict[str, Any] | None, labels: dict[str, str]) -> dict[str, Any]:
    """Where this pod runs, its volume may stay for ever: so not all replicas on one node, if there are others."""
    term = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": labels}}
    preferred = {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 100, "podAffinityTerm": term}]}
    return {**(affinity or {}), "podAntiAffinity": preferred}
