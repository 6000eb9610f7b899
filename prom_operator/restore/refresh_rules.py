"""Adds the newer samples of its source to a running clone, on its schedule. Pure."""

from functools import partial

from msgspec.structs import replace

from common.sdk import Plan, Step, timestamp
from common.sdk.engine import Outcome
from common.sdk.recovery import BackupSearch, plan_refresh_by_restore, refresh_failed, refresh_restore_name, refreshing
from prom_operator.prometheus.observation import Observation
from prom_operator.restore.backfill_rules import OVERLAPS_SINCE
from prom_operator.restore.initial_objects import recovery_manifest
from prom_operator.restore.initial_rules import PROMETHEUS
from prom_operator.restore.missing_history import server_ancestry
from prom_operator.server.calls import CreateRestore


def refresh_clone(observed: Observation, outcome: Outcome) -> Plan | None:
    """Create the PrometheusRestore when a refresh is due, and report it."""
    if not observed.shards or observed.namespace_ends:
        return None
    return plan_refresh_by_restore(
        observed.backup_search,
        PROMETHEUS,
        server_ancestry(observed),
        observed.refresh_restore,
        partial(_create_restore, observed),
        _obstacle(observed, outcome),
    )


def _obstacle(observed: Observation, outcome: Outcome) -> str:
    if observed.spec.paused or outcome.is_stopped:
        return "the server to be resumed"
    return "" if outcome.is_accepted else "the spec to take effect"


def _create_restore(observed: Observation, refresh: BackupSearch) -> Plan:
    """Its Jobs run next to the pods."""
    if observed.oldest_running is None or not all(pod.ready for pod in observed.pods):
        return Plan(conditions=(refreshing("The refresh is due, and waits until the pods are ready"),))
    if observed.oldest_running < OVERLAPS_SINCE:
        return Plan(conditions=(refresh_failed("A refresh needs Prometheus 2.39 or later. Raise spec.version"),))
    name = refresh_restore_name(observed.meta)
    as_searched = replace(observed, backup_search=refresh)
    manifest = recovery_manifest(as_searched, refresh.results or (), backfill_name=name, before=timestamp(observed.now))
    why = f"Creating PrometheusRestore {name} to add the newer samples of {refresh.request.clone}"
    return Plan((Step(CreateRestore(manifest), why),))
