"""The definition of the Elasticsearch operator: its reconcilers and watches."""

from __future__ import annotations

from common.sdk import (
    CONFIG_MAP,
    PVC,
    SECRET,
    Object,
    Operator,
    RawObject,
    Reconciler,
    Reconcilers,
    Watch,
    watch_owned,
)
from common.sdk.classes import class_reconciler
from common.sdk.control import owned_state
from common.sdk.engine import with_shared_features
from common.sdk.kube import DEPLOYMENT, NETWORK_POLICY, NODE, STORAGE_CLASS, Deployment, fallback_unknown
from es_operator.analyze import analyze
from es_operator.api import v1_class, v1_config, v1_restore, v1_snapshot
from es_operator.api.layout import layout
from es_operator.api.upgrade_policy import UPGRADE_POLICY
from es_operator.backup import controller as backup_controller
from es_operator.cluster.act import act
from es_operator.cluster.act_on_exit import enable_allocation_on_shutdown
from es_operator.cluster.environment import CSI_DRIVER, StorageClass
from es_operator.cluster.observe import observe, used_memory
from es_operator.cluster.observe_cache import CLUSTER_KINDS
from es_operator.cluster.observe_retention import retained
from es_operator.config import act as config_act
from es_operator.config import observe as config_observe
from es_operator.config import rules as config_rules
from es_operator.rehearsal.controller import RECONCILER
from es_operator.repositories.controller_access import add_repository_keys, cached_blocker
from es_operator.restore import controller as restore_controller
from es_operator.rollout.resize import RESIZE
from es_operator.tls.act import CERTIFICATES
from es_operator.users import controller as users_controller
from es_operator.watches import affected_keys
from es_operator.workload.names import OPERATOR as NAME

ROLES = Reconcilers(
    Reconciler(CLUSTER_KINDS, observe, analyze, act),
    Reconciler((v1_snapshot.KIND,), backup_controller.observe, backup_controller.analyze, backup_controller.act),
    Reconciler((v1_restore.KIND,), restore_controller.observe, restore_controller.analyze, add_repository_keys),
    Reconciler((v1_config.KIND,), config_observe.observe, config_rules.analyze, config_act.act),
    users_controller.RECONCILER,
    RECONCILER,
    class_reconciler(v1_class.KIND),
)

_DECLARED = Operator(
    name=NAME,
    kinds=ROLES.kinds,
    watches=(
        watch_owned(NAME, DEPLOYMENT, Deployment),
        watch_owned(NAME, NETWORK_POLICY, RawObject),
        Watch(STORAGE_CLASS, StorageClass, fallback=fallback_unknown),
        Watch(CSI_DRIVER, Object, only_metadata=True, fallback=fallback_unknown),
        Watch(NODE, Object, only_metadata=True, fallback=fallback_unknown),
    ),
    observe=ROLES.observe,
    analyze=ROLES.analyze,
    act=ROLES.act,
    affected=affected_keys,
    state=owned_state(PVC, SECRET, CONFIG_MAP),
    on_shutdown=enable_allocation_on_shutdown,
    retained=retained,
    blocker=cached_blocker,
    layout=layout,
)
OPERATOR = with_shared_features(
    _DECLARED, certificates=CERTIFICATES, resize=RESIZE, used_memory=used_memory, upgrades=UPGRADE_POLICY
)
