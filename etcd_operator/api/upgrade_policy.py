"""Which fields of an EtcdCluster apply while its upgrade waits for a rehearsal."""

from common.sdk.rehearsal import STANDARD_IMMEDIATE_FIELDS, UpgradePolicy
from common.sdk.resources import etcd_keys
from etcd_operator.api import v1

UPGRADE_POLICY = UpgradePolicy(
    cluster_kind=v1.KIND,
    container="etcd",
    image_fields=("repository", "image"),
    version_annotation=etcd_keys.VERSION,
    immediate_fields=(
        *STANDARD_IMMEDIATE_FIELDS,
        "auth",
        "importFrom",
        "maintenance",
        "podTemplate.metadata",
        "rebalancing",
        "recovery",
        "size",
        "standby",
        "storage",
        "tls",
    ),
)
