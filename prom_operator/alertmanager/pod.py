"""Build the StatefulSet and the pod template of an Alertmanager."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from common.sdk import JsonDict, Manifest, Version
from common.sdk.workload import json_digest, merge_pod_template
from prom_operator.alertmanager import arguments
from prom_operator.alertmanager.files import AlertmanagerFiles
from prom_operator.alertmanager.observation import Observation
from prom_operator.api.alertmanager import AlertmanagerSpec
from prom_operator.config.alertmanager.base import TEMPLATES_DIR
from prom_operator.config.alertmanager.mounts import Mount, container_mounts
from prom_operator.config.alertmanager.template_files import CONFIG_DIR
from prom_operator.config.alertmanager.writer import CERTS_DIR
from prom_operator.server.names import ALERTMANAGER
from prom_operator.server.reloads.objects import Reloader
from prom_operator.server.workload import pod as shared
from prom_operator.server.workload import web
from prom_operator.server.workload.objects import TEMPLATES, render_stateful_set
from prom_operator.server.workload.web import WebConfig

REPOSITORY = "quay.io/prometheus/alertmanager"
GRACE_SECONDS = 120  # as in prometheus-operator
AMTOOL_SINCE = (0, 25)
"""The first version whose amtool reads a file with HTTP client settings."""


def stateful_set(observed: Observation, rendered: AlertmanagerFiles, *, corrected: bool = True) -> Manifest:
    """Build the StatefulSet with the user's overrides. Unless `corrected`, its flags and probes are those of 0.1.0."""
    name = observed.name
    spec = observed.spec
    version = observed.valid_version
    web_config = rendered.web_config
    gossip = rendered.gossip
    assets = [ALERTMANAGER.assets_secret(name, n) for n in range(len(rendered.assets))]
    volumes, mounts = shared.extra_volumes(spec.secrets, spec.config_maps, "/etc/alertmanager")
    template_mounts = list(_template_mounts(spec))
    reloader = _reloader(spec, web_config, [*mounts, *template_mounts])
    generated = TEMPLATES.render(
        "alertmanager_pod",
        # Alertmanager reads this file only at startup, so a change must restart the pods.
        gossip="" if gossip is None else json_digest(gossip.content),
        automount=spec.automount_service_account_token,
        **shared.template_values(observed, GRACE_SECONDS),
        init_reloader=reloader.init_container(),
        reloader=reloader.container(),
        image=shared.image(spec, spec.version, REPOSITORY),
        arguments=arguments.container_args(observed.meta.namespace, name, spec, version, corrected=corrected),
        pod_name=corrected and version >= arguments.PEER_NAME_SINCE,
        ports=_ports(spec),
        resources=shared.resources_with_memory(spec),
        **_probes(spec, version, web_config.scheme, corrected=corrected),
        mounts=[*_mounts(name, spec, gossip), *mounts, *template_mounts, *spec.volume_mounts],
        volumes=[*volumes, *_volumes(name, spec, assets, web_config, gossip)],
    )
    return render_stateful_set(observed, merge_pod_template(generated, shared.pod_overrides(spec)))


def user_mounts(observed: Observation) -> tuple[Mount, ...]:
    """Return the mounts of the Alertmanager container that have the user's files."""
    spec = observed.spec
    volumes, mounts = shared.extra_volumes(spec.secrets, spec.config_maps, "/etc/alertmanager")
    volumes += (_config_volume(observed.name, spec), *_template_volumes(spec))
    mounts += (_CONFIG_MOUNT, *_template_mounts(spec), *spec.volume_mounts)
    pod = {"spec": {"containers": [{"name": "alertmanager", "volumeMounts": mounts}], "volumes": volumes}}
    merged = merge_pod_template(pod, shared.pod_overrides(spec))
    found = container_mounts(merged, "alertmanager", observed.meta.namespace)
    return tuple(_without_generated(mount, observed.name) if mount.path == CONFIG_DIR else mount for mount in found)


def _without_generated(mount: Mount, name: str) -> Mount:
    """If the user has replaced the volume, copies in the generated Secret may not get there."""
    intact = mount.sources and mount.sources[-1].reference.name == ALERTMANAGER.config_secret(name)
    return mount._replace(sources=mount.sources[:-1] if mount.sources and intact else None)


def _reloader(spec: AlertmanagerSpec, web_config: WebConfig, directories: Sequence[JsonDict]) -> Reloader:
    web_file, web_mounts = web_config.for_reloader(arguments.WEB_DIR)
    return Reloader(
        config_file=f"{CONFIG_DIR}/alertmanager.yaml.gz",
        output_file=arguments.CONFIG_FILE,
        url=f"{web_config.scheme}://localhost:9093{shared.route_prefix(spec)}/-/reload",
        watched=[directory["mountPath"] for directory in directories],
        mounts=[
            _CONFIG_MOUNT,
            {"name": "config-out", "mountPath": "/etc/alertmanager/config_out"},
            *web_mounts,
            *directories,
        ],
        spec=spec,
        web=web_file,
    )


