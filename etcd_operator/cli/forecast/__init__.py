"""Predicts what an edit does to an etcd cluster, for `triad plan`."""

from __future__ import annotations

import copy
from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import POD, CustomResource, Reason, Retention, World
from common.sdk.control import HIBERNATION_REFUSED, accepted_fallback, is_paused, is_rejected, may_run, stored_spec
from common.sdk.forecast import (
    DataLoss,
    Edit,
    Forecast,
    Restart,
    newly_expired,
    paused_forecast,
    retention_losses,
    wording,
)
from common.sdk.operations import hibernation_blocker
from common.sdk.recovery import BackupSearch
from common.sdk.workload import entries_of
from etcd_operator.api import coreos_v1beta2_backup
from etcd_operator.api.hub import spec_of
from etcd_operator.api.v1_stream import streaming_schedules
from etcd_operator.auth.observe_watches import with_open_watches
from etcd_operator.cli.forecast import reported
from etcd_operator.cli.forecast.first_data import first_data_messages, forecast_decision
from etcd_operator.cli.forecast.live_import import forecast_import
from etcd_operator.cli.forecast.resizes import predict_with_resizes
from etcd_operator.cli.forecast.templates import read_templates
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.observe import observe
from etcd_operator.cluster.observe_resources import CLUSTER_KINDS, find_cluster
from etcd_operator.cluster.record import next_record
from etcd_operator.membership.bootstrap import await_garbage_collection
from etcd_operator.membership.evidence import deletion_releases_data, unverified_voters
from etcd_operator.operations.gate import base_gate
from etcd_operator.restore.first_data import awaits_restore, may_start_over
from etcd_operator.restore.observation import RESTORE_FROM_FIELD, resolve_source
from etcd_operator.restore.observe import (
    RESTORE_KINDS,
    is_finished,
    pending_requests,
    restores_keys,
    target_cluster_name,
)
from etcd_operator.tls.observation import TlsConfig, TlsObservation
from etcd_operator.tls.rules import ca_operation
from etcd_operator.upgrade.rules import target_release
from etcd_operator.workload.objects import ClusterObjects
from etcd_operator.workload.observe import pod_ordinal


async def forecast(edit: Edit) -> Forecast:
    """Predict the effects of an edit of any resource that the etcd operator serves."""
    key = edit.key
    resource = edit.after.custom[key.kind].get(key.namespace, key.name)
    if resource is None or resource.spec is None:
        return Forecast()
    if resource.kind in CLUSTER_KINDS:
        return await _cluster(edit, edit.after.reading(key, resource))
    if resource.kind in RESTORE_KINDS:
        return _restore(edit, resource)
    if resource.kind is coreos_v1beta2_backup.KIND:
        return _legacy_backup(edit, resource)
    return Forecast()


async def _cluster(edit: Edit, resource: CustomResource) -> Forecast:
    observed = await observe(edit.key, resource, edit.after)
    live = _live(edit)
    before = await _baseline(edit, _accepted(edit))
    report = reported.Report.of({} if live is None else live.status)
    if observed.spec.paused:
        return paused_forecast(None if before is None else before.spec, observed.spec)
    if (interruption := _interruption(observed, report)) is not None:
        return interruption
    if not observed.operations.hibernation.requested or observed.is_new:
        return await _effects(edit, resource, observed, before)
    known = reported.with_reported_members(observed, report) if reported.is_out_of_reach(observed, report) else observed
    blocker = hibernation_blocker(base_gate(known))
    earlier = Forecast() if blocker is None else await _effects(edit, resource, observed, before)
    return _hibernation(observed, blocker, earlier)


def _live(edit: Edit) -> CustomResource | None:
    return edit.before.custom[edit.key.kind].get(edit.key.namespace, edit.key.name)


def _accepted(edit: Edit) -> CustomResource | None:
    live = _live(edit)
    return None if live is None else edit.before.reading(edit.key, accepted_fallback(live) or live)


