"""Lets only one installation of an operator act on a resource.

Leader election covers one namespace, and an installation may have no rights outside the namespaces that it watches. The
record is therefore an annotation on the resource, written with a resourceVersion precondition. A holder writes nothing
while it is alone. Another installation probes it with a second annotation, and takes over if that is not removed.
"""

from __future__ import annotations

import asyncio
import logging
import time
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from common.control.errors.failures import tolerated
from common.control.key import Key
from common.control.operator import Operator, World
from common.control.reconcile.bookkeeping import resource_key
from common.control.reporting.events import EventRecorder
from common.control.reporting.failure_log import FailureLog, Subject
from common.keys import core_keys
from common.kube.client import Client
from common.kube.errors import ApiError, Conflict, Forbidden, NotFound, TooManyRequests, Unauthorized, Unreachable
from common.resources.decode import decode
from common.resources.kind import CustomResource
from common.text import timestamp
from common.workload.installation import installation_namespace

log = logging.getLogger(__name__)

HOLDER = core_keys.INSTALLATION
"""`<namespace of the installation>/<UID of the resource>`. The UID makes it void on a copy of the resource."""
PROBE = core_keys.INSTALLATION_PROBE

RESOURCES_PER_SWEEP = 1000  # a larger fleet is swept less often, so that the share of CPU time stays the same
SWEEP_SECONDS = 3.0
PROBE_SECONDS = 30.0  # between the probes of one holder in one namespace
TAKEOVER_SECONDS = 45.0  # longer than a restart of the holder, including the expiry of its Lease
DEFER_SECONDS = 15.0  # how long a new resource is left to the installation that holds its neighbors
REPORT_SECONDS = 1800.0  # events expire after an hour
RETRY_DENIED_SECONDS = 45.0
_SUBJECT = Subject("installation")


def holder_of(resource: CustomResource) -> str:
    """Return the namespace of the installation that acts on a resource, or an empty string if none is recorded."""
    return installation_namespace(resource.metadata.annotations, resource.metadata.uid)


@dataclass
class _Timers:
    """What this process remembers about one resource. Times are those of its own monotonic clock."""

    out_of_scope: bool = False
    unheld_since: float | None = None
    denied_at: float | None = None
    reported_at: float | None = None
    probe: str = ""
    probe_observed_at: float | None = None


