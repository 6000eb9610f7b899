"""The fake API server's objects and writes, and the garbage collector."""

from __future__ import annotations

import uuid
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from random import Random
from typing import Literal, NamedTuple

from common.json_types import JsonDict
from common.kube.errors import Conflict, Forbidden, NotFound
from common.kube.resource import NAMESPACE as NAMESPACES
from common.kube.resource import POD, PVC, STORAGE_CLASS, Resource, resource_of
from common.testing.kubernetes import admission, managed_fields
from common.testing.kubernetes.documents import at, is_terminating, merged, name_of, namespace_of, owners_of
from common.testing.kubernetes.resizes import resized, resources_of
from common.text import timestamp

NAMESPACE = "default"
"""The namespace of every call that names none."""
Actor = Literal["user", "operator", "kubernetes", "garbage collector"]
_FOREGROUND = "foregroundDeletion"
_ORPHAN = "orphan"
KUBELET_FINALIZER = "fake/kubelet"
"""Stands for the grace period of a pod."""
PVC_FINALIZER = "kubernetes.io/pvc-protection"
_NAMESPACE_FINALIZER = "fake/namespace"
"""Stands for `spec.finalizers` of a namespace."""
_SYSTEM_FIELDS = ("uid", "resourceVersion", "creationTimestamp", "generation", "deletionTimestamp")


class Change(NamedTuple):
    """One write."""

    resource: Resource
    old: JsonDict | None
    new: JsonDict | None
    actor: Actor

    @property
    def object(self) -> JsonDict:
        """The last state of the object."""
        return self.new or self.old or {}

    @property
    def begins_deletion(self) -> bool:
        """Whether this is the first request to delete the object."""
        return self.old is not None and not is_terminating(self.old) and (not self.new or is_terminating(self.new))

    @property
    def only_status(self) -> bool:
        """Whether it is a write of the status."""
        return self.old is not None and self.new is not None and self.old.get("status") != self.new.get("status")


