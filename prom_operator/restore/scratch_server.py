"""The pod that restores to a temporary volume and starts a Prometheus on it, for a program to use. Pure."""

from collections.abc import Sequence

from common.sdk import JsonMapping, Manifest
from common.sdk.workload import find_container
from prom_operator.prometheus.arguments import DATA_DIR
from prom_operator.prometheus.replica import DATA_VOLUME, Replica
from prom_operator.server import names

TTL_SECONDS = 900
"""A finished pod keeps its volume."""
RESTORE = "restore"
_ADDRESS = "127.0.0.1:9090"


def temporary_volume(replica: Replica, size: int) -> Manifest:
    """Return the volume. An emptyDir could fill the node's own disk, and a selector is the server's alone."""
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": str(size)}}}
    if storage_class := replica.pvc_template["spec"].get("storageClassName"):
        spec["storageClassName"] = storage_class
    return {"name": DATA_VOLUME, "ephemeral": {"volumeClaimTemplate": {"spec": spec}}}


def with_server(
    pod: Manifest,
    original: JsonMapping,
    command: Sequence[str],
    *,
    flags: Sequence[str] = (),
    mounts: Sequence[JsonMapping] = (),
) -> Manifest:
    """Make the restore an init container, followed by a server like the `original` container, and by a command.

    `flags` are for the server, and `mounts` for the command. The restore can only read those.
    """
    restore = find_container(pod, RESTORE)
    data = [mount for mount in restore["volumeMounts"] if mount["name"] == DATA_VOLUME]
    server = {
        "name": names.SERVER.container,
        "image": original.get("image"),
        "restartPolicy": "Always",  # a sidecar, which stops when the command is done
        "args": [
            "--config.file=/dev/null",
            f"--storage.tsdb.path={DATA_DIR}",
            "--storage.tsdb.retention.time=100y",
            f"--web.listen-address={_ADDRESS}",
            *(flag for flag in original.get("args") or () if flag.endswith("allow-overlapping-blocks")),
            *flags,
        ],
        "resources": original.get("resources") or {},
        "securityContext": restore["securityContext"],
        "volumeMounts": data,
    }
    arguments = ["prom_operator", *command, f"--data={DATA_DIR}", f"--url=http://{_ADDRESS}"]
    main = {**restore, "name": command[0], "args": arguments, "volumeMounts": [*data, *mounts]}
    read_only = [{**mount, "readOnly": True} for mount in mounts]
    download = {**restore, "volumeMounts": [*restore["volumeMounts"], *read_only]}
    spec = pod["spec"]
    containers = {
        "initContainers": [*spec.get("initContainers", ()), download, server],
        "containers": [main if container["name"] == RESTORE else container for container in spec["containers"]],
    }
    return {**pod, "spec": {**spec, **containers}}
