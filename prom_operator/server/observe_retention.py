"""Tells the core which volumes and backups a spec retains."""

from __future__ import annotations

from common.sdk import CustomResource, Key, Retained, World
from common.sdk.backups import COPY_LABEL, backup_limits
from common.sdk.control import WHEN_DELETED, WHEN_SCALED
from prom_operator.api.v1_snapshot import PrometheusSnapshotSpec


def retained(key: Key, resource: CustomResource, world: World) -> Retained:
    """Return what a resource of any kind retains. The policy also covers surplus shards and adopted StatefulSets."""
    spec = resource.spec
    if isinstance(spec, PrometheusSnapshotSpec):
        of_copy = backup_limits(spec.copy.retention) if spec.copy is not None else None
        return Retained(backups=lambda labels: of_copy if COPY_LABEL in labels else backup_limits(spec.retention))
    policy = getattr(spec, "persistent_volume_claim_retention_policy", None) or {}
    return Retained(volumes=lambda name: [when for when in (WHEN_DELETED, WHEN_SCALED) if policy.get(when) != "Delete"])
