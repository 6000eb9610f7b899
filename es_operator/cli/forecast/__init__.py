"""Predicts what an edit does to an Elasticsearch cluster, by running the operator's rules against a model of it."""

from __future__ import annotations

import dataclasses

import msgspec
from msgspec.structs import replace

from common.sdk import CustomResource, Reason, Window
from common.sdk.forecast import Edit, Forecast, Restart, effects_after_pause, retention_losses
from common.sdk.recovery import BackupSearch
from common.sdk.rehearsal import is_copy
from es_operator.api import v1_config, v1_restore, v1_user
from es_operator.api.versions import parse_version
from es_operator.cli.forecast.config import predict_config
from es_operator.cli.forecast.restore import closed_indices, predict_restore
from es_operator.cli.forecast.simulation import predict_reconciles
from es_operator.cli.forecast.start import Start, observe_edit
from es_operator.cli.forecast.takeover import commit_messages, predict_takeover, with_stop
from es_operator.cli.forecast.templates import changed_access, desired_templates
from es_operator.cli.forecast.users import predict_user
from es_operator.cluster.observe import observe
from es_operator.cluster.observe_cache import find_cluster
from es_operator.config.observe import observe as observe_config
from es_operator.restore.rules import await_backup_search


async def forecast(edit: Edit) -> Forecast:
    """Return the effects of an edit. Nothing is written to Kubernetes or to Elasticsearch."""
    resource = edit.after.resource(edit.key)
    if resource is not None and resource.kind.key == v1_user.KIND.key:
        return predict_user(edit.before.resource(edit.key), resource)
    if resource is not None and resource.kind.key == v1_config.KIND.key:
        if find_cluster(edit.after, edit.key.namespace, resource.spec.cluster_name) is None:
            return Forecast(messages=(f"Its items are applied only if cluster {resource.spec.cluster_name} exists.",))
        return predict_config(await observe_config(edit.key, resource, edit.after))
    if resource is not None and resource.kind.one_shot is None and resource.hub.takeover is not None:
        observed = await observe(edit.key, resource, edit.after)
        if observed.taking_over and not observed.workloads:
            return predict_takeover(observed, edit.plan)
        effects = with_stop(observed, predict(await observe_edit(edit)))
        return replace(effects, messages=(*effects.messages, *commit_messages(observed)))
    if resource is None or resource.kind.one_shot is None:
        new = resource is not None and not resource.status and resource.hub.restore_from is None
        return (
            Forecast(added=created) if new and (created := edit.created_pods()) else predict(await observe_edit(edit))
        )
    spec = resource.spec
    restores = resource.kind.key == v1_restore.KIND.key
    found = find_cluster(edit.before, edit.key.namespace, spec.cluster_name)
    if found is None or found[1].spec is None:
        creates = restores and spec.template is not None
        return Forecast(messages=(f"Cluster {spec.cluster_name} is created from spec.template.",) if creates else ())
    effects = Forecast()
    if restores:
        closed = await closed_indices(*found, edit.before)
        cluster = found[1]
        effects = predict_restore(spec, closed, scheduled=bool(cluster.hub.snapshots), copy=is_copy(cluster.metadata))
    if edit.after.offline and not restores and spec.destination is not None:
        return Forecast(unknown=("Whether the nodes restart to reach the destination: its Secret cannot be read.",))
    return replace(effects, restarts=await _restarts_for_destination(dataclasses.replace(edit, key=found[0])))


def is_irreversible(live: CustomResource, edited: CustomResource) -> bool:
    """Whether the edit upgrades the nodes. None of them starts on the data of a later version."""
    running = parse_version(str(live.status.get("version", "")))
    desired = parse_version(edited.hub.version)
    return running is not None and desired is not None and running < desired


async def _restarts_for_destination(edit: Edit) -> tuple[Restart, ...]:
    """Return the restarts that give the nodes the plugin, CA or identity for a snapshot's or restore's destination."""
    if edit.before.resource(edit.key) != edit.after.resource(edit.key):
        return ()  # they are part of the cluster's own forecast
    start = await observe_edit(edit)
    changed = changed_access(start.templates.desired, desired_templates(start.observed))
    pods = {pod.name for pod in start.observed.pods if pod.group in changed}
    in_window = replace(start.observed, operations=replace(start.observed.operations, window=Window()))
    return tuple(restart for restart in predict(replace(start, observed=in_window)).restarts if restart.pod in pods)


def predict(start: Start) -> Forecast:
    """Return the effects of reconciling an observed cluster until nothing is left to do."""
    observed = start.observed
    if (waiting := await_backup_search(observed)) is not None and observed.hub.snapshots:
        if observed.hub.restore_from is None or not observed.backup_search.decision.unreadable:
            return Forecast(blocked=waiting.reasons[0])
        empty = replace(observed, hub=replace(observed.hub, restore_from=None), backup_search=BackupSearch())
        effects = predict(replace(start, observed=empty))
        return replace(effects, messages=(*effects.messages, observed.backup_search.recovery_note))
    try:
        effects = predict_reconciles(
            replace(start, observed=replace(observed, hub=replace(observed.hub, paused=False)))
        )
    except msgspec.ValidationError as error:
        effects = Forecast(blocked=Reason("InvalidSpec", f"A podTemplate is not valid: {error}. Correct it."))
    expired = retention_losses(observed.resource.kind, observed.key.name, start.schedules, observed.hub.snapshots)
    notes = () if observed.taking_over else observed.backup_search.notes
    effects = replace(effects, data_loss=(*effects.data_loss, *expired), messages=(*effects.messages, *notes))
    return effects_after_pause(effects) if observed.hub.paused else effects
