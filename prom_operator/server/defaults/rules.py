"""Record the safe defaults of a server, and report where they fall short of its spec."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import Condition, format_names
from prom_operator.api import safe_defaults
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.config.prometheus.retention import size_text
from prom_operator.config.syntax import duration_ms
from prom_operator.server.defaults.size_limit import SIZE_LIMIT_ANNOTATION, limited_spec
from prom_operator.server.observation import Workload, has_own_data_volume

PERSISTENT = "StoragePersistent"
RETENTION_FITS = "RetentionFits"


def defaults_annotations(observed: Workload) -> dict[str, str | None]:
    """Return the records for the resource."""
    limit = str(observed.size_limit) if observed.size_limit else None
    return {safe_defaults.ANNOTATION: observed.defaults.encode(), SIZE_LIMIT_ANNOTATION: limit}


def defaults_conditions(observed: Workload) -> Iterator[Condition]:
    """Yield a condition for a default volume that the server lacks, and one for a shortened retention."""
    spec = observed.spec
    has_volume = spec.storage is not None or has_own_data_volume(spec, observed.names, observed.name)
    if observed.defaults.availability and not has_volume:
        message = (
            "The data is on an emptyDir, and is lost with each pod. The resource was created with spec.storage or "
            "beside existing PVCs, or no default StorageClass could provide a volume. Set "
            "spec.storage.volumeClaimTemplate, or spec.storage.emptyDir to accept this"
        )
        yield Condition(PERSISTENT, "False", "NoDefaultVolume", message)
    if observed.size_limit and isinstance(spec, PrometheusSpec):
        limited = limited_spec(spec, observed.valid_version, observed.size_limit)
        yield from _retention_conditions(observed, limited.retention)


def _retention_conditions(observed: Workload, retention: str) -> Iterator[Condition]:
    """The count of deletions starts again with each pod, so the condition stays until the history is complete."""
    reported = [condition for condition in observed.reported if condition.type == RETENTION_FITS]
    counters = {writes.pod: writes.counters for writes in observed.writes or () if writes.counters}
    start = observed.now - (duration_ms(retention) or 0) / 1000
    short = {pod: found for pod, found in counters.items() if found.oldest_sample > start}
    if pods := sorted(pod for pod, found in short.items() if found.size_deletions or reported):
        message = (
            f"Pod {format_names(pods)} has less than the retention of {retention}, because it deleted its oldest "
            f"samples to fit its volume. The limit is now {size_text(observed.size_limit)}. Raise the size in "
            "spec.storage, or lower spec.retention"
        )
        yield Condition(RETENTION_FITS, "False", "RetentionShortened", message)
    elif len(counters) < observed.spec.replicas * observed.shard_count:
        yield from reported
