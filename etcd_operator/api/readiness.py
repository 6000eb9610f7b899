"""How the reasons of an etcd cluster affect its Ready condition."""

from common.sdk import Readiness
from common.sdk.control import RESIZED_IN_PLACE
from common.sdk.resize import RESIZE_BLOCKED_REASONS
from common.sdk.volumes import VOLUMES_BLOCKED_REASONS

CLUSTER_READINESS = Readiness(
    stalled=frozenset(
        {
            "BackupsDiverged",
            "CopyDamaged",
            "CorruptionUnclear",
            "DataLost",
            "EarlierBackupsExist",
            "FirstStartFailed",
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
            *VOLUMES_BLOCKED_REASONS,
            *RESIZE_BLOCKED_REASONS,
        }
    ),
    routine=frozenset({"Authenticating", "Defragmenting", "Rebalancing", "RotatingAuthority", "TidyingUp"}),
    # A restore or a rebuild can bring back users and passwords that were revoked.
    prerequisites=frozenset({"Authenticating"}),
    conditions=(RESIZED_IN_PLACE,),
)
