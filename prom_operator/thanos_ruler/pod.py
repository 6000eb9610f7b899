"""Build the StatefulSet and the pod template of a ThanosRuler."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from common.sdk import JsonDict, Manifest
from common.sdk.workload import json_digest, merge_pod_template
from prom_operator.api.thanos import DEFAULT_VERSION
from prom_operator.api.thanos_ruler import ThanosRulerSpec
from prom_operator.config.prometheus.http_client import CERTS_DIR
from prom_operator.config.version import image_tag
from prom_operator.server.names import RULER
from prom_operator.server.observation import data_volume_name
from prom_operator.server.reloads.objects import Reloader
from prom_operator.server.workload import pod as shared
from prom_operator.server.workload import web
from prom_operator.server.workload.objects import TEMPLATES, render_stateful_set
from prom_operator.thanos_ruler import arguments
from prom_operator.thanos_ruler.files import RulerFiles
from prom_operator.thanos_ruler.observation import Observation

GRACE_SECONDS = 120  # as in prometheus-operator
CONTAINER = "thanos-ruler"
_PROBE_TIMING = {"timeoutSeconds": 3, "periodSeconds": 5, "failureThreshold": 3}


def stateful_set(observed: Observation, rendered: RulerFiles) -> Manifest:
    """Build the StatefulSet with the user's overrides."""
    spec = observed.spec
    version = observed.valid_version
    config_maps = [RULER.rules_config_map(observed.name, n) for n in range(len(rendered.rules))]
    rule_volumes, directories = shared.rule_volumes(config_maps, arguments.RULES_DIR)
    generated = TEMPLATES.render(
        "ruler_pod",
        startup_files=json_digest(rendered.startup_files) if rendered.startup_files else "",
        **shared.template_values(observed, GRACE_SECONDS),
        image=spec.image or f"{shared.THANOS_REPOSITORY}:{image_tag(spec.version or DEFAULT_VERSION)}",
        arguments=arguments.container_args(spec, version, web_config_file=bool(rendered.web_config.content)),
        ports=_ports(spec),
        readiness_probe=_readiness_probe(spec, rendered.web_config.scheme),
        resources=shared.resources_with_memory(spec),
        mounts=[*_mounts(observed, rendered), *directories, *spec.volume_mounts],
        reloader=_reloader(spec, rendered, directories).container(),
        volumes=list(_volumes(observed, rendered, rule_volumes)),
    )
    return render_stateful_set(observed, merge_pod_template(generated, shared.pod_overrides(spec)))


def _reloader(spec: ThanosRulerSpec, rendered: RulerFiles, directories: Sequence[JsonDict]) -> Reloader:
    web_file, web_mounts = rendered.web_config.for_reloader(arguments.WEB_DIR)
    return Reloader(
        url=f"{rendered.web_config.scheme}://localhost:{arguments.HTTP_PORT}{shared.route_prefix(spec)}/-/reload",
        watched=[directory["mountPath"] for directory in directories],
        mounts=[*directories, *web_mounts],
        spec=spec,
        web=web_file,
    )


def _readiness_probe(spec: ThanosRulerSpec, scheme: str) -> dict[str, object] | None:
    """Return a probe that stops a rollout at the first crashing pod. Its path ignores the route prefix.

    The kubelet has no client certificate, so a ruler that requires one gets a TCP probe. Only wget can probe localhost,
    and the TLS handshake of BusyBox fails with current Thanos releases.
    """
    if spec.listen_local:
        works = scheme == "http" and not shared.is_distroless(spec, CONTAINER)
        patched = "readinessProbe" in shared.container_patch(spec, CONTAINER)  # a patch may lack a handler
        return local_probe(scheme) if works or patched else None
    port = spec.port_name or "web"
    if web.requires_client_certificate(spec.web):
        return {"tcpSocket": {"port": port}, **_PROBE_TIMING}
    return {"httpGet": {"path": "/-/ready", "port": port, "scheme": scheme.upper()}, **_PROBE_TIMING}


def local_probe(scheme: str) -> dict[str, object]:
    """Return the readiness probe of a ruler that listens on localhost."""
    return {**shared.wget_probe(f"{scheme}://localhost:{arguments.HTTP_PORT}/-/ready"), **_PROBE_TIMING}


def _ports(spec: ThanosRulerSpec) -> list[dict[str, object]]:
    http = {"name": spec.port_name or "web", "containerPort": arguments.HTTP_PORT, "protocol": "TCP"}
    return [
        {"name": "grpc", "containerPort": arguments.GRPC_PORT, "protocol": "TCP"},
        *([] if spec.listen_local else [http]),
    ]


def _mounts(observed: Observation, rendered: RulerFiles) -> Iterator[dict[str, object]]:
    # No subPath, as in prometheus-operator, so that an adopted ruler finds its data.
    data = data_volume_name(observed.spec.storage, RULER.database_volume(observed.name))
    yield {"name": data, "mountPath": arguments.DATA_DIR}
    yield {"name": "tls-assets", "mountPath": CERTS_DIR, "readOnly": True}
    for file in arguments.secret_files(observed.spec):
        yield {"name": file.volume, "mountPath": f"{arguments.CONFIG_DIR}/{file.volume}", "readOnly": True}
    if rendered.remote_write:
        volume = arguments.REMOTE_WRITE_VOLUME
        yield {"name": volume, "mountPath": f"{arguments.CONFIG_DIR}/{volume}", "readOnly": True}
    if rendered.web_config.content:
        yield web.web_mount(arguments.WEB_DIR)


def _volumes(
    observed: Observation, rendered: RulerFiles, rule_volumes: Sequence[JsonDict]
) -> Iterator[Mapping[str, object]]:
    assets = [RULER.assets_secret(observed.name, n) for n in range(max(1, len(rendered.assets)))]
    yield shared.assets_volume(assets)
    for file in arguments.secret_files(observed.spec):
        items = [{"key": file.key.key, "path": file.key.key}]
        yield {"name": file.volume, "secret": {"secretName": file.key.name, "items": items}}
    if rendered.remote_write:
        yield {"name": arguments.REMOTE_WRITE_VOLUME, "secret": {"secretName": RULER.config_secret(observed.name)}}
    if rendered.web_config.content:
        yield web.web_volume("web-config", RULER.web_secret(observed.name), rendered.web_config)
    yield from rule_volumes
    yield from shared.data_volumes(observed.spec.storage, RULER.database_volume(observed.name))
