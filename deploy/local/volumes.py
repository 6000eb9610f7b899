"""The provisioner of the local StorageClasses, which creates one directory per PVC as a `local` volume.

The built-in hostPath provisioner creates directories that only root can write to, and cannot expand volumes. Kubernetes
also applies fsGroup to `local` volumes but not to hostPath volumes. In the production profile, each directory is the
mount point of a disk (disks.py).

It runs as a separate process: `python3 -m deploy.local.volumes INSTANCE`.
"""

from __future__ import annotations

import http.client
import shutil
import sys
import threading
import time
import zlib
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

from common.kube.quantity import parse_quantity

from . import disks, settings
from .api import Api, Body
from .node import REGION_LABEL
from .settings import Host, Instance
from .shell import Trouble

PROVISIONER = "local.triad.dev/folder"
CLAIMS = "/api/v1/persistentvolumeclaims"
VOLUMES = "/api/v1/persistentvolumes"
PROVISIONED_BY = "pv.kubernetes.io/provisioned-by"
STORAGE_PROVISIONER = "volume.kubernetes.io/storage-provisioner"  # set by the PV controller
SELECTED_NODE = "volume.kubernetes.io/selected-node"  # set by the scheduler, for WaitForFirstConsumer
NUDGED = "local.triad.dev/nudged"
RETRY_SECONDS = 1.0
NUDGE_SECONDS = 2.0
"""The delay after a PVC is bound, by which the scheduler has either retried its pod or missed the event."""


def volume_for(claim: Body, policy: str, folder: Path, node: str | None) -> dict[str, Any] | None:
    """Build the PV for a PVC, or return None if it is bound or not ours. Without a node, any worker can mount it."""
    meta = claim["metadata"]
    spec = claim["spec"]
    if meta.get("annotations", {}).get(STORAGE_PROVISIONER) != PROVISIONER or spec.get("volumeName"):
        return None
    name = f"pvc-{meta['uid']}"
    label, value = ("kubernetes.io/hostname", node) if node else (REGION_LABEL, settings.REGION)
    affinity = {"key": label, "operator": "In", "values": [value]}
    return {
        "apiVersion": "v1",
        "kind": "PersistentVolume",
        "metadata": {"name": name, "annotations": {PROVISIONED_BY: PROVISIONER}},
        "spec": {
            "capacity": {"storage": spec["resources"]["requests"]["storage"]},
            "accessModes": spec["accessModes"],
            "persistentVolumeReclaimPolicy": policy,
            "storageClassName": spec["storageClassName"],
            "claimRef": {
                "apiVersion": "v1",
                "kind": "PersistentVolumeClaim",
                "namespace": meta["namespace"],
                "name": meta["name"],
                "uid": meta["uid"],
            },
            "local": {"path": str(folder / name)},
            "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [affinity]}]}},
        },
    }


def placement(instance: Instance, claim: Body, storage_class: Body) -> tuple[Path, str | None] | None:
    """The parent folder of a claim's volume and the node that it is tied to; None if the selected node is gone."""
    if not instance.multi_node:
        return instance.folder / "volumes", instance.name
    if storage_class.get("parameters", {}).get("attachment") == "network":
        return instance.folder / "volumes", None
    workers = settings.workers(instance)
    if selected := claim["metadata"].get("annotations", {}).get(SELECTED_NODE):
        hosts: list[Host] = [instance, *workers]
        host = next((host for host in hosts if host.name == selected), None)
    else:
        host = workers[zlib.crc32(claim["metadata"]["uid"].encode()) % len(workers)] if workers else None
    return (host.folder / "volumes", host.name) if host else None


def requested_expansion(claim: Body) -> str | None:
    """Return the requested size of a bound PVC if it exceeds the capacity."""
    requested = claim["spec"].get("resources", {}).get("requests", {}).get("storage")
    capacity = claim.get("status", {}).get("capacity", {}).get("storage")
    return requested if requested and capacity and parse_quantity(requested) > parse_quantity(capacity) else None


def scheduler_missed_binding(claim: Body, pods: Iterable[Body]) -> bool:
    """Return whether a pod is still unschedulable because of this PVC, although the PVC is bound.

    The scheduler can retry a pod after the binding event but before its own cache shows the binding. It then waits five
    minutes before the next attempt.
    """
    name = claim["metadata"]["name"]
    return any(
        condition.get("reason") == "Unschedulable" and "unbound immediate" in condition.get("message", "")
        for pod in pods
        if any(v.get("persistentVolumeClaim", {}).get("claimName") == name for v in pod["spec"].get("volumes", []))
        for condition in pod.get("status", {}).get("conditions", [])
    )


def should_reclaim(volume: Body) -> bool:
    """Return whether a PV is ours, is released, and has the reclaim policy Delete."""
    return bool(
        volume["metadata"].get("annotations", {}).get(PROVISIONED_BY) == PROVISIONER
        and volume["spec"].get("persistentVolumeReclaimPolicy") == "Delete"
        and volume.get("status", {}).get("phase") == "Released"
    )


