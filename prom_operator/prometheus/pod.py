"""Build the pod template of a Prometheus."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from common.sdk import JsonDict, JsonMapping, Version
from common.sdk.workload import merge_pod_template
from prom_operator.api.v1 import DEFAULT_VERSION, PrometheusSpec
from prom_operator.config.prometheus.generate import RUNTIME_SINCE
from prom_operator.config.prometheus.http_client import CERTS_DIR
from prom_operator.config.prometheus.split import job_file
from prom_operator.prometheus import arguments, topology
from prom_operator.prometheus.log_files import LOG_VOLUME, log_mounts, with_log_volume
from prom_operator.prometheus.observation import Observation
from prom_operator.prometheus.probes import local_url, probes
from prom_operator.prometheus.sidecar import sidecars
from prom_operator.server.names import SHARD
from prom_operator.server.reloads.objects import Reloader
from prom_operator.server.workload import pod as shared
from prom_operator.server.workload import web
from prom_operator.server.workload.objects import TEMPLATES
from prom_operator.server.workload.web import WebConfig

REPOSITORY = "quay.io/prometheus/prometheus"
RULES_DIR = "/etc/prometheus/rules"
GRACE_SECONDS = 600  # as in prometheus-operator
RUNTIME_INFO = "api/v1/status/runtimeinfo"


def pod_template(
    observed: Observation,
    shard: int,
    parts: Sequence[str],
    rule_maps: Sequence[str],
    assets: Sequence[str],
    web_config: WebConfig,
) -> JsonDict:
    """Build the pod template of a shard with the user's overrides. `parts` names the configuration Secrets."""
    spec = observed.spec
    version = observed.valid_version
    rule_volumes, rule_mounts = shared.rule_volumes(rule_maps, RULES_DIR)
    web_file, web_mounts = web_config.for_reloader(arguments.WEB_DIR)
    reload_path = RUNTIME_INFO if arguments.reloads_by_signal(spec) else "-/reload"
    reloader = Reloader(
        config_file="/etc/prometheus/config/prometheus.yaml.gz",
        output_file=arguments.CONFIG_FILE,
        url=f"{local_url(spec, web_config.scheme)}/{reload_path}",
        by_signal=arguments.reloads_by_signal(spec),
        watched=[mount["mountPath"] for mount in rule_mounts],
        mounts=[*_RELOADER_MOUNTS, *web_mounts, *rule_mounts],
        spec=spec,
        shard=shard,
        web=web_file,
        variables=topology.reloader_variables(spec, shard),
    )
    delayed = arguments.delays_compaction(spec, version)
    config = {"name": "config", "secret": {"secretName": parts[0]}}
    volumes = [config, shared.assets_volume(assets), shared.OUTPUT_VOLUME, *rule_volumes]
    generated = TEMPLATES.render(
        "pod",
        annotations={"kubectl.kubernetes.io/default-container": "prometheus"},
        share_process_namespace=arguments.reloads_by_signal(spec),
        automount=spec.automount_service_account_token is not False,
        **shared.template_values(observed, GRACE_SECONDS, shard),
        init_reloader=reloader.init_container(),
        reloader=reloader.container(),
        image=shared.image(spec, spec.version or DEFAULT_VERSION, REPOSITORY),
        arguments=arguments.container_args(
            observed.spec_for_flags, version, agent=observed.is_agent, web_config_file=bool(web_config.content)
        ),
        environment=list(_environment(spec, version)),
        port=spec.port_name or "web",
        listen_local=spec.listen_local,
        resources=spec.resources or {},
        **probes(spec, version, web_config.scheme),
        mounts=[*_mounts(observed, web_config), *rule_mounts],
        volumes=[*volumes, *_other_volumes(observed, web_config)],
        sidecars=list(sidecars(spec, web_config.scheme, _data_mount(observed), delays_compaction=delayed)),
    )
    selector = observed.names.pod_selector(observed.name, shard)
    spread = [_spread_constraint(item, selector) for item in spec.topology_spread_constraints]
    placed = replace(spec, topology_spread_constraints=spread, node_selector=topology.node_selector(spec, shard))
    pod = with_log_volume(merge_pod_template(generated, shared.pod_overrides(placed)), spec)
    for number, secret in enumerate(parts[1:], start=1):
        pod = {**pod, "spec": _with_job_file(pod["spec"], reloader, number, secret)}
    return pod


