"""Which fields of a Prometheus apply while its upgrade waits for a rehearsal."""

from common.keys import core_keys
from common.rehearsal.upgrade.policy import UpgradePolicy
from prom_operator.api import v1

UPGRADE_POLICY = UpgradePolicy(
    cluster_kind=v1.KIND,
    container="prometheus",
    image_fields=("image", "baseImage", "tag", "sha"),
    containers_field="containers",
    version_annotation=core_keys.VERSION,
    immediate_fields=(
        "enableAdminAPI",  # snapshots need it
        "paused",
        "persistentVolumeClaimRetentionPolicy",
        "podMetadata",
        "replicas",
        "retention",
        "retentionSize",
        "shardRetentionPolicy",
        "shards",
        "storage",
    ),
)
