"""The observed state of a PrometheusRestore, and its calls."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from msgspec import Struct

from common.control.plan import Call
from common.snapshot.api import Destination
from common.snapshot.observation import ObservedJob, OnDemandObservation
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.api.v1_restore import PrometheusRestoreSpec
from prom_operator.controllers.snapshot.replica import Replica
from prom_operator.server.observation.job_results import RestoreResult

MAX_VOLUMES = 1000  # volumes that are filled


class SnapshotLocation(Struct, frozen=True, kw_only=True):
    """Where the snapshots are, and which of them."""

    destination: Destination
    prefix: str
    keys: Mapping[int, str] = {}
    """Those of a single snapshot, by shard; else the newest is taken."""
    schedule: str = ""
    """Only those of this schedule."""


RestoreRun = ObservedJob[RestoreResult]


class RestoreObservation(OnDemandObservation, frozen=True, kw_only=True):
    """A PrometheusRestore at one moment."""

    spec: PrometheusRestoreSpec
    created_by: str | None = None
    """UID of the restore that made the Prometheus of that name; None where there is no such Prometheus."""
    template: PrometheusSpec | str = ""
    """Decoded, or what is wrong with it."""
    location: SnapshotLocation | str = ""
    """Where the snapshots are, or why that is not known."""
    secret_missing: bool = False
    replicas: tuple[Replica, ...] = ()
    """Of all shards, where their volumes can be filled."""
    claims: frozenset[str] = frozenset()
    """Those that are there."""
    runs: tuple[RestoreRun, ...] = ()
    image: str = ""


class CreateClaim(Call, frozen=True):
    """Make a claim. One that is there by now stays as it is: whether its volume is empty is found out on it."""

    claim: dict[str, Any]
