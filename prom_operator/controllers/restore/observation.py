"""The observed state of a PrometheusRestore, and its calls."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from msgspec import Struct

from common.control.key import Key
from common.control.plan import Call
from common.kube.objects import ObjectMeta
from common.snapshot.api import Destination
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


class RestoreRun(Struct, frozen=True, kw_only=True):
    """The Job of one volume."""

    name: str
    ended: bool = False
    succeeded: bool = False
    result: RestoreResult = RestoreResult()
    problem: str = ""


class RestoreObservation(Struct, frozen=True, kw_only=True):
    """A PrometheusRestore at one moment."""

    key: Key
    meta: ObjectMeta
    spec: PrometheusRestoreSpec
    status: dict[str, Any] = {}
    """What was said of it before: once it is over, that stands for ever."""
    now: float = 0.0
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
