"""Find out which of the safe defaults a server has, and add them to its spec before anything is generated from it."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress

import msgspec
from msgspec.structs import replace

from common.sdk import POD, PVC, STATEFUL_SET, CustomResource, Key, Object, ObjectMeta, World
from common.sdk.backups import CREATED_BY_RESTORE
from common.sdk.control import ACCEPTED_SPEC_ANNOTATION, json_in_effect
from common.sdk.kube import Forbidden
from common.sdk.rehearsal import is_rehearsal_copy
from common.sdk.resources import with_recorded_fields
from common.sdk.volumes import provisions_by_default
from common.sdk.workload import KIND_LABEL, WorkloadSpec, decode_spec
from prom_operator.api.safe_defaults import ANNOTATION, SafeDefaults, recorded_defaults
from prom_operator.api.v1 import Storage
from prom_operator.server.defaults.size_limit import size_limit
from prom_operator.server.earlier_formats import has_status_of_0_1_0
from prom_operator.server.names import ALL_SERVERS
from prom_operator.server.observation import (
    ServerSpec,
    Workload,
    data_volume_name,
    has_own_data_volume,
    requested_bytes,
)
from prom_operator.server.observe import Observe, omits_ids
from prom_operator.server.workload.pod import GROUP


def with_safe_defaults(observe: Observe) -> Observe:
    """Make `observe` see the spec with the server's defaults."""

    async def observe_defaulted(key: Key, resource: CustomResource, world: World) -> Workload:
        defaults = await _observe_defaults(key, resource, world)
        spec = resource.spec
        if defaults.volume != recorded_defaults(resource.metadata.annotations).volume:
            spec = replace(spec, storage=_storage(resource, defaults))
        if defaults.volume and not omits_ids(key, resource, world):
            spec = _with_writable_volume(spec)
        observed = replace(await observe(key, replace(resource, spec=spec), world), defaults=defaults)
        return replace(observed, size_limit=size_limit(observed, [pvc.least for pvc in observed.claims]))

    return observe_defaulted


def _storage(resource: CustomResource, defaults: SafeDefaults) -> Storage | None:
    """Decoding follows the annotation of the resource, which is written later than the record is known."""
    storage: Storage | None = resource.spec.storage
    if defaults.volume:
        return storage or _default_storage(resource)
    written = msgspec.json.decode(json_in_effect(resource) or b"{}")
    return None if written.get("storage") is None else storage


def _default_storage(resource: CustomResource) -> Storage:
    meta = replace(resource.metadata, annotations=SafeDefaults(volume=True).annotations)
    return msgspec.convert(with_recorded_fields(resource.kind, meta, {})["storage"], Storage)


def _with_writable_volume(spec: ServerSpec) -> ServerSpec:
    """A securityContext replaces the default one. Unlike an emptyDir, a new volume is writable only by its fsGroup."""
    if not spec.security_context:
        return spec
    return replace(spec, security_context={"fsGroup": GROUP, **spec.security_context})


async def _observe_defaults(key: Key, resource: CustomResource, world: World) -> SafeDefaults:
    """The StatefulSets overrule the resource, because another operator may have changed them."""
    if is_rehearsal_copy(resource.metadata):
        return SafeDefaults()
    if stateful_sets := world.owned(key, STATEFUL_SET):
        first = stateful_sets[0]
        is_ours = KIND_LABEL in decode_spec(first, WorkloadSpec).template.metadata.labels
        return recorded_defaults(first.metadata.annotations if is_ours else {})
    pvcs = await _pvcs(key, resource.spec, world)
    has_pods = any(pod.metadata.deletion_timestamp is None for pod in world.owned(key, POD))
    of_pvcs = [recorded_defaults(pvc.annotations) for pvc in pvcs]
    if ANNOTATION in resource.metadata.annotations:
        defaults = recorded_defaults(resource.metadata.annotations)
    elif has_pods or _has_run(resource):
        defaults = next((found for found in of_pvcs if found.availability), SafeDefaults())
    else:
        defaults = await _new_defaults(key, resource, of_pvcs, world)
    if not all(found.retention for found in of_pvcs) or any(CREATED_BY_RESTORE in pvc.annotations for pvc in pvcs):
        return replace(defaults, retention=False)  # the data was written without a limit, or has been restored
    return defaults


def _has_run(resource: CustomResource) -> bool:
    """Whether an operator has applied a spec. This one writes the record along with the first."""
    reconciled = resource.condition("Reconciled").get("status") == "True"
    return ACCEPTED_SPEC_ANNOTATION in resource.metadata.annotations or reconciled or has_status_of_0_1_0(resource)


async def _new_defaults(
    key: Key, resource: CustomResource, of_pvcs: Sequence[SafeDefaults], world: World
) -> SafeDefaults:
    """A PVC that a server without spec.storage did not create is left alone: the retention could delete its data."""
    spec = resource.spec
    if of_pvcs or spec.storage is not None or has_own_data_volume(spec, ALL_SERVERS[key.kind], key.name):
        volume = any(found.volume for found in of_pvcs)
    else:
        size = str(requested_bytes(_default_storage(resource).volume_claim_template))
        volume = await provisions_by_default(key.namespace, size, world.lookup, is_preview=world.is_preview)
    return SafeDefaults(availability=True, volume=volume, retention=not _starts_with_data(spec.storage))


def _starts_with_data(storage: Storage | None) -> bool:
    claim = ((storage and storage.volume_claim_template) or {}).get("spec") or {}
    return any(claim.get(field) for field in ("volumeName", "selector", "dataSource", "dataSourceRef"))


async def _pvcs(key: Key, spec: ServerSpec, world: World) -> list[ObjectMeta]:
    """Return the PVCs of a server. The cache lacks one that a user has created without our labels."""
    found = [pvc.metadata for pvc in world.owned(key, PVC)]
    if not found and world.lookup is not None:
        names = ALL_SERVERS[key.kind]
        volume = data_volume_name(spec.storage, names.database_volume(key.name))
        with suppress(Forbidden):
            first = await world.lookup.live(PVC, key.namespace, f"{volume}-{names.stateful_set(key.name)}-0", Object)
            found = [] if first is None else [first.metadata]
    return [pvc for pvc in found if pvc.deletion_timestamp is None]
