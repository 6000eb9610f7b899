"""The calls that the forecast knows, by what they change. mypy checks that the projection handles each."""

from __future__ import annotations

from common.certificates import calls as tls
from common.control.objects.storage import GrowClaim
from common.operations.resize.observation import ResizeCall
from common.users.observation import WriteBinding
from es_operator.observation import calls
from es_operator.observation.auth import LoadUsers
from es_operator.observation.config import SyncItems
from es_operator.observation.helm_release import HelmCall
from es_operator.observation.takeover import (
    AdoptClientObjects,
    AdoptNodes,
    ConfirmTakeover,
    DeleteEckRecords,
    ReleaseClaims,
)
from es_operator.observation.tls import PublishCertificate
from es_operator.observation.users import InvalidateCredentials, RecordLoadedRevocations

DisruptiveCall = (
    calls.RestartNode | calls.ReplaceBrokenPod | calls.ReplaceShutOutNode | calls.ResumeBootstrap
    | calls.GiveUpMasters | calls.LowerReplicas | calls.DeleteDrainedClaim | calls.ReplaceVolume
)  # fmt: skip
"""These delete pods or PVCs."""
ClusterCall = (
    calls.ExcludeFromAllocation | calls.EnableAllocation | calls.SetAwareness | calls.SetMinimumMasters
    | calls.ExcludeFromVoting | calls.ClearVotingExclusions | calls.RegisterShutdown | calls.DeleteShutdown
    | calls.MigrateFeatures | calls.ResumeLifecycle
)  # fmt: skip
"""These change what Elasticsearch reports."""
ObjectCall = (
    GrowClaim | calls.KeepClaim | calls.RenewStatefulSet | calls.CopyCertificate | tls.Certify | tls.RotateAuthority
    | tls.DropAuthority
)  # fmt: skip
"""These change Kubernetes objects on which later rules depend."""
InertCall = (
    calls.LetWriteAgain | calls.RetryAllocation | calls.Flush | calls.AskForRestore | calls.RecordOnClaims
    | calls.SetSecretOwners | calls.KeepVolumes | calls.TellPods | calls.WriteUsers | calls.KeepKeys | calls.MoveKeys
    | calls.CreateKibanaKeys | calls.ConfirmStop | SyncItems | AdoptNodes | AdoptClientObjects
    | calls.RecordInitialRestore | InvalidateCredentials | WriteBinding | HelmCall | ConfirmTakeover | ReleaseClaims
    | calls.DropSurplusCopies | LoadUsers | tls.MakeAuthority | tls.ScheduleOverlap | tls.CompleteRotation | tls.Trust
    | tls.PublishAuthority | PublishCertificate | DeleteEckRecords | ResizeCall | RecordLoadedRevocations
)  # fmt: skip
"""These change nothing in the model."""
KnownCall = DisruptiveCall | ClusterCall | ObjectCall | InertCall
