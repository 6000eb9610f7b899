"""Retention in the configuration file.

From 3.11 on, `storage.tsdb.retention` replaces both retention flags as a whole and takes effect at a reload. Without
the section, Prometheus falls back to the flags, and without flags to 15 days. The pods of prometheus-operator 0.92 and
later have no flags. Ours keep them: removing them would restart pods, and an older prometheus-operator relies on them.
"""

from __future__ import annotations

from collections.abc import Collection

from msgspec.structs import replace

from common.sdk import JsonDict, JsonMapping, Version
from common.sdk.kube import parse_quantity
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.config.syntax import duration_ms

RETENTION_IN_FILE_SINCE = Version(3, 11, 0)
SIZE_LIMIT_SINCE = Version(2, 7, 0)
DEFAULT_RETENTION = "24h"
BINARY_DEFAULT_RETENTION = "15d"
"""That of Prometheus itself, if no limit is above zero."""
_FLAG_PREFIX = "storage.tsdb.retention."


def retention_section(
    spec: PrometheusSpec, version: Version, running: Collection[Version], needed_by_pods: bool
) -> JsonDict | None:
    """Return the value of `storage.tsdb.retention`, or None if the flags apply.

    `running` has the versions of the existing pods. `needed_by_pods` is true if some of them may have no flags.
    """
    percentage = float(parse_quantity(spec.retention_percentage or 0))
    if not needed_by_pods:
        if version < RETENTION_IN_FILE_SINCE:
            return None
        # An older pod cannot start with this section. The flags cover the upgrade, unless a percentage is set.
        if not percentage and any(item < RETENTION_IN_FILE_SINCE for item in running):
            return None
    own_args = _replaced_args(spec)
    if any(_FLAG_PREFIX in str(arg) for arg in own_args):
        return None
    unset = not (spec.retention_size or percentage or own_args)
    section = {"time": spec.retention or (DEFAULT_RETENTION if unset else ""), "size": spec.retention_size}
    for arg in spec.additional_args:
        name = arg.name.lstrip("-")
        if name in (f"{_FLAG_PREFIX}time", f"{_FLAG_PREFIX}size"):
            section[name.removeprefix(_FLAG_PREFIX)] = arg.value or ""
    return {key: value for key, value in {**section, "percentage": percentage}.items() if value} or None


def accepts_size_limit(spec: PrometheusSpec, version: Version) -> bool:
    """Whether the operator can limit the size of the data, and the user has set no such limit."""
    flags = {arg.name.lstrip("-") for arg in spec.additional_args}
    has_flag = not flags.isdisjoint((f"{_FLAG_PREFIX}size", f"{_FLAG_PREFIX}percentage"))
    has_percentage = spec.retention_percentage is not None and version >= RETENTION_IN_FILE_SINCE
    return version >= SIZE_LIMIT_SINCE and not (
        spec.retention_size or has_percentage or has_flag or _replaced_args(spec)
    )


def retention_time(spec: PrometheusSpec, *, in_users_file: bool) -> str:
    """Return for how long a server without a size limit keeps samples, unless the user's file says otherwise."""
    flags = (arg.value for arg in spec.additional_args if arg.name.lstrip("-") == f"{_FLAG_PREFIX}time")
    time = next(flags, None) or spec.retention or ("" if in_users_file else DEFAULT_RETENTION)
    return time if duration_ms(time) else BINARY_DEFAULT_RETENTION


def with_size_limit(spec: PrometheusSpec, limit: int, *, in_users_file: bool) -> PrometheusSpec:
    """Return the spec with a limit in bytes. It also names the time, because a size alone would lift that limit."""
    return replace(spec, retention=retention_time(spec, in_users_file=in_users_file), retention_size=size_text(limit))


def size_text(size: int) -> str:
    """Return a number of bytes in the notation of Prometheus, whose units are powers of 2."""
    return f"{max(1, size >> 20)}MB"


def retention_flags(pod_template: JsonMapping) -> tuple[str, ...]:
    """Return the retention flags in a pod template, sorted."""
    containers = (pod_template.get("spec") or {}).get("containers") or ()
    args = (str(arg) for container in containers for arg in container.get("args") or ())
    return tuple(sorted(arg for arg in args if arg.startswith("--storage.tsdb.retention")))


def _replaced_args(spec: PrometheusSpec) -> list[object]:
    """Return the arguments from `spec.containers`, which replace the generated ones."""
    args = next((item.get("args") for item in spec.containers if item.get("name") == "prometheus"), None)
    return args if isinstance(args, list) else []
