"""Which fields of an ElasticsearchCluster apply while its upgrade waits for a rehearsal."""

from common.sdk.rehearsal import STANDARD_IMMEDIATE_FIELDS, UpgradePolicy
from common.sdk.resources import core_keys
from es_operator.api import v1
from es_operator.api.plain_spec import plain_spec

UPGRADE_POLICY = UpgradePolicy(
    cluster_kind=v1.KIND,
    container="elasticsearch",
    containers_field="nodeSets[].podTemplate.spec.containers",
    version_annotation=core_keys.VERSION,
    plain_spec=plain_spec,
    immediate_fields=(
        *STANDARD_IMMEDIATE_FIELDS,
        "auth",
        "exporter",
        "extraServices",
        "maxUnavailable",
        "networkPolicy",
        "nodeSets[].count",
        "nodeSets[].podTemplate.metadata",
        "nodeSets[].storage",
        "podDisruptionBudget",
        "rebalancing",
        "restartedAt",
        "takeover",
        "tls",
    ),
)
