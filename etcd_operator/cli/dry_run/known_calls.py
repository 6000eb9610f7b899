"""The calls that the dry run knows, by what they change. mypy checks that the model and the report handle each."""

from __future__ import annotations

from common.certificates import calls as tls
from common.control.objects.storage import AnnotateClaim, GrowClaim
from common.operations.resize.observation import ResizeCall
from common.users.observation import WriteBinding
from etcd_operator.observation import calls
from etcd_operator.observation.calls import RecordPeerTls, UpdatePeerUrls

CertificateCall = (
    tls.CreateCa
    | tls.RotateCa
    | tls.ScheduleOverlap
    | tls.CompleteRotation
    | tls.RemovePreviousCas
    | tls.IssueCertificates
    | tls.UpdateCaBundle
)
MembershipCall = (
    calls.AddLearner
    | calls.PromoteMember
    | calls.RemoveMember
    | UpdatePeerUrls
    | calls.MoveLeader
    | calls.AdvanceRaftLog
    | calls.EnableDowngrade
    | calls.CancelDowngrade
    | calls.ChangeAuth
)
"""These change what etcd reports."""
InertCall = (
    calls.SetSecretOwner
    | calls.Compact
    | calls.Defragment
    | calls.DisarmAlarm
    | calls.ConfirmNoVolume
    | calls.ConfirmNoEarlierCluster
    | calls.ConfirmClaimsNotDeleted
    | calls.ConfirmRestore
    | calls.ConfirmStopped
    | calls.ConfirmLoss
    | calls.ConfirmVolume
    | calls.VerifyCopies
    | calls.SetServing
    | calls.ConfirmEmpty
    | AnnotateClaim
    | tls.PublishCaBundle
    | WriteBinding
    | ResizeCall
    | calls.RenewCertificates
)
"""These change neither pods nor data, and no later rule of a dry run depends on them."""
KnownCall = (
    CertificateCall
    | MembershipCall
    | InertCall
    | calls.RestartMember
    | calls.CreateRootPassword
    | GrowClaim
    | RecordPeerTls
)
