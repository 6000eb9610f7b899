"""The spec of a rehearsal's copy, and the snapshot that it restores. Pure."""

from __future__ import annotations

import msgspec
from msgspec.structs import FieldInfo, replace

from common.control.key import Key
from common.control.plan import Reason, Refused
from common.features.backups.one_time.restore import without_nulls
from common.features.backups.workloads.arguments import key_prefix
from common.features.rehearsal.isolation import CopySpec, Isolation
from common.features.rehearsal.values import NO_BACKUP
from common.json_types import JsonDict
from common.replicated import objects
from common.replicated.api import ClusterSpec, RestoreSource
from common.replicated.application import Rehearsals, ReplicatedApplication
from common.replicated.copy_spec import own_fields
from common.replicated.observation import ClusterObservation
from common.workload.manifests import to_unstructured

NOT_ISOLATED = "CopyNotIsolated"


def newest_snapshot(app: ReplicatedApplication, observed: ClusterObservation) -> RestoreSource | Reason:
    """Return the newest snapshot that a cluster has stored at the destination of one of its schedules."""
    key = observed.key
    if not observed.spec.snapshots:
        return Reason(NO_BACKUP, f"{key.name} has no spec.snapshots. Add a schedule, and take a snapshot")
    requested = {request.status.get("key"): request.spec.destination for request in observed.snapshot_requests}
    for snapshot in observed.snapshots.catalogue:
        for schedule in observed.spec.snapshots:
            to = schedule.destination
            prefix = key_prefix(to, key.namespace, key.name)
            is_elsewhere = snapshot.schedule not in ("", schedule.name) or requested.get(snapshot.key) not in (None, to)
            if not is_elsewhere and snapshot.key.startswith(f"{prefix}/"):
                return RestoreSource(destination=replace(to, prefix=prefix), key=snapshot.key)
    command = f"triad backup -n {key.namespace} {app.name}/{key.name}"
    problem = f"{key.name} has stored no snapshot at a destination of spec.snapshots since its resource was created"
    return Reason(NO_BACKUP, f"{problem}. Run `{command}`")


def isolate(
    app: ReplicatedApplication, rehearsals: Rehearsals, spec: JsonDict, source: RestoreSource, isolation: Isolation
) -> CopySpec:
    """Return the copy of a spec. Raises Refused."""
    own = _take_own_fields(app, rehearsals, spec, isolation)
    isolation.drop(spec, ["snapshots"], "the copy takes no snapshots")
    spec["snapshots"] = []  # the application's default may have a schedule
    spec["size"] = isolation.size(spec["size"], "spec.size")
    spec["restoreFrom"] = without_nulls(to_unstructured(source))
    spec["podTemplate"] = isolation.pod_template(spec.get("podTemplate"), "spec.podTemplate", [app.name])
    isolation.shared_fields(spec)
    spec |= own
    if app.objects is not None or app.rules:
        kinds = " or ".join(rehearsals.object_kinds)
        exception = f", unless its kind is {kinds}" if kinds else ""
        isolation.note(f"Any extra object of {app.operator_name} is not checked{exception}")
    for message in rehearsals.unchecked:
        isolation.note(message)
    key = Key(app.kind.key, isolation.original.metadata.namespace, isolation.copy_name)
    _check_copy(app, key, spec)
    return CopySpec(spec=spec, pod_labels=(objects.labels(app, key), objects.labels(app, key, "restore")))


def _take_own_fields(
    app: ReplicatedApplication, rehearsals: Rehearsals, spec: JsonDict, isolation: Isolation
) -> JsonDict:
    """Remove the application's fields from a spec, and return those that the copy keeps.

    No guess is safe: a kept field could reach another system, and a dropped one could turn authentication off.
    """
    kept = {}
    for field in own_fields(app.kind.spec, ClusterSpec):
        name = field.encode_name
        if name not in spec:
            continue
        value = spec.pop(name)
        if name in rehearsals.kept_fields:
            kept[name] = value
        elif _is_default(field, value):
            continue
        elif name in rehearsals.dropped_fields:
            isolation.note(f"spec.{name} has its default, so its effect is not checked")
        else:
            message = (
                f"{app.operator_name} does not declare whether a copy may have spec.{name}. "
                "Its author must list the field in kept_fields or dropped_fields"
            )
            raise Refused(NOT_ISOLATED, message)
    return kept


def _is_default(field: FieldInfo, value: object) -> bool:
    if field.required or field.default is msgspec.UNSET:
        return False
    default = field.default_factory() if field.default is msgspec.NODEFAULT else field.default
    return bool(value == without_nulls(to_unstructured(default)))


def _check_copy(app: ReplicatedApplication, key: Key, spec: JsonDict) -> None:
    """Refuse a copy that could never start."""
    try:
        typed = msgspec.convert(spec, app.kind.spec)
    except msgspec.ValidationError as error:
        raise Refused(NOT_ISOLATED, f"The spec of the copy would be invalid: {error}") from None
    generated = objects.desired_certificates(key).secrets.values()
    credentials = {} if app.credentials is None else app.credentials(key.name, typed)
    for secret in (credential.secret for credential in credentials.values()):
        if key.name in secret and secret not in generated:
            message = (
                f"The copy would need Secret {secret}, which is named after it. "
                f"{app.operator_name} must take that name from a field of the spec that the copy keeps"
            )
            raise Refused(NOT_ISOLATED, message)
