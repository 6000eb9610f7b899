"""What an application tells the core about itself."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path
from typing import Any, Literal

from common.control.admission import Operation
from common.control.plan import Call, Manifest, Plan
from common.kube.resource import Resource
from common.replicated.api import ClusterSpec, ClusterStatus, RestoreSpec, SnapshotSpec, rehearsal_kind_of, run_kinds
from common.replicated.observation import ClusterObservation, Member
from common.resources.kind import Kind

DATA_DIRECTORY = "/var/lib/data/current"
"""Where a member keeps its data. It does not exist on a new volume; the parent directory is the mount point."""
TLS_DIRECTORY = "/var/run/tls"
"""Has `tls.crt`, `tls.key` and `ca.crt` in each member. The certificate's common name is `member`."""


@dataclass(frozen=True)
class Credential:
    """A key of a Secret in the cluster's namespace. Its value must be text."""

    secret: str
    key: str


@dataclass(frozen=True, kw_only=True)
class ClusterContext[AppSpecT: ClusterSpec = Any]:
    """What probes, calls and backups know about their cluster."""

    spec: AppSpecT = field(default=None, repr=False, compare=False)  # type: ignore[assignment]
    """The spec in effect, which an outdated pod does not run yet. In a Job, it lacks `podTemplate` and `jobs`."""
    credentials: Mapping[str, str] = field(default_factory=dict, repr=False, compare=False)
    """The values of the application's `credentials`."""

    def mask(self, text: str) -> str:
        """Return a text without the values of the credentials."""
        values = filter(None, (value.strip() for value in self.credentials.values()))
        for value in sorted(values, key=len, reverse=True):
            text = text.replace(value, "***")
        return text


@dataclass(frozen=True)
class Connection[AppSpecT: ClusterSpec = Any](ClusterContext[AppSpecT]):
    """How to reach a member or the Service, with the client certificate whose common name is `admin`."""

    address: str
    """The IP address or host name to connect to."""
    port: int
    server_name: str
    """The name to verify in the server's certificate."""
    tls: Path
    """A directory with `tls.crt`, `tls.key` and `ca.crt`."""
    member: str = ""
    """The pod that is expected at the address; empty for the Service."""


@dataclass(frozen=True)
class Backups:
    """How to take and load a snapshot. The core adds schedules, storage backends, encryption and retention."""

    take: Callable[[Connection], Iterable[bytes]]
    """Yields a snapshot. It raises Failure, at the latest after the last chunk, unless that is complete."""
    load: Callable[[Iterator[bytes], Path], None] | Callable[[Iterator[bytes], Path, ClusterContext], None]
    """Unpacks a snapshot into an empty directory, which becomes the first member's DATA_DIRECTORY. It gets the
    ClusterContext if it requires a third argument."""
    extension: str = "tar"


@dataclass(frozen=True, kw_only=True)
class Rehearsals:
    """What the copy of a rehearsal may have. It fails if an own field is set that is neither kept nor dropped."""

    kept_fields: Sequence[str] = ()
    """The application's own spec fields, as a manifest spells them, that affect nothing outside the cluster."""
    dropped_fields: Sequence[str] = ()
    """Those that have their defaults in the copy. They are reported as unchecked."""
    object_kinds: Sequence[str] = ("ConfigMap", "NetworkPolicy")
    """The kinds of extra objects that the copy gets, if their names contain the cluster's."""
    fingerprint: Callable[[Connection], Awaitable[str]] | None = None
    """Summarizes the data of a member for the status, such as `1200 keys`. It must be equal on all members and in
    all versions. Without it, the data is reported as not compared."""
    unchecked: Sequence[str] = ()
    """Sentences for the report, such as what the container turns off in a copy."""


