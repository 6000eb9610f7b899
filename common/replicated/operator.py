"""Turns a ReplicatedApplication into an Operator and a command line."""

from __future__ import annotations

import sys
from collections.abc import Iterable, Mapping
from functools import partial
from typing import NoReturn

from common.control.admission import Admission, Operation
from common.control.commands import cli
from common.control.key import Key
from common.control.operator import Operator, Reconciler, Reconcilers, World, owned_state, require_resource, watch_owned
from common.control.plan import Call, Tolerated
from common.control.spec.retained import WHEN_DELETED, WHEN_SCALED, Retained
from common.engine.operator import OWNED_VIEWS, with_shared_features
from common.features.backups.schedules.limits import schedule_limits
from common.features.backups.schedules.observation import ON_DEMAND_LABEL
from common.features.certificates.act import CertificateDriver, CertificateSecrets
from common.features.certificates.lifecycle import Certificates
from common.features.classes.reconciler import class_reconciler
from common.features.rehearsal.reconciler import rehearsal_reconciler
from common.features.rehearsal.upgrade.policy import STANDARD_IMMEDIATE_FIELDS, UpgradePolicy
from common.json_types import JsonDict
from common.kube import resource as kinds
from common.kube.client import Client
from common.kube.errors import ApiError, Conflict
from common.kube.objects import Object
from common.kube.unstructured import Unstructured
from common.replicated import extra_objects, objects, origin, runs
from common.replicated.analyze import analyze
from common.replicated.api import ClusterSpec, class_kind_of
from common.replicated.application import ClusterContext, ReplicatedApplication
from common.replicated.certificates import with_members
from common.replicated.observation import AdoptState, RecordState
from common.replicated.observe import (
    MAX_MEMBERS,
    connections,
    error_text,
    observe,
    observe_objects,
    used_memory,
)
from common.replicated.operations import cached_blocker
from common.replicated.rehearsal import rehearsal_application
from common.replicated.resize import resize_application
from common.resources.kind import CustomResource
from common.workload.rehearsal_copy import is_rehearsal_copy


class CallError(Exception):
    """An error of the application's `act`, with a text that the status may show."""


def build_operator[AppSpecT: ClusterSpec, FactsT](application: ReplicatedApplication[AppSpecT, FactsT]) -> Operator:
    """Return the operator of an application."""
    app: ReplicatedApplication = application
    name = app.operator_name
    (snapshot, restore) = app.run_kinds
    reconcilers: list[Reconciler] = [
        Reconciler((app.kind,), partial(observe, app), partial(analyze, app), partial(_act, app))
    ]
    if app.backups is not None:
        reconcilers += [
            Reconciler((snapshot,), partial(runs.observe_snapshot, app), partial(runs.analyze_snapshot, app)),
            Reconciler((restore,), partial(runs.observe_restore, app), partial(runs.analyze_restore, app)),
        ]
        if app.rehearsals is not None:
            reconcilers.append(rehearsal_reconciler(rehearsal_application(app, app.rehearsals, partial(_blocker, app))))
    reconcilers.append(class_reconciler(class_kind_of(app.kind)))

    def affected(resource: kinds.Resource, old: Object | None, new: Object | None, world: World) -> Iterable[Key]:
        metas = (found.metadata for found in (old, new) if found is not None)
        return [Key(snapshot.key, m.namespace, m.labels[ON_DEMAND_LABEL]) for m in metas if ON_DEMAND_LABEL in m.labels]

    each = Reconcilers(*reconcilers)
    watches = tuple(
        watch_owned(name, kind, Unstructured) for kind in extra_objects.kinds(app) if kind not in OWNED_VIEWS
    )
    state = owned_state(kinds.PVC, kinds.CONFIG_MAP, kinds.SECRET)
    declared: Operator = Operator(
        name,
        each.kinds,
        watches,
        each.observe,
        each.analyze,
        each.act,
        affected,
        state=state,
        retained=_retained,
        blocker=partial(_blocker, app),
        layout=_layout,
        package=app.package,
    )
    return with_shared_features(
        declared,
        certificates=CertificateDriver(secrets=partial(_secrets, app), observe=partial(_observe_certificates, app)),
        resize=resize_application(app),
        used_memory=lambda observed, world, name: used_memory(app, observed, name),
        upgrades=_upgrade_policy(app),
    )


def _layout(cluster: CustomResource) -> dict[str, object]:
    return {"size": cluster.spec.size, "storageClassName": cluster.spec.storage.storage_class_name}