def provision(api: Api, instance: Instance, claim: Body) -> None:
    """Create or expand the PV of a PVC."""
    meta = claim["metadata"]
    claim_path = f"/api/v1/namespaces/{meta['namespace']}/persistentvolumeclaims/{meta['name']}"
    class_name = claim["spec"].get("storageClassName")
    if claim["metadata"].get("annotations", {}).get(STORAGE_PROVISIONER) != PROVISIONER or not class_name:
        return
    if not claim["spec"].get("volumeName"):
        storage_class = api.request("GET", f"/apis/storage.k8s.io/v1/storageclasses/{class_name}")
        place = placement(instance, claim, storage_class)
        if place is None:  # the scheduler selects another node
            api.request("PATCH", claim_path, {"metadata": {"annotations": {SELECTED_NODE: None}}})
        elif volume := volume_for(claim, storage_class.get("reclaimPolicy", "Delete"), *place):
            path = Path(volume["spec"]["local"]["path"])
            path.mkdir(parents=True, exist_ok=True)
            if instance.production:
                capacity = volume["spec"]["capacity"]
                capacity["storage"] = disks.capacity(capacity["storage"])
                file_system = "ext4" if storage_class.get("parameters", {}).get("fsType") == "ext4" else "xfs"
                disks.create(instance, path, capacity["storage"], file_system)
            else:
                path.chmod(0o777)  # for non-root pods without an fsGroup
            api.request("POST", VOLUMES, volume)
        return
    if claim.get("status", {}).get("phase") == "Bound" and NUDGED not in meta.get("annotations", {}):
        timer = threading.Timer(NUDGE_SECONDS, nudge, (api, claim))
        timer.daemon = True
        timer.start()
    if requested := requested_expansion(claim):
        expand(api, instance, claim_path, f"{VOLUMES}/{claim['spec']['volumeName']}", requested)


def expand(api: Api, instance: Instance, claim_path: str, volume_path: str, requested: str) -> None:
    """Grow a volume. A disk is reported as by a CSI resizer: kubelet completes the expansion once a pod mounts it."""
    size = {"storage": requested}
    if instance.production:
        volume = api.request("GET", volume_path)["spec"]
        if parse_quantity(volume["capacity"]["storage"]) >= parse_quantity(requested):
            return
        disks.grow(instance, Path(volume["local"]["path"]), requested)
        pending = {
            "conditions": [{"type": "FileSystemResizePending", "status": "True"}],
            "allocatedResources": size,
            "allocatedResourceStatuses": {"storage": "NodeResizePending"},
        }
        api.request("PATCH", f"{claim_path}/status", {"status": pending})
    api.request("PATCH", volume_path, {"spec": {"capacity": size}})
    if not instance.production:
        api.request("PATCH", f"{claim_path}/status", {"status": {"capacity": size}})


def nudge(api: Api, claim: Body) -> None:
    """If the scheduler missed the binding of a PVC, annotate the PVC so that it retries the pod."""
    meta = claim["metadata"]
    namespace = f"/api/v1/namespaces/{meta['namespace']}"
    if scheduler_missed_binding(claim, api.request("GET", f"{namespace}/pods").get("items", [])):
        patch = {"metadata": {"annotations": {NUDGED: "true"}, "uid": meta["uid"]}}
        api.request("PATCH", f"{namespace}/persistentvolumeclaims/{meta['name']}", patch)


def reclaim(api: Api, instance: Instance, volume: Body) -> None:
    """Delete a released PV and its directory."""
    if should_reclaim(volume):
        name = volume["metadata"]["name"]
        disks.delete(instance, instance.folder / "volumes" / name)
        for folder in (instance.folder, *(worker.folder for worker in settings.workers(instance))):
            shutil.rmtree(folder / "volumes" / name, ignore_errors=True)
        api.request("DELETE", f"{VOLUMES}/{name}")


def watch_forever(api: Api, path: str, handle: Callable[[Body], None]) -> None:
    """Pass every object and change to the handler, and list again after any error."""
    while True:
        try:
            for item in api.list_and_watch(path):
                handle(item)
        except (OSError, http.client.HTTPException, ValueError, KeyError, Trouble) as error:
            print(f"{path}: {error!r}", file=sys.stderr, flush=True)
            time.sleep(RETRY_SECONDS)


def main(name: str) -> None:
    """Run the provisioner until the process is killed."""
    instance = settings.find(name)
    if not instance:
        sys.exit(f"cluster {name} not found")
    api = Api(instance)
    handlers = ((CLAIMS, provision), (VOLUMES, reclaim))
    threads = [
        threading.Thread(
            target=watch_forever, args=(api, path, lambda item, handle=handle: handle(api, instance, item))
        )
        for path, handle in handlers
    ]
    for thread in threads:
        thread.start()


if __name__ == "__main__":
    main(sys.argv[1])
