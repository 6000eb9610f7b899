"""Build the Job that measures the free space of a replica's volume, for which the servers have no metric."""

from __future__ import annotations

from common.sdk import Manifest
from prom_operator.server.full_disks.observation import ROOM_APPLICATION
from prom_operator.server.observation import Workload
from prom_operator.server.volumes.job_pod import next_to_pod, volume_job

PROGRAM = "check-room"
DEADLINE_SECONDS = 600.0
MOUNT_PATH = "/data"


def room_job(observed: Workload, name: str, pod: str) -> Manifest:
    """Build a Job that runs next to the pod, and only reads its volume."""
    mount = {"name": "data", "mountPath": MOUNT_PATH, "readOnly": True}
    pod_spec = {
        "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": observed.pvc_name(pod)}}],
        "containers": [{"name": PROGRAM, "volumeMounts": [mount]}],
        "affinity": next_to_pod(pod),
    }
    command = [PROGRAM, f"--volume={MOUNT_PATH}"]
    return volume_job(observed, name, ROOM_APPLICATION, command, pod_spec, DEADLINE_SECONDS)
