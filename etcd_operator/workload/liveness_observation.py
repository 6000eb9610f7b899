"""Members whose liveness probe would kill them during a defragmentation.

Releases up to 0.3.0 probed /livez with its read of the database, which blocks for as long as a defragmentation runs.
"""

from __future__ import annotations

from common.sdk.workload import find_container
from etcd_operator.api.versions import has_livez
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.observation import NOSPACE, Member

QUICK_DEFRAGMENTATION_BYTES = 512 << 20
"""That probe gives up after about a minute, in which even a disk that copies 10 MiB/s has written this much."""


def may_be_killed_by_defragmentation(observed: Observation, member: Member) -> bool:
    """Whether the member has that probe, and its data may take too long to copy. A user's own probe is trusted."""
    pod = observed.pod(member.pod)
    if pod is None or pod.tolerates_defragmentation or member.db_size_in_use <= QUICK_DEFRAGMENTATION_BYTES:
        return False
    has_own_probe = "livenessProbe" in find_container(observed.spec.pod_template, "etcd")
    return member.version is not None and has_livez(member.version) and not has_own_probe


def must_restart_to_reclaim_space(observed: Observation) -> bool:
    """Whether a NOSPACE alarm needs such a member to be defragmented, and a rollout can give it a new probe first.

    If a rollout would stall, the defragmentation is tried anyway, because the cluster takes no writes without it.
    """
    is_compacted = bool(observed.maintenance_state.space_since)
    if not is_compacted or not observed.spec.maintenance.heal_no_space:
        return False
    if all(alarm.name != NOSPACE for alarm in observed.alarms):
        return False
    is_failing = any(pod.failure_reason for pod in observed.pods) or any(m.unresponsive for m in observed.members)
    if is_failing or (observed.ephemeral and observed.spec.size == 1):
        return False
    return any(may_be_killed_by_defragmentation(observed, member) for member in observed.members)
