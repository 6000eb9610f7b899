"""Declares the etcd operator to the core: its resource types, watches and reconcilers."""

from __future__ import annotations

from functools import partial
from typing import Any

from common.sdk import (
    CustomResource,
    Object,
    Operator,
    Reconciler,
    Reconcilers,
    Watch,
    watch_owned,
)
from common.sdk.classes import class_reconciler
from common.sdk.control import CLUSTER_METRICS
from common.sdk.engine import with_shared_features
from common.sdk.kube import CERTIFICATE, CRD, DEPLOYMENT, POD_MONITOR, Deployment, fallback_crds
from common.sdk.rehearsal import rehearsal_reconciler
from common.sdk.users import user_reconciler
from etcd_operator.analyze import analyze
from etcd_operator.api import (
    coreos_v1beta1,
    coreos_v1beta2,
    coreos_v1beta2_backup,
    coreos_v1beta2_restore,
    v1_class,
    v1_restore,
    v1_snapshot,
)
from etcd_operator.api.layout import layout
from etcd_operator.api.upgrade_policy import UPGRADE_POLICY
from etcd_operator.backup import controller as backup_controller
from etcd_operator.backup import controller_coreos
from etcd_operator.cluster.act import act
from etcd_operator.cluster.observe import observe
from etcd_operator.cluster.observe_resources import CLUSTER_KINDS, stateful_objects
from etcd_operator.cluster.observe_retention import retained
from etcd_operator.maintenance.rules import SPACE_METRIC_HELP
from etcd_operator.operations.observe import blocker
from etcd_operator.rehearsal.controller import REHEARSAL_APPLICATION
from etcd_operator.restore import controller as restores
from etcd_operator.restore.containers import FETCH_CONTAINER
from etcd_operator.rollout.observe_resize import used_memory
from etcd_operator.rollout.resize import RESIZE
from etcd_operator.standby.status import STANDBY_METRIC_HELP
from etcd_operator.tls.act import CERTIFICATES
from etcd_operator.users.controller import USER_APPLICATION
from etcd_operator.watches import affected
from etcd_operator.workload.names import OPERATOR as NAME

CLUSTER_METRICS.add_gauges(SPACE_METRIC_HELP | STANDBY_METRIC_HELP)

_OPTIONAL_KINDS = (POD_MONITOR, CERTIFICATE)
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
    Reconciler((v1_snapshot.KIND,), backup_controller.observe, backup_controller.analyze),
    Reconciler((coreos_v1beta2_backup.KIND,), controller_coreos.observe, controller_coreos.analyze),
    Reconciler((v1_restore.KIND, coreos_v1beta2_restore.KIND), restores.observe, restores.analyze),
    user_reconciler(USER_APPLICATION),
    rehearsal_reconciler(REHEARSAL_APPLICATION),
    class_reconciler(v1_class.KIND),
)

_DECLARED = Operator(
    name=NAME,
    kinds=ROLES.kinds,
    watches=(
        watch_owned(NAME, DEPLOYMENT, Deployment),
        Watch(CRD, Object, only_metadata=True, fallback=partial(fallback_crds, _OPTIONAL_KINDS)),
    ),
    observe=ROLES.observe,
    analyze=ROLES.analyze,
    act=ROLES.act,
    affected=affected,
    shape_status=shape_status,
    state=stateful_objects,
    retained=retained,
    blocker=blocker,
    layout=layout,
    restore_containers=(FETCH_CONTAINER, "restore"),
)
OPERATOR = with_shared_features(
    _DECLARED, certificates=CERTIFICATES, resize=RESIZE, used_memory=used_memory, upgrades=UPGRADE_POLICY
)
