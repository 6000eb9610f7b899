"""The state of the Jobs that mount a server's data volumes."""

from __future__ import annotations

from msgspec import Struct

from common.sdk import BaseResult, ObservedJob
from common.sdk.resources import label_keys

SERVER_KIND_LABEL = label_keys.MOVED_KIND
"""Job pods have it in place of the usual label, with which they would count as pods of the server."""


class VolumeJob(Struct, frozen=True):
    """A Job that checks or copies a volume."""

    uid: str
    state: ObservedJob[BaseResult]
    ended_at: float = 0.0
    """In seconds since the epoch."""


class VolumeJobs(Struct, frozen=True, kw_only=True):
    """The Jobs of a server's moves, or those that measure its volumes."""

    jobs: tuple[VolumeJob, ...] = ()
    with_pods: frozenset[str] = frozenset()
    """The names of the Jobs, existing or not, that still have pods."""
    stranded_pod: str = ""
    """Describes one of those pods that is stuck on a failed node."""
    image: str = ""

    def get(self, name: str) -> ObservedJob[BaseResult] | None:
        """Return the state of a Job."""
        return next((job.state for job in self.jobs if job.state.name == name), None)
