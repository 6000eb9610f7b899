"""Parts of a pod template that all servers share: image, arguments, volumes and the user's overrides."""

from __future__ import annotations

import posixpath
from collections.abc import Collection, Iterable, Iterator, Sequence

from common.sdk import JsonDict, Refused, Version
from common.sdk.workload import container_security, json_digest, pod_security
from prom_operator.api.alertmanager import AlertmanagerSpec
from prom_operator.api.shared import Argument
from prom_operator.api.thanos import ThanosSidecar
from prom_operator.api.v1 import PrometheusSpec, Storage
from prom_operator.config.version import image_tag, parse
from prom_operator.server.observation import VERSION_LABEL, ServerSpec, Workload, data_volume_name

# The default user and group. They match kube-prometheus, so that its volumes stay readable.
USER = 1000
GROUP = 2000
DEFAULT_MEMORY = "200Mi"  # the request of Alertmanagers and rulers, as in prometheus-operator
THANOS_REPOSITORY = "quay.io/thanos/thanos"
MAX_VOLUME_NAME_CHARS = 63
FEATURE_FLAG = "enable-feature"
"""It can be repeated, so users may add their own."""
OUTPUT_VOLUME = {"name": "config-out", "emptyDir": {"medium": "Memory"}}
"""For the unpacked configuration. It is in memory, because the file contains credentials."""
Arguments = Iterator[tuple[str, str | None]]


def image(spec: PrometheusSpec | AlertmanagerSpec | ThanosSidecar, version: str, repository: str) -> str:
    """Return the configured image, or the upstream image of the version."""
    if spec.image:
        return spec.image
    repository = spec.base_image or repository
    if spec.sha:
        return f"{repository}@sha256:{spec.sha}"
    return f"{repository}:{spec.tag or image_tag(version)}"


def version_of_image(spec: PrometheusSpec | AlertmanagerSpec, container: str, declared: Version) -> Version:
    """Return the version to check a user's configuration against. A custom image may be newer than spec.version."""
    custom = str(container_patch(spec, container).get("image") or image(spec, str(declared), ""))
    tag = custom.partition("@")[0].rpartition("/")[2].partition(":")[2]
    return Version(declared.major + 1, 0, 0) if tag in ("latest", "main") else max(declared, parse(tag) or declared)


def is_distroless(spec: ServerSpec, container: str) -> bool:
    """Whether the image of the main container is a distroless variant, which has no shell or wget."""
    patched = container_patch(spec, container).get("image")
    return "distroless" in str(patched or spec.image or getattr(spec, "tag", "") or spec.version)


def container_patch(spec: ServerSpec, container: str) -> JsonDict:
    """Return the fields that spec.containers sets on a container."""
    return {field: value for item in spec.containers if item.get("name") == container for field, value in item.items()}


def template_values(observed: Workload, default_grace_seconds: int, shard: int = 0) -> dict[str, object]:
    """Return the variables that the pod templates of all servers share."""
    spec = observed.spec
    names = observed.names
    name = observed.name
    grace = spec.termination_grace_period_seconds
    return {
        "labels": {**names.owned_labels(name), **names.pod_selector(name, shard), VERSION_LABEL: str(observed.version)},
        "service_account": spec.service_account_name,
        "pod_security": spec.security_context or pod_security(USER, GROUP),
        "container_security": container_security(),
        "grace": default_grace_seconds if grace is None else grace,
        "pull_policy": spec.image_pull_policy or "IfNotPresent",
    }


def resources_with_memory(spec: ServerSpec) -> dict[str, object]:
    """Return the container's resources, with a default memory request."""
    configured = spec.resources or {}
    return {**configured, "requests": {"memory": DEFAULT_MEMORY, **(configured.get("requests") or {})}}


def wget_probe(url: str) -> dict[str, object]:
    """Return a probe handler for a server that listens only on localhost. Distroless images lack wget."""
    unchecked = ["--no-check-certificate"] if url.startswith("https:") else []
    return {"exec": {"command": ["wget", "-q", *unchecked, "-O", "/dev/null", url]}}


def assets_volume(secrets: Iterable[str]) -> dict[str, object]:
    """Return the volume with TLS files. Its Secrets are optional, so adding the first file restarts no pod."""
    sources = [{"secret": {"name": name, "optional": True}} for name in secrets]
    return {"name": "tls-assets", "projected": {"sources": sources}}