class Installation:
    """Acquires resources for the installation in one namespace. Only its leader runs this."""

    def __init__(
        self,
        namespace: str,
        operator: Operator,
        world: World,
        client: Client,
        recorder: EventRecorder,
        clock: Callable[[], float] = time.monotonic,
        failures: FailureLog | None = None,
    ) -> None:
        self._namespace = namespace
        self._operator = operator
        self._world = world
        self._client = client
        self._recorder = recorder
        self._clock = clock
        self._failures = failures or FailureLog(world, recorder)
        self._timers: dict[str, _Timers] = defaultdict(_Timers)
        self._deferred_namespaces: set[str] = set()
        self._writes: dict[str, asyncio.Task[bool]] = {}
        self._failed: set[Key] = set()

    def why_unmanaged(self, resource: CustomResource, world: World) -> str:
        """Extend `Operator.why_unmanaged` to the resources that this installation does not hold.

        If RBAC or an admission policy denies the annotation, the resource is managed without it.
        """
        if resource.metadata.namespace in world.inaccessible:
            return "The operator cannot read its namespace"
        if why := self._operator.why_unmanaged(resource, world):
            return why
        if holder := holder_of(resource):
            return "" if holder == self._namespace else f"The installation in namespace {holder} manages it"
        return "It is not acquired yet" if self._timers[resource.metadata.uid].denied_at is None else ""

    def forget_resources_of_others(self) -> None:
        """Remove them from the caches, so that `Operator.on_shutdown` leaves their applications alone."""
        for resource in self._resources():
            skipped = resource.metadata.namespace in self._world.inaccessible
            if skipped or holder_of(resource) not in ("", self._namespace):
                self._world.custom[resource.kind.key].discard(resource.metadata.namespace, resource.metadata.name)

    async def run(self) -> None:
        """Acquire resources, answer probes and probe other installations, until cancelled."""
        for store in self._world.custom.values():
            store.on_change.append(self._on_change)
        try:
            while True:
                self.sweep()
                for _ in range(max(1, round(len(self._timers) / RESOURCES_PER_SWEEP))):
                    await asyncio.sleep(SWEEP_SECONDS)
                    self._retry_failed_writes()
        finally:
            for store in self._world.custom.values():
                store.on_change.remove(self._on_change)
            for write in self._writes.values():
                write.cancel()

    def sweep(self) -> None:
        """Start the writes that are due."""
        readable = (r for r in self._resources() if r.metadata.namespace not in self._world.inaccessible)
        resources = sorted(readable, key=lambda r: (r.metadata.creation_timestamp, r.metadata.uid))
        for uid in self._timers.keys() - {resource.metadata.uid for resource in resources}:
            del self._timers[uid]
        first_holders: dict[str, str] = {}
        others: dict[tuple[str, str], list[CustomResource]] = defaultdict(list)
        for resource in resources:
            if (holder := holder_of(resource)) and not self._operator.why_unmanaged(resource, self._world):
                first_holders.setdefault(resource.metadata.namespace, holder)
                if holder != self._namespace:
                    others[resource.metadata.namespace, holder].append(resource)
        self._deferred_namespaces = {name for name, holder in first_holders.items() if holder != self._namespace}
        for resource in resources:
            self._examine(resource)
        for held in others.values():
            self._probe(held)

    def _retry_failed_writes(self) -> None:
        """The next sweep of a large fleet can be too late for the answer to a probe."""
        while self._failed:
            key = self._failed.pop()
            self._on_change(None, self._world.custom[key.kind].get(key.namespace, key.name))

    def _resources(self) -> list[CustomResource]:
        return [resource for store in self._world.custom.values() for resource in store.all()]

    def _on_change(self, old: CustomResource | None, new: CustomResource | None) -> None:
        if new is not None and new.metadata.namespace not in self._world.inaccessible:
            self._examine(new)

    def _examine(self, resource: CustomResource) -> None:
        holder = holder_of(resource)
        timers = self._timers[resource.metadata.uid]
        now = self._clock()
        if holder:
            timers.unheld_since = timers.denied_at = None
            self._failures.resolve(resource_key(resource), _SUBJECT)
        if self._operator.why_unmanaged(resource, self._world):
            # Only once, since a process with other flags may run in the same namespace.
            if holder == self._namespace and not timers.out_of_scope:
                self._start(resource, {HOLDER: None, PROBE: None})
            timers.out_of_scope |= holder != self._namespace
            return
        timers.out_of_scope = False
        if holder == self._namespace:
            if PROBE in resource.metadata.annotations:
                self._start(resource, {PROBE: None})
        elif holder:
            self._report(resource, holder, timers)
        else:
            timers.unheld_since = now if timers.unheld_since is None else timers.unheld_since
            deferred = resource.metadata.namespace in self._deferred_namespaces
            waited = not deferred or self._elapsed(timers.unheld_since, DEFER_SECONDS)
            if waited and self._elapsed(timers.denied_at, RETRY_DENIED_SECONDS):
                self._start(resource, self._as_holder(resource))

    def _probe(self, held: Sequence[CustomResource]) -> None:
        """Probe the holder of these resources through the oldest, and take them all over if it does not answer."""
        oldest = held[0]
        probe = oldest.metadata.annotations.get(PROBE, "")
        timers = self._timers[oldest.metadata.uid]
        if probe and probe != timers.probe:
            timers.probe = probe
            timers.probe_observed_at = self._clock()
        if probe and self._elapsed(timers.probe_observed_at, TAKEOVER_SECONDS):
            self._start(oldest, self._as_holder(oldest), then_acquire=held[1:])
        elif not probe and self._elapsed(timers.probe_observed_at, PROBE_SECONDS):
            timers.probe = ""
            timers.probe_observed_at = self._clock()
            self._start(oldest, {PROBE: f"{self._namespace} {timestamp(self._world.now)}"})

    def _report(self, resource: CustomResource, holder: str, timers: _Timers) -> None:
        if not self._elapsed(timers.reported_at, REPORT_SECONDS):
            return
        timers.reported_at = self._clock()
        message = (
            f"The {self._operator.name} in namespace {self._namespace} does not act on this resource, because the one "
            f"in namespace {holder} manages it. It takes over if that one stops. Uninstall one of them, or make them "
            "watch different namespaces."
        )
        log.warning(message, extra={"key": str(resource_key(resource))})
        self._recorder.record(resource, "Warning", "ManagedByOtherInstallation", "Acquire", message)

    def _elapsed(self, since: float | None, seconds: float) -> bool:
        return since is None or self._clock() - since >= seconds

    def _as_holder(self, resource: CustomResource) -> dict[str, str | None]:
        return {HOLDER: f"{self._namespace}/{resource.metadata.uid}", PROBE: None}

    def _start(
        self,
        resource: CustomResource,
        annotations: Mapping[str, str | None],
        then_acquire: Sequence[CustomResource] = (),
    ) -> None:
        """Write in the background, once at a time for each resource."""
        meta = resource.metadata

        def done(write: asyncio.Task[bool]) -> None:
            del self._writes[meta.uid]
            if write.cancelled():
                return
            if write.result():
                for other in then_acquire:
                    self._start(other, self._as_holder(other))
            else:
                self._failed.add(resource_key(resource))
            cached = self._world.custom[resource.kind.key].get(meta.namespace, meta.name)
            if cached is not None and cached is not resource:
                self._examine(cached)

        if meta.uid not in self._writes:
            self._writes[meta.uid] = asyncio.create_task(self._annotate(resource, annotations))
            self._writes[meta.uid].add_done_callback(done)

    async def _annotate(self, resource: CustomResource, annotations: Mapping[str, str | None]) -> bool:
        """Write annotations unless the resource has changed, and return whether they were stored."""
        meta = resource.metadata
        kind = resource.kind
        key = resource_key(resource)
        patch = {"metadata": {"resourceVersion": meta.resource_version, "annotations": annotations}}
        denial: ApiError | None = None
        try:
            written = decode(kind, await self._client.merge_patch(kind.resource, meta.namespace, meta.name, patch))
        except Conflict, NotFound, TooManyRequests, Unauthorized, Unreachable, OSError, TimeoutError:
            return False
        except ApiError as error:
            denial = error
        else:
            self._world.custom[kind.key].put(written)
            if any(written.metadata.annotations.get(name) != value for name, value in annotations.items()):
                denial = Forbidden(403, "Forbidden", f"An admission webhook reverts the annotation {HOLDER}")
        if denial is not None:
            log.warning("Cannot record the installation", extra={"key": str(key), "error": str(denial)})
            if not holder_of(resource):
                self._failures.record(key, _SUBJECT, tolerated(denial))
            self._timers[meta.uid].denied_at = self._clock()
        elif annotations.get(HOLDER) and (previous := holder_of(resource)):
            message = (
                f"The {self._operator.name} in namespace {self._namespace} took over this resource, because the one in "
                f"namespace {previous} did not respond for {TAKEOVER_SECONDS:.0f} s"
            )
            self._recorder.record(resource, "Normal", "InstallationChanged", "Acquire", message)
        if HOLDER in annotations:
            self._world.requeue(key)
        return denial is None
