"""Make the query log and the scrape failure log writable. Prometheus does not start if it cannot open them."""

from __future__ import annotations

import posixpath
from collections.abc import Iterable, Iterator

from common.sdk import JsonDict, JsonMapping, Refused
from common.sdk.workload import as_mapping, as_mappings, find_container, merge_pod_template
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.config.prometheus.generate import LOG_DIR, log_file

LOG_VOLUME = "log-file"
"""The same name as in prometheus-operator, because users' containers mount it to read the logs."""
_RUNTIME_MOUNTS = ({"mountPath": "/dev"}, {"mountPath": "/proc"})
_IMAGE_DIRECTORIES = ("/", "/bin", "/etc")
"""A volume in their place would hide the programs or the CA certificates."""


def log_mounts(spec: PrometheusSpec) -> list[dict[str, str]]:
    """Return the mount for log files that are bare names, unless spec.volumeMounts provides their directory."""
    bare = any(log_file(path) != path for _, path in _log_files(spec))
    provided = any(mount.get("mountPath") == LOG_DIR for mount in spec.volume_mounts)
    return [{"name": LOG_VOLUME, "mountPath": LOG_DIR}] if bare and not provided else []


def with_log_volume(pod: JsonDict, spec: PrometheusSpec) -> JsonDict:
    """Mount the log volume for each absolute path that would otherwise be on the read-only root file system."""
    for field, path in _log_files(spec):
        container = find_container(pod, "prometheus")
        directory = posixpath.dirname(posixpath.normpath(path))
        read_only = as_mapping(container.get("securityContext")).get("readOnlyRootFilesystem")
        mounts = (*_RUNTIME_MOUNTS, *as_mappings(container.get("volumeMounts")))
        if not posixpath.isabs(path) or not read_only or _is_mounted(path, mounts):
            continue
        if directory in _IMAGE_DIRECTORIES:
            raise Refused.at(
                "InvalidSpec", f"spec.{field}", f"{directory} is read-only; use a name such as prometheus.log"
            )
        mount = {"name": LOG_VOLUME, "mountPath": directory}
        patch: JsonDict = {"containers": [{"name": "prometheus", "volumeMounts": [mount]}]}
        if all(volume.get("name") != LOG_VOLUME for volume in pod["spec"]["volumes"]):
            patch["volumes"] = [{"name": LOG_VOLUME, "emptyDir": {}}]
        pod = merge_pod_template(pod, {"spec": patch})
    return pod


def _log_files(spec: PrometheusSpec) -> Iterator[tuple[str, str]]:
    for field, path in (("queryLogFile", spec.query_log_file), ("scrapeFailureLogFile", spec.scrape_failure_log_file)):
        if path:
            yield field, path


def _is_mounted(path: str, mounts: Iterable[JsonMapping]) -> bool:
    roots = (posixpath.normpath(f"/{str(mount.get('mountPath')).lstrip('/')}") for mount in mounts)
    return any(posixpath.commonpath((path, root)) == root for root in roots)
