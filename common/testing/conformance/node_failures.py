"""The actions that power off a node for good, so that its pods never finish terminating."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from common.control.admission import OperationType as Type
from common.kube.resource import JOB, NODE, resource_of
from common.testing.conformance.actions import SCHEDULE_SECONDS, members_of
from common.testing.conformance.user import User, UserAction
from common.testing.kubernetes.documents import at, is_terminating, name_of, owners_of
from common.testing.kubernetes.jobs import outcome_of
from common.testing.kubernetes.kubelet import is_job_pod
from common.testing.kubernetes.nodes import NOTICE_SECONDS, OUT_OF_SERVICE
from common.testing.kubernetes.pods import FakePod

MEMBER_NODE_OFF = "member-node-off"
JOB_NODE_OFF = "job-node-off"
_STATES = ("create", "hibernate", "resume", "pause", "move", "restore")


def node_failure_actions() -> dict[str, UserAction]:
    """Return the failure of a member's node, and that of the node of the next Job, whatever its kind."""
    return {
        MEMBER_NODE_OFF: _action(_power_off_member, (*_STATES, "upgrade", "scale-down")),
        JOB_NODE_OFF: _action(_power_off_job, (*_STATES, "snapshot")),
    }


def _action(request: Callable[[User], None], partners: tuple[str, ...]) -> UserAction:
    return UserAction(
        request,
        side_effects=(Type.REPAIR,),
        under_way=_has_stranded_pod,
        lift=_apply_named_taint,  # an operator that polls with calls never comes to a halt
        unmet=_blocked_job,
        partners=partners,
        remedy=_apply_named_taint,
    )


def _node_of(pod: FakePod) -> str:
    return str(pod.manifest["spec"]["nodeName"])


def _can_fail(user: User, node: str) -> bool:
    """One node fails at most, with one member at most, so that the cluster must not lose data."""
    lost = [pod for pod in members_of(user) if _node_of(pod) == node]
    return not user.kubernetes.nodes.off and len(lost) <= 1


def _power_off(user: User, pods: Callable[[], Iterator[FakePod]], seconds: float) -> None:
    def find_node() -> str:
        return next((node for node in map(_node_of, pods()) if _can_fail(user, node)), "")

    if not user.kubernetes.nodes.off and user.session.wait(seconds, find_node):
        node = find_node()
        user.kubernetes.log(f"{node} is powered off")
        user.kubernetes.nodes.power_off(node)
        user.session.stall_watch(NODE, NOTICE_SECONDS)  # no status can be right before Kubernetes notices


def _power_off_member(user: User) -> None:
    _power_off(user, lambda: reversed(members_of(user)), SCHEDULE_SECONDS)


def _power_off_job(user: User) -> None:
    def jobs() -> Iterator[FakePod]:
        return (pod for pod in user.kubernetes.pods.values() if is_job_pod(pod.manifest))

    _power_off(user, jobs, SCHEDULE_SECONDS)


def _has_stranded_pod(user: User) -> bool:
    nodes = user.kubernetes.nodes
    return not nodes.off or any(is_terminating(pod) for node in nodes.off for pod in nodes.pods_on(node))


def _blocked_job(user: User) -> str:
    nodes = user.kubernetes.nodes
    owners = {owner["uid"] for node in nodes.off for pod in nodes.pods_on(node) for owner in owners_of(pod)}
    blocked = (job for job in user.kubernetes.api.all(JOB) if job["metadata"]["uid"] in owners and not outcome_of(job))
    return next((f"Job {name_of(job)} never ends" for job in blocked), "")


def _apply_named_taint(user: User) -> bool:
    """Mark a node as out of service, but only if a status asks for that."""
    nodes = user.kubernetes.nodes
    api = user.kubernetes.api
    resources = (*api.all(user.resource), *(api.get(resource_of(run), name_of(run)) for run in user.runs))
    messages = [one.get("message", "") for found in resources for one in at(found, "status", "conditions") or ()]
    for node in nodes.off:
        is_named = any(f"{node} {OUT_OF_SERVICE}" in message for message in messages)
        if is_named and not nodes.has_taint(node, OUT_OF_SERVICE):
            nodes.taint(node, OUT_OF_SERVICE)
            return True
    return False
