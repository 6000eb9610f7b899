"""The fake API server's objects and writes, and the garbage collector."""

from __future__ import annotations

import uuid
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from random import Random
from typing import Literal, NamedTuple

from common.control.condition import timestamp
from common.kube.errors import Conflict, NotFound
from common.kube.json_types import JsonDict
from common.kube.resource import POD, PVC, STORAGE_CLASS, Resource, resource_of
from common.testing.kubernetes import admission
from common.testing.kubernetes.documents import applied, at, is_terminating, merged, name_of, owners_of
from common.testing.kubernetes.resizes import resized, resources_of

NAMESPACE = "default"
Actor = Literal["user", "operator", "kubernetes", "garbage collector"]
_FOREGROUND = "foregroundDeletion"
_ORPHAN = "orphan"
KUBELET_FINALIZER = "fake/kubelet"
"""Stands for the grace period of a pod."""
PVC_FINALIZER = "kubernetes.io/pvc-protection"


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
        self.resize_policies: list[Callable[[JsonDict], JsonDict]] = []
        """The same for a resized pod."""
        self._actor: Actor = "user"
        self._objects: dict[tuple[str, str], dict[str, JsonDict]] = defaultdict(dict)
        self._by_uid: dict[str, tuple[Resource, str]] = {}
        self._applied: dict[tuple[str, str], JsonDict] = {}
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

    def _of(self, resource: Resource) -> dict[str, JsonDict]:
        return self._objects[resource.group, resource.plural]

    def get(self, resource: Resource, name: str) -> JsonDict | None:
        """Return an object, or None."""
        return self._of(resource).get(name)

    def require(self, resource: Resource, name: str) -> JsonDict:
        """Return an object. Raises NotFound."""
        if (found := self.get(resource, name)) is None:
            raise NotFound(404, "NotFound", f'{resource.plural} "{name}" not found')
        return found

    def all(self, resource: Resource) -> list[JsonDict]:
        """Return the objects of a kind, the oldest first."""
        return list(self._of(resource).values())

    def owned(self, resource: Resource, owner: JsonDict) -> list[JsonDict]:
        """Return the objects of a kind that have this owner."""
        uid = owner["metadata"]["uid"]
        return [found for found in self._of(resource).values() for one in owners_of(found) if one["uid"] == uid]

    def create(self, manifest: JsonDict, resource: Resource | None = None, *, dry_run: bool = False) -> JsonDict:
        """Create an object. Raises Conflict if it exists, but only after admission."""
        resource = resource or resource_of(manifest)
        metadata = {
            "namespace": NAMESPACE if resource.namespaced else None,
            "uid": str(uuid.UUID(int=self._random.getrandbits(128))),
            "creationTimestamp": timestamp(self.now()),
            "generation": 1,
        }
        if resource == PVC:
            manifest = merged(manifest, {"metadata": {"finalizers": [PVC_FINALIZER]}})
        new = merged(manifest, {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": metadata})
        new.pop("status", None)
        if resource in (POD, PVC):
            new["status"] = {"phase": "Pending"}
        for policy in self.policies:
            new = policy(new)
        if self.get(resource, name_of(manifest)) is not None:
            raise Conflict(409, "AlreadyExists", f'{resource.plural} "{name_of(manifest)}" already exists')
        return self._write(resource, None, new, dry_run)

    def apply(
        self, manifest: JsonDict, manager: str, resource: Resource | None = None, *, dry_run: bool = False
    ) -> JsonDict:
        """Create or update an object with a forced server-side apply."""
        resource = resource or resource_of(manifest)
        old = self.get(resource, name_of(manifest))
        unmanaged = dict.fromkeys(("uid", "resourceVersion", "creationTimestamp", "generation"))
        fields = merged({}, merged(manifest, {"metadata": unmanaged, "status": None}))
        if old is not None:
            _check_update(old, manifest)
            previous = self._applied.get((old["metadata"]["uid"], manager), {})
            new = self._write(resource, old, applied(old, previous, fields), dry_run)
        elif manifest["metadata"].get("uid"):
            raise Conflict(409, "Conflict", f"uid mismatch: no existing object {name_of(manifest)} was found")
        else:
            new = self.create(fields, resource, dry_run=dry_run)
        if not dry_run:
            self._applied[new["metadata"]["uid"], manager] = fields
        return new

    def patch(self, resource: Resource, name: str, patch: JsonDict, subresource: str | None = None) -> JsonDict:
        """Apply a JSON merge patch to an object or to its status."""
        old = self.require(resource, name)
        _check_update(old, patch)
        fields = {field: value for field, value in patch.items() if (field == "status") == (subresource == "status")}
        new = merged(old, fields)
        if resource == POD and "spec" in fields and resources_of(new) != resources_of(old):
            raise admission.invalid(old, "resources change only by a strategic merge patch of the resize subresource")
        return self._write(resource, old, new)

    def resize(self, name: str, patch: JsonDict) -> JsonDict:
        """Apply a strategic merge patch to the `resize` subresource of a pod."""
        old = self.require(POD, name)
        _check_update(old, patch)
        new = resized(old, patch)
        for policy in self.resize_policies:
            new = policy(new)
        return self._write(POD, old, new)

    def set_status(self, resource: Resource, name: str, status: JsonDict) -> None:
        """Replace the status of an object."""
        old = self.require(resource, name)
        if old.get("status") != status:
            self._store(resource, old, {**old, "status": status})

    def delete(
        self, resource: Resource, name: str, propagation: str = "Background", preconditions: JsonDict | None = None
    ) -> None:
        """Delete an object, which stays while it has finalizers. Raises NotFound or Conflict."""
        old = self.require(resource, name)
        meta = old["metadata"]
        for field, expected in (preconditions or {}).items():
            if meta[field] != expected:
                raise Conflict(409, "Conflict", f"Precondition failed: {field} of {name} is not {expected}")
        if is_terminating(old):
            return
        finalizers = list(meta.get("finalizers", ()))
        if propagation != "Background":
            finalizers.append(_ORPHAN if propagation == "Orphan" else _FOREGROUND)
        if resource == POD and old["spec"].get("nodeName") and old["status"]["phase"] in ("Pending", "Running"):
            finalizers.append(KUBELET_FINALIZER)
        deletion = {"finalizers": finalizers, "deletionTimestamp": timestamp(self.now())}
        self._store(resource, old, merged(old, {"metadata": deletion}))

    def finalize(self, resource: Resource, name: str, finalizer: str) -> None:
        """Remove a finalizer."""
        remaining = [one for one in self.require(resource, name)["metadata"]["finalizers"] if one != finalizer]
        self.patch(resource, name, {"metadata": {"finalizers": remaining}})

    def set_owners(self, resource: Resource, found: JsonDict, owners: list[JsonDict]) -> None:
        """Replace the owner references of an object."""
        if owners != owners_of(found):
            self.patch(resource, name_of(found), {"metadata": {"ownerReferences": owners or None}})

    def _write(self, resource: Resource, old: JsonDict | None, new: JsonDict, dry_run: bool = False) -> JsonDict:
        new = admission.with_defaults(new)
        admission.validate(old, new, self._of(STORAGE_CLASS))
        if old is not None and old.get("spec") != new.get("spec"):
            new = merged(new, {"metadata": {"generation": old["metadata"]["generation"] + 1}})
        return new if dry_run or new == old else self._store(resource, old, new)

    def _store(self, resource: Resource, old: JsonDict | None, new: JsonDict) -> JsonDict:
        self.version += 1
        meta = {**new["metadata"], "resourceVersion": str(self.version)}
        new = {**new, "metadata": meta}
        is_gone = is_terminating(new) and not meta.get("finalizers")
        if is_gone:
            del self._of(resource)[meta["name"]]
            del self._by_uid[meta["uid"]]
        else:
            self._of(resource)[meta["name"]] = new
            self._by_uid[meta["uid"]] = (resource, meta["name"])
        if is_terminating(new) or any(owner["uid"] not in self._by_uid for owner in owners_of(new)):
            self._may_have_garbage = True
        change = Change(resource, old, None if is_gone else new, self._actor)
        for listener in self.listeners:
            listener(change)
        return new

    def collect_garbage(self) -> None:
        """Delete the objects whose owners are gone, and carry out orphaning and foreground deletions."""
        while self._may_have_garbage:
            self._may_have_garbage = False
            with self.acting_as("garbage collector"):
                for resource, name in list(self._by_uid.values()):
                    if (found := self.get(resource, name)) is not None:
                        self._collect(resource, found)

    def _collect(self, resource: Resource, found: JsonDict) -> None:
        owners = [owner for owner in owners_of(found) if owner["uid"] in self._by_uid]
        if owners:
            self.set_owners(resource, found, owners)
        elif owners_of(found):
            self.delete(resource, name_of(found))
        for finalizer in found["metadata"].get("finalizers", ()):
            if finalizer in (_ORPHAN, _FOREGROUND):
                self._release_dependents(resource, found, finalizer)

    def _release_dependents(self, resource: Resource, owner: JsonDict, finalizer: str) -> None:
        kinds = dict.fromkeys(kind for kind, _ in self._by_uid.values())
        dependents = [(kind, found) for kind in kinds for found in self.owned(kind, owner)]
        for kind, found in dependents:
            others = [one for one in owners_of(found) if one["uid"] != owner["metadata"]["uid"]]
            if finalizer == _ORPHAN or others:
                self.set_owners(kind, found, others)
            else:
                self.delete(kind, name_of(found), "Foreground")
        if not any(self.owned(kind, owner) for kind in kinds):
            self.finalize(resource, name_of(owner), finalizer)


def _check_update(old: JsonDict, update: JsonDict) -> None:
    if at(update, "metadata", "resourceVersion") not in (None, "", old["metadata"]["resourceVersion"]):
        raise Conflict(409, "Conflict", f"{old['kind']} {name_of(old)}: the object has been modified")
    if at(update, "metadata", "uid") not in (None, "", old["metadata"]["uid"]):
        raise admission.invalid(old, "metadata.uid: field is immutable")
