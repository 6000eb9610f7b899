"""Labels the pods that the client Service may select, on versions whose readiness probe accepts a learner."""

from __future__ import annotations

from common.sdk import Plan, Step
from etcd_operator.cluster.calls import SetServing
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.learner_guard import uses_serving_label


def label_serving_pods(observed: Observation) -> Plan | None:
    """Let only the pods of voters serve clients. A learner answers them with "rpc not supported for learner"."""
    if not uses_serving_label(observed):
        return None
    voters = {member.pod for member in observed.own_voters}
    steps = []
    for pod in observed.pods:
        votes = pod.name in voters
        if pod.serves_clients != votes and not pod.terminating:
            why = f"Letting {pod.name} serve clients" if votes else f"Keeping clients from {pod.name} until it votes"
            steps.append(Step(SetServing(pod.name, pod.uid, votes), why, quiet=True, healing=True))
    return Plan(tuple(steps)) if steps else None
