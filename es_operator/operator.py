"""The Elasticsearch operator, wired."""

from __future__ import annotations

from common.control.operator import Operator, owned_state, owner_key
from common.control.roles import Role, Roles
from common.kube import fallbacks
from common.kube.informer import Watch
from common.kube.objects import Body, Claim, Deployment, Job, Object, Pod, StatefulSet
from common.kube.resource import (
    CLAIM,
    CONFIG_MAP,
    CRON_JOB,
    DEPLOYMENT,
    DISRUPTION_BUDGET,
    JOB,
    NETWORK_POLICY,
    NODE,
    POD,
    SECRET,
    SERVICE,
    STATEFUL_SET,
    STORAGE_CLASS,
)  # fmt: skip
from common.workload.names import MANAGED_BY
from es_operator.act import act
from es_operator.affected import affected
from es_operator.analyze import analyze
from es_operator.api import v1_restore, v1_snapshot
from es_operator.clusters import CLUSTERS
from es_operator.kubernetes import CSI_DRIVER
from es_operator.layout import OPERATOR as NAME
from es_operator.observe import observe
from es_operator.restore import by_hand as restores
from es_operator.shutdown import enable_allocation
from es_operator.snapshots import by_hand

OURS = f"{MANAGED_BY}={NAME}"


ROLES = Roles(
    Role(CLUSTERS, observe, analyze, act),
    Role((v1_snapshot.KIND,), by_hand.observe, by_hand.analyze, by_hand.act),
    Role((v1_restore.KIND,), restores.observe, restores.analyze, restores.act),
)

OPERATOR = Operator(
    name=NAME,
    kinds=ROLES.kinds,
    watches=(
        Watch(POD, Pod, OURS, owner_key),
        Watch(STATEFUL_SET, StatefulSet, OURS, owner_key),
        Watch(DEPLOYMENT, Deployment, OURS, owner_key),
        Watch(SERVICE, Body, OURS, owner_key),
        Watch(CONFIG_MAP, Body, OURS, owner_key),
        Watch(DISRUPTION_BUDGET, Body, OURS, owner_key),
        Watch(NETWORK_POLICY, Body, OURS, owner_key),
        Watch(CLAIM, Claim, OURS, owner_key),
        Watch(JOB, Job, OURS, owner_key),
        Watch(CRON_JOB, Body, OURS, owner_key),
        Watch(STORAGE_CLASS, Body, fallback=fallbacks.unknown),
        Watch(CSI_DRIVER, Object, only_metadata=True, fallback=fallbacks.unknown),
        Watch(NODE, Object, only_metadata=True, fallback=fallbacks.unknown),
        Watch(SECRET, Object, key_of=owner_key, only_metadata=True),
    ),
    observe=ROLES.observe,
    analyze=ROLES.analyze,
    act=ROLES.act,
    affected=affected,
    state=owned_state(CLAIM, SECRET, CONFIG_MAP),
    on_shutdown=enable_allocation,
)
