"""How the reasons of an Elasticsearch cluster affect its Ready condition."""

from common.sdk import Readiness

CLUSTER_READINESS = Readiness(
    stalled=frozenset(
        {
            "DataDoesNotFit",
            "DeprecationsCritical",
            "DowngradeRefused",
            "FeatureMigrationFailed",
            "IndicesTooOld",
            "MoveImpossible",
            "NodeLabelMissing",
            "NodesUnreadable",
            "NothingToFormFrom",
            "RestoreFailed",
            "UpgradeRefused",
            "VolumesCannotGrow",
            "VolumesDoNotGrow",
        }
    ),
    # Running is the reason of a call that restarts and removes no node, such as the renewal of a certificate.
    routine=frozenset({"GrowingVolumes", "PasswordSpreads", "RotatingAuthority", "Running"}),
    # Every new index is yellow for a moment, and one with more replicas than nodes stays so whatever the spec says.
    tolerated=frozenset({"Yellow"}),
    conditions=("VolumesAsAsked",),
)