async def _effects(edit: Edit, resource: CustomResource, observed: Observation, before: Observation | None) -> Forecast:
    """Predict what the rules do while the pods run."""
    live = _live(edit)
    accepted = _accepted(edit)
    report = reported.Report.of({} if live is None else live.status)
    if observed.is_standby:
        return _standby(observed, before)
    if (decided := forecast_decision(observed)) is not None:
        return decided
    if observed.importing:
        return forecast_import(observed, None if before is None else before.spec)
    if live is None and not awaits_restore(observed) and (created := edit.created_pods()):
        return Forecast(added=created, messages=tuple(_creation_messages(observed)))
    if edit.after.secrets is None:
        observed = reported.with_presumed_secrets(observed, {} if live is None else live.metadata.annotations)
    observed = await with_open_watches(observed, edit.after)
    out_of_reach = reported.is_out_of_reach(observed, report)
    current = reported.with_reported_members(observed, report) if out_of_reach else observed
    result = await predict_with_resizes(
        edit, _without_waits(current), await read_templates(before or observed, edit.before)
    )
    messages = [*_creation_messages(observed), *result.messages]
    losses = list(result.data_loss)
    if before is not None:
        messages += _spec_messages(before, observed)
        losses += retention_losses(
            observed.resource.kind, edit.key.name, before.spec.snapshots, observed.spec.snapshots
        )
    if accepted is not None and accepted.corrections_deferred and not resource.corrections_deferred:
        messages.append("The edit also applies the corrections to legacy fields that were deferred to avoid a restart.")
    if result.restarts and current.leader is None:
        messages.append(_unknown_order_message(current))
    elif result.restarts and out_of_reach:
        messages.append("The members could not be queried, so their health and the leader are taken from the status.")
    return replace(
        result,
        data_loss=tuple(losses),
        messages=tuple(messages),
        blocked=_missing_snapshot(observed, edit.after) or result.blocked,
        unknown=(*result.unknown, *_unknown(current, live, report)),
    )


async def _baseline(edit: Edit, accepted: CustomResource | None) -> Observation | None:
    """Observe the cluster with the spec that its objects were built from, which precedes any edits during a pause."""
    if accepted is None or spec_of(accepted) is None:
        return None
    world = copy.copy(edit.before)
    world.offline = True  # the members were already queried
    world.lookup = None
    return await observe(edit.key, accepted, world)


def _hibernation(observed: Observation, blocker: Reason | None, earlier: Forecast) -> Forecast:
    """Add the stop of all pods to the `earlier` effects, which are those of the operations that it waits for."""
    if blocker is not None and blocker.code == HIBERNATION_REFUSED:
        return replace(earlier, blocked=blocker)
    pods = tuple(sorted({*earlier.added, *(pod.name for pod in observed.pods)}, reverse=True))
    note = (wording.HIBERNATION_NOTE,) if pods or blocker else ()
    return replace(earlier, removed=pods, messages=tuple(dict.fromkeys((*earlier.messages, *note))), blocked=blocker)


def _standby(observed: Observation, before: Observation | None) -> Forecast:
    """No etcd runs, so only a promotion is more than a change of the followers."""
    names = [observed.pod_name(i) for i in range(observed.spec.size)]
    running = [pod.name for pod in observed.pods]
    changes = Forecast(
        added=tuple(name for name in names if name not in running),
        removed=tuple(name for name in reversed(running) if name not in names),
    )
    if observed.spec.standby is None or not observed.spec.standby.promote:
        message = "The pods follow the primary's backup, and serve no clients until spec.standby.promote is set."
        edited = before is None or _pod_template(before) != _pod_template(observed) or ca_operation(observed)
        outdated = (pod.name for pod in observed.pods if pod.name in names and (edited or pod.outdated))
        changes = replace(changes, restarts=tuple(Restart(pod, wording.TEMPLATE_CHANGES, 1) for pod in outdated))
        return changes if before is not None and observed.spec == before.spec else replace(changes, messages=(message,))
    waves = ("etcd starts on the standby's copy", "The restore containers are removed, one member at a time")
    return replace(
        changes,
        restarts=tuple(Restart(pod, why, wave) for wave, why in enumerate(waves, 1) for pod in names),
        messages=("The promotion cannot be undone. Writes that are not in the primary's backup by then are missing.",),
    )


def _pod_template(observed: Observation) -> object:
    release = target_release(observed)
    objects = ClusterObjects(observed, next_record(observed), observed.spec.size, release.version, release.image)
    return objects.stateful_set()["spec"]["template"]


def _interruption(observed: Observation, report: reported.Report) -> Forecast | None:
    """Return the forecast of a cluster whose members are about to be determined by something other than the edit."""
    if (waiting := await_garbage_collection(observed)) is not None:
        return Forecast(blocked=waiting.reasons[0], unknown=("It is not known yet which PVCs the deletion leaves.",))
    recovering = observed.recovery_state.in_progress and not awaits_restore(observed)
    if recovering or any(not request.is_refresh for request in observed.restores.requests):
        return Forecast(unknown=("A restore or rebuild is pending or in progress. Plan again when it has finished.",))
    if not (report.has_condition("QuorumLost") or report.has_condition("DataLost")) or observed.has_quorum:
        return None
    if observed.spec.recovery.quorum_loss != "Rebuild":
        return Forecast(blocked=Reason("QuorumLost", "Most members lost their data; restore or rebuild the cluster"))
    why = "The cluster is rebuilt from one survivor or the newest snapshot, which discards any later writes"
    return Forecast(
        restarts=tuple(Restart(pod.name, "The cluster is rebuilt", 1) for pod in observed.pods),
        data_loss=(DataLoss(observed.resource.kind, observed.key.name, why),),
    )


