"""Observed snapshot Jobs and schedules."""

from __future__ import annotations

from common.sdk import ObservedRun, ObservedSnapshots
from etcd_operator.api.v1 import SnapshotTaken

ObservedSnapshotJob = ObservedRun[SnapshotTaken]
BackupObservation = ObservedSnapshots[SnapshotTaken]
