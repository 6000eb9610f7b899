"""The pod, volume and file ownership of a replica, as snapshot and restore Jobs need them. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from msgspec import Struct

from common.control.plan import Reason
from common.workload.manifests import pod_security
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.controllers.prometheus.objects.arguments import DATA_DIR
from prom_operator.server import names
from prom_operator.server.objects.pod import GROUP, USER, data_mount
from prom_operator.server.observation import workload

DATA_VOLUME = "data"
NOBODY_UID = 65534
"""The user of the upstream image, which applies if a custom securityContext has no runAsUser."""


class Replica(Struct, frozen=True):
    """One replica of the Prometheus called `name`."""

    name: str
    spec: PrometheusSpec
    shard: int = 0
    number: int = 0

    @property
    def pod(self) -> str:
        """The pod's name."""
        return f"{names.SERVER.stateful_set(self.name, self.shard)}-{self.number}"

    @property
    def pvc_template(self) -> Mapping[str, Any]:
        """The volume claim template. The Prometheus must have one."""
        found = workload.pvc_template(self.spec.storage, names.SERVER.database_volume(self.name))
        assert found is not None  # noqa: S101 - see volume_blocker
        return found

    @property
    def pvc_name(self) -> str:
        """The name that the StatefulSet gives the PVC."""
        return f"{self.pvc_template['metadata']['name']}-{self.pod}"

    @property
    def pod_template(self) -> dict[str, Any]:
        """The parts of the replica's pod template that a Job's pod inherits."""
        return {"spec": {"tolerations": self.spec.tolerations, "imagePullSecrets": self.spec.image_pull_secrets}}

    def pod_patch(self, program: str, secrets: Iterable[str], placement: Mapping[str, Any]) -> dict[str, Any]:
        """Return the patch that mounts the data volume in a Job's pod and runs it as the owner of the files."""
        mount = data_mount(self.spec.storage, DATA_VOLUME, DATA_DIR, "prometheus-db") | {"name": DATA_VOLUME}
        configured = self.spec.security_context
        security = pod_security(USER, GROUP) if configured is None else {"runAsUser": NOBODY_UID, **configured}
        volumes: list[dict[str, Any]] = [{"name": DATA_VOLUME, "persistentVolumeClaim": {"claimName": self.pvc_name}}]
        if "fsGroup" not in security:
            # Without fsGroup, Secret files belong to root and must be world-readable. The pod has no other user.
            volumes += ({"name": name, "secret": {"defaultMode": 0o444}} for name in secrets)
        return {
            "spec": {
                "securityContext": {**security, "fsGroupChangePolicy": "OnRootMismatch", "$patch": "replace"},
                "volumes": volumes,
                "containers": [{"name": program, "volumeMounts": [mount]}],
                **placement,
            }
        }

    @property
    def affinity(self) -> dict[str, Any]:
        """The affinity for this replica's node, where a second pod can mount its ReadWriteOnce volume."""
        term = {
            "topologyKey": "kubernetes.io/hostname",
            "labelSelector": {"matchLabels": {"statefulset.kubernetes.io/pod-name": self.pod}},
        }
        return {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}


def volume_blocker(name: str, spec: PrometheusSpec) -> Reason | None:
    """Return why a Job cannot mount the data volume, or None if it can."""
    template = workload.pvc_template(spec.storage, names.SERVER.database_volume(name))
    if template is None:
        message = f"Jobs cannot mount the emptyDir of Prometheus {name}; set spec.storage.volumeClaimTemplate"
        return Reason("NoVolume", message)
    if "ReadWriteOncePod" in (template["spec"].get("accessModes") or ()):
        message = f"Jobs cannot share the ReadWriteOncePod volumes of Prometheus {name}; use ReadWriteOnce"
        return Reason("VolumeNotShared", message)
    return None
