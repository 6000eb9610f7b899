"""The spec of a harmless copy, and the check's access to it. Pure.

The spec keeps its monitors, alerting and remote endpoints, so that promtool can check them. The server never loads
them: see rehearsal/copy_objects.py.
"""

from __future__ import annotations

import json
from typing import cast

from common.sdk import JsonDict, JsonMapping, ObjectMeta, Refused
from common.sdk.control import accepted_risks
from common.sdk.rehearsal import CheckAccess, CopySpec, Isolation
from common.sdk.resources import decode_spec, prom_keys, user_keys, with_recorded_fields
from common.sdk.workload import as_mapping
from prom_operator.api import v1
from prom_operator.api.v1 import PrometheusSpec, ScrapingSpec
from prom_operator.config.version import parse
from prom_operator.diagnosis.upgrade.changes import BREAKING_CHANGES
from prom_operator.rehearsal.copy_objects import SYNTAX_CHECK_SINCE
from prom_operator.rehearsal.observation import Source
from prom_operator.server.names import COPY, SERVER
from prom_operator.server.observation import pvc_template
from prom_operator.server.selection.selectors import is_config_unmanaged
from prom_operator.server.workload.pod import pod_overrides, route_prefix
from prom_operator.server.workload.web import requires_client_certificate
from prom_operator.settings import CONTROLLER_ID, copy_controller_id

PORT = 9090
NOT_LOADED_FIELDS = (
    *(name for name in ScrapingSpec.__struct_encode_fields__ if name not in ("tsdb", "runtime")),
    "alerting",
    "additionalAlertManagerConfigs",
    "additionalAlertRelabelConfigs",
    "remoteRead",
)
"""The fields that are in the full configuration, but have no effect on the copy's server."""
_OFFLINE = (
    "The copy does not scrape, send alerts, export traces, or write or read remotely. promtool checks only the syntax "
    "of that configuration, not the files that it names or how the other side responds"
)
_NO_WAL = "A snapshot has no write-ahead log, so the replay of the original's and its memory use are not checked"
_UNLIMITED_RETENTION = "100y"
_PASSIVE_FIELDS = ("name", "image", "imagePullPolicy", "env", "envFrom", "resources", "securityContext", "volumeMounts")
_CONTAINER_FIELDS = {
    SERVER.container: (*_PASSIVE_FIELDS, "args", "ports", "startupProbe", "readinessProbe", "livenessProbe"),
    "config-reloader": _PASSIVE_FIELDS,
    "init-config-reloader": _PASSIVE_FIELDS,
}
"""What a copy keeps of the user's patches. Another command could read the full configuration."""


def isolate(spec: JsonDict, source: Source, isolation: Isolation) -> CopySpec:
    """Return the copy for the current or the edited spec. Raises Refused."""
    name = isolation.copy_name
    spec = dict(with_recorded_fields(v1.KIND, isolation.original.metadata, spec))
    spec["version"] = spec.get("version") or isolation.current["version"]
    _limit_selection(spec, isolation)
    typed = _decoded(spec)
    if isolation.has_check and (field := hidden_by(typed)):
        raise Refused.at(
            "InvalidSpec", "spec.check", f"{field} keeps it from reaching the copy. Rehearse without a check"
        )
    if _volume_name(typed, isolation) != _volume_name(isolation.original.spec, isolation):
        message = "spec.storage: the pods would start on empty volumes. Keep the volumeClaimTemplate and its name"
        raise Refused("DataChanged", message, field="spec.storage")
    _note_differences(spec, isolation)
    _isolate_size(spec, isolation)
    _isolate_storage(spec, isolation)
    for field in ("containers", "initContainers"):
        spec[field] = _own_containers(spec.get(field, []), f"spec.{field}", isolation)
    isolation.drop(spec, ["thanos"], "the copy uploads nothing, and the sidecar and its flags are not checked")
    isolation.drop(spec, ["updateStrategy"], "the copy replaces all its pods")
    spec.pop("paused", None)
    spec["serviceName"] = COPY.stateful_set(name)
    spec["podMetadata"] = isolation.pod_metadata(spec.get("podMetadata"), "spec.podMetadata")
    spec = isolation.pod_spec(spec, "spec", _CONTAINER_FIELDS)
    if not isolation.trust.containers:
        spec["automountServiceAccountToken"] = False  # the copy discovers no targets
    if is_config_unmanaged(typed) and not source.always_generate_config:
        _mount_unmanaged_config(spec, isolation)
    common = isolation.metadata(source.common_metadata, user_keys.COMMON_METADATA)
    return CopySpec(
        spec=spec,
        labels={**common.get("labels", {}), **source.labels},
        annotations={
            **common.get("annotations", {}),
            **({user_keys.ACCEPT_RISKS: BREAKING_CHANGES} if _accepts_breaking_changes(isolation) else {}),
            user_keys.COMMON_METADATA: json.dumps(common),
            prom_keys.REHEARSAL_SNAPSHOT: source.snapshot_name,
            CONTROLLER_ID: copy_controller_id(source.controller_id),
        },
        pod_labels=tuple(COPY.owned_labels(name) | COPY.pod_selector(name, n) for n in range(spec["shards"])),
    )


def _accepts_breaking_changes(isolation: Isolation) -> bool:
    return BREAKING_CHANGES in accepted_risks(isolation.original.metadata)


