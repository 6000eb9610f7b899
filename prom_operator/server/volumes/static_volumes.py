"""Keep a move from starting if its new PVC may never get a volume.

A move needs two volumes for each replica. The staging PVC takes the first, and the second is requested only after the
old PVC has been deleted. Without a provisioner, that can leave the replica stopped.
"""

from __future__ import annotations

from common.sdk import Reason, Refused
from common.sdk.resources import user_keys
from common.sdk.volumes import CLASS_POLL_SECONDS, allows_static_moves, move_problem, moves_data, named_volume_problem
from prom_operator.server.observation import Workload
from prom_operator.server.workload.groups import CLAIM_SPEC_FIELD, groups


def static_volume_problem(observed: Workload) -> Reason | None:
    """Return why the PVCs that have data cannot be replaced by those of the spec."""
    template = observed.pvc_template
    moving = next(filter(moves_data, groups(observed)), None)
    if template is None or moving is None:
        return None
    spec = template["spec"]
    problem = named_volume_problem(spec, CLAIM_SPEC_FIELD) or move_problem(moving, observed.storage_classes)
    if problem is not None or allows_static_moves(observed.meta):
        return problem
    if spec.get("selector"):
        field = f"{CLAIM_SPEC_FIELD}.selector"
        cause = "a selector matches only existing PersistentVolumes"
    elif spec.get("storageClassName") in observed.storage_classes.static:
        field = moving.fields.storage_class
        cause = f"StorageClass {spec['storageClassName']} has no provisioner"
    else:
        return None
    message = (
        f"{field}: {cause}, and a move needs two empty volumes for each replica. Use a class that provisions them, or "
        f'create them and set the annotation {user_keys.STATIC_VOLUME_MOVES} to "true"'
    )
    return Reason("InvalidSpec", message, field)


def refuse_static_volumes(observed: Workload) -> None:
    """Raise Refused for an edit that asks for such a move, unless a stopped replica needs it to get a volume."""
    stranded = observed.move is not None and observed.move.is_stranded
    edited = observed.accepted_pvc_template not in (None, observed.pvc_template)
    if edited and not stranded and (problem := static_volume_problem(observed)) is not None:
        raise Refused(problem.code, problem.message, CLASS_POLL_SECONDS, field=problem.field)
