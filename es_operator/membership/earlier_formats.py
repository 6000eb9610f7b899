"""Brings the StatefulSets that 0.1.0 left in the middle of a scale-down into their current form."""

from __future__ import annotations

from common.sdk import Plan, Step
from es_operator.cluster import calls
from es_operator.cluster.observation import Observation
from es_operator.volumes.rules import scale_down_in_progress


def retention_policy_steps(observed: Observation, after: Plan) -> tuple[Step, ...]:
    """Reset the `whenScaled: Delete` that 0.1.0 set during a scale-down, once the drained nodes are gone.

    The call confirms that with the API server: after a start the cache may lack the terminating pod, and Kubernetes
    keeps its volume if the policy changes too early. If `after` removes the next node, that resets the policy itself.
    """
    continuing = {s.action.workload for s in after.steps if isinstance(s.action, calls.LowerReplicas)}
    why = "Resetting the PVC retention policy: the drained nodes are gone"
    return tuple(
        Step(calls.RetainClaimsWhenScaled(w.name, w.uid, w.resource_version, w.replicas), why, quiet=True, healing=True)
        for w in observed.workloads
        if w.deletes_pvcs_when_scaled and w.replicas and not w.terminating and w.name not in continuing
        if not scale_down_in_progress(w.name, w.replicas, observed.pods, observed.claims)
    )
