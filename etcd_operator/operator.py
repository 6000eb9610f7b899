"""The wiring: what the core needs to know to run this operator."""

from __future__ import annotations

from functools import partial
from typing import Any

from common.control.operator import Operator, owner_key
from common.control.roles import Role, Roles
from common.kube import fallbacks
from common.kube.informer import Watch
from common.kube.objects import Body, Claim, Job, Object, Pod, StatefulSet
from common.kube.resource import (
    CERTIFICATE,
    CLAIM,
    CONFIG_MAP,
    CRD,
    CRON_JOB,
    DISRUPTION_BUDGET,
    JOB,
    POD,
    POD_MONITOR,
    SECRET,
    SERVICE,
    STATEFUL_SET,
)  # fmt: skip
from common.resources.kind import CustomResource
from common.workload.names import MANAGED_BY
from etcd_operator.act import act
from etcd_operator.affected import affected
from etcd_operator.analyze import analyze
from etcd_operator.api import v1_restore, v1_snapshot, v1beta1, v1beta2, v1beta2_backup, v1beta2_restore
from etcd_operator.clusters import CLUSTERS
from etcd_operator.objects import OPERATOR as NAME
from etcd_operator.observe import observe
from etcd_operator.ownership import state
from etcd_operator.restore import by_hand as restores
from etcd_operator.snapshots import backup, by_hand

OURS = f"{MANAGED_BY}={NAME}"
_SHAPES = {
    v1beta1.KIND.key: v1beta1.shape_status,
    v1beta2.KIND.key: v1beta2.shape_status,
    v1beta2_backup.KIND.key: v1beta2_backup.shape_status,
    v1beta2_restore.KIND.key: restores.shape_status,
}


def shape_status(resource: CustomResource, status: dict[str, Any]) -> dict[str, Any]:
    """The status in the words of the resource's version."""
    shape = _SHAPES.get(resource.kind.key)
    return status if shape is None else shape(status)


ROLES = Roles(
    Role(CLUSTERS, observe, analyze, act),
    Role((v1_snapshot.KIND,), by_hand.observe, by_hand.analyze),
    Role((v1beta2_backup.KIND,), backup.observe, backup.analyze),
    Role((v1_restore.KIND, v1beta2_restore.KIND), restores.observe, restores.analyze, restores.act),
)

OPERATOR = Operator(
    name=NAME,
    kinds=ROLES.kinds,
    watches=(
        Watch(STATEFUL_SET, StatefulSet, OURS, owner_key),
        Watch(POD, Pod, OURS, owner_key),
        Watch(CLAIM, Claim, OURS, owner_key),
        Watch(CONFIG_MAP, Body, OURS, owner_key),
        Watch(SERVICE, Body, OURS, owner_key),
        Watch(DISRUPTION_BUDGET, Body, OURS, owner_key),
        Watch(JOB, Job, OURS, owner_key),
        Watch(CRON_JOB, Body, OURS, owner_key),
        Watch(SECRET, Object, key_of=owner_key, only_metadata=True),
        Watch(CRD, Object, only_metadata=True, fallback=partial(fallbacks.discovered_crds, (POD_MONITOR, CERTIFICATE))),
    ),
    observe=ROLES.observe,
    analyze=ROLES.analyze,
    act=ROLES.act,
    affected=affected,
    shape_status=shape_status,
    state=state,
)
