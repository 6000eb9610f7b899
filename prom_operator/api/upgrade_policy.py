"""Which fields of a Prometheus apply while its upgrade waits for a rehearsal."""

from common.sdk.rehearsal import UpgradePolicy
from common.sdk.resources import core_keys
from prom_operator.api import v1

_SELECTORS = tuple(
    name for name in v1.KIND.spec.__struct_encode_fields__ if name.endswith("Selector") and name != "nodeSelector"
)

UPGRADE_POLICY = UpgradePolicy(
    cluster_kind=v1.KIND,
    container="prometheus",
    image_fields=("image", "baseImage", "tag", "sha"),
    containers_field="containers",
    version_annotation=core_keys.VERSION,
    immediate_fields=(
        *_SELECTORS,
        "arbitraryFSAccessThroughSMs",
        "enableAdminAPI",
        "enforcedNamespaceLabel",
        "excludedFromEnforcement",
        "ignoreNamespaceSelectors",
        "paused",
        "persistentVolumeClaimRetentionPolicy",
        "podMetadata",
        "replicas",
        "retention",
        "retentionPercentage",
        "retentionSize",
        "shardRetentionPolicy",
        "shards",
        "storage",
        "web",
    ),
)
