"""Keeps the pods of a copy away from the original's ports, volumes and nodes. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from common.json_types import JsonDict
from common.workload.pod_template import as_mapping

_CONTAINERS = ("initContainers", "containers")
_DROPPED_FIELDS = {
    "hostNetwork": "the copy takes no port of a node",
    "hostPID": "the copy sees no process of the original",
    "hostIPC": "the copy shares no memory with the original",
    "priorityClassName": "the copy preempts no pod",
    "priority": "the copy preempts no pod",
    "preemptionPolicy": "the copy preempts no pod",
    "nodeName": "the scheduler places the copy",
    "readinessGates": "the copy waits for no load balancer",
    "topologySpreadConstraints": "placement is not checked",
}
_PRIVATE_VOLUME_FIELDS = frozenset(
    {"name", "$patch", "configMap", "secret", "projected", "downwardAPI", "emptyDir", "ephemeral", "image"}
)
_READ_ONLY_SOURCES = ("nfs", "csi", "hostPath")
"""Sources that several pods can read. A PVC may attach to one node only, and would keep the original from moving."""


def isolate_pod_spec(spec: JsonDict, containers: Collection[str]) -> list[str]:
    """Change a pod spec in place. Return the differences, each of which starts with its field."""
    return [*separate_pod_spec(spec, containers), *replace_shared_volumes(spec)]


def separate_pod_spec(spec: JsonDict, containers: Collection[str]) -> list[str]:
    """Make the changes that every copy needs, and that can be undone without losing data."""
    return [*_drop_fields(spec), *_drop_sidecars(spec, containers), *_drop_host_ports(spec)]


def _drop_fields(spec: JsonDict) -> Iterator[str]:
    for name, consequence in _DROPPED_FIELDS.items():
        if spec.get(name):
            del spec[name]
            yield f"{name} is not set, so {consequence}"
    for name in ("podAffinity", "podAntiAffinity"):  # an anti-affinity would keep the original's pods off the node
        if as_mapping(spec.get("affinity")).get(name):
            del spec["affinity"][name]
            yield f"affinity.{name} is not set, so placement is not checked"


def _drop_sidecars(spec: JsonDict, own: Collection[str]) -> Iterator[str]:
    """Init containers stay, because they install what the server needs to start."""
    for field in _CONTAINERS:
        for container in _items(spec, field):
            name = str(container.get("name"))
            if name in own or not container.get("image"):
                continue
            if field == "containers" or container.get("restartPolicy") == "Always":
                spec[field].remove(container)
                yield f"{field} lacks the sidecar {name}, which could write to other systems"
            else:
                yield f"{field}[{name}] also runs in the copy"


def _drop_host_ports(spec: JsonDict) -> Iterator[str]:
    for field in _CONTAINERS:
        for container in _items(spec, field):
            for port in _items(container, "ports"):
                if port.pop("hostPort", None):
                    yield f"{field}[{container.get('name')}] has no hostPort, so the copy takes no port of a node"


def users_init_containers(spec: JsonDict, own: Collection[str]) -> list[str]:
    """Return the names of those that the user adds, without sidecars. An entry without an image is only a patch."""
    added = (c for c in _items(spec, "initContainers") if c.get("image") and c.get("restartPolicy") != "Always")
    return [str(container.get("name")) for container in added if container.get("name") not in own]


def replace_shared_volumes(spec: JsonDict) -> Iterator[str]:
    """Replace the volumes that the original can write to, in place. Yield the differences."""
    for volume in _items(spec, "volumes"):
        name = volume.get("name")
        if volume.keys() <= _PRIVATE_VOLUME_FIELDS or _is_read_only(volume, spec):
            continue
        volume.clear()
        volume.update(name=name, emptyDir={})
        yield f"volumes[{name}] is an emptyDir, so the copy cannot touch the original's files"


def _is_read_only(volume: JsonDict, spec: JsonDict) -> bool:
    source = next((as_mapping(volume[kind]) for kind in _READ_ONLY_SOURCES if kind in volume), None)
    if source is None:
        return False
    containers = [container for field in _CONTAINERS for container in _items(spec, field)]
    all_mounts = (mount for holder in (spec, *containers) for mount in _items(holder, "volumeMounts"))
    mounts = [mount for mount in all_mounts if mount.get("name") == volume.get("name")]
    return bool(source.get("readOnly") or (mounts and all(mount.get("readOnly") for mount in mounts)))


def _items(parent: JsonDict, field: str) -> list[JsonDict]:
    items = parent.get(field)
    return [item for item in items if isinstance(item, dict)] if isinstance(items, list) else []