class Api:
    """Stores JSON objects, which must never be changed in place. It checks neither schemas nor RBAC."""

    def __init__(self, clock: Callable[[], float]) -> None:
        self.now = clock
        self.version = 1
        self.listeners: list[Callable[[Change], None]] = []
        self.policies: list[Callable[[JsonDict], JsonDict]] = []
        """Admission policies, which rewrite a new object or raise Forbidden."""
        self.update_policies: list[Callable[[JsonDict], JsonDict]] = []
        """The same for an updated object."""
        self.resize_policies: list[Callable[[JsonDict], JsonDict]] = []
        """The same for a resized pod."""
        self._actor: Actor = "user"
        self._objects: dict[tuple[str, str, str], dict[str, JsonDict]] = defaultdict(dict)
        self._by_uid: dict[str, tuple[Resource, str, str]] = {}
        self._managers: dict[str, managed_fields.Managers] = {}
        self._may_have_garbage = False
        self._random = Random(0)  # noqa: S311 - repeatable UIDs

    @contextmanager
    def acting_as(self, actor: Actor) -> Iterator[None]:
        """Attribute the writes of a block."""
        previous = self._actor
        self._actor = actor
        try:
            yield
        finally:
            self._actor = previous

    def _of(self, resource: Resource, namespace: str = NAMESPACE) -> dict[str, JsonDict]:
        return self._objects[resource.group, resource.plural, namespace if resource.namespaced else ""]

    def get(self, resource: Resource, name: str, namespace: str = NAMESPACE) -> JsonDict | None:
        """Return an object, or None."""
        return self._of(resource, namespace).get(name)

    def require(self, resource: Resource, name: str, namespace: str = NAMESPACE) -> JsonDict:
        """Return an object. Raises NotFound."""
        if (found := self.get(resource, name, namespace)) is None:
            raise NotFound(404, "NotFound", f'{resource.plural} "{name}" not found')
        return found

    def all(self, resource: Resource, namespace: str | None = NAMESPACE) -> list[JsonDict]:
        """Return the objects of a kind, the oldest of a namespace first. None stands for all namespaces."""
        if namespace is None and resource.namespaced:
            return [found for name in self._of(NAMESPACES) for found in self.all(resource, name)]
        return list(self._of(resource, namespace or "").values())

    def owned(self, resource: Resource, owner: JsonDict) -> list[JsonDict]:
        """Return the objects of a kind that have this owner."""
        uid = owner["metadata"]["uid"]
        candidates = self.all(resource, owner["metadata"].get("namespace"))
        return [found for found in candidates for one in owners_of(found) if one["uid"] == uid]

    def create(self, manifest: JsonDict, resource: Resource | None = None, *, dry_run: bool = False) -> JsonDict:
        """Create an object. Raises Conflict if it exists, but only after admission."""
        fields = _writable(manifest)
        managers = managed_fields.after_update({}, {}, fields)
        return self._create(resource or resource_of(manifest), fields, managers, dry_run)

    def apply(
        self,
        manifest: JsonDict,
        manager: str,
        resource: Resource | None = None,
        *,
        dry_run: bool = False,
        force: bool = True,
    ) -> JsonDict:
        """Create or update an object with a server-side apply."""
        resource = resource or resource_of(manifest)
        old = self.get(resource, name_of(manifest), namespace_of(manifest) or NAMESPACE)
        fields = _writable(manifest)
        if old is None:
            if manifest["metadata"].get("uid"):
                raise Conflict(409, "Conflict", f"uid mismatch: no existing object {name_of(manifest)} was found")
            new, managers = managed_fields.applied({"metadata": {}}, {}, fields, manager, force=force)
            return self._create(resource, new, managers, dry_run)
        managers = self._managers[old["metadata"]["uid"]]
        new, managers = managed_fields.applied(old, managers, fields, manager, force=force)
        _check_update(old, manifest)
        return self._update(resource, old, new, managers, dry_run)

    def replace(self, resource: Resource, manifest: JsonDict) -> JsonDict:
        """Replace all of an object except its status."""
        old = self.require(resource, name_of(manifest), namespace_of(manifest) or NAMESPACE)
        _check_update(old, manifest)
        kept: JsonDict = {field: old[field] for field in ("apiVersion", "kind", "status") if field in old}
        kept["metadata"] = {field: old["metadata"].get(field) for field in ("namespace", *_SYSTEM_FIELDS)}
        return self._edit(resource, old, merged(_writable(manifest), kept))

    def patch(
        self, resource: Resource, name: str, patch: JsonDict, subresource: str | None = None, namespace: str = NAMESPACE
    ) -> JsonDict:
        """Apply a JSON merge patch to an object or to its status."""
        old = self.require(resource, name, namespace)
        if subresource == "status" and admission.is_custom(resource):
            patch = merged(patch, {"metadata": {"uid": None}})  # the stored metadata is restored before validation
        _check_update(old, patch)
        if subresource == "status":
            new = merged(old, {"status": patch.get("status", {})})
            return old if new == old else self._store(resource, old, new)
        fields = {field: value for field, value in patch.items() if field != "status"}
        system = {field: old["metadata"].get(field) for field in _SYSTEM_FIELDS}
        new = merged(merged(old, fields), {"metadata": system})
        if resource == POD and "spec" in fields and resources_of(new) != resources_of(old):
            raise admission.invalid(old, "resources change only by a strategic merge patch of the resize subresource")
        return self._edit(resource, old, new)

    def resize(self, name: str, patch: JsonDict, namespace: str = NAMESPACE) -> JsonDict:
        """Apply a strategic merge patch to the `resize` subresource of a pod."""
        old = self.require(POD, name, namespace)
        _check_update(old, patch)
        new = resized(old, patch)
        for policy in self.resize_policies:
            new = policy(new)
        return self._edit(POD, old, new)

    def set_status(self, resource: Resource, name: str, status: JsonDict, namespace: str = NAMESPACE) -> None:
        """Replace the status of an object."""
        old = self.require(resource, name, namespace)
        if old.get("status") != status:
            self._store(resource, old, {**old, "status": status})

    def delete(
        self,
        resource: Resource,
        name: str,
        propagation: str = "Background",
        preconditions: JsonDict | None = None,
        namespace: str = NAMESPACE,
        grace_seconds: int | None = None,
    ) -> None:
        """Delete an object, which stays while it has finalizers. Raises NotFound or Conflict."""
        old = self.require(resource, name, namespace)
        meta = old["metadata"]
        for field, expected in (preconditions or {}).items():
            if meta[field] != expected:
                raise Conflict(409, "Conflict", f"Precondition failed: {field} of {name} is not {expected}")
        present = meta.get("finalizers", [])
        if KUBELET_FINALIZER in present:
            return
        finalizers = [one for one in present if one not in (_ORPHAN, _FOREGROUND)]
        if propagation != "Background":
            finalizers.append(_ORPHAN if propagation == "Orphan" else _FOREGROUND)
        if is_terminating(old):
            if set(finalizers) != set(present):  # the latest propagation policy counts
                self._store(resource, old, merged(old, {"metadata": {"finalizers": finalizers}}))
            return
        if resource == POD and old["spec"].get("nodeName") and old["status"]["phase"] in ("Pending", "Running"):
            finalizers.append(KUBELET_FINALIZER)
        if resource == NAMESPACES:
            finalizers.append(_NAMESPACE_FINALIZER)
        deletion = {"finalizers": finalizers, "deletionTimestamp": timestamp(self.now())}
        requested = {} if grace_seconds is None else {"deletionGracePeriodSeconds": grace_seconds}
        self._store(resource, old, _next_generation(merged(old, {"metadata": deletion | requested})))

    def finalize(self, resource: Resource, name: str, finalizer: str, namespace: str = NAMESPACE) -> None:
        """Remove a finalizer."""
        finalizers = self.require(resource, name, namespace)["metadata"].get("finalizers", ())
        remaining = [one for one in finalizers if one != finalizer]
        self.patch(resource, name, {"metadata": {"finalizers": remaining}}, namespace=namespace)

    def set_owners(self, resource: Resource, found: JsonDict, owners: list[JsonDict]) -> None:
        """Replace the owner references of an object."""
        if owners != owners_of(found):
            patch = {"metadata": {"ownerReferences": owners}}
            self.patch(resource, name_of(found), patch, namespace=namespace_of(found))

    def _create(
        self, resource: Resource, fields: JsonDict, managers: managed_fields.Managers, dry_run: bool
    ) -> JsonDict:
        namespace = namespace_of(fields) or NAMESPACE
        if resource.namespaced and is_terminating(self.require(NAMESPACES, namespace)):
            message = f"unable to create new content in namespace {namespace} because it is being terminated"
            raise Forbidden(403, "Forbidden", message)
        uid = str(uuid.UUID(int=self._random.getrandbits(128)))
        metadata = {
            "name": fields["metadata"].get("name") or fields["metadata"]["generateName"] + uid[:5],
            "namespace": namespace if resource.namespaced else None,
            "uid": uid,
            "creationTimestamp": timestamp(self.now()),
            "generation": 1 if admission.has_generation(resource) else None,
        }
        if resource == PVC:
            metadata["finalizers"] = list(dict.fromkeys([*fields["metadata"].get("finalizers", ()), PVC_FINALIZER]))
        new = merged(fields, {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": metadata})
        if resource in (POD, PVC):
            new["status"] = {"phase": "Pending"}
        new = self._admit(None, new, self.policies)
        if self.get(resource, name_of(new), namespace) is not None:
            raise Conflict(409, "AlreadyExists", f'{resource.plural} "{name_of(new)}" already exists')
        if dry_run:
            return new
        self._managers[uid] = managers
        return self._store(resource, None, new)

    def _edit(self, resource: Resource, old: JsonDict, new: JsonDict) -> JsonDict:
        managers = managed_fields.after_update(self._managers[old["metadata"]["uid"]], old, new)
        return self._update(resource, old, new, managers, dry_run=False)

    def _update(
        self, resource: Resource, old: JsonDict, new: JsonDict, managers: managed_fields.Managers, dry_run: bool
    ) -> JsonDict:
        new = self._admit(old, new, self.update_policies)
        if old.get("spec") != new.get("spec"):
            new = _next_generation(new)
        if dry_run:
            return new
        self._managers[old["metadata"]["uid"]] = managers
        return old if new == old else self._store(resource, old, new)

    def _admit(self, old: JsonDict | None, new: JsonDict, policies: list[Callable[[JsonDict], JsonDict]]) -> JsonDict:
        for policy in policies:
            new = policy(new)
        new = admission.with_defaults(new)
        admission.validate(old, new, self._of(STORAGE_CLASS))
        return new

    def _store(self, resource: Resource, old: JsonDict | None, new: JsonDict) -> JsonDict:
        self.version += 1
        meta = {**new["metadata"], "resourceVersion": str(self.version)}
        new = {**new, "metadata": meta}
        namespace = meta.get("namespace", "")
        is_gone = is_terminating(new) and not meta.get("finalizers")
        if is_gone:
            del self._of(resource, namespace)[meta["name"]]
            del self._by_uid[meta["uid"]]
            del self._managers[meta["uid"]]
        else:
            self._of(resource, namespace)[meta["name"]] = new
            self._by_uid[meta["uid"]] = (resource, meta["name"], namespace)
        if is_terminating(new) or not all(self._exists(owner, namespace) for owner in owners_of(new)):
            self._may_have_garbage = True
        change = Change(resource, old, None if is_gone else new, self._actor)
        for listener in self.listeners:
            listener(change)
        return new

    def _exists(self, owner: JsonDict, namespace: str) -> bool:
        """An owner in another namespace counts as absent."""
        location = self._by_uid.get(owner["uid"])
        return location is not None and location[2] in ("", namespace)

    def collect_garbage(self) -> None:
        """Delete the objects whose owners are gone, and finish orphaning, foreground and namespace deletions."""
        while self._may_have_garbage:
            self._may_have_garbage = False
            with self.acting_as("garbage collector"):
                for location in list(self._by_uid.values()):
                    if (found := self.get(*location)) is not None:
                        self._collect(location[0], found)

    def _collect(self, resource: Resource, found: JsonDict) -> None:
        namespace = namespace_of(found)
        if not is_terminating(found):
            owners = [owner for owner in owners_of(found) if self._exists(owner, namespace)]
            if owners:
                self.set_owners(resource, found, owners)
            elif owners_of(found):
                self.delete(resource, name_of(found), namespace=namespace)
            return
        for finalizer in found["metadata"]["finalizers"]:
            if finalizer in (_ORPHAN, _FOREGROUND):
                self._release_dependents(resource, found, finalizer)
            elif finalizer == _NAMESPACE_FINALIZER:
                self._empty_namespace(name_of(found))

    def _release_dependents(self, resource: Resource, owner: JsonDict, finalizer: str) -> None:
        uid = owner["metadata"]["uid"]
        kinds = dict.fromkeys(kind for kind, _, _ in self._by_uid.values())
        dependents = [(kind, found) for kind in kinds for found in self.owned(kind, owner)]
        for kind, found in dependents:
            others = [one for one in owners_of(found) if one["uid"] != uid]
            if finalizer == _ORPHAN or (others and not is_terminating(found)):
                self.set_owners(kind, found, others)
            elif not is_terminating(found):
                self.delete(kind, name_of(found), "Foreground", namespace=namespace_of(found))
        references = [one for kind in kinds for found in self.owned(kind, owner) for one in owners_of(found)]
        if not any(one["uid"] == uid and one.get("blockOwnerDeletion") for one in references):
            self.finalize(resource, name_of(owner), finalizer, namespace_of(owner))

    def _empty_namespace(self, namespace: str) -> None:
        contents = [(resource, name) for resource, name, home in self._by_uid.values() if home == namespace]
        for resource, name in contents:
            self.delete(resource, name, namespace=namespace)
        if not contents:
            self.finalize(NAMESPACES, namespace, _NAMESPACE_FINALIZER)


def _writable(manifest: JsonDict) -> JsonDict:
    """Return a manifest without nulls, and without the fields that only the API server or a subresource sets."""
    fields: JsonDict = merged({}, merged(manifest, {"metadata": dict.fromkeys(_SYSTEM_FIELDS), "status": None}))
    return fields


def _next_generation(found: JsonDict) -> JsonDict:
    meta = found["metadata"]
    return {**found, "metadata": {**meta, "generation": meta["generation"] + 1}} if "generation" in meta else found


def _check_update(old: JsonDict, update: JsonDict) -> None:
    if at(update, "metadata", "resourceVersion") not in (None, "", old["metadata"]["resourceVersion"]):
        raise Conflict(409, "Conflict", f"{old['kind']} {name_of(old)}: the object has been modified")
    if at(update, "metadata", "uid") not in (None, "", old["metadata"]["uid"]):
        raise admission.invalid(old, "metadata.uid: field is immutable")