def _without_waits(observed: Observation) -> Observation:
    """Skip the waits for snapshots, cert-manager's first certificates, and the selection of a new cluster's data."""
    finished = replace(observed.snapshots, runs=tuple(run for run in observed.snapshots.runs if not run.running))
    observed = replace(observed, snapshots=finished, snapshot_requests=(), legacy_backups=())
    requests = tuple(request for request in observed.restores.requests if not request.is_refresh)
    search = replace(observed.backup_search, refresh=None)  # no edit causes a refresh, and the core reports it
    observed = replace(observed, restores=replace(observed.restores, requests=requests), backup_search=search)
    if observed.stateful_set is None or observed.tls.config.stage == "Issuing":
        observed = replace(observed, tls=replace(observed.tls, pending=()))
    if not awaits_restore(observed):
        return observed
    spec = replace(observed.spec, restore_from=None, standby=None)
    return replace(observed, spec=spec, backup_search=BackupSearch())


def _missing_snapshot(observed: Observation, world: World) -> Reason | None:
    requested = observed.spec.restore_from
    if requested is None or not awaits_restore(observed):
        return None
    if requested.snapshot_name is not None and world.lookup is None:
        return None  # without a cluster, no snapshot can be found
    source = resolve_source(requested, "", observed.spec.snapshots, observed.restores.taken)
    return Reason("RestoreFailed", f"{RESTORE_FROM_FIELD}: {source}") if isinstance(source, str) else None


def _creation_messages(observed: Observation) -> Iterator[str]:
    if awaits_restore(observed):
        yield from first_data_messages(observed)
    elif observed.is_new and not observed.importing:
        yield from observed.backup_search.notes
    if observed.stateful_set is None and observed.claims and not observed.pods:
        names = ", ".join(pvc.name for pvc in observed.claims)
        yield f"The members start on the data in the retained PVCs {names}, which spec.version must be able to read."
        if observed.spec.recovery.quorum_loss == "Rebuild":
            yield "If most of them are empty, the cluster is rebuilt from a survivor, and the other PVCs are replaced."
        else:
            yield "If only a minority has ever started, it is rebuilt from one member, and the other PVCs are replaced."
        if may_start_over(observed) and not observed.was_available:
            yield "If all of them are empty, the cluster gets its data from its backups, or starts empty without any."
    if observed.stateful_set is None and observed.tls.pending:
        yield f"No pod starts until cert-manager has issued {', '.join(observed.tls.pending)}."


def _tls_messages(before: TlsConfig, after: TlsObservation) -> Iterator[str]:
    target = after.config.target
    if after.config.stage == "Issuing" and after.pending:
        yield f"No member restarts for TLS until cert-manager has issued {', '.join(after.pending)}."
    accepted, accepts = (not config.server or config.plaintext_clients for config in (before.target, target))
    if accepted and not accepts:
        yield "Clients that connect without TLS will be refused."
    elif target.plaintext_clients and not before.target.plaintext_clients:
        yield "Clients may connect with or without TLS until spec.tls.plaintextClients is Deny."


def _spec_messages(before: Observation, after: Observation) -> Iterator[str]:
    yield from _tls_messages(before.tls.config, after.tls)
    policy = after.spec.storage.when_deleted
    if policy != before.spec.storage.when_deleted and not after.ephemeral:
        yield f"Deleting the resource will {'delete' if policy == 'Delete' else 'keep'} its PVCs."
    if not after.snapshots.locations.statuses:  # otherwise the core says what becomes of them
        for name in sorted({s.name for s in before.spec.snapshots} - {s.name for s in after.spec.snapshots}):
            yield f"Schedule {name} stops; its snapshots stay in the bucket."
    streamed, streams = ({s.name for s in streaming_schedules(o.spec.snapshots)} for o in (before, after))
    for name in sorted(streams - streamed):
        yield f"A Deployment starts the continuous backup of schedule {name}; this restarts no member."
    if entries_of(before.spec) != entries_of(after.spec):
        for name in sorted(streamed & streams):
            yield f"The pod of the continuous backup of schedule {name} restarts with the new spec.commonMetadata."
    for name in sorted(streamed - streams) if streams <= streamed else ():
        yield f"The continuous backup of schedule {name} stops, so later writes are only in full snapshots."
    if after.spec.auth != before.spec.auth and after.auth.live is None:
        yield "Users and roles change without a restart; the current ones could not be read."


def _unknown_order_message(observed: Observation) -> str:
    if observed.handshake_errors and any(pod.trust not in ("", observed.tls.trust) for pod in observed.pods):
        return "The members do not trust the new CA, so they restart together, and clients are interrupted."
    return "The leader is not known, so neither is the order: members restart one at a time, the leader last."


