"""Build the pod template of an Alertmanager."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from common.workload.manifests import json_digest
from common.workload.pod_template import merge_pod_template
from common.workload.version import Version
from prom_operator.api.alertmanager import AlertmanagerSpec
from prom_operator.config.alertmanager.base import TEMPLATES_DIR
from prom_operator.config.alertmanager.writer import CERTS_DIR
from prom_operator.controllers.alertmanager.objects import arguments
from prom_operator.controllers.alertmanager.objects.probes import probes
from prom_operator.server.names import ALERTMANAGER
from prom_operator.server.objects import pod as shared
from prom_operator.server.objects import web
from prom_operator.server.objects.manifests import TEMPLATES
from prom_operator.server.objects.reloader import Reloader
from prom_operator.server.objects.web import WebConfig

REPOSITORY = "quay.io/prometheus/alertmanager"
CONFIG_DIR = "/etc/alertmanager/config"
GRACE_SECONDS = 120  # as in prometheus-operator


def pod_template(
    namespace: str, name: str, spec: AlertmanagerSpec, version: Version, assets: Sequence[str], web_config: WebConfig,
    gossip: WebConfig | None, *, corrected: bool = True,
) -> dict[str, Any]:  # fmt: skip
    """Build the pod template with the user's overrides.

    `gossip` is the TLS configuration for cluster traffic. Unless `corrected`, flags and probes are those of 0.1.0.
    """
    volumes, mounts = shared.extra_volumes(spec.secrets, spec.config_maps, "/etc/alertmanager")
    volumes += _volumes(name, spec, assets, web_config, gossip)
    template_mounts = list(_template_mounts(spec))
    reloader = _reloader(spec, web_config, [*mounts, *template_mounts])
    generated = TEMPLATES.render(
        "alertmanager_pod",
        labels=_labels(name, version),
        # Alertmanager reads this file only at startup, so a change must restart the pods.
        gossip="" if gossip is None else json_digest(gossip.content),
        automount=spec.automount_service_account_token,
        **shared.template_values(spec, GRACE_SECONDS),
        init_reloader=reloader.init_container(),
        reloader=reloader.container(),
        image=shared.image(spec, spec.version, REPOSITORY),
        arguments=arguments.container_args(namespace, name, spec, version, corrected=corrected),
        pod_name=corrected and version >= arguments.PEER_NAME_SINCE,
        ports=_ports(spec),
        resources=shared.resources_with_memory(spec),
        **probes(spec, version, web_config.scheme, corrected=corrected),
        mounts=[*_mounts(name, spec, gossip), *mounts, *template_mounts, *spec.volume_mounts],
        volumes=volumes,
    )
    return merge_pod_template(generated, shared.pod_overrides(spec))


def _labels(name: str, version: Version) -> dict[str, str]:
    return {**ALERTMANAGER.owned_labels(name), **ALERTMANAGER.selector(name), "app.kubernetes.io/version": str(version)}


def _reloader(spec: AlertmanagerSpec, web_config: WebConfig, directories: Sequence[dict[str, Any]]) -> Reloader:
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
        **shared.reloader_options(spec),
        web=web_file,
    )


def _ports(spec: AlertmanagerSpec) -> list[dict[str, Any]]:
    web_port = {"name": spec.port_name or "web", "containerPort": 9093, "protocol": "TCP"}
    return [
        *([] if spec.listen_local else [web_port]),
        {"name": "mesh-tcp", "containerPort": arguments.GOSSIP_PORT, "protocol": "TCP"},
        {"name": "mesh-udp", "containerPort": arguments.GOSSIP_PORT, "protocol": "UDP"},
    ]


_CONFIG_MOUNT = {"name": "config-volume", "mountPath": CONFIG_DIR, "readOnly": True}


def _mounts(name: str, spec: AlertmanagerSpec, gossip: WebConfig | None) -> Iterator[dict[str, Any]]:
    yield _CONFIG_MOUNT
    yield {"name": "config-out", "mountPath": "/etc/alertmanager/config_out", "readOnly": True}
    yield {"name": "tls-assets", "mountPath": CERTS_DIR, "readOnly": True}
    yield web.web_mount(arguments.WEB_DIR)
    if gossip is not None:
        yield {"name": "cluster-tls-config", "mountPath": arguments.CLUSTER_TLS_DIR, "readOnly": True}
    yield shared.data_mount(spec.storage, ALERTMANAGER.database_volume(name), arguments.DATA_DIR, "alertmanager-db")


def _template_mounts(spec: AlertmanagerSpec) -> Iterator[dict[str, Any]]:
    if spec.alertmanager_configuration is not None and spec.alertmanager_configuration.templates:
        yield {"name": "notification-templates", "mountPath": TEMPLATES_DIR, "readOnly": True}


def _volumes(
    name: str, spec: AlertmanagerSpec, assets: Sequence[str], web_config: WebConfig, gossip: WebConfig | None
) -> Iterator[Any]:
    """Yield the volumes. The configuration volume includes the user's Secret, which may contain templates."""
    users = {"secret": {"name": spec.config_secret or ALERTMANAGER.stateful_set(name), "optional": True}}
    generated = {"secret": {"name": ALERTMANAGER.config_secret(name)}}
    yield {"name": "config-volume", "projected": {"sources": [users, generated]}}
    yield shared.assets_volume(assets)
    # In memory, because the file contains credentials.
    yield {"name": "config-out", "emptyDir": {"medium": "Memory"}}
    yield web.web_volume("web-config", ALERTMANAGER.web_secret(name), web_config)
    if gossip is not None:
        yield web.web_volume("cluster-tls-config", ALERTMANAGER.cluster_tls_secret(name), gossip)
    if spec.alertmanager_configuration is not None and spec.alertmanager_configuration.templates:
        yield {"name": "notification-templates", "projected": {"sources": list(_template_sources(spec))}}
    yield from shared.data_volumes(spec.storage, ALERTMANAGER.database_volume(name))


def _template_sources(spec: AlertmanagerSpec) -> Iterator[dict[str, Any]]:
    """Yield one file per template, named after its key. The first of several with the same key wins."""
    assert spec.alertmanager_configuration is not None  # noqa: S101 - checked by the caller
    used: set[str] = set()
    for item in spec.alertmanager_configuration.templates:
        for kind, key in (("configMap", item.config_map), ("secret", item.secret)):
            if key is not None and key.key not in used:
                used.add(key.key)
                yield {kind: {"name": key.name, "items": [{"key": key.key, "path": key.key}]}}
