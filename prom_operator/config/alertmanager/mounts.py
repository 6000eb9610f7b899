"""The files that Secrets and ConfigMaps provide in a container. Source: Kubernetes, "Projected Volumes"."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import PurePosixPath
from typing import NamedTuple

import msgspec
from msgspec import Struct

from common.sdk import JsonMapping
from common.sdk.workload import NOT_READ, find_container
from prom_operator.config.references import ALL_KEYS, Reference, ReferenceKind, Value, decode_all_keys


class _Item(Struct, frozen=True):
    key: str
    path: str


class _Selection(Struct, frozen=True, rename="camel"):
    name: str = ""
    secret_name: str = ""
    items: tuple[_Item, ...] | None = None
    optional: bool | None = None


class _Projected(Struct, frozen=True):
    sources: tuple[_Volume, ...] = ()


class _Volume(Struct, frozen=True, rename="camel"):
    name: str = ""
    secret: _Selection | None = None
    config_map: _Selection | None = None
    projected: _Projected | None = None


class _VolumeMount(Struct, frozen=True, rename="camel"):
    name: str
    mount_path: str
    sub_path: str | None = None
    sub_path_expr: str | None = None


class Source(NamedTuple):
    """A Secret or ConfigMap in a volume."""

    reference: Reference
    selection: _Selection


class MountedFile(NamedTuple):
    """A file, and the key that it comes from."""

    origin: Reference
    content: bytes


class Mount(NamedTuple):
    """A volume in the container."""

    path: PurePosixPath
    sub_path: str
    sources: tuple[Source, ...] | None
    """None if its files come from anything else than Secrets and ConfigMaps."""

    def files(self, values: Mapping[Reference, Value]) -> dict[PurePosixPath, MountedFile] | None:
        """Return the files, or None if they are not known. A running pod keeps those of a missing source."""
        if self.sources is None:
            return None
        found: dict[PurePosixPath, MountedFile] = {}
        for reference, selection in self.sources:
            value = values.get(reference, NOT_READ)
            if value == NOT_READ or (value is None and not selection.optional):
                return None
            data = decode_all_keys(value)
            for item in selection.items or (_Item(key, key) for key in data):
                if item.key in data:
                    file = MountedFile(reference._replace(key=item.key), data[item.key])
                    found |= dict.fromkeys(self._paths(PurePosixPath(item.path)), file)
                elif not selection.optional:
                    return None
        return found

    def _paths(self, in_volume: PurePosixPath) -> Iterator[PurePosixPath]:
        """The kubelet links each file to one in `..data`, which a pattern such as `**/*.tmpl` matches."""
        for path in (in_volume, "..data" / in_volume):
            if path.is_relative_to(self.sub_path):
                yield self.path / path.relative_to(self.sub_path)


def container_mounts(template: JsonMapping, container: str, namespace: str) -> tuple[Mount, ...]:
    """Return the mounts of a container, outer ones first. There are none in a template that the API server rejects."""
    try:
        volumes = {item.name: item for item in msgspec.convert(template["spec"].get("volumes"), list[_Volume])}
        mounts = msgspec.convert(find_container(template, container).get("volumeMounts"), list[_VolumeMount])
    except msgspec.ValidationError:
        return ()
    found = (
        Mount(
            PurePosixPath("/", mount.mount_path),
            mount.sub_path or "",
            None if mount.sub_path_expr else _sources(volumes.get(mount.name, _Volume()), namespace),
        )
        for mount in mounts
    )
    return tuple(sorted(found, key=lambda mount: len(mount.path.parts)))


def _sources(volume: _Volume, namespace: str) -> tuple[Source, ...] | None:
    sources = []
    for part in (volume,) if volume.projected is None else volume.projected.sources:
        if (selection := part.secret or part.config_map) is None:
            return None
        kind: ReferenceKind = "ConfigMap" if part.secret is None else "Secret"
        sources.append(Source(Reference(kind, namespace, selection.secret_name or selection.name, ALL_KEYS), selection))
    return tuple(sources)
