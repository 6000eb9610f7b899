"""Keeps learners, which reject client requests, out of the client Service."""

from __future__ import annotations

from etcd_operator.api.versions import LEARNERS_SINCE, Version, learner_passes_probes
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.learner_observation import (
    GUARD_ANNOTATION,
    GUARDED_PROBE,
    PLAIN_PROBE,
    SERVING_LABEL,
    LearnerGuard,
)
from etcd_operator.membership.observation import VolumeState
from etcd_operator.volumes.move_observation import desired_move
from etcd_operator.workload.names import Manifest


def desired_guard(observed: Observation, version: Version) -> LearnerGuard | None:
    """Return the guard of the members' pod template. A template that has none gets it before a member joins."""
    if version < LEARNERS_SINCE:
        return None
    live = observed.stateful_set
    deployed = [found for found in (live, *observed.pods) if found is not None and not found.follows]
    if not deployed:
        return LearnerGuard()
    if guards := [found.guard for found in deployed if found.guard is not None]:
        return guards[0]
    if live is not None and live.settled and _expects_learner(observed):
        return LearnerGuard(live.revision, live.unguarded_digest)
    return None


def _expects_learner(observed: Observation) -> bool:
    if not observed.has_quorum:
        return False
    intact = {member.ordinal for member in observed.own_voters if member.volume is not VolumeState.GONE}
    vacancy = not intact.issuperset(range(observed.spec.size))
    return vacancy or observed.learner is not None or desired_move(observed) is not None


def probe_timing(observed: Observation, guard: LearnerGuard | None, version: Version) -> dict[str, int]:
    """Return the period and the success threshold of the readiness probe."""
    if guard is None:
        imported = observed.import_state
        return PLAIN_PROBE if imported is None else PLAIN_PROBE | {"successThreshold": imported.success_threshold}
    if learner_passes_probes(version):  # the longer period gives the operator time to label the pod
        return GUARDED_PROBE | {"periodSeconds": PLAIN_PROBE["periodSeconds"]}
    return GUARDED_PROBE


def with_guard_metadata(template: Manifest, guard: LearnerGuard | None, version: Version) -> Manifest:
    """Add the annotation and the label to a template that already has the user's, which cannot override them."""
    if guard is None:
        return template
    metadata = dict(template["metadata"])
    metadata["annotations"] = {**metadata.get("annotations", {}), GUARD_ANNOTATION: guard.encode()}
    if learner_passes_probes(version):
        metadata["labels"] = {**metadata["labels"], SERVING_LABEL: "true"}
    return {**template, "metadata": metadata}


def uses_serving_label(observed: Observation) -> bool:
    """Whether new pods get the label, and the member list shows which of them should keep it."""
    live = observed.stateful_set
    if live is None or live.guard is None or live.version is None:
        return False
    return learner_passes_probes(live.version) and observed.has_quorum and not observed.importing


def serving_selector(observed: Observation, version: Version) -> dict[str, str]:
    """Return what the client Service also selects by: nothing without a learner, or if a voter would be lost."""
    if observed.learner is None or not uses_serving_label(observed) or not learner_passes_probes(version):
        return {}
    pods = (observed.pod(member.pod) for member in observed.own_voters)
    return {SERVING_LABEL: "true"} if all(pod is None or pod.serves_clients for pod in pods) else {}
