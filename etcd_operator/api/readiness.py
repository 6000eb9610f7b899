"""How the reasons of an etcd cluster affect its Ready condition."""

from common.sdk import Readiness

CLUSTER_READINESS = Readiness(
    stalled=frozenset(
        {
            "BackupsDiverged",
            "CopyDamaged",
            "CorruptionUnclear",
            "DataDoesNotFit",
            "DataLost",
            "ForeignData",
            "ImportAborted",
            "ImportSnapshotFailed",
            "InvalidPermission",
            "OperatorDenied",
            "QuorumLost",
            "RebuildFailed",
            "RestartWouldLoseData",
            "RestoreFailed",
            "RollStalled",
            "StandbyPromoted",
            "UpgradeRefused",
            "UpgradeStalled",
            "VolumesCannotGrow",
        }
    ),
    routine=frozenset({"Authenticating", "Defragmenting", "Rebalancing", "RotatingAuthority", "TidyingUp"}),
)
