"""Rejects settings that expose data and have no safe meaning, until the user accepts the risk. Pure."""

from __future__ import annotations

from collections.abc import Mapping

from common.control.objects import inventory
from common.control.plan import Reason, Refused
from common.keys import core_keys, user_keys
from common.kube.objects import ObjectMeta
from common.workload.copies import is_copy

_EXTERNAL_TYPES = ("LoadBalancer", "NodePort")


def has_predecessor(cluster: ObjectMeta) -> bool:
    """Whether a cluster was exported, restored or copied from another, whose settings it may keep."""
    return (
        inventory.INVENTORY_ANNOTATION in cluster.annotations
        or core_keys.RESTORE_UID in cluster.annotations
        or is_copy(cluster)
    )


def accepted_risks(resource: ObjectMeta) -> frozenset[str]:
    """Return the reasons that the resource's annotation lists."""
    listed = resource.annotations.get(user_keys.ACCEPT_RISKS, "").split(",")
    return frozenset(filter(None, map(str.strip, listed)))


def consent_hint(reason: str) -> str:
    """Return the sentence that says how to accept a risk."""
    return f"To accept the risk, add {reason} to the annotation {user_keys.ACCEPT_RISKS}"


def refuse_unless_accepted(cluster: ObjectMeta, risk: Reason) -> None:
    """Raise Refused unless the cluster's annotation lists the reason."""
    if risk.code not in accepted_risks(cluster):
        raise Refused.at(risk.code, risk.field, f"{risk.message}. {consent_hint(risk.code)}")


def refuse_open_services(cluster: ObjectMeta, types: Mapping[str, object], remedy: str) -> None:
    """Reject an external Service of a cluster that admits anonymous clients. `types` has each one's type by field."""
    for field, type_ in types.items():
        if type_ in _EXTERNAL_TYPES:
            message = f"anyone who reaches this {type_} Service could read and delete all data. {remedy}"
            refuse_unless_accepted(cluster, Reason("OpenService", message, field))
