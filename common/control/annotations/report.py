"""Reports labels and annotations without effect. None of them stops the management of a running cluster."""

from __future__ import annotations

from common.control import verdict
from common.control.annotations.check import REASON, check_metadata, faulty_keys
from common.control.key import Key
from common.control.operator import World
from common.control.plan import Plan, Refused
from common.keys import DECLARED, user_keys
from common.kube.resource import POD, PVC, STATEFUL_SET
from common.resources.kind import CustomResource

CONDITION = "AnnotationsValid"


def report_annotations(resource: CustomResource) -> Plan | None:
    """Report them in one condition."""
    found = check_metadata(resource.kind, resource.metadata)
    return Plan(conditions=(verdict.failing_condition(CONDITION, found),)) if found else None


def refuse_missed_restore(key: Key, resource: CustomResource, world: World) -> None:
    """Raise Refused for a new cluster whose request for a restore has no effect.

    Only a new cluster restores, so correcting the annotation after an empty start would be too late.
    """
    if any(world.owned(key, kind) for kind in (STATEFUL_SET, POD, PVC)) or not _could_request_restore(resource):
        return
    for meant, finding in faulty_keys(resource.kind, resource.metadata):
        if finding.error and _requests_restore(meant):
            message = (
                f"{finding.field}: The cluster is not created until this is corrected, because it would start empty"
            )
            raise Refused(REASON, message, field=finding.field)


def _could_request_restore(resource: CustomResource) -> bool:
    """Whether the kind has an initial restore, and the resource does not already request it in the right way."""
    if resource.kind.resource.kind in DECLARED[user_keys.RESTORE_FROM].on:
        return user_keys.RESTORE_FROM not in resource.metadata.annotations
    return hasattr(resource.spec, "restore_from") and resource.spec.restore_from is None


def _requests_restore(key: str) -> bool:
    if key in DECLARED and DECLARED[key].set_by_user:
        return key == user_keys.RESTORE_FROM
    return "restor" in key.lower() or "recover" in key.lower()
