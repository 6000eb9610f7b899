"""The invariant that the status agrees with the world."""

from common.kube.resource import POD, PVC
from es_operator.workload.names import DRAINED_ANNOTATION
from tests.support.simulation.es.http_api import Api
from tests.support.simulation.invariants import InvariantViolation


def actual_state(world):
    """Return the state that a reconcile can observe now, or None if the operator cannot reach every pod."""
    pods = world.api.of(POD)
    if any(node.unreachable for node in world.kubernetes.nodes.values()):
        return None
    answering = any(node.ip and world.es.joined(node) for node in world.es.running.values())
    used = (pvc.metadata for name, pvc in world.api.of(PVC).items() if name.removeprefix("data-") in pods)
    terminating = [meta for meta in used if meta.deletion_timestamp]
    return {
        "health": Api(world.es).health()["status"] if answering else "unknown",
        "pods": len(pods),
        "ready": sum(pod.ready for pod in pods.values()),
        "terminating": any(meta.annotations.get(DRAINED_ANNOTATION) != meta.uid for meta in terminating),
        "any terminating": bool(terminating),
    }


def check_status(world, actual):
    """Raise InvariantViolation if the status that was just written contradicts the actual state."""
    status = world.resource.status
    conditions = {type_: condition["status"] for type_, condition in world.conditions.items()}
    health = status.get("health", "unknown")
    if health not in ("unknown", actual["health"]):
        raise InvariantViolation(f"the status reports {health}, but the cluster is {actual['health']}")
    if "ready" in status and int(status["ready"].partition("/")[0]) != actual["ready"]:
        raise InvariantViolation(f"the status reports {status['ready']} ready, but {actual['ready']} pods are")
    if conditions.get("Available") == "True" and actual["health"] not in ("green", "yellow"):
        raise InvariantViolation(f"the status reports Available, but the cluster is {actual['health']}")
    if conditions.get("Hibernated") == "True" and actual["pods"]:
        raise InvariantViolation(f"the status reports Hibernated, but {actual['pods']} pods exist")
    stopping = world.conditions.get("Available", {}).get("reason") in ("Hibernating", "Hibernated", "Resuming")
    if (
        conditions.get("Degraded") == "False"
        and "clusterUUID" in status
        and actual["health"] != "green"
        and not stopping
    ):
        raise InvariantViolation(f"the status reports not Degraded, but the cluster is {actual['health']}")
    if "ready" in status and (conditions.get("AtRisk") == "True") not in (
        actual["terminating"],
        actual["any terminating"],
    ):
        raise InvariantViolation(
            f"AtRisk is {conditions.get('AtRisk')}, and a PVC in use is terminating: {actual['terminating']}"
        )
    if "ready" in status and bool(world.invalid) != (conditions.get("Accepted") == "False"):
        raise InvariantViolation(f"Accepted is {conditions.get('Accepted')}, and the invalid edit is {world.invalid}")
