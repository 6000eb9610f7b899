"""The definition of the Elasticsearch operator: its reconcilers and watches."""

from __future__ import annotations

from common.control.key import owner_key
from common.control.objects.budgets import with_budget_watch
from common.control.operator import owned_state
from common.kube import informer
from common.kube import resource as kinds
from common.kube.objects import CronJob, Deployment
from common.rehearsal.upgrade.hold import with_upgrade_hold
from common.sdk import (
    Job,
    Object,
    Operator,
    PersistentVolumeClaim,
    Pod,
    RawObject,
    Reconciler,
    Reconcilers,
    StatefulSet,
    Watch,
    watch_owned,
)
from common.workload.names import MANAGED_BY
from es_operator.act import config as config_act
from es_operator.act.cluster import act
from es_operator.act.shutdown import enable_allocation_on_shutdown
from es_operator.analyze import analyze
from es_operator.api import v1_config, v1_restore, v1_snapshot
from es_operator.api.upgrade_policy import UPGRADE_POLICY
from es_operator.controllers import rehearsal, restore, snapshot, user
from es_operator.controllers.access import cached_blocker
from es_operator.objects.names import OPERATOR as NAME
from es_operator.observation.environment import CSI_DRIVER, StorageClass
from es_operator.observe import config as config_observe
from es_operator.observe.cache import CLUSTER_KINDS
from es_operator.observe.cluster import check_resources, observe
from es_operator.observe.renewals import renewals
from es_operator.observe.retention import retained
from es_operator.rules import config as config_rules
from es_operator.watches import affected_keys

MANAGED_SELECTOR = f"{MANAGED_BY}={NAME}"


ROLES = Reconcilers(
    Reconciler(CLUSTER_KINDS, observe, analyze, act),
    Reconciler((v1_snapshot.KIND,), snapshot.observe, snapshot.analyze, snapshot.act),
    Reconciler((v1_restore.KIND,), restore.observe, restore.analyze, restore.act),
    Reconciler((v1_config.KIND,), config_observe.observe, config_rules.analyze, config_act.act),
    user.RECONCILER,
    rehearsal.RECONCILER,
)

_DECLARED = Operator(
    name=NAME,
    kinds=ROLES.kinds,
    watches=(
        watch_owned(NAME, kinds.POD, Pod),
        watch_owned(NAME, kinds.STATEFUL_SET, StatefulSet),
        watch_owned(NAME, kinds.DEPLOYMENT, Deployment),
        watch_owned(NAME, kinds.SERVICE, RawObject),
        watch_owned(NAME, kinds.CONFIG_MAP, RawObject),
        watch_owned(NAME, kinds.NETWORK_POLICY, RawObject),
        watch_owned(NAME, kinds.PVC, PersistentVolumeClaim),
        watch_owned(NAME, kinds.JOB, Job),
        watch_owned(NAME, kinds.CRON_JOB, CronJob),
        Watch(kinds.STORAGE_CLASS, StorageClass, fallback=informer.fallback_unknown),
        Watch(CSI_DRIVER, Object, only_metadata=True, fallback=informer.fallback_unknown),
        Watch(kinds.NODE, Object, only_metadata=True, fallback=informer.fallback_unknown),
        informer.identities(kinds.SECRET, own=NAME, key_of=owner_key),
    ),
    observe=ROLES.observe,
    analyze=ROLES.analyze,
    act=ROLES.act,
    affected=affected_keys,
    state=owned_state(kinds.PVC, kinds.SECRET, kinds.CONFIG_MAP),
    on_shutdown=enable_allocation_on_shutdown,
    retained=retained,
    blocker=cached_blocker,
    check_edit=check_resources,
    renewals=renewals,
)
OPERATOR = with_upgrade_hold(with_budget_watch(_DECLARED), UPGRADE_POLICY)
