"""The StatefulSets, pods and PVCs of a simulated cluster."""

from __future__ import annotations

import msgspec
from msgspec import Struct

from common.control.plan import Manifest
from common.engine.forecast.templates import Template
from common.kube.objects import HIBERNATED_REPLICAS, PersistentVolumeClaim, StatefulSet
from common.workload.pvc import ObservedPVC, observe_pvc
from common.workload.volume_spec import VolumeSpec


class SimulatedStatefulSet(Struct, frozen=True, kw_only=True):
    """A StatefulSet with the update strategy OnDelete."""

    name: str
    replicas: int
    """While it is hibernated, the number that it resumes with."""
    hibernated: bool = False
    pvc_template: ObservedPVC | None = None
    applied: StatefulSet | None = None
    """What the forecast has last applied; None while it is as observed."""

    @classmethod
    def of(cls, manifest: Manifest) -> SimulatedStatefulSet:
        """Return the result of an apply. Raises msgspec.ValidationError."""
        applied = msgspec.json.decode(msgspec.json.encode(manifest), type=StatefulSet)
        claims = manifest["spec"].get("volumeClaimTemplates") or ()
        pvcs = msgspec.json.decode(msgspec.json.encode(claims), type=list[PersistentVolumeClaim])
        return cls(
            name=applied.metadata.name,
            replicas=applied.resumed_replicas,
            hibernated=HIBERNATED_REPLICAS in applied.metadata.annotations,
            pvc_template=observe_pvc(pvcs[0]) if pvcs else None,
            applied=applied,
        )

    @property
    def pods(self) -> list[str]:
        """The names of the pods that it runs."""
        return [] if self.hibernated else [f"{self.name}-{ordinal}" for ordinal in range(self.replicas)]


def pvc_template(name: str, volume: VolumeSpec) -> ObservedPVC:
    """Return the PVC template of an observed StatefulSet."""
    return ObservedPVC(name=name, uid="", requested=volume.size, storage_class=volume.storage_class)


class SimulatedPod(Struct, frozen=True, kw_only=True):
    """A pod of a StatefulSet."""

    name: str
    uid: str
    outdated: bool = False
    """Whether its template is not the current one of its StatefulSet."""
    terminating: bool = False
    stuck: bool = False
    """Whether its deletion cannot finish, as on a dead node."""
    template: Template | None = None
    """The template that it was created from, if this process can build it."""

    @property
    def stateful_set(self) -> str:
        """The name of its StatefulSet, which may not exist."""
        return self.name.rpartition("-")[0]

    @property
    def ordinal(self) -> int:
        """Its position in the StatefulSet."""
        return int(self.name.rpartition("-")[2])


class SimulatedPvc[PvcT: ObservedPVC](Struct, frozen=True):
    """A PVC as the application observes it."""

    observed: PvcT
    pod: str
    owner: str = ""
    """The StatefulSet with which it is garbage collected, if any."""
