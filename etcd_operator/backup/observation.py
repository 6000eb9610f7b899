"""Observed snapshot Jobs and schedules."""

from __future__ import annotations

from common.features.backups.schedules import observation
from etcd_operator.api.v1 import SnapshotTaken

ObservedSnapshotJob = observation.ObservedRun[SnapshotTaken]
BackupObservation = observation.ObservedSnapshots[SnapshotTaken]
