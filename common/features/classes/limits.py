"""Finds what breaks the limits of a class. Pure."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from common.control.plan import SpecFinding
from common.kube.quantity import QuantityError, to_bytes
from common.resources.class_record import ClassRecord, Limits
from common.resources.class_support import ClassSupport
from common.resources.kind import CustomResource

LIMIT_EXCEEDED = "ClassLimitExceeded"


def allows_version(limits: Limits, version: str) -> bool:
    """Whether a version is one of the allowed ones, or begins with the parts of one."""
    parts = version.removeprefix("v").replace("-", ".") + "."
    prefixes = (allowed.removeprefix("v").replace("-", ".") + "." for allowed in limits.versions)
    return not limits.versions or any(map(parts.startswith, prefixes))


def violations(
    support: ClassSupport, cluster: CustomResource, record: ClassRecord, *, has_backups: bool
) -> list[SpecFinding]:
    """Return a warning for each broken limit. Two are equal only if they are about the same value."""
    return [
        SpecFinding(LIMIT_EXCEEDED, f"{field}: Class {record.name} {problem}", field, error=False)
        for field, problem in _problems(support, cluster, record.limits, has_backups)
    ]


def _problems(
    support: ClassSupport, cluster: CustomResource, limits: Limits, has_backups: bool
) -> Iterator[tuple[str, str]]:
    version = cluster.spec.version or ""
    if not allows_version(limits, version):
        yield "spec.version", f"does not allow {version or 'an unset version'}. Use {' or '.join(limits.versions)}"
    field, size = support.size(cluster.spec)
    if size < limits.min_size:
        yield field, f"requires at least {limits.min_size}, but this is {size}. Raise it"
    if limits.backups_required and not has_backups:
        field = "spec.snapshots" if hasattr(cluster.spec, "snapshots") else "spec"
        yield field, "requires backups. Add a schedule of snapshots"
    if limits.max_volume_size is not None:
        for field, quantity in support.volumes(cluster.spec).items():
            with suppress(QuantityError):  # the application rejects it
                if to_bytes(quantity) > to_bytes(limits.max_volume_size):
                    yield field, f"allows volumes of at most {limits.max_volume_size}, but this is {quantity}. Lower it"
