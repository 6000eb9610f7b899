"""The Job that adds the samples of snapshots to the volume of a running replica. Pure."""

from msgspec.structs import replace

from common.sdk import Manifest
from common.sdk.backups import build_job
from prom_operator.api.v1_restore import Recovery
from prom_operator.prometheus.replica import Replica
from prom_operator.restore.objects import restore_task
from prom_operator.restore.observation import RestoreObservation, SnapshotLocation
from prom_operator.restore.scratch_server import TTL_SECONDS, temporary_volume, with_server
from prom_operator.server.volumes.job_pod import next_to_pod
from prom_operator.server.workload.pod import data_mount

TARGET_DIR = "/target"
SERVER_FLAGS = ("--storage.tsdb.max-block-duration=2h",)
"""The temporary server does not compact the blocks that are already there."""
_TARGET_VOLUME = "target"


def backfill_job(name: str, replica: Replica, location: SnapshotLocation, observed: RestoreObservation) -> Manifest:
    """Return the Job. A running server can take only blocks, so a temporary one turns the logs into those."""
    size = max(replica.volume_bytes, (observed.spec.recovery or Recovery()).volume_bytes)
    volumes = [
        temporary_volume(replica, size),
        {"name": _TARGET_VOLUME, "persistentVolumeClaim": {"claimName": replica.pvc_name}},
    ]
    task = restore_task(replica, location, observed, {"affinity": next_to_pod(replica.pod), "volumes": volumes})
    job = build_job(name, replace(task, arguments=[*task.arguments, "--flush-head", f"--head-of={TARGET_DIR}"]))
    mount = data_mount(replica.spec.storage, _TARGET_VOLUME, TARGET_DIR, "prometheus-db") | {"name": _TARGET_VOLUME}
    command = ["backfill", f"--target={TARGET_DIR}", f"--before={observed.spec.source.before}"]
    original = observed.containers[replica.shard]
    pod = with_server(job["spec"]["template"], original, command, flags=SERVER_FLAGS, mounts=[mount])
    return {**job, "spec": {**job["spec"], "template": pod, "ttlSecondsAfterFinished": TTL_SECONDS}}
