"""The pods of a ThanosRuler: containers and volumes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from common.workload.manifests import container_security, pod_security
from common.workload.pod_template import merge_pod_template
from prom_operator.api.thanos import DEFAULT_VERSION
from prom_operator.api.thanos_ruler import ThanosRulerSpec
from prom_operator.config.prometheus.http_client import CERTS_DIR
from prom_operator.config.version import image_tag
from prom_operator.controllers.thanos_ruler import names
from prom_operator.controllers.thanos_ruler.objects.arguments import (
    CONFIG_DIR,
    DATA_DIR,
    GRPC_PORT,
    HTTP_PORT,
    REMOTE_WRITE_VOLUME,
    RULES_DIR,
    WEB_DIR,
    arguments,
    secret_files,
)
from prom_operator.controllers.thanos_ruler.objects.files import RulerFiles
from prom_operator.controllers.thanos_ruler.observation import Observation
from prom_operator.server.objects import web
from prom_operator.server.objects.manifests import TEMPLATES, template_digest
from prom_operator.server.objects.pod import GROUP, THANOS_REPOSITORY, USER, data_volumes, pod_overrides
from prom_operator.server.objects.reloader import Reloader
from prom_operator.server.observation import workload

GRACE_SECONDS = 120  # seconds; prometheus-operator's figure
DEFAULT_MEMORY = "200Mi"  # asked for where nothing is said; prometheus-operator's figure


def pod_template(observed: Observation, rendered: RulerFiles) -> dict[str, Any]:
    """The pod template, with what the user wants changed in it."""
    assert observed.version is not None  # noqa: S101 - refused before
    spec = observed.spec
    directories = [
        {"name": name, "mountPath": f"{RULES_DIR}/{name}"}
        for name in (names.rules_config_map(observed.name, n) for n in range(len(rendered.rules)))
    ]
    configured = spec.resources or {}
    generated = TEMPLATES.render(
        "ruler_pod",
        labels={
            **names.owned_labels(observed.name),
            **names.pod_selector(observed.name),
            "app.kubernetes.io/version": str(observed.version),
        },
        startup_files=template_digest(rendered.startup_files) if rendered.startup_files else "",
        service_account=spec.service_account_name,
        pod_security=spec.security_context or pod_security(USER, GROUP),
        container_security=container_security(),
        grace=GRACE_SECONDS if spec.termination_grace_period_seconds is None else spec.termination_grace_period_seconds,
        image=spec.image or f"{THANOS_REPOSITORY}:{image_tag(spec.version or DEFAULT_VERSION)}",
        pull_policy=spec.image_pull_policy or "IfNotPresent",
        arguments=arguments(spec, observed.version, web_config_file=bool(rendered.web_config.content)),
        ports=_ports(spec),
        readiness_probe=_readiness_probe(spec, rendered.web_config.scheme),
        resources={**configured, "requests": {"memory": DEFAULT_MEMORY, **(configured.get("requests") or {})}},
        mounts=[*_mounts(observed, rendered), *directories, *spec.volume_mounts],
        reloader=_reloader(spec, rendered, directories).container(),
        volumes=list(_volumes(observed, rendered)),
    )
    return merge_pod_template(generated, pod_overrides(spec))


def _reloader(spec: ThanosRulerSpec, rendered: RulerFiles, directories: Sequence[dict[str, Any]]) -> Reloader:
    prefix = f"/{spec.route_prefix.strip('/')}".rstrip("/")
    web_file, web_mounts = rendered.web_config.for_reloader(WEB_DIR)
    return Reloader(
        url=f"{rendered.web_config.scheme}://localhost:{HTTP_PORT}{prefix}/-/reload",
        watched=[directory["mountPath"] for directory in directories],
        mounts=[*directories, *web_mounts],
        pull_policy=spec.image_pull_policy or "IfNotPresent",
        log_level=spec.log_level,
        log_format=spec.log_format,
        listen_local=spec.listen_local,
        web=web_file,
    )


def _readiness_probe(spec: ThanosRulerSpec, scheme: str) -> dict[str, Any]:
    """Without it, one that ends at once for a wrong file counts as ready for a moment, and the next goes the same way.

    The path is never prefixed. prometheus-operator has no probe here: so rulers run there that let in nobody without a
    certificate, which the kubelet has not, and must not wait for ever here.
    """
    timing = {"timeoutSeconds": 3, "periodSeconds": 5, "failureThreshold": 3}
    port, tls = spec.port_name or "web", spec.web.tls_config if spec.web is not None else None
    if not spec.listen_local:
        if tls is not None and tls.client_auth_type.startswith("Require"):
            return {"tcpSocket": {"port": port}, **timing}
        return {"httpGet": {"path": "/-/ready", "port": port, "scheme": scheme.upper()}, **timing}
    # Nothing outside the pod reaches it then; upstream's image has wget.
    unchecked = ["--no-check-certificate"] if scheme == "https" else []
    url = f"{scheme}://localhost:{HTTP_PORT}/-/ready"
    return {"exec": {"command": ["wget", "-q", *unchecked, "-O", "/dev/null", url]}, **timing}


def _ports(spec: ThanosRulerSpec) -> list[dict[str, Any]]:
    http = {"name": spec.port_name or "web", "containerPort": HTTP_PORT, "protocol": "TCP"}
    return [{"name": "grpc", "containerPort": GRPC_PORT, "protocol": "TCP"}, *([] if spec.listen_local else [http])]


def _mounts(observed: Observation, rendered: RulerFiles) -> Iterator[dict[str, Any]]:
    # The volume's root, as prometheus-operator has it: in a folder, the data of a ruler taken over would be missed.
    yield {
        "name": workload.data_volume_name(observed.spec.storage, names.data_volume(observed.name)),
        "mountPath": DATA_DIR,
    }
    yield {"name": "tls-assets", "mountPath": CERTS_DIR, "readOnly": True}
    for file in secret_files(observed.spec):
        yield {"name": file.volume, "mountPath": f"{CONFIG_DIR}/{file.volume}", "readOnly": True}
    if rendered.remote_write:
        yield {"name": REMOTE_WRITE_VOLUME, "mountPath": f"{CONFIG_DIR}/{REMOTE_WRITE_VOLUME}", "readOnly": True}
    if rendered.web_config.content:
        yield web.web_mount(WEB_DIR)


def _volumes(observed: Observation, rendered: RulerFiles) -> Iterator[Any]:
    assets = [names.assets_secret(observed.name, n) for n in range(max(1, len(rendered.assets)))]
    # Optional, so that it is there before the first remote end with TLS: that one restarts nothing.
    yield {"name": "tls-assets", "projected": {"sources": [{"secret": {"name": a, "optional": True}} for a in assets]}}
    for file in secret_files(observed.spec):
        items = [{"key": file.key.key, "path": file.key.key}]
        yield {"name": file.volume, "secret": {"secretName": file.key.name, "items": items}}
    if rendered.remote_write:
        yield {"name": REMOTE_WRITE_VOLUME, "secret": {"secretName": names.config_secret(observed.name)}}
    if rendered.web_config.content:
        yield web.web_volume("web-config", names.web_secret(observed.name), rendered.web_config)
    for n in range(len(rendered.rules)):
        name = names.rules_config_map(observed.name, n)
        yield {"name": name, "configMap": {"name": name}}
    yield from data_volumes(observed.spec.storage, names.data_volume(observed.name))