def _limit_selection(spec: JsonDict, isolation: Isolation) -> None:
    """The copy gets the Secrets of other namespaces only as far as the rehearsal's author may select them."""
    for namespaces in [field for field in spec if field.endswith("NamespaceSelector")]:
        for field in (namespaces, namespaces.replace("Namespace", "")):
            if spec.get(field) != isolation.edited.get(field):
                spec[field] = isolation.edited.get(field)
                isolation.note(f"spec.{field} has its edited value from the start")


def _decoded(spec: JsonMapping) -> PrometheusSpec:
    """The schema does not validate a template."""
    typed, problem = decode_spec(v1.KIND, spec, root=("spec", "template"))
    if problem is not None:
        raise Refused("InvalidTemplate", problem.message, field=problem.field)
    return cast(PrometheusSpec, typed)


def _volume_name(spec: PrometheusSpec, isolation: Isolation) -> str | None:
    template = pvc_template(spec.storage, SERVER.database_volume(isolation.original.metadata.name))
    return None if template is None else template["metadata"]["name"]


def _note_differences(spec: JsonMapping, isolation: Isolation) -> None:
    isolation.note(_OFFLINE)
    isolation.note(_NO_WAL)
    if (version := parse(spec["version"])) is not None and version < SYNTAX_CHECK_SINCE:
        isolation.note(f"promtool does not check the configuration for {version}; that needs {SYNTAX_CHECK_SINCE}")
    if _accepts_breaking_changes(isolation) and spec["version"] != isolation.current["version"]:
        isolation.note(f"The risk {BREAKING_CHANGES} is accepted, so only `triad plan` lists what the version changes")
    for field in NOT_LOADED_FIELDS:
        if spec.get(field) != isolation.current.get(field):
            isolation.note(f"The edit of spec.{field} is validated, but its effect is not rehearsed")


def _isolate_size(spec: JsonDict, isolation: Isolation) -> None:
    """Each shard has its own data, so the copy keeps all of them, with at least one replica."""
    spec["shards"] = max(1, isolation.current.get("shards", 1))
    spec["replicas"] = isolation.size(max(1, spec.get("replicas", 1)), "spec.replicas")


def _isolate_storage(spec: JsonDict, isolation: Isolation) -> None:
    """A time limit counts from the newest block, so an unchanged one deletes nothing between the two fingerprints."""
    spec["retention"] = isolation.current.get("retention") or _UNLIMITED_RETENTION
    isolation.drop(spec, ["retentionSize", "retentionPercentage"], "no block is deleted during the comparison")
    spec["persistentVolumeClaimRetentionPolicy"] = {"whenDeleted": "Delete", "whenScaled": "Delete"}
    path = "spec.storage.volumeClaimTemplate"
    # Not the edited one: the staging PVCs of a volume move would outlive the copy.
    claim = as_mapping(isolation.current["storage"].get("volumeClaimTemplate"))
    name = _volume_name(isolation.original.spec, isolation)  # the user's mounts can refer to it
    spec["storage"]["volumeClaimTemplate"] = {
        "metadata": {"name": name, **isolation.metadata(claim.get("metadata"), f"{path}.metadata")},
        "spec": isolation.claim_spec(claim.get("spec"), f"{path}.spec"),
    }


def _own_containers(patches: list[JsonDict], path: str, isolation: Isolation) -> list[JsonDict]:
    kept = []
    for patch in patches:
        name = str(patch.get("name"))
        if name not in _CONTAINER_FIELDS or name.startswith("init-") != path.endswith("initContainers"):
            isolation.note(f"{path} lacks {name}, which could write to other systems")
            continue
        dropped = [field for field in patch if field not in _CONTAINER_FIELDS[name]]
        if "command" in dropped:
            dropped.append("args")
        isolation.drop(patch, dropped, "the container runs as the operator generates it", f"{path}[{name}]")
        kept.append(patch)
    return kept


def _mount_unmanaged_config(spec: JsonDict, isolation: Isolation) -> None:
    secret = SERVER.config_secret(isolation.original.metadata.name)
    spec["volumes"] = [{"name": "config", "secret": {"secretName": secret}}, *spec.get("volumes", ())]
    isolation.note(f"promtool checks the configuration in Secret {secret}, but not the rule files that it names")


def hidden_by(spec: PrometheusSpec) -> str:
    """Return the field that keeps other pods from querying the server, if any. A copy keeps that protection."""
    if spec.listen_local:
        return "spec.listenLocal"
    if requires_client_certificate(spec.web):
        return "spec.web.tlsConfig.clientAuthType"
    flags = {argument.name.lstrip("-") for argument in spec.additional_args}
    return "spec.additionalArgs" if flags & {"web.config.file", "web.listen-address"} else ""


def serves_tls(spec: PrometheusSpec) -> bool:
    """Whether the server expects HTTPS."""
    return spec.web is not None and spec.web.tls_config is not None


def check_access(copy: ObjectMeta, spec: PrometheusSpec) -> CheckAccess:
    """Return the URL of the first replica of each shard."""
    scheme = "https" if serves_tls(spec) else "http"
    domain = f"{spec.service_name}.{copy.namespace}.svc"
    pods = (f"{COPY.stateful_set(copy.name, shard)}-0" for shard in range(spec.shards))
    urls = [f"{scheme}://{pod}.{domain}:{PORT}{route_prefix(spec)}" for pod in pods]
    env = [{"name": "PROMETHEUS_URL", "value": urls[0]}, {"name": "PROMETHEUS_SHARD_URLS", "value": " ".join(urls)}]
    return CheckAccess(env=env, pod_template=pod_overrides(spec))
