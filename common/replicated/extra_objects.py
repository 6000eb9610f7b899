"""Applies the objects that an application adds, and deletes those that it no longer returns. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from common.control.plan import Delete, Manifest, Refused
from common.keys import core_keys
from common.kube.objects import ObjectMeta
from common.kube.resource import CONFIG_MAP, DISRUPTION_BUDGET, JOB, POD, PVC, SECRET, SERVICE, STATEFUL_SET, Resource
from common.replicated.application import Rehearsals, ReplicatedApplication
from common.replicated.observation import ClusterObservation
from common.workload.manifests import owned_object

MARKER = core_keys.EXTRA_OBJECT
"""An annotation whose value is the object's name, so that a user's copy under another name is not deleted."""
_DEFAULT_KINDS = (SERVICE, CONFIG_MAP, DISRUPTION_BUDGET)
_RESERVED_KINDS = (STATEFUL_SET, POD, PVC, SECRET, JOB)
_RESERVED_SUFFIXES = {SERVICE: ("", "-members"), CONFIG_MAP: ("-state",), DISRUPTION_BUDGET: ("",)}


def kinds(app: ReplicatedApplication) -> tuple[Resource, ...]:
    """Return the kinds that the application may add. Raises ValueError."""
    for kind in app.object_kinds:
        if kind in _RESERVED_KINDS or not kind.namespaced:
            raise ValueError(f"object_kinds cannot include {kind.kind}: it is cluster-scoped, or the core manages it")
    return tuple(dict.fromkeys((*_DEFAULT_KINDS, *app.object_kinds)))


def is_extra(found: ObjectMeta, owner: ObjectMeta) -> bool:
    """Whether an object was created for this resource from the application's `objects`."""
    is_owned = found.controller is not None and found.controller.uid == owner.uid
    return is_owned and found.annotations.get(MARKER) == found.name


def desired(app: ReplicatedApplication, observed: ClusterObservation) -> list[Manifest]:
    """Return the application's objects with the metadata that ties them to the resource. Raises Refused."""
    manifests = () if app.objects is None else app.objects(observed)
    return [_owned(app, observed, manifest) for manifest in manifests if is_allowed(app, observed, manifest)]


def is_allowed(app: ReplicatedApplication, observed: ClusterObservation, manifest: Manifest) -> bool:
    """Whether a cluster gets an extra object. In a copy, one that is not named after it could be the original's."""
    if not observed.is_copy:
        return True
    is_harmless = manifest["kind"] in (app.rehearsals or Rehearsals()).object_kinds
    return is_harmless and observed.key.name in manifest["metadata"]["name"]


def _owned(app: ReplicatedApplication, observed: ClusterObservation, manifest: Manifest) -> Manifest:
    given = manifest["metadata"]
    name = given["name"]
    if observed.is_copy:
        given = {"name": name}  # other controllers find objects by their labels and annotations
    subject = f"{app.operator_name} cannot add {manifest['kind']} {name}"
    kind = next((k for k in kinds(app) if (k.api_version, k.kind) == (manifest["apiVersion"], manifest["kind"])), None)
    if kind is None:
        raise Refused("InvalidSpec", f"{subject}: the application's object_kinds lacks this kind")
    if name in (observed.key.name + suffix for suffix in _RESERVED_SUFFIXES.get(kind, ())):
        raise Refused("NameTaken", f"{subject}: the cluster already has one of this name")
    metadata = owned_object(app.operator_name, observed.resource, kind, name, {})["metadata"]
    metadata["labels"] = {**given.get("labels", {}), **metadata["labels"]}
    metadata["annotations"] = {**given.get("annotations", {}), MARKER: name}
    return {**manifest, "metadata": {**given, **metadata}}


def obsolete(observed: ClusterObservation, manifests: Sequence[Manifest]) -> list[Delete]:
    """Return the deletions of the extra objects that are not among the manifests."""
    kept = {(manifest["kind"], manifest["metadata"]["name"]) for manifest in manifests}
    return [
        Delete(kind.api_version, kind.kind, meta.namespace, meta.name, meta.uid)
        for kind, meta in observed.extra_objects
        if (kind.kind, meta.name) not in kept and not meta.deletion_timestamp
    ]
