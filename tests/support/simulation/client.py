"""The operator's client for the simulated API server, with injected write failures."""

from __future__ import annotations

import random
from typing import Any

import msgspec

from common.kube.errors import ApiError, Conflict, NotFound, Unreachable
from common.kube.resource import POD, PVC, STATEFUL_SET, Resource, resource_of
from common.resources.kind import CustomResource
from tests.support.simulation import volumes
from tests.support.simulation.api import Api
from tests.support.simulation.cluster import Kubernetes
from tests.support.simulation.invariants import InvariantChecker
from tests.support.simulation.trace import Trace


class Killed(BaseException):
    """The operator was killed at this point."""


class Gate:
    """Intercepts every write, to fail it before or after it takes effect or to kill the operator."""

    def __init__(self, rng: random.Random, trace: Trace) -> None:
        self._rng = rng
        self._trace = trace
        self.writes = 0
        self.failing = 0.0
        """The fraction of writes that fail."""
        self.killed_in: int | None = None
        """The number of writes until the operator is killed; -1 kills it right after the next write."""

    def before(self, what: str) -> None:
        """Inject a fault before a write."""
        if self.killed_in is not None:
            self.killed_in -= 1
            if self.killed_in < 0:
                self.killed_in = None
                self._trace.log("the operator is killed before: {}", what)
                raise Killed
        if self._rng.random() < self.failing / 2:
            self._trace.log("the API server rejects: {}", what)
            raise ApiError(500, "InternalError", "etcdserver: request timed out")

    def after(self, what: str) -> None:
        """Inject a fault after a write has taken effect."""
        self.writes += 1
        self._trace.log("  -> {}", what)
        if self._rng.random() < self.failing / 2:
            self._trace.log("the response is lost: {}", what)
            raise Unreachable("no response")


class FakeClient:
    """The part of common.kube.client.Client that operators use, backed by the simulated API server."""

    def __init__(self, api: Api, kubernetes: Kubernetes, checker: InvariantChecker, gate: Gate) -> None:
        self._api = api
        self._kubernetes = kubernetes
        self._checker = checker
        self._gate = gate

    async def list_(
        self, resource: Resource, namespace: str | None, type_: type[Any], label_selector: str = "", **_: Any
    ) -> tuple[list[Any], str]:
        """List the current objects."""
        desired = dict(pair.split("=", 1) for pair in label_selector.split(",") if pair)
        found = [
            o for o in self._api.of(resource).values()
            if all(o.metadata.labels.get(k) == v for k, v in desired.items())
        ]  # fmt: skip
        return found, str(self._api.version)

    async def get_as(self, resource: Resource, namespace: str | None, name: str, type_: type[Any]) -> Any:
        """Return the current state of one object."""
        return self._api.get(resource, name)

    async def delete(
        self, resource: Resource, namespace: str | None, name: str, uid: str | None = None,
        resource_version: str | None = None, propagation: str = "Background",
    ) -> bool:  # fmt: skip
        """Delete, with preconditions."""
        what = f"delete {resource.kind} {name}"
        self._gate.before(what)
        if not self._api.check(resource, name, uid, resource_version):
            return False
        live = self._api.get(resource, name)
        if live.metadata.deletion_timestamp is not None:
            return True
        if resource == POD:
            self._checker.deletes_pod(live)
            self._kubernetes.end(live)
        elif resource == PVC:
            self._checker.deletes_pvc(live)
            self._kubernetes.delete_pvc(live)
        else:
            self._checker.deletes(resource, live, propagation)
            self._api.remove(resource, name)
            if resource == STATEFUL_SET and propagation != "Orphan":
                for pod in self._kubernetes.pods_of(name):
                    self._kubernetes.end(pod)
        self._gate.after(what)
        return True

    async def get(self, resource: Resource, namespace: str | None, name: str) -> bytes | None:
        """Return one object as JSON."""
        found = self._api.get(resource, name)
        return None if found is None else msgspec.json.encode(found)

    async def merge_patch(
        self, resource: Resource, namespace: str | None, name: str, patch: Any, subresource: str | None = None
    ) -> bytes:
        """Apply a JSON merge patch to metadata, a status, a PVC's size or a StatefulSet's replicas."""
        what = f"patch {resource.kind} {name}"
        self._gate.before(what)
        if "spec" not in patch:
            stored = self._api.patch(resource, name, patch)
        elif resource == PVC:
            self._checker.grows(name, patch["spec"]["resources"]["requests"]["storage"])
            stored = volumes.patch(self._api, name, patch)
        else:
            stored = self._scale(name, patch)
        self._gate.after(what)
        if isinstance(stored, CustomResource):
            spec = msgspec.Raw(stored.spec_json) if stored.spec_json else stored.spec
            stored = {"metadata": stored.metadata, "spec": spec, "status": stored.status}
        return msgspec.json.encode(stored)

    def _scale(self, name: str, patch: Any) -> Any:
        given = patch["metadata"]
        if not self._api.check(STATEFUL_SET, name, given["uid"], given["resourceVersion"]):
            raise NotFound(404, "NotFound", f"{name} not found")
        known = self._api.manifest(self._api.get(STATEFUL_SET, name))
        assert known is not None
        manifest = {**known, "spec": {**known["spec"], "replicas": patch["spec"]["replicas"]}}
        if not self._api.get(STATEFUL_SET, name).metadata.owner_references:  # orphaned or imported in the meantime
            manifest["metadata"] = {**known["metadata"], "ownerReferences": []}
        self._checker.applies(manifest)
        return self._api.apply(manifest, patch["spec"].get("persistentVolumeClaimRetentionPolicy"))

    async def create(self, manifest: Any) -> bytes:
        """Create an object that does not exist yet."""
        name = manifest["metadata"]["name"]
        if self._api.get(resource_of(manifest), name) is not None:
            raise Conflict(409, "AlreadyExists", f"{name} already exists")
        return msgspec.json.encode(await self.apply(manifest, ""))

    async def apply(self, manifest: Any, field_manager: str, dry_run: bool = False, **_: Any) -> Any:
        """Server-side apply. Returns the object itself instead of its JSON."""
        if dry_run:
            return manifest
        what = f"apply {manifest['kind']} {manifest['metadata']['name']}"
        self._gate.before(what)
        given = manifest["metadata"]
        exists = self._api.check(resource_of(manifest), given["name"], given.get("uid"), given.get("resourceVersion"))
        if given.get("uid") and not exists:
            raise Conflict(409, "Conflict", f"{given['name']} has a UID, but does not exist")
        self._checker.applies(manifest)
        stored = self._api.apply(manifest)
        self._gate.after(what)
        return stored
