"""What a pod template provides to the configuration: files, variables and features."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from common.kube.json_types import JsonMapping
from common.sdk import Manifest


def mounted_objects(template: Manifest) -> frozenset[tuple[str, str]]:
    """Return the kind and name of each ConfigMap and Secret that a pod template mounts."""
    return frozenset(_mounted_objects((template.get("spec") or {}).get("volumes") or ()))


def _mounted_objects(volumes: Iterable[JsonMapping]) -> Iterator[tuple[str, str]]:
    for volume in volumes:
        for source in (volume, *((volume.get("projected") or {}).get("sources") or ())):
            for field, kind in (("configMap", "ConfigMap"), ("secret", "Secret")):
                if named := source.get(field):
                    yield kind, named.get("secretName") or named.get("name", "")