@dataclass(frozen=True, kw_only=True)
class ReplicatedApplication[AppSpecT: ClusterSpec = Any, FactsT = Any]:
    """An application whose members each hold all the data, and copy it from the others when their volume is empty.

    The core relies on that: it deletes the PVC of a removed or moved member once all others are healthy.
    """

    name: str
    """Such as `postgres`. It names the container, the operator (`postgres-operator`) and the kind in `triad`."""
    package: str
    """The module whose `__main__` calls `run_application`. Jobs run it with `python -m`."""
    kind: Kind[AppSpecT]
    """The result of `cluster_kind`."""
    image: str
    """The default image, without a tag."""
    port: int
    user: int
    """The UID and GID of the pods."""
    container: Callable[[ClusterObservation[AppSpecT, FactsT]], Manifest]
    """Returns the container's own fields, such as `command` and `readinessProbe`. A change restarts the members."""
    probe: Callable[[Connection[AppSpecT]], Awaitable[FactsT]]
    """Asks one member for its state, and raises any exception if it does not answer. It must not write."""
    problem: Callable[[ClusterObservation[AppSpecT, FactsT], str, FactsT], str] | None = None
    """Says why the named member is unhealthy although it answers, such as `is not streaming`; empty if it is fine."""
    leader: Callable[[ClusterObservation[AppSpecT, FactsT]], str] | None = None
    """Names the pod that the Service selects, which restarts last and is never removed. None if all are equal."""
    validate: Callable[[AppSpecT], None] | None = None
    """Raises Refused for a spec that cannot be carried out. The last accepted spec then stays in effect."""
    rules: Sequence[Callable[[ClusterObservation[AppSpecT, FactsT]], Plan | None]] = ()
    """Pure rules. The first that returns a plan decides, and postpones scaling down, restarts and volume moves.
    A plan without a reason that only applies objects or adds conditions is carried out, and postpones nothing."""
    operations: Callable[[ClusterObservation[AppSpecT, FactsT]], Iterable[Operation]] | None = None
    """The operations of those rules that are requested or under way. It is called in every state of the cluster."""
    act: Callable[[Call, Mapping[str, Connection[AppSpecT]]], Awaitable[None]] | None = None
    """Executes the calls of those rules, given the running members by name. It checks their preconditions again."""
    restarts: Callable[[ClusterObservation[AppSpecT, FactsT]], Mapping[str, str]] | None = None
    """For `triad plan`: the pods that those rules will restart, and why. Without it, their effects are unknown."""
    data_loss: Callable[[ClusterObservation[AppSpecT, FactsT]], str] | None = None
    """For `triad plan`: the data that those rules will give up, as in a failover; empty if they keep all."""
    status: Callable[[ClusterObservation[AppSpecT, FactsT]], ClusterStatus] | None = None
    """Returns a status with the application's own fields."""
    used_bytes: Callable[[FactsT], int] | None = None
    """The space that a member uses. With it, nearly full volumes grow up to `spec.storage.maxSize`."""
    resizable: Sequence[Literal["cpu", "memory"]] = ("cpu",)
    """What changes without a restart. Add `memory` unless the process sizes itself from its limit when it starts."""
    used_memory: Callable[[FactsT], int] | None = None
    """The bytes of memory that a member needs now. Without it, a memory limit is lowered only by a restart."""
    backups: Backups | None = None
    credentials: Callable[[str, AppSpecT], Mapping[str, Credential]] | None = None
    """Given the cluster's name and spec, names the Secret keys that probes, calls and backups get."""
    ports: Callable[[AppSpecT], Mapping[str, int]] | None = None
    """More TCP ports of the container and the Services, by name. A change restarts the members."""
    objects: Callable[[ClusterObservation[AppSpecT, FactsT]], Iterable[Manifest]] | None = None
    """More objects. The core adds their namespace, labels and owner, and deletes those that are no longer returned."""
    object_kinds: Sequence[Resource] = ()
    """The namespaced kinds of `objects`, apart from Service, ConfigMap and PodDisruptionBudget."""
    immediate_fields: Sequence[str] = ()
    """Your fields, as in a manifest, whose edits apply while an upgrade waits for its rehearsal. The others wait."""
    rehearsals: Rehearsals | None = None
    """Enables rehearsals, given `backups`. A restored copy must then harm nothing, whatever its data says."""

    @property
    def operator_name(self) -> str:
        """The field manager and the value of the managed-by label."""
        return f"{self.name}-operator"

    @cached_property
    def run_kinds(self) -> tuple[Kind[SnapshotSpec], Kind[RestoreSpec]]:
        """The kinds of its snapshots and restores, which are served only if it has `backups`."""
        return run_kinds(self.kind)

    @cached_property
    def rehearsal_kind(self) -> Kind:
        """The kind of its rehearsals, which is served only if it has `backups` and `rehearsals`."""
        return rehearsal_kind_of(self.kind)

    @cached_property
    def reports_operations(self) -> bool:
        """False if the application's status type uses the field `operations` for something else."""
        return not self.redefines_status("operations")

    def redefines_status(self, name: str) -> bool:
        """Whether the application's status type has its own field with the name of one of the core's."""
        own = (type_ for type_ in (self.kind.status or ClusterStatus).__mro__ if type_ is not ClusterStatus)
        return any(name in getattr(type_, "__annotations__", ()) for type_ in own)

    def is_leader(self, observed: ClusterObservation[AppSpecT, FactsT], member: Member[FactsT]) -> bool:
        """Whether a member is the leader."""
        return self.leader is not None and self.leader(observed) == member.name
