"""What a pod template provides to the configuration: files, variables, features and access to other services."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator
from typing import NamedTuple

from common.sdk import JsonMapping, Manifest
from common.sdk.workload import as_mapping, as_mappings, find_container

_FEATURE_FLAG = "--enable-feature="


class MountedPath(NamedTuple):
    """A directory or file in a container."""

    path: str
    volume: str
    source: str = ""
    """The name of the ConfigMap or Secret that it comes from, if any."""


def mounted_objects(template: Manifest, *, only_required: bool = False) -> frozenset[tuple[str, str]]:
    """Return the kind and name of each ConfigMap and Secret that a pod template mounts."""
    return frozenset(
        (kind, _source_name(source))
        for volume in _pod_field(template, "volumes")
        for kind, source in _sources(volume)
        if not (only_required and source.get("optional"))
    )


def mounted_paths(template: Manifest, container: str) -> set[MountedPath]:
    """Return the mounts of a container. A volume that lists its files is represented by those."""
    volumes = {str(volume.get("name")): volume for volume in _pod_field(template, "volumes")}
    found = set()
    for mount in as_mappings(find_container(template, container).get("volumeMounts")):
        name = str(mount.get("name"))
        root = posixpath.join("/", str(mount.get("mountPath")))
        sources = [source for _, source in _sources(volumes.get(name, {}))]
        for source in sources or [{}]:
            items = [] if mount.get("subPath") else as_mappings(source.get("items"))
            paths = [posixpath.join(root, str(item.get("path"))) for item in items] or [root]
            found |= {MountedPath(posixpath.normpath(path), name, _source_name(source)) for path in paths}
    return found


def variables(template: Manifest, container: str) -> set[str]:
    """Return the environment variables that a configuration can use, as it has to spell them."""
    of_reloader = as_mappings(find_container(template, "config-reloader").get("env"))
    of_server = as_mappings(find_container(template, container).get("env"))
    return {f"$({item.get('name')})" for item in of_reloader} | {f"${{{item.get('name')}}}" for item in of_server}


def features(template: Manifest, container: str) -> set[str]:
    """Return the features that the flags of a container enable."""
    arguments = map(str, find_container(template, container).get("args") or ())
    lists = (argument.removeprefix(_FEATURE_FLAG) for argument in arguments if argument.startswith(_FEATURE_FLAG))
    return {feature for listed in lists for feature in listed.split(",")}


def added_input(old: Manifest, new: Manifest, container: str) -> str:
    """Name a new mount, variable or feature, or return an empty string."""
    if mounts := mounted_paths(new, container) - mounted_paths(old, container):
        return f"the mount {min(mounts).path}"
    if names := variables(new, container) - variables(old, container):
        return f"the variable {min(names)}"
    if names := features(new, container) - features(old, container):
        return f"the feature {min(names)}"
    return ""


def added_access(old: Manifest, new: Manifest) -> str:
    """Name something new through which a pod may reach a target or a receiver, or return an empty string."""
    return min(set(_access(new)) - set(_access(old)), default="")


def _access(template: Manifest) -> Iterator[str]:
    spec = as_mapping(template.get("spec"))
    yield f"the ServiceAccount {spec.get('serviceAccountName') or 'default'}"
    for container in (*_pod_field(template, "containers"), *_pod_field(template, "initContainers")):
        yield f"the container {container.get('name')}"
    for alias in _pod_field(template, "hostAliases"):
        yield from (f"the host alias {name}" for name in alias.get("hostnames") or ())


def _pod_field(template: Manifest, name: str) -> list[JsonMapping]:
    return as_mappings(as_mapping(template.get("spec")).get(name))


def _sources(volume: JsonMapping) -> Iterator[tuple[str, JsonMapping]]:
    for part in (volume, *as_mappings(as_mapping(volume.get("projected")).get("sources"))):
        for field, kind in (("configMap", "ConfigMap"), ("secret", "Secret")):
            if source := as_mapping(part.get(field)):
                yield kind, source


def _source_name(source: JsonMapping) -> str:
    return str(source.get("secretName") or source.get("name", ""))