def _upgrade_policy(app: ReplicatedApplication) -> UpgradePolicy:
    return UpgradePolicy(
        cluster_kind=app.kind,
        container=app.name,
        immediate_fields=(*STANDARD_IMMEDIATE_FIELDS, "podTemplate.metadata", "size", "storage", *app.immediate_fields),
        reports_operations=app.reports_operations,
    )


def _blocker(app: ReplicatedApplication, admission: Admission, world: World) -> Operation | None:
    key = admission.cluster
    return cached_blocker(observe_objects(app, key, require_resource(key, world), world), admission.operation)


def _secrets(app: ReplicatedApplication, key: Key, resource: CustomResource, world: World) -> CertificateSecrets:
    desired = objects.desired_certificates(key)
    return CertificateSecrets(desired=desired, labels=objects.labels(app, key), build=partial(_secret, app, resource))


async def _observe_certificates(
    app: ReplicatedApplication, key: Key, resource: CustomResource, world: World, client: Client
) -> Certificates:
    return with_members(app, await observe(app, key, resource, world))


def _retained(key: Key, resource: CustomResource, world: World) -> Retained:
    if not resource.kind.is_cluster or is_rehearsal_copy(resource.metadata):
        return Retained()
    certificates = objects.desired_certificates(key)
    return Retained(
        volumes=lambda name: (WHEN_DELETED, WHEN_SCALED),
        secrets=(certificates.ca_secret, *certificates.secrets.values()),
        backups=schedule_limits(resource.spec.snapshots),
    )


async def _act(app: ReplicatedApplication, call: Call, key: Key, world: World, client: Client) -> None:
    match call:
        case RecordState():
            patch = {"metadata": {"resourceVersion": call.resource_version}, "data": call.values}
            await _patch_state(patch, key, world, client)
        case AdoptState():
            annotations = {objects.RESOURCE_UID: call.resource_uid}
            if call.obsolete_keys:
                await _confirm_no_pvcs(key, client)
                annotations[origin.DATA_ID] = call.resource_uid
            metadata = {"resourceVersion": call.resource_version, "annotations": annotations, "ownerReferences": None}
            await _patch_state({"metadata": metadata, "data": dict.fromkeys(call.obsolete_keys)}, key, world, client)
        case _:
            await _call_application(app, call, key, world)


async def _confirm_no_pvcs(key: Key, client: Client) -> None:
    """The state may be all that says which volume has the newest data."""
    names = {f"data-{key.name}-{ordinal}" for ordinal in range(MAX_MEMBERS)}
    pvcs, _ = await client.list_(kinds.PVC, key.namespace, Object, only_metadata=True)
    if left := names.intersection(pvc.metadata.name for pvc in pvcs):
        message = f"PVC {min(left)} still exists. Raise spec.size to use it, or delete it"
        raise Conflict(409, "Changed", message)


async def _patch_state(patch: JsonDict, key: Key, world: World, client: Client) -> None:
    response = await client.merge_patch(kinds.CONFIG_MAP, key.namespace, f"{key.name}-state", patch)
    world.remember(kinds.CONFIG_MAP, response)


async def _call_application(app: ReplicatedApplication, call: Call, key: Key, world: World) -> None:
    """The core reports no text of a built-in error, which could quote a Secret. Here the Secrets are known."""
    if app.act is None:
        raise CallError(f"A rule returned the call {type(call).__name__}, but the application has no act")
    async with connections(app, key, require_resource(key, world).spec, world) as reachable:
        try:
            await app.act(call, reachable)
        except ApiError, Tolerated:
            raise
        except Exception as error:
            context: ClusterContext = next(iter(reachable.values()), ClusterContext())
            failure = CallError(f"{type(error).__name__}: {error_text(error, context)}")
            raise failure.with_traceback(error.__traceback__) from None


def _secret(
    app: ReplicatedApplication,
    owner: CustomResource,
    name: str,
    annotations: Mapping[str, str],
    data: Mapping[str, str],
) -> JsonDict:
    secret = objects.owned(app, owner, kinds.SECRET, "", type="kubernetes.io/tls", data=data)
    secret["metadata"] |= {"name": name, "annotations": annotations}
    if not is_rehearsal_copy(owner.metadata):
        del secret["metadata"]["ownerReferences"]  # the clients of a recreated resource still trust this CA
    return secret


def run_application[AppSpecT: ClusterSpec, FactsT](application: ReplicatedApplication[AppSpecT, FactsT]) -> NoReturn:
    """Run the command line of an application: `run`, `plan`, `why`, `crds`, and the programs of its Jobs."""
    if application.backups is not None and len(sys.argv) > 1:
        from common.replicated.jobs import programs

        if (program := programs(application, application.backups).get(sys.argv[1])) is not None:
            sys.exit(program(sys.argv[2:]))
    sys.exit(cli.main(build_operator(application)))