def _unknown(observed: Observation, live: CustomResource | None, report: reported.Report) -> Iterator[str]:
    stateful_set = observed.stateful_set
    if stateful_set is None:
        return
    if not stateful_set.settled:
        yield "Kubernetes has not yet compared the pods with the StatefulSet's latest template. Plan again."
    if live is None:
        yield "The running pods belong to an earlier resource, whose spec is not known. They restart if it differed."
    elif (is_paused(live) or is_rejected(live, None)) and not stored_spec(live):
        yield "The live spec is paused or rejected, and the one in effect was not recorded. More pods may restart."
    if not observed.has_quorum and not report.conditions and any(pod.ready for pod in observed.pods):
        yield "The members could not be queried, and the status does not describe them."
    released = {pod.name for pod in observed.pods if pod.terminating and deletion_releases_data(observed, pod.name)}
    if 2 * len(released.union(unverified_voters(observed))) >= max(len(observed.recorded_volumes), 1):
        yield "So many PVCs were deleted that the quorum may be lost. Plan again when the cluster has recovered."
    was_rebalancing = live is not None and getattr(live.spec, "rebalancing", "") == observed.spec.rebalancing
    if observed.operations.rebalances and not was_rebalancing and not _placement_is_known(observed):
        yield "It is not known yet how many members restart to leave a crowded node."
    if observed.tls.pending and observed.tls.config.stage != "Issuing":
        yield f"cert-manager issues {', '.join(observed.tls.pending)} again. Every member restarts if the CA changes."


def _placement_is_known(observed: Observation) -> bool:
    """Only the most crowded node of a ready cluster is observed, and the forecast moves one of its members."""
    size = observed.spec.size
    if len(observed.voters) != size or not all(pod.ready for pod in observed.pods):
        return False
    return observed.imbalance is None or 2 * len(observed.imbalance.pods) == size + 1


def _restore(edit: Edit, resource: CustomResource) -> Forecast:
    """Predict an EtcdRestore. Only one into an existing cluster replaces anything."""
    name = target_cluster_name(resource)
    found = find_cluster(edit.before, edit.key.namespace, name)
    if found is None:
        return Forecast()
    key, cluster = found
    if restores_keys(resource):
        return _key_restore(edit, resource, cluster)
    requests = pending_requests(key, cluster, edit.after, (), {})
    request = next((request for request in requests if request.resource_name == edit.key.name), None)
    if request is None:
        return Forecast()
    spec = spec_of(cluster)
    safety = "It waits for a safety snapshot, unless a majority of the members has lost or corrupt data."
    if request.skip_safety_snapshot:
        safety = "The safety snapshot is skipped, so this cannot be undone."
    elif spec is not None and not spec.snapshots:
        safety += " The cluster has no schedule, so none is taken if the source's destination refuses it."
    pods = [p.metadata.name for p in edit.before.owned(key, POD) if pod_ordinal(name, p.metadata.name) >= 0]
    restarts = [Restart(pod, "All members stop for the restore", 1) for pod in pods]
    if spec is None or not spec.storage.ephemeral:
        restored = pods if spec is None else [f"{name}-{ordinal}" for ordinal in range(spec.size)]
        restarts += (Restart(pod, "The restore containers are removed, one member at a time", 2) for pod in restored)
    return Forecast(
        restarts=tuple(restarts),
        data_loss=(DataLoss(cluster.kind.resource.kind, name, "The snapshot replaces all keys, users and roles"),),
        messages=(f"The cluster is unavailable during the restore. {safety}",),
    )


def _key_restore(edit: Edit, resource: CustomResource, cluster: CustomResource) -> Forecast:
    keys = resource.spec.keys
    if keys.preview or is_finished(resource) or not may_run(resource, edit.after):
        return Forecast()
    effects = {
        "Selected keys that have another value are overwritten": keys.overwrite,
        "Selected keys that the backup lacks are deleted": keys.delete_newer,
        "The keys that an earlier restore wrote are overwritten or deleted": keys.undo,
    }
    kind = cluster.kind.resource.kind
    return Forecast(
        data_loss=tuple(DataLoss(kind, keys.cluster_name, effect) for effect, applies in effects.items() if applies),
        messages=("Missing keys are recreated, and no member restarts. With keys.preview, it only reports them.",),
    )


def _legacy_backup(edit: Edit, resource: CustomResource) -> Forecast:
    live = edit.before.resource(edit.key)
    old = live.spec.backup_policy if live is not None and live.spec is not None else None
    new = resource.spec.backup_policy
    if old is None or new is None or not new.interval:
        return Forecast()
    expired = newly_expired(Retention(count=old.max_backups or None), Retention(count=new.max_backups or None))
    loss = DataLoss(resource.kind.resource.kind, edit.key.name, f"The next run deletes the backups {expired}")
    return Forecast(data_loss=(loss,) if expired else ())
