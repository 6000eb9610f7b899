"""Build the PVCs and Jobs of a volume move."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Literal

from common.sdk import Manifest
from common.sdk.backups import format_args, job_name
from common.sdk.workload import json_digest
from prom_operator.server.observation import Workload, requested_bytes
from prom_operator.server.volumes import move_observation
from prom_operator.server.volumes.job_pod import next_to_pod, volume_job
from prom_operator.server.volumes.move_observation import MoveRecord, ReplicaMove
from prom_operator.server.workload.objects import pvc_from_template

Task = Literal["check", "copy", "restore"]
PROGRAM = "copy-volume"
MAX_SHARE = 0.8
"""Of the new volume, which the data may take. Prometheus needs the rest for compactions."""
CHECK_DEADLINE_SECONDS = 1800.0
COPY_DEADLINE_SECONDS = 86400.0


def spec_digest(observed: Workload) -> str:
    """Identify the desired PVC spec."""
    return json_digest(_template(observed)["spec"])


def staging_pvc(observed: Workload, record: MoveRecord) -> Manifest:
    """Build the staging PVC. It has no owner, because it can hold the only copy of the data."""
    labels = observed.names.owned_labels(observed.name)
    return _pvc(
        observed,
        move_observation.staging_name(record.pvc),
        labels,
        {move_observation.RECORD_ANNOTATION: record.encode()},
    )


def target_origin(observed: Workload, move: ReplicaMove) -> str:
    """Return the ORIGIN_ANNOTATION of a new PVC that has the desired spec."""
    return f"{move.staging.uid} {spec_digest(observed)}"


def target_pvc(observed: Workload, move: ReplicaMove) -> Manifest:
    """Build the PVC that the StatefulSet would create, so that it uses this one."""
    shard = move.record.stateful_set.removeprefix(observed.stateful_sets[0]).removeprefix("-shard-")
    labels = observed.names.pod_selector(observed.name, int(shard) if shard.isdecimal() else 0)
    return _pvc(observed, move.record.pvc, labels, {move_observation.ORIGIN_ANNOTATION: target_origin(observed, move)})


def _pvc(observed: Workload, name: str, labels: Mapping[str, str], annotations: Mapping[str, str]) -> Manifest:
    annotations = {**annotations, **observed.defaults.annotations}
    pvc = pvc_from_template(_template(observed), observed.meta.namespace, name, labels, annotations)
    return {**pvc, "spec": {k: v for k, v in pvc["spec"].items() if k not in ("dataSource", "dataSourceRef")}}


def _template(observed: Workload) -> Manifest:
    assert observed.pvc_template is not None  # noqa: S101 - a move is abandoned, or the edit refused, without one
    return observed.pvc_template


def move_job_name(move: ReplicaMove, task: Task) -> str:
    """Name a Job after its volumes and the attempt, so that its result cannot be mistaken for another's."""
    target = move.target.uid if task == "restore" and move.target is not None else ""
    return job_name(move.record.pod, f"{task}-{json_digest([move.staging.uid, move.record.attempt, target])[:8]}")


def move_job(observed: Workload, move: ReplicaMove, task: Task) -> Manifest:
    """Build a Job. The check runs next to the pod, so that a node-local staging volume is created on its node."""
    template = _template(observed)
    record = move.record
    pvcs = {"source": record.pvc, "target": move.staging.name}
    if task == "restore":
        pvcs = {"source": move.staging.name, "target": record.pvc}
    elif task == "check" and "ReadWriteOncePod" in (template["spec"].get("accessModes") or ()):
        del pvcs["source"]
    options = {
        **{role: f"/{role}" for role in pvcs},
        "move": move.staging.uid,
        "capacity": requested_bytes(template),
        "share": None if task == "restore" else MAX_SHARE,
        "check-only": task == "check",
    }
    mounts = [{"name": role, "mountPath": f"/{role}", "readOnly": role == "source"} for role in pvcs]
    pod = {
        "volumes": [{"name": role, "persistentVolumeClaim": {"claimName": name}} for role, name in pvcs.items()],
        "containers": [{"name": PROGRAM, "volumeMounts": mounts}],
        **({"affinity": next_to_pod(record.pod)} if task == "check" else {}),
    }
    deadline = CHECK_DEADLINE_SECONDS if task == "check" else COPY_DEADLINE_SECONDS
    command = [PROGRAM, *format_args(options)]
    return volume_job(observed, move_job_name(move, task), move_observation.APPLICATION, command, pod, deadline)
