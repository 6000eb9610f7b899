"""The wiring: what the core needs to know to run this operator."""

from __future__ import annotations

from functools import partial
from typing import Any

from common.control.key import owner_key
from common.control.operator import Operator, Reconciler, Reconcilers
from common.kube import informer
from common.kube.informer import Watch
from common.kube.objects import Job, Object, PersistentVolumeClaim, Pod, RawObject, StatefulSet
from common.kube.resource import (
    CERTIFICATE,
    CONFIG_MAP,
    CRD,
    CRON_JOB,
    DISRUPTION_BUDGET,
    JOB,
    POD,
    POD_MONITOR,
    PVC,
    SECRET,
    SERVICE,
    STATEFUL_SET,
)
from common.resources.kind import CustomResource
from common.workload.names import MANAGED_BY
from etcd_operator.act.cluster import act
from etcd_operator.analyze import analyze
from etcd_operator.api import (
    coreos_v1beta1,
    coreos_v1beta2,
    coreos_v1beta2_backup,
    coreos_v1beta2_restore,
    v1_restore,
    v1_snapshot,
)
from etcd_operator.controllers import coreos_backup, snapshot
from etcd_operator.controllers import restore as restores
from etcd_operator.objects.names import OPERATOR as NAME
from etcd_operator.observe.cluster import observe
from etcd_operator.observe.resources import CLUSTER_KINDS, stateful_objects
from etcd_operator.watches import affected

MANAGED_SELECTOR = f"{MANAGED_BY}={NAME}"
_STATUS_CONVERTERS = {
    coreos_v1beta1.KIND.key: coreos_v1beta1.shape_status,
    coreos_v1beta2.KIND.key: coreos_v1beta2.shape_status,
    coreos_v1beta2_backup.KIND.key: coreos_v1beta2_backup.shape_status,
    coreos_v1beta2_restore.KIND.key: restores.shape_status,
}


def shape_status(resource: CustomResource, status: dict[str, Any]) -> dict[str, Any]:
    """The status in the words of the resource's version."""
    shape = _STATUS_CONVERTERS.get(resource.kind.key)
    return status if shape is None else shape(status)


ROLES = Reconcilers(
    Reconciler(CLUSTER_KINDS, observe, analyze, act),
    Reconciler((v1_snapshot.KIND,), snapshot.observe, snapshot.analyze),
    Reconciler((coreos_v1beta2_backup.KIND,), coreos_backup.observe, coreos_backup.analyze),
    Reconciler((v1_restore.KIND, coreos_v1beta2_restore.KIND), restores.observe, restores.analyze, restores.act),
)

OPERATOR = Operator(
    name=NAME,
    kinds=ROLES.kinds,
    watches=(
        Watch(STATEFUL_SET, StatefulSet, MANAGED_SELECTOR, owner_key),
        Watch(POD, Pod, MANAGED_SELECTOR, owner_key),
        Watch(PVC, PersistentVolumeClaim, MANAGED_SELECTOR, owner_key),
        Watch(CONFIG_MAP, RawObject, MANAGED_SELECTOR, owner_key),
        Watch(SERVICE, RawObject, MANAGED_SELECTOR, owner_key),
        Watch(DISRUPTION_BUDGET, RawObject, MANAGED_SELECTOR, owner_key),
        Watch(JOB, Job, MANAGED_SELECTOR, owner_key),
        Watch(CRON_JOB, RawObject, MANAGED_SELECTOR, owner_key),
        Watch(SECRET, Object, key_of=owner_key, only_metadata=True),
        Watch(CRD, Object, only_metadata=True, fallback=partial(informer.fallback_crds, (POD_MONITOR, CERTIFICATE))),
    ),
    observe=ROLES.observe,
    analyze=ROLES.analyze,
    act=ROLES.act,
    affected=affected,
    shape_status=shape_status,
    state=stateful_objects,
)
