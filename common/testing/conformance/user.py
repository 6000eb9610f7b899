"""What a user can do to the cluster under test."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple, Protocol

from common.control.admission import OperationType
from common.json_types import JsonDict
from common.kube.resource import Resource, resource_of
from common.testing.kubernetes.cluster import FakeKubernetes
from common.testing.kubernetes.documents import at, copied, merged, name_of

ManifestPath = tuple[str | int, ...]
ANNOTATIONS = ("metadata", "annotations")


@dataclass(frozen=True)
class UserAction:
    """Something that a user requests. It must be possible in every state, and twice in a row."""

    request: Callable[[User], object]
    types: tuple[OperationType, ...] = ()
    """The operations that it exercises. Each must be reported when the action is paired with itself."""
    side_effects: tuple[OperationType, ...] = ()
    """Further operations that it may cause."""
    prepare: Callable[[User], object] | None = None
    """Brings the settled cluster into the state that the action needs, before either action of the pair."""
    under_way: Callable[[User], object] | None = None
    """Whether it is time for the second action. By default, that is soon after a pod or PVC has changed."""
    lift: Callable[[User], object] | None = None
    """Ends a lasting state, once nothing else happens."""
    lift_order: int = 0
    """The lowest is lifted first: pause has -2, a closed window -1, and hibernation 1."""
    unmet: Callable[[User], str] | None = None
    """Says which of its effects is still missing at the end, beyond what `mismatch` compares."""
    creates: bool = False
    """Whether it calls `User.submit`. A pair with such an action starts without a cluster, and skips `prepare`."""
    partners: tuple[str, ...] | None = None
    """For an expensive action: the others that it is paired with by default. Explicit timings pair it with all."""
    remedy: Callable[[User], bool] | None = None
    """Like the adapter's `remedy`, once the action has been requested."""


class Request(NamedTuple):
    """An action that has been requested."""

    name: str
    action: UserAction
    time: float


class Session(Protocol):
    """The scenario, as far as an action needs it."""

    def wait(self, seconds: float, until: Callable[[], object] = bool) -> bool:
        """Let time pass until a condition holds, and return whether it does."""

    def expect(self, unmet: Callable[[], str]) -> None:
        """Wait until nothing is unmet. Raises Violation if that does not happen."""

    def settle(self) -> None:
        """Wait until the cluster is ready, matches its spec and is at rest. Raises Violation."""

    def stall_watch(self, resource: Resource, seconds: float) -> None:
        """Keep the operator's cache of a kind from being updated."""

    def forecast(self, before: JsonDict | None, after: JsonDict) -> None:
        """Run `triad plan` for an edit."""


class User:
    """Keeps the cluster's manifest, and runs `triad plan` before each apply."""

    def __init__(
        self, kubernetes: FakeKubernetes, session: Session, manifest: JsonDict, fields: Mapping[str, ManifestPath]
    ) -> None:
        self.kubernetes = kubernetes
        self.session = session
        self.manifest: JsonDict = copied(manifest)
        self.name = name_of(manifest)
        self.resource = resource_of(manifest)
        self.requests: list[Request] = []
        self.runs: list[JsonDict] = []
        """The snapshots, restores and rehearsals that must succeed."""
        self._fields = fields
        self._changed_at: dict[str, float] = {}
        self._names = 0

    @property
    def cluster(self) -> JsonDict | None:
        """The live resource, if it exists."""
        return self.kubernetes.api.get(self.resource, self.name)

    def get(self, setting: str) -> Any:
        """Return one of the adapter's `fields` from the manifest; None if it is not set."""
        path = self._fields.get(setting)
        value = None if path is None else at(self.manifest, *path)
        return json.loads(value) if value and path and path[:2] == ANNOTATIONS else value

    def set(self, setting: str, value: object, *, plan: bool = True) -> None:
        """Change one of the adapter's `fields`. None removes it, and an annotation gets the value as JSON."""
        path = self._fields[setting]
        if value != self.get(setting):
            self._changed_at[setting] = self.kubernetes.now
        self.kubernetes.log(f"user sets {setting} to {value}")
        self.manifest = copied(self.manifest)
        parent: Any = self.manifest
        for step in path[:-1]:
            parent = parent[step] if isinstance(step, int) else parent.setdefault(step, {})
        if value is None:
            parent.pop(path[-1], None)
        else:
            parent[path[-1]] = json.dumps(value) if path[:2] == ANNOTATIONS else value
        if self.cluster is not None:
            self.apply(self.manifest, plan=plan)

    def since(self, setting: str) -> float | None:
        """Return when a setting got its value, or None if it is not set."""
        return self._changed_at.get(setting, 0.0) if self.get(setting) else None

    def edit(self, patch: JsonDict) -> None:
        """Change the manifest with a merge patch, and apply it if the cluster exists."""
        self.kubernetes.log(f"user edits {patch}")
        self.manifest = merged(self.manifest, patch)
        if self.cluster is not None:
            self.submit()

    def annotate(self, name: str, value: str | None) -> None:
        """Set or remove an annotation of the cluster."""
        self.edit({"metadata": {"annotations": {name: value}}})

    def submit(self) -> None:
        """Apply the manifest, which creates the cluster if it does not exist."""
        self.apply(self.manifest)

    def apply(self, manifest: JsonDict, *, plan: bool = True) -> None:
        """Apply any object."""
        api = self.kubernetes.api
        manifest = copied(manifest)
        if plan:
            before = api.get(resource_of(manifest), name_of(manifest))
            self.session.forecast(before, api.apply(manifest, "kubectl", dry_run=True))
        api.apply(manifest, "kubectl")

    def run(self, resource: Resource, spec: JsonDict, *, plan: bool = True) -> str:
        """Create a snapshot, restore or rehearsal, and return its name. It must succeed if the cluster exists."""
        name = self.unique(resource.kind.lower())
        manifest = {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": {"name": name}, "spec": spec}
        self.apply(manifest, plan=plan)
        if self.cluster is not None:
            self.runs.append(manifest)
        return name

    def unique(self, prefix: str) -> str:
        """Return a new name."""
        self._names += 1
        return f"{prefix}-{self._names}"

    def requested(self, *types: OperationType) -> list[float]:
        """Return the times of the requests that may cause an operation of one of these types."""
        return [one.time for one in self.requests if {*one.action.types, *one.action.side_effects} & {*types}]

    def did(self, *names: str) -> bool:
        """Whether one of these actions has been requested."""
        return any(request.name in names for request in self.requests)
