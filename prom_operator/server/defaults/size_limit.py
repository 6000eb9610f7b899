"""The size to which a Prometheus limits its data, so that its volume does not fill up. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from common.sdk import Manifest, Version
from common.sdk.operations import MAX_SIZE_ANNOTATION
from common.sdk.resources import prom_keys
from common.sdk.workload import as_mapping
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.config.prometheus.retention import RETENTION_IN_FILE_SINCE, accepts_size_limit, with_size_limit
from prom_operator.server.names import SERVER
from prom_operator.server.observation import Workload, has_own_data_volume, requested_bytes
from prom_operator.server.selection.selectors import is_config_unmanaged

SIZE_LIMIT_ANNOTATION = prom_keys.SIZE_LIMIT
DATA_SHARE = 0.8
"""The rest is for the file system and for compactions. Automatic growth begins below this share."""


def size_limit(observed: Workload, volume_sizes: Sequence[int]) -> int:
    """Return the limit in bytes for PVCs of these sizes, or 0 if the operator sets none.

    All replicas share one limit. It rises with the smallest volume, so that the data fits on each. It falls only with
    the largest, so that a new replica with a smaller volume does not make the others delete samples.
    """
    spec = observed.spec
    if observed.names is not SERVER or not isinstance(spec, PrometheusSpec) or observed.version is None:
        return 0
    if not observed.defaults.retention or not accepts_size_limit(spec, observed.version):
        return 0
    if has_own_data_volume(spec, SERVER, observed.name):
        return 0
    limits = [int(size * DATA_SHARE) for size in volume_sizes or [_requested_size(observed)]]
    annotations = observed.meta.annotations
    previous = annotations.get(SIZE_LIMIT_ANNOTATION, "")
    if MAX_SIZE_ANNOTATION in annotations or not previous.isdecimal():  # the smaller volumes grow when they need to
        return max(limits)
    return max(min(limits), min(int(previous), max(limits)))


def has_retention_in_users_file(spec: PrometheusSpec, version: Version) -> bool:
    """Whether the retention is left to a user-managed configuration, as by prometheus-operator."""
    return version >= RETENTION_IN_FILE_SINCE and is_config_unmanaged(spec)


def limited_spec(spec: PrometheusSpec, version: Version, limit: int) -> PrometheusSpec:
    """Return the spec with the operator's limit, if there is one."""
    if not limit:
        return spec
    return with_size_limit(spec, limit, in_users_file=has_retention_in_users_file(spec, version))


def _requested_size(observed: Workload) -> int:
    storage = observed.spec.storage
    template: Manifest | None
    if storage is not None and storage.empty_dir is not None:
        template = {"spec": {"resources": {"requests": {"storage": storage.empty_dir.get("sizeLimit")}}}}
    elif storage is not None and storage.ephemeral is not None:
        template = as_mapping(storage.ephemeral.get("volumeClaimTemplate"))
    else:
        template = observed.pvc_template
    return requested_bytes(template) or 0
