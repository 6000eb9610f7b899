"""Finds out whether a PVC without a StorageClass would get a volume."""

from __future__ import annotations

from contextlib import suppress

from common.features.volumes.observe import NO_PROVISIONER, StorageClass
from common.kube.errors import Invalid, NotFound
from common.kube.lookup import Lookup, LookupForbidden
from common.kube.resource import PVC, STORAGE_CLASS

_PROBE = "triad-default-class"


async def provisions_by_default(namespace: str, size: str, lookup: Lookup | None, *, is_preview: bool) -> bool:
    """Whether the namespace admits such a PVC, and its class provisions volumes. `triad plan` assumes it if in doubt.

    Admission names the default class in the answer to a dry run, which needs no permission outside the namespace.
    """
    if lookup is None:
        return True
    try:
        name = await lookup.derived(
            PVC, namespace, f"class for {size}", lambda: _default_class(namespace, size, lookup)
        )
    except LookupForbidden, NotFound:  # `triad plan` may run before the namespace exists
        return is_preview
    if not name:
        return False
    with suppress(LookupForbidden):
        found = await lookup.get(STORAGE_CLASS, None, name, StorageClass)
        return found is not None and found.provisioner != NO_PROVISIONER
    return True


async def _default_class(namespace: str, size: str, lookup: Lookup) -> str:
    pvc = {
        "apiVersion": PVC.api_version,
        "kind": PVC.kind,
        "metadata": {"name": _PROBE, "namespace": namespace},
        "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": size}}},
    }
    try:
        admitted = await lookup.dry_run(pvc, _PROBE)
    except Invalid:
        return ""
    return str(admitted["spec"].get("storageClassName") or "")
