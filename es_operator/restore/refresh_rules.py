"""Gives a clone the indices and data streams of its source again, on its schedule. Pure."""

from functools import partial

import msgspec
from msgspec.structs import replace

from common.sdk import Plan, Step, timestamp
from common.sdk.backups import initial_restore_manifest, without_nulls
from common.sdk.engine import Outcome
from common.sdk.recovery import BackupSearch, encode_ancestry, plan_refresh_by_restore, refresh_restore_name
from common.sdk.workload import to_unstructured
from es_operator.api.v1_restore import KIND
from es_operator.cluster.calls import CreateRestore
from es_operator.cluster.observation import Observation
from es_operator.restore.initial_observation import exists, is_closed, restored_ancestry
from es_operator.restore.recovery_sources import SOURCES_ANNOTATION
from es_operator.restore.rules import ELASTICSEARCH, selected_sources


def refresh_clone(observed: Observation, outcome: Outcome) -> Plan | None:
    """Create the ElasticsearchRestore when a refresh is due, and report it."""
    if not exists(observed) or is_closed(observed):
        return None
    return plan_refresh_by_restore(
        observed.backup_search,
        ELASTICSEARCH,
        restored_ancestry(observed),
        observed.refresh_restore,
        partial(_create_restore, observed),
        _obstacle(observed, outcome),
    )


def _obstacle(observed: Observation, outcome: Outcome) -> str:
    if observed.hub.paused or outcome.is_stopped:
        return "the cluster to be resumed"
    return "" if outcome.is_accepted else "the spec to take effect"


def _create_restore(observed: Observation, refresh: BackupSearch) -> Plan:
    """It takes no safety snapshot. The schedule asks to give the data up, and the cluster's own backups have it."""
    decided = refresh.decision.ancestry
    found = refresh.found(refresh.decision.sources[0])
    ancestry = encode_ancestry(decided and decided.after(restored_ancestry(observed))) or ""
    sources = replace(selected_sources(observed, refresh), ancestry=ancestry)
    destination = replace(found.location.destination, prefix=found.backup.prefix)
    spec = {
        "clusterName": observed.key.name,
        "source": {"destination": without_nulls(to_unstructured(destination)), "before": timestamp(observed.now)},
        "skipSafetySnapshot": True,
    }
    name = refresh_restore_name(observed.meta)
    annotations = {SOURCES_ANNOTATION: msgspec.json.encode(sources).decode()}
    manifest = initial_restore_manifest(KIND.resource, observed.resource, observed.meta, spec, annotations, name=name)
    why = f"Creating ElasticsearchRestore {name} to replace the data with that of {refresh.request.clone}"
    return Plan((Step(CreateRestore(name, manifest), why),))
