"""One replica as the Jobs of snapshots and restores need it: its pod, its volume, whose its files are. Pure."""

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
"""Whom upstream's image runs as, where a securityContext of the user's names nobody."""


class Replica(Struct, frozen=True):
    """One server of a Prometheus."""

    name: str
    """Of the Prometheus."""
    spec: PrometheusSpec
    shard: int = 0
    number: int = 0

    @property
    def pod(self) -> str:
        """Its name."""
        return f"{names.SERVER.stateful_set(self.name, self.shard)}-{self.number}"

    @property
    def pvc_template(self) -> Mapping[str, Any]:
        """That of its claim. Only for one that has any."""
        found = workload.pvc_template(self.spec.storage, names.SERVER.database_volume(self.name))
        assert found is not None  # noqa: S101 - see no_volume
        return found

    @property
    def pvc_name(self) -> str:
        """The claim's name, as its StatefulSet forms it."""
        return f"{self.pvc_template['metadata']['name']}-{self.pod}"

    @property
    def pod_template(self) -> dict[str, Any]:
        """The parts of the replica's pod template that a Job's pod inherits."""
        return {"spec": {"tolerations": self.spec.tolerations, "imagePullSecrets": self.spec.image_pull_secrets}}

    def pod_patch(self, program: str, secrets: Iterable[str], placement: Mapping[str, Any]) -> dict[str, Any]:
        """What a Job's pod needs to work on its data: the volume, as the user that the files belong to."""
        mount = data_mount(self.spec.storage, DATA_VOLUME, DATA_DIR, "prometheus-db") | {"name": DATA_VOLUME}
        configured = self.spec.security_context
        security = pod_security(USER, GROUP) if configured is None else {"runAsUser": NOBODY_UID, **configured}
        volumes: list[dict[str, Any]] = [{"name": DATA_VOLUME, "persistentVolumeClaim": {"claimName": self.pvc_name}}]
        if "fsGroup" not in security:
            # Secrets belong to root then, and no group ties this user to them. Nobody else is in the pod.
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
        """Affinity of a pod that runs on this one's node: there a volume that one node may mount can be shared."""
        term = {
            "topologyKey": "kubernetes.io/hostname",
            "labelSelector": {"matchLabels": {"statefulset.kubernetes.io/pod-name": self.pod}},
        }
        return {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}


def volume_blocker(name: str, spec: PrometheusSpec) -> Reason | None:
    """Why a Job cannot get at the data; None where it can."""
    template = workload.pvc_template(spec.storage, names.SERVER.database_volume(name))
    if template is None:
        return Reason(
            "NoVolume",
            f"Prometheus {name} keeps its data in an emptyDir, which no other pod can read: "
            "give it spec.storage.volumeClaimTemplate",
        )
    if "ReadWriteOncePod" in (template["spec"].get("accessModes") or ()):
        return Reason(
            "VolumeNotShared",
            f"the volumes of Prometheus {name} are ReadWriteOncePod: no second pod may mount them; use ReadWriteOnce",
        )
    return None
