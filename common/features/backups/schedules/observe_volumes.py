"""Reads the PVCs of destinations and their volumes. They are not in the cache, which has only the operator's own."""

from __future__ import annotations

from collections.abc import AsyncIterator, Iterable
from functools import partial

from msgspec import Struct

from common.control.plan import SpecFinding
from common.features.backups.api import StorageLocation
from common.features.backups.schedules.backup_volumes import ClaimState
from common.features.backups.schedules.reclaim import reclaim_risk
from common.json_types import JsonDict
from common.keys import user_keys
from common.kube.lookup import Lookup, LookupForbidden
from common.kube.objects import ObjectMeta
from common.kube.resource import PERSISTENT_VOLUME, PVC, STORAGE_CLASS, Resource


class _ClaimSpec(Struct, rename="camel"):
    access_modes: tuple[str, ...] = ()
    volume_name: str = ""
    storage_class_name: str | None = None


class _Claim(Struct):
    metadata: ObjectMeta
    spec: _ClaimSpec


async def claim_states(
    namespace: str, destinations: Iterable[StorageLocation], lookup: Lookup
) -> dict[str, ClaimState]:
    """Return the state of each PVC that may be read."""
    return {name: _state(claim) async for name, claim in _claims(namespace, destinations, lookup)}


def _state(claim: _Claim | None) -> ClaimState:
    if claim is None or claim.metadata.deletion_timestamp:
        return "missing"
    return "shared" if "ReadWriteMany" in claim.spec.access_modes else "exclusive"


async def reclaim_risks(
    namespace: str, destinations: Iterable[StorageLocation], lookup: Lookup
) -> dict[str, SpecFinding]:
    """Return a warning for each PVC whose backups may not outlive it, unless the user has accepted that."""
    risks = {}
    async for name, claim in _claims(namespace, destinations, lookup):
        if claim is None or claim.metadata.annotations.get(user_keys.ACCEPT_RECLAIM_POLICY) == "true":
            continue
        policy = await _reclaim_policy(claim.spec, lookup)
        if (risk := reclaim_risk(namespace, name, claim.spec.volume_name, policy)) is not None:
            risks[name] = risk
    return risks


async def _claims(
    namespace: str, destinations: Iterable[StorageLocation], lookup: Lookup
) -> AsyncIterator[tuple[str, _Claim | None]]:
    for name in {to.name for to in destinations if to.volume is not None}:
        try:
            yield name, await lookup.get(PVC, namespace, name, _Claim)
        except LookupForbidden:
            continue


async def _reclaim_policy(claim: _ClaimSpec, lookup: Lookup) -> str:
    """Return an empty string if it is unknown. The StorageClass only gives a new volume its first policy."""
    if claim.volume_name:
        volume = await _read(PERSISTENT_VOLUME, claim.volume_name, lookup)
        return str(volume.get("spec", {}).get("persistentVolumeReclaimPolicy", ""))
    storage_class = await _read(STORAGE_CLASS, claim.storage_class_name, lookup) if claim.storage_class_name else {}
    is_static = storage_class.get("provisioner") == "kubernetes.io/no-provisioner"
    return "" if is_static else str(storage_class.get("reclaimPolicy", ""))


async def _read(resource: Resource, name: str, lookup: Lookup) -> JsonDict:
    """Other callers cache these objects under their names, with other types."""
    read = partial(lookup.live, resource, "", name, JsonDict)
    try:
        return await lookup.derived(resource, "", f"reclaim policy of {name}", read) or {}
    except LookupForbidden:
        return {}
