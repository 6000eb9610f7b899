"""Export, deletion and import of a namespace, over retained volumes. Unlike Velero, it imports in random order."""

import json
import random
import time
from contextlib import contextmanager

from kubernetes.client.exceptions import ApiException

from deploy.install.waiting import State, eventually

TIMEOUT_SECONDS = 180
IMPORT_PAUSE_SECONDS = 0.2  # lets the operators and controllers act on a partial import
KEPT_METADATA = ("name", "namespace", "labels", "annotations")
JOB_UID_LABELS = ("controller-uid", "batch.kubernetes.io/controller-uid")
BINDING_ANNOTATIONS = ("pv.kubernetes.io/bind-completed", "pv.kubernetes.io/bound-by-controller")


def export(cluster, namespace):
    """Every object, except what Velero does not restore: events, finished Jobs and finished pods."""
    found = {}
    for api_version, kind in _namespaced_kinds(cluster):
        for item in cluster.list_(api_version, kind, namespace):
            if kind != "Event" and not _finished(kind, item) and "deletionTimestamp" not in item["metadata"]:
                found[item["metadata"]["uid"]] = portable({**item, "apiVersion": api_version, "kind": kind})
    return sorted(found.values(), key=name_of)


def name_of(manifest):
    return f"{manifest['kind']}/{manifest['metadata']['name']}"


def portable(item):
    """The object without its UID, status, owners and whatever else the cluster assigned to it."""
    metadata = {key: value for key, value in item["metadata"].items() if key in KEPT_METADATA}
    manifest = {key: value for key, value in item.items() if key != "status"} | {"metadata": metadata}
    spec = manifest.get("spec", {})
    _drop(metadata.get("labels", {}), *JOB_UID_LABELS)
    match manifest["kind"]:
        case "Service" if spec.get("clusterIP") != "None":
            _drop(spec, "clusterIP", "clusterIPs")
        case "Pod":
            _drop(spec, "nodeName", "priority")
        case "Job":
            _drop(spec, "selector")
            _drop(spec["template"]["metadata"]["labels"], *JOB_UID_LABELS)
        case "PersistentVolumeClaim":
            _drop(metadata.get("annotations", {}), *BINDING_ANNOTATIONS)
    return manifest


@contextmanager
def retained_volumes(cluster, namespace):
    """Keep the namespace's volumes while their PVCs are gone. Yields the volume of each PVC."""
    volumes = bound_volumes(cluster, namespace)
    for volume in volumes.values():
        _patch_volume(cluster, volume, persistentVolumeReclaimPolicy="Retain")
    try:
        yield volumes
    finally:
        for volume in volumes.values():
            _patch_volume(cluster, volume, persistentVolumeReclaimPolicy="Delete")


def bound_volumes(cluster, namespace):
    claims = cluster.list_("v1", "PersistentVolumeClaim", namespace)
    return {one["metadata"]["name"]: one["spec"]["volumeName"] for one in claims if one["status"]["phase"] == "Bound"}


def release(cluster, volume):
    """Let a PVC with the same name and a new UID bind the volume."""
    _patch_volume(cluster, volume, claimRef={"uid": None, "resourceVersion": None})


def await_gone(cluster, api_version, kind, namespace, name):
    def gone():
        return State(cluster.get(api_version, kind, namespace, name) is None, "it still exists")

    eventually(gone, TIMEOUT_SECONDS, f"the deletion of {kind} {name}")


def delete_namespace(cluster, name):
    """If pods remain, the namespace controller sleeps for half their grace period, or until the namespace changes."""

    def gone():
        try:
            cluster.patch("v1", "Namespace", None, name, {"metadata": {"annotations": {"polled": str(time.time())}}})
        except ApiException as error:
            return State(error.status == 404, str(error.reason))
        return State(False, "it still exists")

    cluster.delete("v1", "Namespace", None, name)
    eventually(gone, TIMEOUT_SECONDS, f"the deletion of Namespace {name}")


def import_shuffled(cluster, manifests, seed):
    """Create the objects in random order. One that exists is skipped, and a rejected one is tried again later."""
    pending = random.Random(seed).sample(manifests, len(manifests))
    print(f"import order for RECREATION_SEED={seed}: {' '.join(map(name_of, pending))}")

    def imported():
        rejected = [(one, error) for one in pending if (error := create(cluster, one))]
        pending[:] = [one for one, _ in rejected]
        return State(not rejected, "; ".join(f"{name_of(one)}: {error}" for one, error in rejected))

    eventually(imported, TIMEOUT_SECONDS, "the import")


def create(cluster, manifest):
    """Create an object. Return the API server's error, or an empty string."""
    time.sleep(IMPORT_PAUSE_SECONDS)
    path = cluster.path(manifest["apiVersion"], manifest["kind"], manifest["metadata"].get("namespace"))
    try:
        # As YAML, so that the server normalizes it. A ControllerRevision stores the bytes of its JSON, and one with
        # Python's spacing can never be adopted.
        cluster.request("POST", path, json.dumps(manifest), content_type="application/yaml")
    except ApiException as error:
        if error.status != 409:
            return f"{error.status} {error.body}"
        print(f"already exists: {name_of(manifest)}")
    return ""


def _namespaced_kinds(cluster):
    groups = json.loads(cluster.request("GET", "/apis"))["groups"]
    for api_version in ("v1", *(group["preferredVersion"]["groupVersion"] for group in groups)):
        root = "/apis" if "/" in api_version else "/api"
        for served in json.loads(cluster.request("GET", f"{root}/{api_version}"))["resources"]:
            if served["namespaced"] and {"list", "create"} <= set(served["verbs"]):
                yield api_version, served["kind"]


def _finished(kind, item):
    status = item.get("status", {})
    if kind == "Job":
        return any(one["type"] in ("Complete", "Failed") for one in status.get("conditions", ()))
    return kind == "Pod" and status.get("phase") in ("Succeeded", "Failed")


def _patch_volume(cluster, name, **spec):
    cluster.patch("v1", "PersistentVolume", None, name, {"spec": spec})


def _drop(mapping, *keys):
    for key in keys:
        mapping.pop(key, None)
