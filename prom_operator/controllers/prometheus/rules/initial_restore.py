"""Fills the volumes of a new Prometheus from the backups of its schedules, before its first pod starts. Pure.

The resource must stay valid for prometheus-operator's CRD, so an annotation takes the place of `restoreFrom`.
"""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Condition, Plan, Refused, Step, wait
from common.snapshot.restore import initial_restore_manifest, initial_restore_name, without_nulls
from common.snapshot.search import Application, Origin
from common.snapshot.search_rules import await_search
from common.workload.manifests import to_unstructured
from prom_operator.api import v1, v1_restore
from prom_operator.controllers.prometheus.objects.replica import volume_blocker
from prom_operator.controllers.prometheus.observation import Observation
from prom_operator.server.observation.calls import CreateRestore

ANNOTATION, OPTIONAL = "triad.dev/restore-from", "optional"
PROMETHEUS = Application(package="prom_operator", reference="prometheus", restores_in_place=False)


def data_origin(observed: Observation) -> Origin:
    """Return where the server's data comes from."""
    if observed.spec.paused or observed.namespace_ends:
        return "undecided"
    if observed.initial_restore.phase == "Succeeded":
        return "data"
    return "optional" if ANNOTATION in observed.meta.annotations and _is_new(observed) else "empty"


def _is_new(observed: Observation) -> bool:
    running = observed.pods or any(not shard.deleting for shard in observed.shards)
    return not (running or observed.initial_restore.other_pvcs or observed.backup_search.concluded)


def await_initial_restore(observed: Observation, desired: Plan) -> Plan:
    """Hold back the desired plan until the volumes are restored, or the schedules are known to have no backup."""
    if data_origin(observed) != "optional":
        return desired
    _refuse_invalid(observed)
    plan = _next_step(observed)
    if plan is None:
        return desired
    reason = plan.reasons[0]
    checks = (condition for condition in desired.conditions if condition.type != "Reconciled")
    return replace(plan, conditions=(Condition("Reconciled", "Unknown", reason.code, reason.message), *checks))


def _refuse_invalid(observed: Observation) -> None:
    field = f"metadata.annotations[{ANNOTATION}]"
    if observed.meta.annotations[ANNOTATION] != OPTIONAL:
        raise Refused(
            "InvalidSpec", f"{field}: The only value is {OPTIONAL}. For other sources, use a PrometheusRestore."
        )
    if observed.is_agent:
        raise Refused("InvalidSpec", f"{field}: A PrometheusAgent has no snapshots. Remove the annotation.")
    if (blocker := volume_blocker(observed.name, observed.spec)) is not None:
        raise Refused(blocker.code, f"{field}: {blocker.message}")


def _next_step(observed: Observation) -> Plan | None:
    name, restore, search = initial_restore_name(observed.meta), observed.initial_restore, observed.backup_search
    if restore.phase == "Failed":
        return wait("RestoreFailed", f"PrometheusRestore {name} failed: {restore.message}. To retry, delete it.")
    if restore.phase:
        return wait("Restoring", f"Waiting for PrometheusRestore {name}: {restore.message}")
    if search.results is None:
        return await_search(search)
    if search.newest is None:
        return None
    if observed.terminating_claims:
        return wait("Restoring", "Waiting until the PVCs of a deleted Prometheus of this name are gone")
    location = search.newest.location
    source = {"destination": to_unstructured(replace(location.destination, prefix=location.prefix))}
    spec = {
        "prometheusName": observed.name,
        "source": source,
        "template": {},
        "jobs": to_unstructured(location.settings),
    }
    manifest = initial_restore_manifest(v1_restore.KIND.resource, v1.PROMETHEUS, observed.meta, without_nulls(spec))
    plan = wait("Restoring", f"Creating PrometheusRestore {name}")
    return replace(plan, steps=(Step(CreateRestore(manifest), plan.reasons[0].message),))
