"""What PVCs record, and their deletion: by the operator after a drain, or by someone else while they are in use."""

from __future__ import annotations

from common.control.plan import Plan, Reason, Step
from es_operator.calls import DeleteDrainedClaim, KeepClaim, RecordOnClaims
from es_operator.observation import Observation
from es_operator.rules.outcome import listed

TERMINATING = "PVCTerminating"


def claims_in_deletion(seen: Observation) -> Reason | None:
    """Block restarts and scale-downs while a node that stays has a terminating PVC.

    Its volume goes as soon as its pod stops. So it must not restart, and it is no place for another node's last copy
    of a shard or of the cluster state.
    """
    names = [claim.name for claim in seen.terminating_claims if claim.node not in seen.leaving]
    if not names:
        return None
    return Reason(
        TERMINATING,
        f"No node is restarted or removed while PVC {listed(names)} is being deleted. See the AtRisk condition.",
    )


def record_on_claims(seen: Observation) -> Plan | None:
    """Keep the cluster's identity and version with its data.

    After the CRD was deleted, nothing else says which version wrote the volumes, and a version in Git that was refused
    until then would be started on them.
    """
    known = seen.record
    if known is None or not (known.cluster_uuid and known.version and known.image):
        return None
    record = f"{known.cluster_uuid} {known.version} {known.image}"
    outdated = tuple((c.name, c.uid) for c in seen.claims if c.record != record and not (c.terminating or c.drained))
    why = "Recording the cluster UUID and version on the PVCs"
    return Plan((Step(RecordOnClaims(outdated, record), why, quiet=True),)) if outdated else None


def delete_drained_claims(seen: Observation) -> Plan | None:
    """Delete the PVC of a node that was drained and removed, and unmark one whose node is wanted again.

    The StatefulSet's `whenScaled: Delete` is not used: if it is left behind, a manual scale-down deletes volumes that
    were never drained.
    """
    steps: list[Step] = []
    for claim in (claim for claim in seen.claims if claim.drained and not claim.terminating):
        if claim.node in seen.layout.nodes:
            steps.append(Step(KeepClaim(claim.name, claim.uid), f"Keeping PVC {claim.name}: its node is wanted again"))
        elif claim.node not in seen.leaving and seen.pod(claim.node) is None and _is_redundant(seen, claim.node):
            why = f"Deleting PVC {claim.name}: its node was drained and removed"
            steps.append(Step(DeleteDrainedClaim(claim.name, claim.uid, claim.node), why))
    return Plan(tuple(steps)) if steps else None


def _is_redundant(seen: Observation, node: str) -> bool:
    return seen.cluster is not None and seen.cluster.is_complete_without(node) and claims_in_deletion(seen) is None