def pod_overrides(spec: ServerSpec) -> JsonDict:
    """Return the pod fields of the spec as a patch for the generated template."""
    on_host = getattr(spec, "host_network", False)
    pod: JsonDict = {
        "nodeSelector": spec.node_selector,
        "affinity": spec.affinity,
        "tolerations": spec.tolerations,
        "topologySpreadConstraints": spec.topology_spread_constraints,
        "priorityClassName": spec.priority_class_name,
        "schedulerName": spec.scheduler_name,
        "hostAliases": spec.host_aliases,
        "imagePullSecrets": spec.image_pull_secrets,
        "volumes": spec.volumes,
        "containers": spec.containers,
        "initContainers": spec.init_containers,
        "dnsConfig": spec.dns_config,
        "dnsPolicy": spec.dns_policy or ("ClusterFirstWithHostNet" if on_host else None),
        "hostNetwork": on_host or None,
    }
    switches = {"enableServiceLinks": spec.enable_service_links, "hostUsers": spec.host_users}
    return {
        "spec": {k: v for k, v in pod.items() if v} | {k: v for k, v in switches.items() if v is not None},
        "metadata": {"labels": spec.pod_metadata.labels, "annotations": spec.pod_metadata.annotations},
    }


def extra_volumes(
    secrets: Iterable[str], config_maps: Iterable[str], directory: str
) -> tuple[list[JsonDict], list[JsonDict]]:
    """Return the volumes and mounts for spec.secrets and spec.configMaps, under `directory`."""
    volumes: dict[str, JsonDict] = {}
    mounts = []
    for prefix, source, field, names in (
        ("secret", "secret", "secretName", secrets),
        ("configmap", "configMap", "name", config_maps),
    ):
        for name in dict.fromkeys(names):
            # The names of prometheus-operator come first, because users' containers mount them.
            volume = f"{prefix}-{name.replace('.', '-')}"[:MAX_VOLUME_NAME_CHARS].rstrip("-")
            if volume in volumes:
                volume = _with_digest(volume, name)
            volumes[volume] = {"name": volume, source: {field: name}}
            mounts.append({"name": volume, "mountPath": f"{directory}/{prefix}s/{name}", "readOnly": True})
    return list(volumes.values()), mounts


def rule_volumes(config_maps: Iterable[str], directory: str) -> tuple[list[JsonDict], list[JsonDict]]:
    """Return the volumes and mounts for the ConfigMaps with rule files, under `directory`."""
    volumes = {name: name if len(name) <= MAX_VOLUME_NAME_CHARS else _with_digest(name, name) for name in config_maps}
    return (
        [{"name": volume, "configMap": {"name": name}} for name, volume in volumes.items()],
        [{"name": volume, "mountPath": f"{directory}/{name}"} for name, volume in volumes.items()],
    )


def _with_digest(volume: str, name: str) -> str:
    """Return a volume name that is unique to the object `name`."""
    suffix = f"-{json_digest(name)[:8]}"
    return volume[: MAX_VOLUME_NAME_CHARS - len(suffix)] + suffix


def data_volumes(storage: Storage | None, default: str) -> list[dict[str, object]]:
    """Return the data volume, unless a PVC template provides it."""
    name = data_volume_name(storage, default)
    if storage is None or storage.empty_dir is not None:
        return [{"name": name, "emptyDir": (storage and storage.empty_dir) or {}}]
    return [] if storage.ephemeral is None else [{"name": name, "ephemeral": storage.ephemeral}]


def data_mount(storage: Storage | None, default: str, path: str, directory: str) -> dict[str, object]:
    """Return the data mount. It uses `directory` as the subPath, so that lost+found is not mistaken for data."""
    result: dict[str, object] = {"name": data_volume_name(storage, default), "mountPath": path}
    if storage is not None and not storage.disable_mount_sub_path:
        result["subPath"] = directory
    return result


def command_line(
    generated: Sequence[tuple[str, str | None]], users: Sequence[Argument], replaceable: Collection[str] = ()
) -> list[str]:
    """Return the generated flags followed by the user's. Raise Refused if the user repeats a generated flag.

    The user's flag takes the place of a `replaceable` one.
    """
    # As in prometheus-operator, an empty value means no value, because boolean flags do not accept one.
    additional = [(item.name.lstrip("-"), item.value or None) for item in users]
    replaced = {name for name, _ in additional if name in replaceable}
    kept = [(name, value) for name, value in generated if name not in replaced]
    used = {name.removeprefix("no-") for name, _ in kept} - {FEATURE_FLAG}
    for name, _ in additional:
        if not name:
            raise Refused.at(
                "InvalidSpec", "spec.additionalArgs", "an argument has no name; set one such as web.timeout"
            )
        if name.removeprefix("no-") in used:
            raise Refused.at("ArgumentTaken", "spec.additionalArgs", f"the operator sets --{name}; use its spec field")
    return [_flag(name, value) for name, value in (*kept, *additional)]


def _flag(name: str, value: str | None) -> str:
    return f"--{name}" if value is None else f"--{name}={value}"


def log_flags(spec: ServerSpec) -> Arguments:
    """Yield the flags for a log level and format that are not the defaults."""
    if spec.log_level and spec.log_level != "info":
        yield "log.level", spec.log_level
    if spec.log_format and spec.log_format != "logfmt":
        yield "log.format", spec.log_format


def route_prefix(spec: ServerSpec) -> str:
    """Return the path that everything is served under, without a trailing slash."""
    return posixpath.normpath(f"/{spec.route_prefix.strip('/')}").rstrip("/")
