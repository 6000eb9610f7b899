"""What ECK adds to the pods and settings for itself. Source: elastic/cloud-on-k8s, pkg/controller/elasticsearch."""

from __future__ import annotations

import re

from es_operator.cli.migrate.generated import account, drop_container, drop_mounts, drop_probes, drop_volume
from es_operator.cli.migrate.ledger import ANY, discard, matches
from es_operator.cli.migrate.settings import discard_settings
from es_operator.cli.migrate.source import CONFIG, HOME, PLUGINS, Context, SourceNodes

_INTERNAL = "/mnt/elastic-internal"
_SCRIPT = {"command": ["bash", "-c", re.compile(rf"{_INTERNAL}/scripts/[\w-]+\.sh")]}
_KEYSTORE_SCRIPT = {"command": ["/usr/bin/env", "bash", "-c", re.compile(r".*init-keystore\.ok.*", re.DOTALL)]}
_CLAIM_PLACEHOLDER = {"claimName": "claim-name-placeholder"}
_PROBE_USERS = {"secret": {"items": [{"key": re.compile("elastic-internal-(probe|pre-stop)"), "path": ANY}]}}
_READINESS = {"exec": _SCRIPT, "initialDelaySeconds": 10, "periodSeconds": 5, "timeoutSeconds": 5}
_SETTINGS = {
    "discovery.seed_providers": "file",
    "discovery.seed_hosts": "",
    "readiness.port": "8080",
    "xpack.license.upload.types": "trial,enterprise",
    "xpack.security.http.ssl.key": "http-certs/tls.key",
    "xpack.security.http.ssl.certificate": "http-certs/tls.crt",
    "xpack.security.http.ssl.certificate_authorities": "http-certs/ca.crt",
    "xpack.security.transport.ssl.key": re.compile(
        r"(transport-certs/\$\{POD_NAME}|node-transport-cert/transport)\.tls\.key"
    ),
    "xpack.security.transport.ssl.certificate": re.compile(
        r"(transport-certs/\$\{POD_NAME}|node-transport-cert/transport)\.tls\.crt"
    ),
    "xpack.security.transport.ssl.certificate_authorities": re.compile(
        r"transport-certs/ca\.crt(,transport-remote-certs/ca\.crt)?"
    ),
}
_PROBE_VARIABLES = {
    "PROBE_PASSWORD_PATH": re.compile(f"{_INTERNAL}/.*"),
    "PROBE_USERNAME": "elastic-internal-probe",
    "READINESS_PROBE_PROTOCOL": re.compile("https?"),
    "NSS_SDB_USE_CACHE": "no",
}
_INIT_RESOURCES = {"cpu": re.compile("100m|500m"), "memory": re.compile("50Mi|196Mi")}
_INIT_CONTAINER = {"resources": {"requests": _INIT_RESOURCES, "limits": _INIT_RESOURCES}}
_SHARED_VOLUMES = {
    "elastic-internal-elasticsearch-config-local": "settings",
    "elastic-internal-elasticsearch-plugins-local": "plugins",
}
"""The operator's volumes with the same purpose. Its init containers fill them before those of the user run."""
_VOLUMES = {
    "downward-api": [f"{_INTERNAL}/downward-api"],
    "file-settings": [f"{CONFIG}/operator"],
    "elastic-internal-elasticsearch-config-local": [CONFIG],
    "elastic-internal-elasticsearch-plugins-local": [PLUGINS],
    "elastic-internal-elasticsearch-bin-local": [f"{HOME}/bin"],
    "elastic-internal-client-cert": [f"{CONFIG}/client-cert"],
    "elastic-internal-client-trust-bundle": [f"{CONFIG}/client-trust-bundle"],
    "elastic-internal-http-certificates": [f"{CONFIG}/http-certs"],
    "elastic-internal-remote-certificate-authorities": [f"{CONFIG}/transport-remote-certs"],
    "elastic-internal-transport-certificates": [f"{CONFIG}/transport-certs"],
    "elastic-internal-elasticsearch-config": [f"{_INTERNAL}/elasticsearch-config"],
    "elastic-internal-scripts": [f"{_INTERNAL}/scripts"],
    "elastic-internal-secure-settings": [f"{_INTERNAL}/secure-settings"],
    "elastic-internal-unicast-hosts": [f"{_INTERNAL}/unicast-hosts"],
    "elastic-internal-xpack-file-realm": [f"{_INTERNAL}/xpack-file-realm"],
    "elastic-internal-probe-user": [f"{_INTERNAL}/probe-user", f"{_INTERNAL}/pod-mounted-users"],
}


