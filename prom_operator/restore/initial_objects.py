"""Builds the PrometheusRestore that carries out the decision of the search for backups. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from common.sdk import Destination
from common.sdk.backups import initial_restore_manifest, without_nulls
from common.sdk.recovery import Found, encode_ancestry
from common.sdk.volumes import recovery_volume_bytes
from common.sdk.workload import to_unstructured
from prom_operator.api import v1, v1_restore
from prom_operator.api.v1_restore import Recovery, RecoverySource
from prom_operator.prometheus.observation import Observation
from prom_operator.restore.missing_history import continued_ancestry
from prom_operator.server.observation import requested_bytes
from prom_operator.server.volumes.usage import NEARLY_FULL


def recovery_manifest(
    observed: Observation, results: Sequence[Found], *, backfill_name: str = "", before: str = ""
) -> str:
    """Return the PrometheusRestore as JSON. By default, a backfill adds the samples from before the server was created.

    A search Job of release 0.2.0 does not say whose backups it has found, so only the newest is restored then.
    """
    backfill = bool(backfill_name)
    ancestry = continued_ancestry(observed) if backfill else observed.backup_search.decision.ancestry
    recovery = Recovery(
        sources=[
            RecoverySource(destination=_destination(found), ids=sorted(found.source.ids), until=found.source.until)
            for found in results
            if found.source is not None and found.source.ids
        ],
        ancestry=encode_ancestry(ancestry) or "",
        volume_bytes=_volume_bytes(observed),
        backfill=backfill,
    )
    cutoff = (before or observed.meta.creation_timestamp) if backfill else None
    spec = {
        "prometheusName": observed.name,
        "source": {"destination": to_unstructured(_destination(results[0])), "before": cutoff},
        "recovery": to_unstructured(recovery) if recovery.sources or backfill else None,
        "template": {},
        "jobs": to_unstructured(results[0].location.settings),
    }
    kind = v1_restore.KIND.resource
    return initial_restore_manifest(kind, v1.PROMETHEUS, observed.meta, without_nulls(spec), name=backfill_name)


def _destination(found: Found) -> Destination:
    return replace(found.location.destination, prefix=found.location.prefix)


def _volume_bytes(observed: Observation) -> int:
    """Any source may contribute samples, but only the newest knows how far the volumes had grown."""
    backups = [source.newest for source in observed.backup_search.decision.sources]
    needed = round(max(backup.size or 0 for backup in backups) / NEARLY_FULL)
    size = requested_bytes(observed.pvc_template) or 0
    return recovery_volume_bytes(size, observed.operations.max_size, backups[0].volume_bytes, needed)
