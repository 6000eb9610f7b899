"""Finds what breaks the limits of a class, in a cluster's spec and in what it runs. Pure."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import NamedTuple

from common.control.plan import SpecFinding
from common.control.spec.accepted_spec import fields_in_effect
from common.control.verdict import CLASS_LIMIT_EXCEEDED
from common.json_types import JsonMapping
from common.kube.quantity import QuantityError, to_bytes
from common.resources.class_record import ClassRecord, Limits
from common.resources.class_support import ClassSupport
from common.resources.kind import CustomResource
from common.resources.validate import format_path
from common.workload.mounts import walk
from common.workload.registry import image_tag

_NEEDS_BACKUPS = "requires backups."
_VERSION_TAG = re.compile(r"v?\d")

type _Problem = tuple[str, str]
"""A field, and what the class says about it."""


class Workload(NamedTuple):
    """What a cluster runs. It can differ from the spec for long, as after a refused upgrade or a grown volume."""

    replicas: Sequence[int] = ()
    images: Collection[str] = ()
    """These two are those of its StatefulSets, and are empty while it is changing."""
    volumes: Mapping[str, str] = {}
    """The size of each PVC."""


def allows_version(limits: Limits, version: str) -> bool:
    """Whether a version is one of the allowed ones, or begins with the parts of one."""
    parts = version.removeprefix("v").replace("-", ".") + "."
    prefixes = (allowed.removeprefix("v").replace("-", ".") + "." for allowed in limits.versions)
    return not limits.versions or any(map(parts.startswith, prefixes))


def spec_violations(
    support: ClassSupport, cluster: CustomResource, record: ClassRecord, containers: Collection[str], unprotected: str
) -> list[SpecFinding]:
    """Return a warning for each limit that the spec breaks. `unprotected` says why its backups do not count."""
    problems = [*_version_problems(support, cluster, record, containers), *_size_problems(support, cluster, record)]
    if unprotected:
        field = "spec.snapshots" if hasattr(cluster.spec, "snapshots") else "spec"
        problems.append((field, f"{_NEEDS_BACKUPS} {unprotected}"))
    return _findings(CLASS_LIMIT_EXCEEDED, record, problems)


def workload_violations(
    support: ClassSupport, cluster: CustomResource, record: ClassRecord, workload: Workload
) -> list[SpecFinding]:
    """Return a warning for each limit that the running cluster breaks. None of them rejects an edit."""
    limits = record.limits
    problems = [
        ("spec.version", f"does not allow {tag}, which still runs. `triad why` says what the upgrade waits for")
        for tag in sorted(set(map(image_tag, workload.images)))
        if _VERSION_TAG.match(tag) and not allows_version(limits, tag)
    ]
    if workload.replicas and (size := support.running_size(workload.replicas)) < limits.min_size:
        problem = f"requires at least {limits.min_size}, but the cluster runs {size}. `triad why` says why"
        problems.append((support.size(cluster.spec)[0], problem))
    if large := [(name, size) for name, size in workload.volumes.items() if _is_too_large(size, limits)]:
        name, quantity = large[0]
        problem = f"allows volumes of at most {limits.max_volume_size}, but PVC {name} has {quantity}"
        field = next(iter(support.volumes(cluster.spec)), "spec.storage")
        problems.append((field, f"{problem}. Move to smaller volumes, or ask its owner to raise maxVolumeSize"))
    return _findings("RunsOutsideLimits", record, problems)


def is_new(violation: SpecFinding, known: Sequence[SpecFinding]) -> bool:
    """Whether an edit causes a violation. A cluster without backups may change its schedules in any way."""
    if _NEEDS_BACKUPS in violation.message:
        return not any(_NEEDS_BACKUPS in earlier.message for earlier in known)
    return violation not in known


def container_images(fields: JsonMapping, containers: Collection[str]) -> dict[str, str]:
    """Return the images that any list of containers in a spec gives to these containers, by field."""
    return {
        format_path(("spec", *path, "image")): item["image"]
        for path, item in walk(fields)
        if path[-2:-1] == ("containers",) and isinstance(item, dict)
        if isinstance(item.get("image"), str) and str(item.get("name")) in containers
    }


def _findings(reason: str, record: ClassRecord, problems: Iterable[_Problem]) -> list[SpecFinding]:
    return [
        SpecFinding(reason, f"{field}: Class {record.name} {problem}", field, error=False)
        for field, problem in problems
    ]


def _version_problems(
    support: ClassSupport, cluster: CustomResource, record: ClassRecord, containers: Collection[str]
) -> Iterator[_Problem]:
    """An image overrules the version, so its tag must show an allowed one, unless the class itself has that image."""
    limits = record.limits
    if not limits.versions:
        return
    allowed = " or ".join(limits.versions)
    version = cluster.spec.version or ""
    if not allows_version(limits, version):
        yield "spec.version", f"does not allow {version or 'an unset version'}. Use {allowed}"
    of_class = _images(support, record.defaults, containers).values()
    for field, image in _images(support, fields_in_effect(cluster), containers).items():
        tag = image if field == "spec.tag" else image_tag(image)
        if image not in of_class and not allows_version(limits, tag):
            yield field, f"does not allow {image}. Remove it, or use an image whose tag is a version of {allowed}"


def _images(support: ClassSupport, fields: JsonMapping, containers: Collection[str]) -> dict[str, str]:
    whole = {f"spec.{name}": fields[name] for name in support.image_fields if fields.get(name)}
    return whole | container_images(fields, containers)


def _size_problems(support: ClassSupport, cluster: CustomResource, record: ClassRecord) -> Iterator[_Problem]:
    limits = record.limits
    field, size = support.size(cluster.spec)
    if size < limits.min_size:
        yield field, f"requires at least {limits.min_size}, but this is {size}. Raise it"
    for field, quantity in support.volumes(cluster.spec).items():
        if _is_too_large(quantity, limits):
            yield field, f"allows volumes of at most {limits.max_volume_size}, but this is {quantity}. Lower it"


def _is_too_large(quantity: str | int, limits: Limits) -> bool:
    with suppress(QuantityError):  # the application rejects it
        return limits.max_volume_size is not None and to_bytes(quantity) > to_bytes(limits.max_volume_size)
    return False
