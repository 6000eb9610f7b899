"""Removes what a tool adds to a pod for its own use. Whatever differs from the tool's value goes to the ledger."""

from __future__ import annotations

from collections.abc import Callable, Collection

from common.sdk.cli import Object
from es_operator.cli.migrate.ledger import ANY, discard
from es_operator.cli.migrate.source import CONFIG, HOME, PLUGINS, Context, SourceNodes

CONTAINER_DEFAULTS = {"terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File"}
_PROBES = ("startupProbe", "livenessProbe", "readinessProbe")
_PROBE_DEFAULTS = {"timeoutSeconds": 1, "periodSeconds": 10, "successThreshold": 1, "failureThreshold": 3}
_MOUNT = dict.fromkeys(("name", "mountPath", "subPath", "readOnly"), ANY)
_FILES = {"defaultMode": ANY, "optional": ANY}
_VOLUME = {
    "name": ANY,
    "emptyDir": {},
    "secret": {"secretName": ANY, **_FILES},
    "configMap": {"name": ANY, **_FILES},
    "projected": {"sources": [{"secret": {"name": ANY}}], **_FILES},
    "downwardAPI": {"items": [{"path": ANY, "fieldRef": {"apiVersion": "v1", "fieldPath": ANY}}], **_FILES},
}
_STILL_THERE = (CONFIG, PLUGINS, f"{HOME}/bin")


def account(context: Context, nodes: SourceNodes, title: str, part: Object, *known: Object) -> None:
    """Report what a removed part of the pod has beyond the known values."""
    rest = context.ledger.track(f"Node set {nodes.name}, {title}", part)
    for values in known:
        discard(rest, values)


def drop_probes(context: Context, nodes: SourceNodes, known: Object) -> None:
    """Remove the probes. One that needs a master would keep the cluster from forming after a full restart."""
    probes = {name: nodes.container.pop(name) for name in _PROBES if name in nodes.container}
    defaults = {name: _PROBE_DEFAULTS | known.get(name, {}) for name in _PROBES}
    own = {"readinessProbe": {"tcpSocket": {"port": 9200}}}
    account(context, nodes, "which gets the operator's readiness probe", probes, defaults, own)


def drop_container(context: Context, nodes: SourceNodes, name: str, known: Object) -> None:
    """Remove an init container whose work the operator does. What it shares with the node is handled there."""
    shared = ("image", "env", "envFrom", "resources", "securityContext", "volumeMounts")
    inherited = {field: nodes.original.get(field) for field in shared}
    volumes = [{**_MOUNT, "name": volume["name"]} for volume in nodes.pod["volumes"]]
    own = {"name": name, "imagePullPolicy": ANY, "volumeMounts": volumes, **CONTAINER_DEFAULTS}
    for container in [found for found in nodes.pod["initContainers"] if found["name"] == name]:
        nodes.pod["initContainers"].remove(container)
        account(context, nodes, f"init container {name}", container, own, inherited, known)


def drop_mounts(context: Context, nodes: SourceNodes, container: Object, matches: Callable[[Object], bool]) -> None:
    """Remove the matching mounts of a container, and their volumes if nothing else mounts them."""
    for mount in list(filter(matches, container["volumeMounts"])):
        container["volumeMounts"].remove(mount)
        account(context, nodes, f"mount {mount['mountPath']}", mount, _MOUNT)
        _drop_unused(context, nodes, mount["name"])


def drop_volume(context: Context, nodes: SourceNodes, name: str, own_paths: Collection[str]) -> None:
    """Remove a volume and its mounts. One that is not at the tool's own paths is the user's, and blocks."""
    # ECK gives every init container the node's mounts, needed or not.
    given = [nodes.container, *(nodes.pod["initContainers"] if nodes.origin.tool == "ECK" else ())]
    for container in nodes.containers:
        for path in (mount["mountPath"].rstrip("/") for mount in container["volumeMounts"] if mount["name"] == name):
            if container not in given or path not in own_paths:
                context.block(
                    f"Container {container['name']} mounts the volume {name} at {path}, and the new pods lack it. In "
                    "podTemplate, mount one of your own, or the operator's http-tls for the certificate."
                )
            elif path not in _STILL_THERE:
                nodes.gone.add(path)
        drop_mounts(context, nodes, container, lambda mount: mount["name"] == name)
    _drop_unused(context, nodes, name)


def _drop_unused(context: Context, nodes: SourceNodes, name: str) -> None:
    if any(mount["name"] == name for container in nodes.containers for mount in container["volumeMounts"]):
        return
    for volume in [found for found in nodes.pod["volumes"] if found["name"] == name]:
        nodes.pod["volumes"].remove(volume)
        account(context, nodes, f"volume {name}", volume, _VOLUME)
