"""The spec in effect for a copy of a Prometheus, which only answers queries about what it has restored."""

from __future__ import annotations

from common.sdk import JsonDict, ObjectMeta
from common.sdk.rehearsal import drop_fields, isolate_metadata, nested_mapping, separate_pod_spec

UNLIMITED_RETENTION = "100y"
"""Prometheus has no value for an unlimited time: without one, it keeps 15 days."""
_RETENTION_FLAG = "storage.tsdb.retention"
_SHARED_SERVICE = "prometheus-operated"
_SERVER = "prometheus"
_CONTAINERS = (_SERVER, "config-reloader", "init-config-reloader")
_CONNECTING_FIELDS = (
    "serviceMonitorSelector",
    "podMonitorSelector",
    "probeSelector",
    "scrapeConfigSelector",
    "additionalScrapeConfigs",
    "ruleSelector",
    "alerting",
    "additionalAlertManagerConfigs",
    "additionalAlertRelabelConfigs",
    "remoteWrite",
    "remoteRead",
    "tracingConfig",
    "thanos",
    "externalUrl",
)


def isolate_copy(spec: JsonDict, copy: ObjectMeta) -> None:
    """Remove in place what would connect a copy to anything, or delete its samples."""
    drop_fields(spec, *_CONNECTING_FIELDS)
    service = f"prometheus-{copy.name}"
    spec["serviceName"] = f"{service}-copy" if service == _SHARED_SERVICE else service
    isolate_metadata(nested_mapping(spec, "podMetadata"), copy)
    separate_pod_spec(spec, _CONTAINERS)
    # A replacement gets another StatefulSet, which must find these PVCs.
    drop_fields(nested_mapping(spec, "persistentVolumeClaimRetentionPolicy"), "whenDeleted")
    _keep_samples(spec)


def _keep_samples(spec: JsonDict) -> None:
    spec["retention"] = UNLIMITED_RETENTION
    drop_fields(spec, "retentionSize", "retentionPercentage")
    if arguments := spec.get("additionalArgs"):
        spec["additionalArgs"] = [one for one in arguments if _RETENTION_FLAG not in str(one.get("name"))]
    for container in spec.get("containers") or ():
        if container.get("name") != _SERVER:
            continue
        if container.get("command"):  # it could pass any flag
            drop_fields(container, "command", "args")
        elif container.get("args"):
            container["args"] = _with_unlimited_retention(container["args"])


def _with_unlimited_retention(arguments: list[object]) -> list[object]:
    """The user's arguments replace the generated ones. A value can follow its flag as the next argument."""
    kept = []
    for previous, argument in zip(("", *map(str, arguments)), arguments, strict=False):
        is_value = _RETENTION_FLAG in previous and "=" not in previous
        if not is_value and _RETENTION_FLAG not in str(argument):
            kept.append(argument)
    return [*kept, f"--{_RETENTION_FLAG}.time={UNLIMITED_RETENTION}"]
