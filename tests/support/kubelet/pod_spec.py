"""Resolves the arguments, environment and volumes of a pod spec. It reads from the API and runs nothing."""

from __future__ import annotations

import base64
import re
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

Json = dict[str, Any]
Read = Callable[[str, str], Awaitable[Json | None]]
"""Reads an object in the pod's namespace by plural and name."""
_REFERENCE = re.compile(r"\$\(([-._a-zA-Z][-._a-zA-Z0-9]*)\)")


class MissingReference(Exception):
    """An object or key that the pod references does not exist yet."""


async def environment(container: Json, pod: Json, address: str, read: Read) -> dict[str, str]:
    """Return the environment variables of a container."""
    found: dict[str, str] = {}
    for source in container.get("envFrom") or []:
        for field, plural in (("configMapRef", "configmaps"), ("secretRef", "secrets")):
            if field in source:
                content = await _content(plural, source[field]["name"], read)
                found |= {name: value.decode() for name, value in content.items()}
    for variable in container.get("env") or []:
        value = await _value(variable, pod, address, read)
        if value is not None:
            found[variable["name"]] = expanded(value, found)
    return found


async def _value(variable: Json, pod: Json, address: str, read: Read) -> str | None:
    source = variable.get("valueFrom")
    if source is None:
        return str(variable.get("value", ""))
    if "fieldRef" in source:
        path = source["fieldRef"]["fieldPath"]
        if path == "status.podIP":
            return address
        found: Any = pod
        for step in path.split("."):
            found = found[step]
        return str(found)
    for field, plural in (("configMapKeyRef", "configmaps"), ("secretKeyRef", "secrets")):
        if field in source:
            wanted = source[field]
            try:
                return (await _content(plural, wanted["name"], read))[wanted["key"]].decode()
            except KeyError, MissingReference:
                if wanted.get("optional"):
                    return None
                raise MissingReference(f"{plural} {wanted['name']} has no {wanted['key']}") from None
    raise NotImplementedError(f"a variable from {', '.join(source)}")


async def _content(plural: str, name: str, read: Read) -> dict[str, bytes]:
    found = await read(plural, name)
    if found is None:
        raise MissingReference(f"{plural} {name}")
    data: dict[str, str] = found.get("data") or {}
    return {k: v.encode() if plural == "configmaps" else base64.b64decode(v) for k, v in data.items()}


async def _files(plural: str, name: str, items: Sequence[Json] | None, read: Read) -> dict[str, bytes]:
    """Return a volume's files by path: all keys, or only those in `items`."""
    content = await _content(plural, name, read)
    if items is None:
        return content
    missing = [item["key"] for item in items if item["key"] not in content]
    if missing:
        raise MissingReference(f"{plural} {name} has no {', '.join(missing)}")
    return {item["path"]: content[item["key"]] for item in items}


def expanded(text: str, variables: Mapping[str, str]) -> str:
    """Expand `$(NAME)` references to defined variables."""
    return _REFERENCE.sub(lambda found: variables.get(found[1], found[0]), text)


async def volumes(pod: Json, folder: Path, read: Read) -> dict[str, Path]:
    """Create a directory for each volume. That of a PVC is named after its UID and outlives the pod."""
    found: dict[str, Path] = {}
    for volume in pod["spec"].get("volumes") or []:
        name = volume["name"]
        at = folder / pod["metadata"]["uid"] / volume["name"]
        if "persistentVolumeClaim" in volume:
            claim = await read("persistentvolumeclaims", volume["persistentVolumeClaim"]["claimName"])
            if claim is None:
                raise MissingReference(f"claim {volume['persistentVolumeClaim']['claimName']}")
            at = folder / claim["metadata"]["uid"]
        at.mkdir(parents=True, exist_ok=True)
        for field, plural, named in (("configMap", "configmaps", "name"), ("secret", "secrets", "secretName")):
            if field in volume:
                source = volume[field]
                for path, content in (await _files(plural, source[named], source.get("items"), read)).items():
                    (at / path).write_bytes(content)
        found[name] = at
    return found


def translate_to_host(text: str, container: Json, volumes: Mapping[str, Path], address: str) -> str:
    """Replace mount paths with host directories, and the wildcard address with the pod's address."""
    mounts = sorted(container.get("volumeMounts") or [], key=lambda mount: -len(mount["mountPath"]))
    for mount in mounts:
        at = volumes.get(mount["name"])
        if at is not None:
            text = re.sub(re.escape(mount["mountPath"]) + r"(?=/|$|[,:;])", str(at / mount.get("subPath", "")), text)
    return text.replace("0.0.0.0", address)


def service_hosts(services: Iterable[Json], ready: Sequence[tuple[str, Mapping[str, str]]]) -> list[str]:
    """Return hosts file lines that map each Service to its ready pods, which are given by address and labels."""
    lines = []
    for service in services:
        name = service["metadata"]["name"]
        namespace = service["metadata"]["namespace"]
        short = f"{name}.{namespace}"
        selector: Json = service["spec"].get("selector") or {}
        found = [address for address, labels in ready if selector and selector.items() <= labels.items()]
        lines += [f"{address} {name} {short} {short}.svc {short}.svc.cluster.local" for address in found]
    return lines
