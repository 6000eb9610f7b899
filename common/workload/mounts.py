"""Finds the Secrets, ConfigMaps and keys without which the kubelet does not start a pod. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from common.json_types import JsonMapping
from common.kube.resource import CONFIG_MAP, SECRET, Resource
from common.resources.validate import FieldPath
from common.workload.pod_template import as_mappings

NOT_READ = "(read from its Secret when this is applied)"
"""Placeholder for a value that `plan` does not have, or must not print."""
_SOURCES: Mapping[tuple[str, ...], Resource] = {
    ("valueFrom", "secretKeyRef"): SECRET,
    ("valueFrom", "configMapKeyRef"): CONFIG_MAP,
    ("envFrom", "secretRef"): SECRET,
    ("envFrom", "configMapRef"): CONFIG_MAP,
    ("volumes", "secret"): SECRET,
    ("volumes", "configMap"): CONFIG_MAP,
    ("sources", "secret"): SECRET,
    ("sources", "configMap"): CONFIG_MAP,
    ("csi", "nodePublishSecretRef"): SECRET,
}
"""By the last two field names of the path."""
_NAME_LISTS: Mapping[tuple[str, ...], Resource] = {
    ("monitoring.coreos.com", "spec", "secrets"): SECRET,
    ("monitoring.coreos.com", "spec", "configMaps"): CONFIG_MAP,
}
ROOT_CA = "kube-root-ca.crt"
IN_EVERY_NAMESPACE = (ROOT_CA, "openshift-service-ca.crt")
"""The ConfigMaps that the platform creates."""


class Mount(NamedTuple):
    """An object that a pod needs as a volume or as variables."""

    resource: Resource
    name: str
    key: str = ""
    """Empty if any content will do."""


def find_mounts(spec: object, group: str = "") -> dict[Mount, FieldPath]:
    """Return what the pod fields at any depth of a spec require, with the field. `group` is that of the spec's kind."""
    found: dict[Mount, FieldPath] = {}
    for path, value in walk(spec, ("spec",)):
        names = tuple(step for step in path if isinstance(step, str))
        if isinstance(value, str) and (resource := _NAME_LISTS.get((group, *names))):
            found.setdefault(Mount(resource, value), path)
        elif isinstance(value, Mapping) and (resource := _SOURCES.get(names[-2:])):
            for mount in _required(resource, value):
                found.setdefault(mount, path)
    return {mount: path for mount, path in found.items() if mount.name not in ("", *IN_EVERY_NAMESPACE)}


def walk(root: object, path: FieldPath = ()) -> Iterator[tuple[FieldPath, Any]]:
    """Yield a JSON value and everything in it, with the paths."""
    pending = [(path, root)]
    for parent, value in pending:
        yield parent, value
        if isinstance(value, Mapping):
            pending += (((*parent, name), item) for name, item in value.items())
        elif isinstance(value, list | tuple):
            pending += (((*parent, index), item) for index, item in enumerate(value))


def field_name(path: FieldPath) -> str:
    """Return the last step of a path that is no index."""
    return next((step for step in reversed(path) if isinstance(step, str)), "")


def _required(resource: Resource, source: JsonMapping) -> Iterator[Mount]:
    name = source.get("secretName") or source.get("name")
    if isinstance(name, str) and not source.get("optional"):
        for selector in as_mappings(source.get("items")) or [source]:
            yield Mount(resource, name, str(selector.get("key") or ""))
