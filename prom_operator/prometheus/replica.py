"""The pod, volume and file ownership of a replica, as snapshot and restore Jobs need them. Pure."""

from __future__ import annotations

from msgspec import Struct

from common.sdk import JsonMapping, Manifest, Reason
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.config.syntax import duration_ms
from prom_operator.prometheus.arguments import DATA_DIR
from prom_operator.server import names
from prom_operator.server import observation as server_observation
from prom_operator.server.volumes.job_pod import job_pod_template
from prom_operator.server.workload.pod import data_mount

CONTAINER = "prometheus"
DATA_VOLUME = "data"


class Replica(Struct, frozen=True):
    """One replica of the Prometheus called `name`."""

    name: str
    spec: PrometheusSpec
    shard: int = 0
    number: int = 0
    assigned_uids: bool = False

    @property
    def pod(self) -> str:
        """The pod's name."""
        return f"{names.SERVER.stateful_set(self.name, self.shard)}-{self.number}"

    @property
    def pvc_template(self) -> Manifest:
        """The volume claim template. The Prometheus must have one."""
        found = server_observation.pvc_template(self.spec.storage, names.SERVER.database_volume(self.name))
        assert found is not None  # noqa: S101 - see volume_blocker
        return found

    @property
    def volume_bytes(self) -> int:
        """The size that the volume claim template requests."""
        return server_observation.requested_bytes(self.pvc_template) or 0

    @property
    def retention_seconds(self) -> int | None:
        """For how long the server keeps samples; None unless the spec says so."""
        return (duration_ms(self.spec.retention or "") or 0) // 1000 or None

    @property
    def pvc_name(self) -> str:
        """The name that the StatefulSet gives the PVC."""
        return f"{self.pvc_template['metadata']['name']}-{self.pod}"

    @property
    def pod_template(self) -> JsonMapping:
        """The pod settings that a Job inherits. It runs as the owner of the files."""
        return job_pod_template(self.spec, CONTAINER, assigned_uids=self.assigned_uids)

    def pod_patch(self, program: str, placement: JsonMapping, *, read_only: bool = False) -> dict[str, object]:
        """Return the patch that mounts the data volume in a Job's pod."""
        mount = data_mount(self.spec.storage, DATA_VOLUME, DATA_DIR, "prometheus-db") | {"name": DATA_VOLUME}
        if read_only:  # not the PVC, which some CSI drivers cannot mount in two modes at once
            mount["readOnly"] = True
        return {
            "spec": {
                "volumes": [{"name": DATA_VOLUME, "persistentVolumeClaim": {"claimName": self.pvc_name}}],
                "containers": [{"name": program, "volumeMounts": [mount]}],
                **placement,
            }
        }


def volume_blocker(name: str, spec: PrometheusSpec) -> Reason | None:
    """Return why a Job cannot mount the data volume, or None if it can."""
    template = server_observation.pvc_template(spec.storage, names.SERVER.database_volume(name))
    if template is None:
        message = f"Jobs cannot mount the emptyDir of Prometheus {name}; set spec.storage.volumeClaimTemplate"
        return Reason("NoVolume", message)
    if "ReadWriteOncePod" in (template["spec"].get("accessModes") or ()):
        message = f"Jobs cannot share the ReadWriteOncePod volumes of Prometheus {name}; use ReadWriteOnce"
        return Reason("VolumeNotShared", message)
    return None
