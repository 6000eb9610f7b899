"""The simulated API server: versioned objects and their ordered watch events."""

from __future__ import annotations

import itertools
from collections.abc import Mapping
from datetime import UTC, datetime
from typing import Any

import msgspec

from common.control.plan import Manifest
from common.kube.errors import Conflict, Invalid, NotFound
from common.kube.objects import Job, ObjectMeta, OwnerReference, RawObject, StatefulSet
from common.kube.resource import JOB, STATEFUL_SET, Resource, resource_of

NAMESPACE = "default"
_POLICY = "persistentVolumeClaimRetentionPolicy"
Event = tuple[str, Any, int]
"""The name, the new object (None after a deletion) and the resourceVersion."""


class Api:
    """All objects of one namespace. Objects are never modified in place."""

    def __init__(self) -> None:
        self.now = 0.0
        self.version = 0
        self.objects: dict[Resource, dict[str, Any]] = {}
        self.events: dict[Resource, list[Event]] = {}
        self.manifests: dict[str, Manifest] = {}
        """The applied manifests, by the resourceVersion that each produced."""
        self._uids = itertools.count(1)

    def of(self, resource: Resource) -> dict[str, Any]:
        """Return the objects of a kind by name."""
        return self.objects.setdefault(resource, {})

    def get(self, resource: Resource, name: str) -> Any:
        """Return an object, or None if it does not exist."""
        return self.of(resource).get(name)

    def uid(self, resource: Resource) -> str:
        """Return a new UID."""
        return f"{resource.kind.lower()}-{next(self._uids)}"

    def put(self, resource: Resource, new: Any) -> Any:
        """Store an object under a new resourceVersion and emit a watch event."""
        self.version += 1
        metadata = msgspec.structs.replace(new.metadata, resource_version=str(self.version))
        stored = msgspec.structs.replace(new, metadata=metadata)
        self.of(resource)[metadata.name] = stored
        self.events.setdefault(resource, []).append((metadata.name, stored, self.version))
        return stored

    def remove(self, resource: Resource, name: str) -> None:
        """Remove an object and emit a watch event."""
        if self.of(resource).pop(name, None) is not None:
            self.version += 1
            self.events.setdefault(resource, []).append((name, None, self.version))

    def apply(self, manifest: Manifest, policy: Manifest | None = None) -> Any:
        """Perform a server-side apply. For kinds that the simulation does not act on, only metadata is stored.

        `policy` is a StatefulSet's PVC retention policy, in addition to what the manifest sets.
        """
        resource = resource_of(manifest)
        name = manifest["metadata"]["name"]
        old = self.get(resource, name)
        payload: dict[str, Any] = {
            f: msgspec.Raw(msgspec.json.encode(manifest[f])) for f in ("spec", "data") if f in manifest
        }
        if resource == STATEFUL_SET:
            payload["spec"] = _with_policy(manifest["spec"], old, policy)
            _refuse_changed_claims(old, manifest)
            changed = old is None or bytes(old.spec) != bytes(payload["spec"])
            generation = 1 if old is None else old.metadata.generation + changed
            metadata = self._metadata(resource, manifest, old, generation)
            new: Any = StatefulSet(metadata=metadata, **payload)
            if old is not None:
                new.status = old.status
        elif resource == JOB:
            new = Job(metadata=self._metadata(resource, manifest, old), **payload)
            if old is not None:
                new.status = old.status
        else:
            new = RawObject(metadata=self._metadata(resource, manifest, old), **payload)
        stored = self.put(resource, new)
        self.manifests[stored.metadata.resource_version] = manifest
        return stored

    def manifest(self, stored: Any) -> Manifest | None:
        """Return the last applied manifest of an object, even if its status has changed since."""
        return self.manifests.get(stored.metadata.resource_version)

    def put_status(self, resource: Resource, new: Any) -> Any:
        """Store a status change and keep the record of the applied manifest."""
        manifest = self.manifest(new)
        stored = self.put(resource, new)
        if manifest is not None:
            self.manifests[stored.metadata.resource_version] = manifest
        return stored

    def patch(self, resource: Resource, name: str, patch: Manifest) -> Any:
        """Apply a JSON merge patch to the metadata, or to the status of a custom resource."""
        assert set(patch) <= {"metadata", "status"}, patch
        given = patch["metadata"]
        if not self.check(resource, name, given.get("uid"), given.get("resourceVersion")):
            raise NotFound(404, "NotFound", f"{name} not found")
        live = self.get(resource, name)
        changes = {"metadata": msgspec.convert(_merged(msgspec.to_builtins(live.metadata), given), ObjectMeta)}
        if "status" in patch:
            changes["status"] = _merged(live.status, patch["status"])
        return self.put_status(resource, msgspec.structs.replace(live, **changes))

    def check(self, resource: Resource, name: str, uid: str | None, resource_version: str | None = None) -> bool:
        """Check the preconditions of a deletion. Return False if the object is missing; raise
        Conflict on a mismatch.
        """
        live = self.get(resource, name)
        if live is None:
            return False
        if uid and live.metadata.uid != uid:
            raise Conflict(409, "Conflict", f"the UID of {name} is {live.metadata.uid}, not {uid}")
        if resource_version and live.metadata.resource_version != resource_version:
            raise Conflict(409, "Conflict", f"{name} was changed")
        return True

    def stamp(self) -> str:
        """Return the current time as a Kubernetes timestamp."""
        return datetime.fromtimestamp(self.now, UTC).isoformat()

    def _metadata(self, resource: Resource, manifest: Manifest, old: Any, generation: int = 1) -> ObjectMeta:
        given: Mapping[str, Any] = manifest["metadata"]
        applied = {} if old is None else (self.manifest(old) or {}).get("metadata", {}).get("annotations", {})
        patched = {} if old is None else {k: v for k, v in old.metadata.annotations.items() if k not in applied}
        return ObjectMeta(
            name=given["name"],
            namespace=NAMESPACE,
            uid=self.uid(resource) if old is None else old.metadata.uid,
            labels=given.get("labels", {}),
            annotations={**patched, **given.get("annotations", {})},
            owner_references=msgspec.convert(given.get("ownerReferences", ()), tuple[OwnerReference, ...]),
            creation_timestamp=self.stamp() if old is None else old.metadata.creation_timestamp,
            generation=generation,
        )


def _merged(old: Any, patch: Any) -> Any:
    if not isinstance(patch, Mapping):
        return patch
    old = old if isinstance(old, Mapping) else {}
    merged = {**old, **{name: _merged(old.get(name), value) for name, value in patch.items()}}
    return {name: value for name, value in merged.items() if value is not None}


def _with_policy(spec: Manifest, old: Any, policy: Manifest | None) -> msgspec.Raw:
    """Keep the existing scale-down retention policy if the applied StatefulSet does not set one."""
    before = {} if old is None else msgspec.json.decode(old.spec)[_POLICY]
    kept = {"whenScaled": "Retain", **before, **(policy or {}), **spec.get(_POLICY, {})}
    return msgspec.Raw(msgspec.json.encode({**spec, _POLICY: kept}))


def _refuse_changed_claims(old: Any, manifest: Manifest) -> None:
    if old is None:
        return
    before = msgspec.json.decode(old.spec).get("volumeClaimTemplates")
    if before != msgspec.json.decode(msgspec.json.encode(manifest["spec"].get("volumeClaimTemplates"))):
        raise Invalid(422, "Invalid", "updates to statefulset spec for volumeClaimTemplates are forbidden")
