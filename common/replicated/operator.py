"""Turns a ReplicatedApplication into an Operator and a command line."""

from __future__ import annotations

import sys
from collections.abc import Iterable, Mapping
from functools import partial
from typing import NoReturn

from common.certificates.calls import TlsCall
from common.certificates.issuer import Issuer
from common.control import cli
from common.control.key import Key, owner_key
from common.control.operator import Operator, Reconciler, Reconcilers, World, owned_state, watch_owned
from common.control.plan import Call
from common.control.retained import WHEN_DELETED, WHEN_SCALED, Retained
from common.control.storage import GrowClaim
from common.kube import resource as kinds
from common.kube.client import Client
from common.kube.errors import Conflict
from common.kube.informer import identities
from common.kube.json_types import JsonDict
from common.kube.objects import CronJob, Job, Object, PersistentVolumeClaim, Pod, RawObject, StatefulSet
from common.replicated import objects, runs
from common.replicated.analyze import analyze
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import AppSpecT, FactsT, RecordState
from common.replicated.observe import connections, observe
from common.resources.kind import CustomResource
from common.snapshot.act import create_restored_cluster
from common.snapshot.limits import schedule_limits
from common.snapshot.observation import ON_DEMAND_LABEL
from common.snapshot.restore import CreateCluster
from common.workload.pvc_expansion import expand_pvc

_VIEWS: Mapping[kinds.Resource, type[Object]] = {
    kinds.STATEFUL_SET: StatefulSet,
    kinds.POD: Pod,
    kinds.PVC: PersistentVolumeClaim,
    kinds.JOB: Job,
    kinds.CRON_JOB: CronJob,
    **dict.fromkeys((kinds.CONFIG_MAP, kinds.SERVICE, kinds.DISRUPTION_BUDGET), RawObject),
}


def build_operator(application: ReplicatedApplication[AppSpecT, FactsT]) -> Operator:
    """Return the operator of an application."""
    app: ReplicatedApplication = application
    name, act, (snapshot, restore) = app.operator_name, partial(_act, app), app.run_kinds
    reconcilers: list[Reconciler] = [Reconciler((app.kind,), partial(observe, app), partial(analyze, app), act)]
    if app.backups is not None:
        reconcilers += [
            Reconciler((snapshot,), partial(runs.observe_snapshot, app), partial(runs.analyze_snapshot, app)),
            Reconciler((restore,), partial(runs.observe_restore, app), partial(runs.analyze_restore, app), act),
        ]

    def affected(resource: kinds.Resource, old: Object | None, new: Object | None, world: World) -> Iterable[Key]:
        metas = (found.metadata for found in (old, new) if found is not None)
        return [Key(snapshot.key, m.namespace, m.labels[ON_DEMAND_LABEL]) for m in metas if ON_DEMAND_LABEL in m.labels]

    each = Reconcilers(*reconcilers)
    owned = (watch_owned(name, resource, view) for resource, view in _VIEWS.items())
    watches = (*owned, identities(kinds.SECRET, own=name, key_of=owner_key))
    state = owned_state(kinds.PVC, kinds.CONFIG_MAP, kinds.SECRET)
    return Operator(
        name, each.kinds, watches, each.observe, each.analyze, each.act, affected, state=state, retained=_retained
    )


def _retained(key: Key, resource: CustomResource, world: World) -> Retained:
    if not resource.kind.is_cluster:
        return Retained()
    return Retained(volumes=lambda name: (WHEN_DELETED, WHEN_SCALED), backups=schedule_limits(resource.spec.snapshots))


async def _act(app: ReplicatedApplication, call: Call, key: Key, world: World, client: Client) -> None:
    match call:
        case RecordState():
            patch = {"metadata": {"resourceVersion": call.resource_version}, "data": call.values}
            response = await client.merge_patch(kinds.CONFIG_MAP, key.namespace, f"{key.name}-state", patch)
            world.remember(kinds.CONFIG_MAP, response)
        case TlsCall():
            if (resource := world.resource(key)) is None:
                raise Conflict(409, "Gone", f"{key} was deleted")
            desired, build = objects.desired_certificates(key), partial(_secret, app, resource)
            await Issuer(app.operator_name, key, resource, desired, build, world, client).do(call)
        case GrowClaim():
            await expand_pvc(client, world.store(kinds.PVC), key.namespace, call.claim, call.uid, call.size)
        case CreateCluster():
            await create_restored_cluster(call, app.kind.resource, client)
        case _ if app.act is not None:
            async with connections(app, key, world) as reachable:
                await app.act(call, reachable)
        case _:
            raise TypeError(f"A rule returned the call {type(call).__name__}, but the application has no act")


def _secret(
    app: ReplicatedApplication,
    owner: CustomResource,
    name: str,
    annotations: Mapping[str, str],
    data: Mapping[str, str],
) -> JsonDict:
    secret = objects.owned(app, owner, kinds.SECRET, "", type="kubernetes.io/tls", data=data)
    secret["metadata"] |= {"name": name, "annotations": annotations}
    return secret


def run_application(application: ReplicatedApplication[AppSpecT, FactsT]) -> NoReturn:
    """Run the command line of an application: `run`, `plan`, `why`, `crds`, and the programs of its Jobs."""
    if application.backups is not None and len(sys.argv) > 1:
        from common.replicated.jobs import programs

        if (program := programs(application, application.backups).get(sys.argv[1])) is not None:
            sys.exit(program(sys.argv[2:]))
    sys.exit(cli.main(build_operator(application)))
