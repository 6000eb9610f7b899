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
    calls.RestartNode
    | calls.ReplaceBrokenPod
    | calls.ReplaceRejectedNode
    | calls.ResumeBootstrap
    | calls.DeleteUnstartedMasters
    | calls.LowerReplicas
    | calls.DeleteDrainedClaim
    | calls.ReplaceVolume
)
"""These delete pods or PVCs."""
ClusterCall = (
    calls.ExcludeFromAllocation
    | calls.EnableAllocation
    | calls.SetAwareness
    | calls.SetMinimumMasters
    | calls.ExcludeFromVoting
    | calls.ClearVotingExclusions
    | calls.RegisterShutdown
    | calls.DeleteShutdown
    | calls.MigrateFeatures
    | calls.ResumeLifecycle
)
"""These change what Elasticsearch reports."""
ObjectCall = (
    GrowClaim
    | calls.RemoveDeletionMark
    | calls.RecreateStatefulSet
    | calls.CopyCertificate
    | tls.IssueCertificates
    | tls.RotateCa
    | tls.RemovePreviousCas
)
"""These change Kubernetes objects on which later rules depend."""
InertCall = (
    calls.RemoveReadOnlyBlocks
    | calls.RetryAllocation
    | calls.Flush
    | calls.CreateRestore
    | calls.RecordOnClaims
    | calls.SetSecretOwners
    | calls.RetainClaimsWhenScaled
    | calls.RefreshPods
    | calls.WriteUsers
    | calls.WriteKeystore
    | calls.CopyLegacyCredentials
    | calls.CreateKibanaKeys
    | calls.ConfirmStop
    | SyncItems
    | AdoptNodes
    | AdoptClientObjects
    | calls.RecordInitialRestore
    | InvalidateCredentials
    | WriteBinding
    | HelmCall
    | ConfirmTakeover
    | ReleaseClaims
    | calls.DropSurplusCopies
    | LoadUsers
    | tls.CreateCa
    | tls.ScheduleOverlap
    | tls.CompleteRotation
    | tls.UpdateCaBundle
    | tls.PublishCaBundle
    | PublishCertificate
    | DeleteEckRecords
    | ResizeCall
    | RecordLoadedRevocations
)
"""These change nothing in the model."""
KnownCall = DisruptiveCall | ClusterCall | ObjectCall | InertCall
