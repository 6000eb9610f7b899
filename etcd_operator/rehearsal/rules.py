"""Keeps the repair of a member from hiding what an edit did to a rehearsal's copy."""

from __future__ import annotations

from common.sdk import Plan, wait
from common.sdk.rehearsal import is_rehearsal_copy
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.remediation import corrupt_members, is_lost


def report_damaged_copy(observed: Observation) -> Plan | None:
    """Report the member that any other cluster would replace. With an emptyDir, losing the data is routine."""
    if not is_rehearsal_copy(observed.meta):
        return None
    corrupt = corrupt_members(observed)
    for member in observed.members:
        if member.id in corrupt or (is_lost(member) and not observed.ephemeral):
            cause = corrupt.get(member.id, "it lost its data")
            return wait("CopyDamaged", f"{member.pod} would have to be replaced: {cause}{observed.pod_problems}")
    return None
