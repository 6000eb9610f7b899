"""Keep a move from starting if its new PVC may never get a volume.

A move needs two volumes for each replica. The staging PVC takes the first, and the second is requested only after the
old PVC has been deleted. Without a provisioner, that can leave the replica stopped.
"""

from __future__ import annotations

from common.keys import user_keys
from common.operations.moves import named_volume_problem
from common.sdk import Reason, Refused
from prom_operator.server.observation.workload import Workload
from prom_operator.server.rules.storage import replaced_pvcs

STATIC_MOVES_ANNOTATION = user_keys.STATIC_VOLUME_MOVES
REQUEUE_REFUSED_SECONDS = 60.0
"""No watch reports a new StorageClass."""
_FIELD = "spec.storage.volumeClaimTemplate.spec"


def static_volume_problem(observed: Workload) -> Reason | None:
    """Return why the PVCs that have data cannot be replaced by those of the spec."""
    template = observed.pvc_template
    replaced = replaced_pvcs(observed)
    if template is None or all(pvc.waits or pvc.uid not in replaced for pvc in observed.owned_claims):
        return None
    if (problem := named_volume_problem(template["spec"], _FIELD)) is not None:
        return problem
    if observed.meta.annotations.get(STATIC_MOVES_ANNOTATION) == "true":
        return None
    if template["spec"].get("selector"):
        field = f"{_FIELD}.selector"
        cause = "a selector matches only existing PersistentVolumes"
    elif observed.class_is_static:
        field = f"{_FIELD}.storageClassName"
        cause = f"StorageClass {template['spec']['storageClassName']} does not exist or has no provisioner"
    else:
        return None
    message = (
        f"{field}: {cause}, and a move needs two empty volumes for each replica. Use a class that provisions them, or "
        f'create them and set the annotation {STATIC_MOVES_ANNOTATION} to "true"'
    )
    return Reason("InvalidSpec", message, field)


def refuse_static_volumes(observed: Workload) -> None:
    """Raise Refused for an edit that asks for such a move, unless a stopped replica needs it to get a volume."""
    move = observed.move
    stranded = move is not None and move.record.phase == "Copied" and move.source is None
    edited = observed.accepted_pvc_template not in (None, observed.pvc_template)
    if edited and not stranded and (problem := static_volume_problem(observed)) is not None:
        raise Refused(problem.code, problem.message, REQUEUE_REFUSED_SECONDS, field=problem.field)