def drop_generated(context: Context, nodes: SourceNodes) -> None:
    """Remove ECK's parts, and give the user's containers the operator's config and plugins directories."""
    discard_settings(nodes, _SETTINGS)
    _drop_publish_host(context, nodes)
    drop_probes(context, nodes, {"readinessProbe": _READINESS})
    if matches(nodes.container.get("lifecycle", {}).get("preStop"), {"exec": _SCRIPT}):
        del nodes.container["lifecycle"]["preStop"]
    for name, script in (("init-filesystem", _SCRIPT), ("init-keystore", _KEYSTORE_SCRIPT), ("suspend", _SCRIPT)):
        drop_container(context, nodes, f"elastic-internal-{name}", _INIT_CONTAINER | script)
    _drop_monitoring(context, nodes)
    variables = [{"name": name, "value": value} for name, value in _PROBE_VARIABLES.items()]
    for container in nodes.containers:
        container["env"] = [variable for variable in container["env"] if not matches([variable], variables)]
    for mount in (mount for container in nodes.others for mount in container["volumeMounts"]):
        mount["name"] = _SHARED_VOLUMES.get(mount["name"], mount["name"])
    for volume in [found for found in nodes.pod["volumes"] if found.get("persistentVolumeClaim") == _CLAIM_PLACEHOLDER]:
        nodes.pod["volumes"].remove(volume)
        known = {"name": ANY, "persistentVolumeClaim": _CLAIM_PLACEHOLDER}
        account(context, nodes, f"volume {volume['name']}", volume, known)
    for volume in (found for found in nodes.pod["volumes"] if found["name"] == "elastic-internal-probe-user"):
        discard(volume, _PROBE_USERS)
    for name, paths in _VOLUMES.items():
        drop_volume(context, nodes, name, paths)
    nodes.gone.add(_INTERNAL)


def _drop_publish_host(context: Context, nodes: SourceNodes) -> None:
    """A node cannot start unless this name resolves, which would make it depend on a Service in extraServices."""
    if nodes.settings.get("http.publish_host") == "${POD_NAME}.${HEADLESS_SERVICE_NAME}.${NAMESPACE}.svc":
        del nodes.settings["http.publish_host"]
        context.lose("The setting http.publish_host. Clients that sniff for nodes get pod addresses, not DNS names.")
    if "HEADLESS_SERVICE_NAME" not in str(nodes.settings):
        nodes.take_variable("HEADLESS_SERVICE_NAME")


def _drop_monitoring(context: Context, nodes: SourceNodes) -> None:
    """ECK's Beats log in as its own users. Without the annotation, containers with these names are the user's."""
    annotations = nodes.stateful_set["spec"]["template"]["metadata"].get("annotations") or {}
    if "elasticsearch.k8s.elastic.co/monitoring-config-hash" not in annotations:
        return
    for container in [found for found in nodes.pod["containers"] if found["name"] in ("metricbeat", "filebeat")]:
        drop_mounts(context, nodes, container, lambda _: True)
        nodes.pod["containers"].remove(container)
        context.lose(f"Container {container['name']} of Stack Monitoring.")
    nodes.take_variable("ES_LOG_STYLE")  # ECK has the node log to files for Filebeat
