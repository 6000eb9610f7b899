"""The fake provisioner: binds, expands, protects and reclaims volumes."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from common.json_types import JsonDict
from common.kube.quantity import to_bytes
from common.kube.resource import PERSISTENT_VOLUME, POD, PVC, STORAGE_CLASS
from common.testing.kubernetes.admission import requested_size
from common.testing.kubernetes.api import NAMESPACE, PVC_FINALIZER, Api
from common.testing.kubernetes.documents import at, is_terminating, merged, name_of

EXPANSION_SECONDS = 10.0


@dataclass(eq=False)
class Volume:
    """A PersistentVolume or an emptyDir."""

    data: Any = None
    """Whatever the application stores; None on a new volume."""
    node: str = ""
    """The only node that can mount a local volume; empty for network storage."""
    available_at: float = 0.0
    """The earliest time at which a pod can use it. A restored volume may take a while."""


def claims_of(pod: JsonDict) -> dict[str, str]:
    """Return the names of a pod's PVCs, by the name of the volume."""
    volumes = pod["spec"].get("volumes", ())
    return {one["name"]: one["persistentVolumeClaim"]["claimName"] for one in volumes if "persistentVolumeClaim" in one}


class Volumes:
    """Volumes expand while they are in use."""

    def __init__(self, api: Api) -> None:
        self._api = api
        self._contents: dict[str, Volume] = {}
        self.expansions: dict[str, float] = {}
        """When each expansion ends, by PVC name."""
        self.reserved: dict[str, Volume] = {}
        """The volumes that the next PVC of each name gets instead of an empty one."""
        self.attributes_classes: set[str] = set()
        """The names of the VolumeAttributesClasses that exist."""

    def of(self, claim: str) -> Volume | None:
        """Return the volume of a PVC, if it is bound."""
        pvc = self._api.get(PVC, claim)
        return self._contents.get(at(pvc, "spec", "volumeName")) if at(pvc, "status", "phase") == "Bound" else None

    def destroy(self, claim: str) -> None:
        """Delete a PVC and its volume at once, even if a pod uses them."""
        self._api.delete(PVC, claim)
        self.expansions.pop(claim, None)
        self._reclaim(self._api.require(PVC, claim))

    def sync(self) -> None:
        """Take the next step for each PVC."""
        for pvc in self._api.all(PVC):
            if is_terminating(pvc):
                self._release(pvc)
            elif pvc["status"]["phase"] == "Pending":
                self._bind(pvc)
            elif requested_size(pvc) != pvc["status"]["capacity"]["storage"]:
                self._expand(pvc)
            elif pvc["spec"].get("volumeAttributesClassName") != pvc["status"].get("currentVolumeAttributesClassName"):
                self._modify(pvc)

    def _modify(self, pvc: JsonDict) -> None:
        target = pvc["spec"].get("volumeAttributesClassName")
        status: JsonDict = {"currentVolumeAttributesClassName": target, "modifyVolumeStatus": None}
        if target not in self.attributes_classes:
            status = {"modifyVolumeStatus": {"status": "Pending", "targetVolumeAttributesClassName": target}}
        self._api.set_status(PVC, name_of(pvc), merged(pvc["status"], status))

    def _users(self, pvc: JsonDict) -> list[JsonDict]:
        return [pod for pod in self._api.all(POD) if name_of(pvc) in claims_of(pod).values()]

    def _bind(self, pvc: JsonDict) -> None:
        name = pvc["spec"].get("volumeName") or self._provision(pvc)
        volume = self._api.get(PERSISTENT_VOLUME, name)
        claim = {"namespace": NAMESPACE, "name": name_of(pvc), "uid": pvc["metadata"]["uid"]}
        if volume is None or any(at(volume, "spec", "claimRef", key) not in (None, claim[key]) for key in claim):
            return
        self._contents.setdefault(name, self.reserved.pop(name_of(pvc), Volume()))
        self._api.patch(PERSISTENT_VOLUME, name, {"spec": {"claimRef": claim}})
        self._api.set_status(PERSISTENT_VOLUME, name, {"phase": "Bound"})
        self._api.patch(PVC, name_of(pvc), {"spec": {"volumeName": name}})
        self._api.set_status(PVC, name_of(pvc), {"phase": "Bound", "capacity": volume["spec"]["capacity"]})

    def _provision(self, pvc: JsonDict) -> str:
        storage_class = self._api.get(STORAGE_CLASS, pvc["spec"]["storageClassName"])
        if storage_class is None:
            return ""
        if storage_class.get("volumeBindingMode") == "WaitForFirstConsumer" and not self._users(pvc):
            return ""
        spec = {
            "capacity": {"storage": requested_size(pvc)},
            "storageClassName": name_of(storage_class),
            "persistentVolumeReclaimPolicy": storage_class.get("reclaimPolicy", "Delete"),
        }
        name = f"pvc-{pvc['metadata']['uid']}"
        self._api.create({"metadata": {"name": name}, "spec": spec}, PERSISTENT_VOLUME)
        provisioner = {"volume.kubernetes.io/storage-provisioner": storage_class.get("provisioner", "")}
        self._api.patch(PVC, name_of(pvc), {"metadata": {"annotations": provisioner}})
        return name

    def _expand(self, pvc: JsonDict) -> None:
        name = name_of(pvc)
        if to_bytes(requested_size(pvc)) <= to_bytes(pvc["status"]["capacity"]["storage"]):
            self.expansions.pop(name, None)
        elif self._api.now() >= self.expansions.setdefault(name, self._api.now() + EXPANSION_SECONDS):
            del self.expansions[name]
            capacity = {"capacity": {"storage": requested_size(pvc)}}
            self._api.patch(PERSISTENT_VOLUME, pvc["spec"]["volumeName"], {"spec": capacity})
            self._api.set_status(PVC, name, {**pvc["status"], **capacity})

    def _release(self, pvc: JsonDict) -> None:
        """Every scheduled pod protects its PVCs, even one that has finished."""
        self.expansions.pop(name_of(pvc), None)
        if not any(pod["spec"].get("nodeName") for pod in self._users(pvc)):
            self._reclaim(pvc)

    def _reclaim(self, pvc: JsonDict) -> None:
        self._api.finalize(PVC, name_of(pvc), PVC_FINALIZER)
        volume = self._api.get(PERSISTENT_VOLUME, pvc["spec"].get("volumeName", ""))
        if volume is None or at(volume, "spec", "claimRef", "uid") != pvc["metadata"]["uid"]:
            return
        if volume["spec"].get("persistentVolumeReclaimPolicy") == "Delete":
            self._api.delete(PERSISTENT_VOLUME, name_of(volume))
            del self._contents[name_of(volume)]
        else:
            self._api.set_status(PERSISTENT_VOLUME, name_of(volume), {"phase": "Released"})