def _with_job_file(pod: JsonMapping, first: Reloader, number: int, secret: str) -> JsonDict:
    """Add reloader containers for one job file, modeled on the first reloader. Each can unpack only one file."""
    volume = f"config-{number}"
    config_file, output_file = _RELOADER_MOUNTS
    mounts = [{**config_file, "name": volume}, output_file]
    its = replace(first, output_file=job_file(number), watched=(), mounts=mounts, web="", listens=False)
    content = {**pod, "volumes": [*pod["volumes"], {"name": volume, "secret": {"secretName": secret}}]}
    for field_path, own in (("initContainers", its.init_container()), ("containers", its.container())):
        configured = {
            k: c[k] for c in pod[field_path] if c["name"] == own["name"] for k in _SHARED_RELOADER_FIELDS if k in c
        }
        content[field_path] = [*pod[field_path], {**own, **configured, "name": f"{own['name']}-{number}"}]
    return content


def _spread_constraint(constraint: JsonMapping, own: Mapping[str, str]) -> dict[str, object]:
    """Turn `additionalLabelSelectors`, which Kubernetes does not know, into pod labels in the label selector.

    OnResource matches the pods of all shards, and OnShard those of the same shard.
    """
    content = dict(constraint)
    if (which := content.pop("additionalLabelSelectors", None)) is None:
        return content
    configured = content.get("labelSelector") or {}
    labels = {name: value for name, value in own.items() if which != "OnResource" or name != SHARD}
    match_labels = {**(configured.get("matchLabels") or {}), **labels}
    return {**content, "labelSelector": {**configured, "matchLabels": match_labels}}


_SHARED_RELOADER_FIELDS = ("image", "imagePullPolicy", "command", "env", "envFrom", "resources", "securityContext")
_RELOADER_MOUNTS = (
    {"name": "config", "mountPath": "/etc/prometheus/config"},
    {"name": "config-out", "mountPath": "/etc/prometheus/config_out"},
)


def _environment(spec: PrometheusSpec, version: Version) -> Iterator[dict[str, str]]:
    """Yield GOGC for releases that cannot read it from the configuration file."""
    if spec.runtime is not None and spec.runtime.go_gc is not None and version < RUNTIME_SINCE:
        yield {"name": "GOGC", "value": str(spec.runtime.go_gc)}


def _data_mount(observed: Observation) -> dict[str, object]:
    volume = observed.names.database_volume(observed.name)
    return shared.data_mount(observed.spec.storage, volume, arguments.DATA_DIR, "prometheus-db")


def _mounts(observed: Observation, web_config: WebConfig) -> Iterator[JsonMapping]:
    spec = observed.spec
    yield {"name": "config-out", "mountPath": "/etc/prometheus/config_out", "readOnly": True}
    yield {"name": "tls-assets", "mountPath": CERTS_DIR, "readOnly": True}
    yield _data_mount(observed)
    yield from spec.volume_mounts
    yield from shared.extra_volumes(spec.secrets, spec.config_maps, "/etc/prometheus")[1]
    yield from log_mounts(spec)
    if web_config.content:
        yield web.web_mount(arguments.WEB_DIR)


def _other_volumes(observed: Observation, web_config: WebConfig) -> Iterator[JsonMapping]:
    spec = observed.spec
    yield from shared.extra_volumes(spec.secrets, spec.config_maps, "/etc/prometheus")[0]
    yield from shared.data_volumes(spec.storage, observed.names.database_volume(observed.name))
    if log_mounts(spec):
        yield {"name": LOG_VOLUME, "emptyDir": {}}
    if web_config.content:
        yield web.web_volume("web-config", observed.names.web_secret(observed.name), web_config)
