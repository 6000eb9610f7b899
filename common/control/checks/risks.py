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
        inventory.ANNOTATION in cluster.annotations or core_keys.RESTORE_UID in cluster.annotations or is_copy(cluster)
    )


def refuse_unless_accepted(cluster: ObjectMeta, risk: Reason) -> None:
    """Raise Refused unless the cluster's annotation lists the reason."""
    accepted = [name.strip() for name in cluster.annotations.get(user_keys.ACCEPT_RISKS, "").split(",")]
    if risk.code not in accepted:
        consent = f"To accept the risk, add {risk.code} to the annotation {user_keys.ACCEPT_RISKS}"
        raise Refused.at(risk.code, risk.field, f"{risk.message}. {consent}")


def refuse_open_services(cluster: ObjectMeta, types: Mapping[str, object], remedy: str) -> None:
    """Reject an external Service of a cluster that admits anonymous clients. `types` has each one's type by field."""
    for field, type_ in types.items():
        if type_ in _EXTERNAL_TYPES:
            message = f"anyone who reaches this {type_} Service could read and delete all data. {remedy}"
            refuse_unless_accepted(cluster, Reason("OpenService", message, field))