def _probes(spec: AlertmanagerSpec, version: Version, scheme: str, *, corrected: bool) -> dict[str, object]:
    """Return the probes as variables of the pod template. Unless `corrected`, they never use amtool."""
    url = f"{scheme}://localhost:9093{shared.route_prefix(spec)}"

    def handler(what: str) -> dict[str, object]:
        if not spec.listen_local:
            path = f"{shared.route_prefix(spec)}/-/{what}"
            return {"httpGet": {"path": path, "port": spec.port_name or "web", "scheme": scheme.upper()}}
        # The kubelet cannot reach localhost. The wget of BusyBox supports few ciphers, and distroless images lack it.
        if corrected and version >= AMTOOL_SINCE and (scheme == "https" or shared.is_distroless(spec, "alertmanager")):
            client = [f"--http.config.file={arguments.WEB_DIR}/{name}" for name in web.probe_files(spec, scheme)]
            return {"exec": {"command": ["/bin/amtool", "config", "show", f"--alertmanager.url={url}", *client]}}
        return shared.wget_probe(f"{url}/-/{what}")

    timing = {"timeoutSeconds": 3, "failureThreshold": 10}
    return {
        "liveness_probe": {**handler("healthy"), **timing, "periodSeconds": 10},
        "readiness_probe": {**handler("ready"), **timing, "periodSeconds": 5, "initialDelaySeconds": 3},
    }


def _ports(spec: AlertmanagerSpec) -> list[dict[str, object]]:
    web_port = {"name": spec.port_name or "web", "containerPort": 9093, "protocol": "TCP"}
    return [
        *([] if spec.listen_local else [web_port]),
        {"name": "mesh-tcp", "containerPort": arguments.GOSSIP_PORT, "protocol": "TCP"},
        {"name": "mesh-udp", "containerPort": arguments.GOSSIP_PORT, "protocol": "UDP"},
    ]


_CONFIG_MOUNT = {"name": "config-volume", "mountPath": str(CONFIG_DIR), "readOnly": True}


def _mounts(name: str, spec: AlertmanagerSpec, gossip: WebConfig | None) -> Iterator[dict[str, object]]:
    yield _CONFIG_MOUNT
    yield {"name": "config-out", "mountPath": "/etc/alertmanager/config_out", "readOnly": True}
    yield {"name": "tls-assets", "mountPath": CERTS_DIR, "readOnly": True}
    yield web.web_mount(arguments.WEB_DIR)
    if gossip is not None:
        yield {"name": "cluster-tls-config", "mountPath": arguments.CLUSTER_TLS_DIR, "readOnly": True}
    yield shared.data_mount(spec.storage, ALERTMANAGER.database_volume(name), arguments.DATA_DIR, "alertmanager-db")


def _template_mounts(spec: AlertmanagerSpec) -> Iterator[dict[str, object]]:
    if spec.alertmanager_configuration is not None and spec.alertmanager_configuration.templates:
        yield {"name": "notification-templates", "mountPath": TEMPLATES_DIR, "readOnly": True}


def _volumes(
    name: str, spec: AlertmanagerSpec, assets: Sequence[str], web_config: WebConfig, gossip: WebConfig | None
) -> Iterator[Mapping[str, object]]:
    yield _config_volume(name, spec)
    yield shared.assets_volume(assets)
    yield shared.OUTPUT_VOLUME
    yield web.web_volume("web-config", ALERTMANAGER.web_secret(name), web_config)
    if gossip is not None:
        yield web.web_volume("cluster-tls-config", ALERTMANAGER.cluster_tls_secret(name), gossip)
    yield from _template_volumes(spec)
    yield from shared.data_volumes(spec.storage, ALERTMANAGER.database_volume(name))


def _config_volume(name: str, spec: AlertmanagerSpec) -> JsonDict:
    """It includes the user's Secret, which may contain other files than the configuration."""
    users = {"secret": {"name": spec.config_secret or ALERTMANAGER.stateful_set(name), "optional": True}}
    generated = {"secret": {"name": ALERTMANAGER.config_secret(name)}}
    return {"name": "config-volume", "projected": {"sources": [users, generated]}}


def _template_volumes(spec: AlertmanagerSpec) -> Iterator[JsonDict]:
    if spec.alertmanager_configuration is not None and spec.alertmanager_configuration.templates:
        yield {"name": "notification-templates", "projected": {"sources": list(_template_sources(spec))}}


def _template_sources(spec: AlertmanagerSpec) -> Iterator[dict[str, object]]:
    """Yield one file per template, named after its key. The first of several with the same key wins."""
    assert spec.alertmanager_configuration is not None  # noqa: S101 - checked by the caller
    used: set[str] = set()
    for item in spec.alertmanager_configuration.templates:
        for kind, key in (("configMap", item.config_map), ("secret", item.secret)):
            if key is not None and key.key not in used:
                used.add(key.key)
                yield {kind: {"name": key.name, "items": [{"key": key.key, "path": key.key}]}}
