"""How the reasons of an Elasticsearch cluster affect its Ready condition."""

from common.sdk import Readiness
from common.sdk.control import RESIZED_IN_PLACE
from common.sdk.resize import RESIZE_BLOCKED_REASONS
from common.sdk.volumes import VOLUMES_AS_ASKED, VOLUMES_BLOCKED_REASONS

CLUSTER_READINESS = Readiness(
    stalled=frozenset(
        {
            "BackupsDiverged",
            "DeprecationsCritical",
            "DowngradeRefused",
            "EarlierBackupsExist",
            "FeatureMigrationFailed",
            "IndicesTooOld",
            "MoveImpossible",
            "NodeLabelMissing",
            "NodesUnreadable",
            "NothingToFormFrom",
            "RestoreFailed",
            "UpgradeRefused",
            *VOLUMES_BLOCKED_REASONS,
            *RESIZE_BLOCKED_REASONS,
        }
    ),
    # Running is the reason of a call that restarts and removes no node, such as the renewal of a certificate.
    routine=frozenset({"GrowingVolumes", "PasswordSpreads", "RotatingAuthority", "Running"}),
    # Every new index is yellow for a moment, and one with more replicas than nodes stays so whatever the spec says.
    tolerated=frozenset({"Yellow"}),
    conditions=(VOLUMES_AS_ASKED, RESIZED_IN_PLACE),
)
