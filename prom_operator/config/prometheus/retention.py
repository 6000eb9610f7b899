"""Retention in the configuration file.

From 3.11 on, `storage.tsdb.retention` replaces both retention flags as a whole and takes effect at a reload. Without
the section, Prometheus falls back to the flags, and without flags to 15 days. The pods of prometheus-operator 0.92 and
later have no flags. Ours keep them: removing them would restart pods, and an older prometheus-operator relies on them.
"""

from __future__ import annotations

from collections.abc import Collection

from common.kube.quantity import parse
from common.sdk import JsonDict, JsonMapping, Version
from prom_operator.api.v1 import PrometheusSpec

RETENTION_IN_FILE_SINCE = Version(3, 11, 0)
DEFAULT_RETENTION = "24h"
_FLAG_PREFIX = "storage.tsdb.retention."


def retention_section(
    spec: PrometheusSpec, version: Version, running: Collection[Version], needed_by_pods: bool
) -> JsonDict | None:
    """Return the value of `storage.tsdb.retention`, or None if the flags apply.

    `running` has the versions of the existing pods. `needed_by_pods` is true if some of them may have no flags.
    """
    percentage = float(parse(spec.retention_percentage or 0))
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


def retention_flags(pod_template: JsonMapping) -> tuple[str, ...]:
    """Return the retention flags in a pod template, sorted."""
    containers = (pod_template.get("spec") or {}).get("containers") or ()
    args = (str(arg) for container in containers for arg in container.get("args") or ())
    return tuple(sorted(arg for arg in args if arg.startswith("--storage.tsdb.retention")))


def _replaced_args(spec: PrometheusSpec) -> list[object]:
    """Return the arguments from `spec.containers`, which replace the generated ones."""
    args = next((item.get("args") for item in spec.containers if item.get("name") == "prometheus"), None)
    return args if isinstance(args, list) else []
