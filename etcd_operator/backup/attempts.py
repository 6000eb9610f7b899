"""Numbered snapshot Jobs, of which only a recent one counts."""

from __future__ import annotations

from collections.abc import Callable
from itertools import count

from common.sdk.backups import job_name
from etcd_operator.backup.observation import ObservedSnapshotJob
from etcd_operator.cluster.observation import Observation


def current_attempt(
    observed: Observation, suffix: Callable[[int], str], max_age_seconds: float
) -> tuple[str, ObservedSnapshotJob | None]:
    """Return the name of the first numbered Job that is not outdated, and that Job if it exists. Jobs are immutable."""
    names = (job_name(observed.key.name, suffix(attempt)) for attempt in count(1))
    runs = ((name, observed.snapshots.run(name)) for name in names)
    return next(
        (name, run) for name, run in runs if run is None or run.running or observed.now - run.ended < max_age_seconds
    )
