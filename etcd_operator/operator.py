"""Declares the etcd operator to the core: its resource types, watches and reconcilers."""

from __future__ import annotations

from functools import partial
from typing import Any

from common.control.metrics import CLUSTER_METRICS
from common.engine.operator import with_shared_features
from common.kube import informer
from common.kube import resource as kinds
from common.kube.objects import Deployment
from common.rehearsal.reconciler import rehearsal_reconciler
from common.sdk import (
    CustomResource,
    Object,
    Operator,
    Reconciler,
    Reconcilers,
    Watch,
    watch_owned,
)
from common.users.reconciler import user_reconciler
from etcd_operator.act.cluster import act
from etcd_operator.act.tls import CERTIFICATES
from etcd_operator.analyze import analyze
from etcd_operator.api import (
    coreos_v1beta1,
    coreos_v1beta2,
    coreos_v1beta2_backup,
    coreos_v1beta2_restore,
    v1_restore,
    v1_snapshot,
)
from etcd_operator.api.upgrade_policy import UPGRADE_POLICY
from etcd_operator.controllers import coreos_backup, snapshot
from etcd_operator.controllers import restore as restores
from etcd_operator.controllers.rehearsal import REHEARSAL_APPLICATION
from etcd_operator.controllers.user import USER_APPLICATION
from etcd_operator.objects.names import OPERATOR as NAME
from etcd_operator.observation.resize import RESIZE
from etcd_operator.observe.cluster import observe
from etcd_operator.observe.gate import blocker
from etcd_operator.observe.resize import used_memory
from etcd_operator.observe.resources import CLUSTER_KINDS, stateful_objects
from etcd_operator.observe.retention import retained
from etcd_operator.rules.standby.status import STANDBY_METRIC_HELP
from etcd_operator.rules.storage.maintenance import SPACE_METRIC_HELP
from etcd_operator.watches import affected

CLUSTER_METRICS.add_gauges(SPACE_METRIC_HELP | STANDBY_METRIC_HELP)

_OPTIONAL_KINDS = (kinds.POD_MONITOR, kinds.CERTIFICATE)
_STATUS_CONVERTERS = {
    coreos_v1beta1.KIND.key: coreos_v1beta1.shape_status,
    coreos_v1beta2.KIND.key: coreos_v1beta2.shape_status,
    coreos_v1beta2_backup.KIND.key: coreos_v1beta2_backup.shape_status,
    coreos_v1beta2_restore.KIND.key: restores.shape_status,
}


def shape_status(resource: CustomResource, status: dict[str, Any]) -> dict[str, Any]:
    """Convert the status to the format of the resource's API version."""
    shape = _STATUS_CONVERTERS.get(resource.kind.key)
    return status if shape is None else shape(status)


ROLES = Reconcilers(
    Reconciler(CLUSTER_KINDS, observe, analyze, act),
    Reconciler((v1_snapshot.KIND,), snapshot.observe, snapshot.analyze),
    Reconciler((coreos_v1beta2_backup.KIND,), coreos_backup.observe, coreos_backup.analyze),
    Reconciler((v1_restore.KIND, coreos_v1beta2_restore.KIND), restores.observe, restores.analyze),
    user_reconciler(USER_APPLICATION),
    rehearsal_reconciler(REHEARSAL_APPLICATION),
)

_DECLARED = Operator(
    name=NAME,
    kinds=ROLES.kinds,
    watches=(
        watch_owned(NAME, kinds.DEPLOYMENT, Deployment),
        Watch(kinds.CRD, Object, only_metadata=True, fallback=partial(informer.fallback_crds, _OPTIONAL_KINDS)),
    ),
    observe=ROLES.observe,
    analyze=ROLES.analyze,
    act=ROLES.act,
    affected=affected,
    shape_status=shape_status,
    state=stateful_objects,
    retained=retained,
    blocker=blocker,
)
OPERATOR = with_shared_features(
    _DECLARED, certificates=CERTIFICATES, resize=RESIZE, used_memory=used_memory, upgrades=UPGRADE_POLICY
)
