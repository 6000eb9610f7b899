"""Tells the core which volumes, credentials and backups a spec retains."""

from __future__ import annotations

from common.sdk import CustomResource, Key, Retained, Retention, World
from common.sdk.backups import backup_limits, schedule_limits
from common.sdk.control import WHEN_DELETED, WHEN_SCALED
from etcd_operator.api.coreos_v1beta2_backup import BackupPolicy, BackupSpec
from etcd_operator.api.hub import hub_of
from etcd_operator.cluster.calls import SetSecretOwner
from etcd_operator.workload.secrets import credential_secrets


def retained(key: Key, resource: CustomResource, world: World) -> Retained:
    """Return what a resource of any kind retains. Raises Refused if a legacy spec cannot be converted."""
    if isinstance(resource.spec, BackupSpec):
        policy = resource.spec.backup_policy or BackupPolicy()
        return Retained(backups=lambda labels: backup_limits(Retention(count=policy.max_backups or None)))
    if not resource.kind.is_cluster:
        return Retained()
    spec = hub_of(resource).spec
    keeps_volumes = not spec.storage.ephemeral and spec.storage.when_deleted == "Retain"
    return Retained(
        volumes=lambda name: (WHEN_SCALED, WHEN_DELETED) if keeps_volumes else (WHEN_SCALED,),
        secrets=credential_secrets(key.name) if keeps_volumes else (),
        backups=schedule_limits(spec.snapshots),
        owner_calls=(SetSecretOwner,),
    )
