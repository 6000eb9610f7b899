"""The objects that differ for a copy. Pure.

The server loads only the offline configuration. A rehearsal generates the full one as usual, for promtool to check.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from common.sdk import JsonDict, JsonMapping, Manifest, Version
from common.sdk.backups import initial_restore_manifest, without_nulls
from common.sdk.workload import (
    APPLICATION_LABEL,
    ISOLATED,
    find_container,
    merge_pod_template,
    object_metadata,
    to_unstructured,
)
from prom_operator.api import v1, v1_restore
from prom_operator.config.prometheus.split import job_file
from prom_operator.prometheus.arguments import CONFIG_FILE
from prom_operator.prometheus.observation import CopySource, Observation
from prom_operator.server.workload.objects import owned_metadata, secret

SYNTAX_CHECK_SINCE = Version(2, 33, 0)
CHECK_CONTAINER = "check-config"
_CONFIG_FLAG = "--config.file"
_VOLUME = "offline-config"
_DIRECTORY = "/etc/prometheus/offline_config"
_FILE = "prometheus.yaml"
_SHARED_FIELDS = ("image", "imagePullPolicy", "envFrom", "resources", "securityContext", "volumeMounts")


def offline_secret(observed: Observation, text: str) -> Manifest:
    """Build the Secret with the configuration that the server loads."""
    return secret(observed, _secret_name(observed), {_FILE: text})


def _secret_name(observed: Observation) -> str:
    return f"{observed.names.config_secret(observed.name)}-offline"


def offline_pod(pod: JsonMapping, observed: Observation, job_files: int) -> JsonDict:
    """Switch a pod template to the offline configuration, after the user's overrides.

    If these hide another --config.file in a variable, the server refuses to start with the repeated flag.
    """
    server = find_container(pod, observed.names.container)
    patch = {
        "name": observed.names.container,
        "args": [f"{_CONFIG_FLAG}={_DIRECTORY}/{_FILE}", *_without_config_file(server.get("args") or ())],
        "volumeMounts": [{"name": _VOLUME, "mountPath": _DIRECTORY, "readOnly": True}],
    }
    volume = {"name": _VOLUME, "secret": {"secretName": _secret_name(observed)}}
    is_checked = observed.is_disposable and observed.valid_version >= SYNTAX_CHECK_SINCE
    checks = [_config_check(server, observed, job_files)] if is_checked else []
    return merge_pod_template(pod, {"spec": {"containers": [patch], "initContainers": checks, "volumes": [volume]}})


def _without_config_file(arguments: Sequence[object]) -> Iterator[object]:
    for previous, argument in zip(("", *arguments), arguments, strict=False):
        if _CONFIG_FLAG not in (previous, str(argument).partition("=")[0]):
            yield argument


def _config_check(server: JsonMapping, observed: Observation, job_files: int) -> JsonDict:
    """Without --syntax-only, promtool would reject missing certificate files, with which the server starts."""
    files = [CONFIG_FILE, *(job_file(number) for number in range(1, job_files + 1))]
    # An edit of the configuration alone must replace the pod too, so that the check runs again.
    generation = {"name": "GENERATION", "value": str(observed.meta.generation)}
    return {
        **{field: server[field] for field in _SHARED_FIELDS if field in server},
        "name": CHECK_CONTAINER,
        "command": ["/bin/promtool", "check", "config", "--syntax-only", *files],
        "env": [*server.get("env", ()), generation],
        "terminationMessagePolicy": "FallbackToLogsOnError",
    }


def copy_service(observed: Observation) -> Manifest:
    """Build the Service that gives the pods their DNS names.

    That of a rehearsal has no port that a ServiceMonitor could select. That of a restore keeps working for a
    replacement, whose pods have another application label.
    """
    selector = observed.names.selector(observed.name)
    spec: JsonDict = {"clusterIP": "None", "selector": selector}
    if not observed.is_disposable:
        del selector[APPLICATION_LABEL]
        port = observed.spec.port_name or "web"
        spec["ports"] = [{"name": port, "port": 9090, "targetPort": port}]
    return {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": object_metadata(name=observed.governing_service, **owned_metadata(observed)),
        "spec": spec,
    }


def copy_restore(observed: Observation, source: CopySource) -> str:
    """Return the PrometheusRestore that fills the volumes, as JSON."""
    job_pod = merge_pod_template(source.jobs.pod_template, {"metadata": {"labels": {ISOLATED: observed.name}}})
    spec = {
        "prometheusName": observed.name,
        "source": {"snapshotName": source.snapshot_name},
        "recovery": {"volumeBytes": source.volume_bytes},
        "template": {},
        "jobs": to_unstructured(source.jobs) | {"podTemplate": job_pod},
    }
    return initial_restore_manifest(v1_restore.KIND.resource, v1.PROMETHEUS, observed.meta, without_nulls(spec))
