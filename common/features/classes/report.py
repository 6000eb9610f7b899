"""What a cluster says about its class. Pure."""

from __future__ import annotations

import msgspec

from common.control.plan import Condition
from common.control.spec import accepted_spec
from common.control.verdict import CLASS_APPLIED
from common.features.classes.choice import Choice
from common.resources.class_merge import value_at_path
from common.resources.class_meta import Origin
from common.resources.kind import CustomResource


def class_condition(choice: Choice, *, is_rejected: bool) -> Condition | None:
    """Return the condition of a cluster that has a record of its class. A wait for one is a rejection."""
    record = choice.record
    if record is None or not choice.name or choice.is_waiting:
        return None
    taken = f"revision {record.revision} of class {record.name}"
    if not record.revision:
        taken = f"class {record.name}, with the version of its data"
    if choice.obstacle is not None:
        message = f"{choice.obstacle.message.rstrip('.')}. The cluster keeps {taken}."
        return Condition(CLASS_APPLIED, "False", choice.obstacle.code, message)
    if is_rejected:
        message = f"The spec with {taken} is not accepted; see the Accepted condition."
        return Condition(CLASS_APPLIED, "Unknown", "SpecNotAccepted", message)
    if choice.pending_revision:
        message = f"Reconciled with {taken}. Revision {choice.pending_revision} has not reached this cluster yet."
        return Condition(CLASS_APPLIED, "True", "RevisionPending", message)
    return Condition(CLASS_APPLIED, "True", "RevisionCurrent", f"Reconciled with {taken}.")


def origin_annotation(cluster: CustomResource) -> str | None:
    """Return what a successor of the resource needs to know, or None if it has no class."""
    if (record := cluster.class_record) is None:
        return None
    accepted = msgspec.json.decode(accepted_spec.accepted_json(cluster) or cluster.spec_json)
    return msgspec.json.encode(Origin(record.name, str(value_at_path(accepted, "version") or ""))).decode()
