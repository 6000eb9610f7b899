"""The definition of the Elasticsearch operator: its reconcilers and watches."""

from __future__ import annotations

from common.control.operator import owned_state
from common.engine.operator import with_shared_features
from common.kube import informer
from common.kube import resource as kinds
from common.kube.objects import Deployment
from common.sdk import (
    Object,
    Operator,
    RawObject,
    Reconciler,
    Reconcilers,
    Watch,
    watch_owned,
)
from es_operator.act import config as config_act
from es_operator.act.cluster import act
from es_operator.act.shutdown import enable_allocation_on_shutdown
from es_operator.act.tls import CERTIFICATES
from es_operator.analyze import analyze
from es_operator.api import v1_config, v1_restore, v1_snapshot
from es_operator.api.upgrade_policy import UPGRADE_POLICY
from es_operator.controllers import rehearsal, restore, snapshot, user
from es_operator.controllers.access import add_repository_keys, cached_blocker
from es_operator.objects.names import OPERATOR as NAME
from es_operator.observation.environment import CSI_DRIVER, StorageClass
from es_operator.observe import config as config_observe
from es_operator.observe.cache import CLUSTER_KINDS
from es_operator.observe.cluster import observe, used_memory
from es_operator.observe.retention import retained
from es_operator.rules import config as config_rules
from es_operator.rules.resize import RESIZE
from es_operator.watches import affected_keys

ROLES = Reconcilers(
    Reconciler(CLUSTER_KINDS, observe, analyze, act),
    Reconciler((v1_snapshot.KIND,), snapshot.observe, snapshot.analyze, snapshot.act),
    Reconciler((v1_restore.KIND,), restore.observe, restore.analyze, add_repository_keys),
    Reconciler((v1_config.KIND,), config_observe.observe, config_rules.analyze, config_act.act),
    user.RECONCILER,
    rehearsal.RECONCILER,
)

_DECLARED = Operator(
    name=NAME,
    kinds=ROLES.kinds,
    watches=(
        watch_owned(NAME, kinds.DEPLOYMENT, Deployment),
        watch_owned(NAME, kinds.NETWORK_POLICY, RawObject),
        Watch(kinds.STORAGE_CLASS, StorageClass, fallback=informer.fallback_unknown),
        Watch(CSI_DRIVER, Object, only_metadata=True, fallback=informer.fallback_unknown),
        Watch(kinds.NODE, Object, only_metadata=True, fallback=informer.fallback_unknown),
    ),
    observe=ROLES.observe,
    analyze=ROLES.analyze,
    act=ROLES.act,
    affected=affected_keys,
    state=owned_state(kinds.PVC, kinds.SECRET, kinds.CONFIG_MAP),
    on_shutdown=enable_allocation_on_shutdown,
    retained=retained,
    blocker=cached_blocker,
)
OPERATOR = with_shared_features(
    _DECLARED, certificates=CERTIFICATES, resize=RESIZE, used_memory=used_memory, upgrades=UPGRADE_POLICY
)
