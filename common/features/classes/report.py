"""What a cluster says about its class. Pure."""

from __future__ import annotations

import msgspec

from common.control.plan import Condition, SpecFinding
from common.control.spec import accepted_spec
from common.control.verdict import CLASS_APPLIED, DESTINATION_DIFFERS, failing_condition
from common.features.classes.backups.overrides import separate_schedules
from common.features.classes.choice import (
    Choice,
    ClassObservation,
    missed_default,
    unselecting_defaults,
)
from common.features.classes.selector import NAMESPACE_NOT_SELECTED
from common.keys import user_keys
from common.resources.class_merge import value_at_path
from common.resources.class_meta import Origin, class_field
from common.resources.kind import CustomResource, Kind


def class_condition(choice: Choice, *, is_rejected: bool, recovers_elsewhere: bool = False) -> Condition | None:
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
    if recovers_elsewhere:
        message = (
            f"Reconciled with {taken}. The class has other destinations now, so a recovery in a new Kubernetes cluster "
            "would miss the backups. That ends when the cluster has the class's current revision."
        )
        return Condition(CLASS_APPLIED, "True", DESTINATION_DIFFERS, message)
    if choice.pending_revision:
        message = f"Reconciled with {taken}. Revision {choice.pending_revision} has not reached this cluster yet."
        return Condition(CLASS_APPLIED, "True", "RevisionPending", message)
    return Condition(CLASS_APPLIED, "True", "RevisionCurrent", f"Reconciled with {taken}.")


def missed_class_condition(observed: ClassObservation) -> Condition | None:
    """Return the condition of a cluster that has neither a class nor a schedule, although a default class has one."""
    cluster = observed.cluster
    kind = observed.class_kind.resource.kind
    field = class_field(cluster.kind.operations == "annotations")
    if (missed := missed_default(observed)) is not None:
        name = missed.metadata.name
        message = (
            f"The cluster has no backups, because it did not get the default {kind} {name} when it was created. "
            f"Set {field} to {name}: it then gets the class's defaults, and reports any earlier backups. "
            'To do without the class, set that field to "".'
        )
        return Condition(CLASS_APPLIED, "False", "DefaultClassMissed", message)
    if observed.histories is None and (others := unselecting_defaults(observed)):
        message = (
            f"The default {kind} {others[0].metadata.name} does not select namespace {cluster.metadata.namespace}. "
            "If that class has backups of this cluster, the cluster waits. Otherwise it starts without backups. "
            f'Give the namespace the labels of the class\'s namespaceSelector, or set {field} to "".'
        )
        return Condition(CLASS_APPLIED, "False", NAMESPACE_NOT_SELECTED, message)
    return None


def schedule_settings_condition(cluster: CustomResource, class_kind: Kind) -> Condition | None:
    """Return the condition of a cluster whose annotation cannot change the schedules of its class."""
    type_ = class_kind.spec.backup_support.separate_schedules.get(cluster.kind)
    if type_ is None or not (problem := separate_schedules(cluster, type_).problem):
        return None
    field = f'metadata.annotations["{user_keys.SNAPSHOTS}"]'
    message = f"{field}: {problem} Until it is corrected, the schedules of the class delete no backup"
    return failing_condition(CLASS_APPLIED, [SpecFinding("InvalidAnnotation", message, field)])


def origin_annotation(cluster: CustomResource) -> str | None:
    """Return what a successor of the resource needs to know, or None if it has no class."""
    if (record := cluster.class_record) is None:
        return None
    accepted = msgspec.json.decode(accepted_spec.accepted_json(cluster) or cluster.spec_json)
    return msgspec.json.encode(Origin(record.name, str(value_at_path(accepted, "version") or ""))).decode()
