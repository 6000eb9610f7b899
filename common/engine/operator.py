"""Adds the watches and calls of the shared features to the operator of an application."""

from __future__ import annotations

import dataclasses
from collections.abc import Awaitable, Callable, Mapping
from functools import partial
from typing import Any

from common.control.key import Key, owner_key
from common.control.objects.budgets import with_budget_watch
from common.control.operator import Operator, World, watch_owned
from common.control.plan import Call, Plan
from common.features.backups.one_time.act import create_restored_cluster
from common.features.backups.one_time.restore import CreateCluster
from common.features.certificates.act import CertificateDriver, act_on_certificates, due_renewals
from common.features.certificates.calls import PublishCaBundle, TlsCall
from common.features.classes.hook import with_classes
from common.features.recoverability.condition import with_objectives
from common.features.rehearsal.upgrade.hold import with_upgrade_hold
from common.features.rehearsal.upgrade.policy import UpgradePolicy
from common.features.resize.act import act_on_resize
from common.features.resize.application import ResizeApplication
from common.features.resize.edits import refuse_unusable_resources
from common.features.resize.observation import ResizeCall
from common.kube import resource as kinds
from common.kube.client import Client
from common.kube.informer import identities
from common.kube.objects import CronJob, Job, Object, PersistentVolumeClaim, Pod, RawObject, StatefulSet

OWNED_VIEWS: Mapping[kinds.Resource, type[Object]] = {
    kinds.STATEFUL_SET: StatefulSet,
    kinds.POD: Pod,
    kinds.PVC: PersistentVolumeClaim,
    kinds.CONFIG_MAP: RawObject,
    kinds.SERVICE: RawObject,
    kinds.JOB: Job,
    kinds.CRON_JOB: CronJob,
}
"""The kinds that every cluster owns, and how they are decoded."""


def with_shared_features(
    operator: Operator,
    *,
    certificates: CertificateDriver,
    resize: ResizeApplication,
    used_memory: Callable[[Any, World, str], Awaitable[int]],
    upgrades: UpgradePolicy,
) -> Operator:
    """Complete an operator that declares only what is its own. `used_memory` takes an observation and a pod's name."""

    async def act(call: Call, key: Key, world: World, client: Client) -> None:
        match call:
            case TlsCall() | PublishCaBundle():
                await act_on_certificates(certificates, operator.name, call, key, world, client)
            case ResizeCall():
                await act_on_resize(call, key.namespace, world, client)
            case CreateCluster():
                await create_restored_cluster(call, client)
            case _:
                await operator.act(call, key, world, client)

    async def check_edit(observed: Any, plan: Plan, world: World) -> None:
        await refuse_unusable_resources(resize, observed.key, plan, world, partial(used_memory, observed, world))

    watches = (
        *(watch_owned(operator.name, resource, view) for resource, view in OWNED_VIEWS.items()),
        *operator.watches,
        identities(kinds.SECRET, own=operator.name, key_of=owner_key),
    )
    renewals = partial(due_renewals, certificates)
    complete = dataclasses.replace(operator, watches=watches, act=act, check_edit=check_edit, renewals=renewals)
    classed = with_classes(complete, (upgrades.container,))
    return with_upgrade_hold(with_objectives(with_budget_watch(classed)), upgrades)
