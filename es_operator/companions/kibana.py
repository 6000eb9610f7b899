"""Applies `spec.kibana` of the v1 kind to the Deployment and Service of Kibana or OpenSearch Dashboards."""

from __future__ import annotations

from collections.abc import Mapping

from common.sdk import JsonDict, JsonMapping, Manifest, Resources
from common.sdk.resources import es_keys
from common.sdk.workload import json_digest, merge_pod_template, with_service_settings
from es_operator.api.auxiliary import Kibana
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.api.versions import Version
from es_operator.cluster.observation import Observation
from es_operator.restore.initial_observation import initial_restore
from es_operator.settings.objects import render_settings
from es_operator.settings.observation import flatten_settings
from es_operator.workload.memory import with_default_resources
from es_operator.workload.objects import DEFAULTS_ANNOTATION, TEMPLATE_HASH_ANNOTATION, VERSION_ANNOTATION
from es_operator.workload.services import client_url, verifiable_host

DEFAULT_RESOURCES = Resources(requests={"memory": "1Gi"}, limits={"memory": "2Gi"})
CONFIG_FILE = "kibana.yml"
SAVED_OBJECTS_KEY = "xpack.encryptedSavedObjects.encryptionKey"
KEY_SETTINGS = {
    "xpack.security.encryptionKey": Version(5, 0, 0),
    "xpack.reporting.encryptionKey": Version(5, 0, 0),
    SAVED_OBJECTS_KEY: Version(7, 7, 0),
}
"""The keys of the Secret with the encryption keys, and the first version that has the setting of that name."""
HOST_ANNOTATION = es_keys.SERVER_HOST
"""Records the listen address on the Deployment, for the times when no node has an IP address."""
DASHBOARDS_HEADERS = {"opensearch.requestHeadersAllowlist": ["authorization", "securitytenant"]}
"""The image's own configuration file has this, and a mounted one replaces it."""


def kibana_version(observed: Observation, name: str) -> Version | None:
    """Return the version of the oldest node: Kibana refuses to run against an older one, and cannot be downgraded."""
    existing = found.version if (found := observed.companion(name)) is not None else None
    running = min(observed.running_versions, default=None)
    if existing is not None:
        return max(existing, running) if running is not None and not observed.missing else existing
    return running or min((w.version for w in observed.workloads if w.version), default=observed.version)


def official_image(observed: Observation, name: str) -> str:
    """Return the distribution's image for the cluster's version."""
    return f"{DISTRIBUTIONS[observed.hub.distribution].kibana_repository}:{kibana_version(observed, name)}"


def must_wait(observed: Observation, name: str) -> bool:
    """Whether Kibana must not start yet, because the indices that it creates would displace those of the snapshot.

    It also waits for a takeover, in which the source's nodes do not know its user.
    """
    if observed.companion(name) is not None:
        return False
    if (record := initial_restore(observed)) is not None:
        return record.pending
    pending = not observed.cluster_uuid or observed.initial_restore_phase not in ("", "Succeeded")
    restoring = observed.hub.restore_from is not None and pending and not observed.was_restored
    return restoring or any(pod.adopted for pod in observed.pods)


def customized(observed: Observation, spec: Kibana, deployment: JsonDict, service: JsonDict) -> list[Manifest]:
    """Apply the user's settings to the generated objects. Return them, and the ConfigMap if there is a kibana.yml."""
    metadata = deployment["metadata"]
    config = flatten_settings(spec.config)
    if config and observed.hub.distribution == "opensearch" and "opensearch.requestHeadersWhitelist" not in config:
        config = DASHBOARDS_HEADERS | config
    settings = render_settings(config)
    generated = merge_pod_template(
        deployment["spec"]["template"], _pod_patch(observed, spec, metadata["name"], settings)
    )
    template, annotations = _with_defaults(observed, spec, metadata["name"], generated)
    deployment["metadata"] = _annotated(metadata, annotations)
    # Two versions must not run at once: the newer one migrates the saved objects.
    deployment["spec"] |= {"replicas": spec.replicas, "strategy": {"type": "Recreate"}, "template": template}
    port = {"name": "http", "port": 5601, "targetPort": "http"}
    service["spec"] |= {"type": "ClusterIP", "ports": [port]}
    service = with_service_settings(service, spec.service)
    config_map = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {CONFIG_FILE: settings}}
    return [*([config_map] if settings else []), deployment, service]


def _with_defaults(
    observed: Observation, spec: Kibana, name: str, generated: Manifest
) -> tuple[Manifest, dict[str, str]]:
    """Return the pod template and the Deployment's annotations. An older one gets today's variables at a rollout."""
    existing = observed.companion(name)
    version = kibana_version(observed, name)
    recorded = existing.annotations if existing else {}
    annotations = {VERSION_ANNOTATION: str(version)}
    if existing is not None and DEFAULTS_ANNOTATION not in recorded and not spec.service.requests_ipv6:
        old = merge_pod_template(generated, spec.pod_template)
        if recorded.get(TEMPLATE_HASH_ANNOTATION, "") in ("", json_digest(old)):
            return old, {**annotations, TEMPLATE_HASH_ANNOTATION: json_digest(old)}
    families = ("::" if ":" in pod.address else "0.0.0.0" for pod in observed.pods if pod.address)  # noqa: S104 - inside the pod
    host = next(families, recorded.get(HOST_ANNOTATION, "0.0.0.0"))  # noqa: S104
    if spec.service.requests_ipv6:
        host = "::"  # unlike Go and Java, Node.js accepts only IPv4 on 0.0.0.0
    variables = [*_connection_variables(observed, spec, host), *_key_variables(observed, spec, version)]
    template = merge_pod_template(generated, {"spec": {"containers": [{"name": "kibana", "env": variables}]}})
    annotations |= {DEFAULTS_ANNOTATION: "2", HOST_ANNOTATION: host}
    return merge_pod_template(template, spec.pod_template), annotations


def _connection_variables(observed: Observation, spec: Kibana, host: str) -> list[Manifest]:
    """A user's certificate may name no Service of the cluster, and is then verified by its CA alone."""
    distribution = observed.hub.distribution
    config = observed.tls.config
    values = {"SERVER_HOST": host, f"{distribution.upper()}_HOSTS": client_url(observed)}
    if config.https and f"{distribution}.ssl.verificationMode" not in flatten_settings(spec.config):
        values[f"{distribution.upper()}_SSL_VERIFICATIONMODE"] = "full" if verifiable_host(observed) else "certificate"
    if distribution == "opensearch" and not config.secured:
        values["DISABLE_SECURITY_DASHBOARDS_PLUGIN"] = "true"
    return [{"name": name, "value": value} for name, value in values.items()]


def _key_variables(observed: Observation, spec: Kibana, version: Version | None) -> list[Manifest]:
    """A variable would override the same setting in kibana.yml. OSS images reject these settings."""
    secret = observed.layout.secrets.kibana_keys
    config = flatten_settings(spec.config)
    if not secret or version is None or "-oss" in (spec.image or ""):
        return []
    return [
        {"name": key.upper().replace(".", "_"), "valueFrom": {"secretKeyRef": {"name": secret, "key": key}}}
        for key, since in KEY_SETTINGS.items()
        if version >= since and key not in config
    ]


def _pod_patch(observed: Observation, spec: Kibana, name: str, settings: str) -> Manifest:
    container: dict[str, object] = {
        "name": "kibana",
        "resources": with_default_resources(spec.resources, DEFAULT_RESOURCES),
    }
    if not settings:
        return {"spec": {"containers": [container]}}
    path = DISTRIBUTIONS[observed.hub.distribution].kibana_config
    container["volumeMounts"] = [{"name": "config", "mountPath": path, "subPath": CONFIG_FILE, "readOnly": True}]
    return {
        "metadata": {"annotations": {es_keys.CONFIG_HASH: json_digest(settings)}},
        "spec": {"containers": [container], "volumes": [{"name": "config", "configMap": {"name": name}}]},
    }


def _annotated(metadata: JsonMapping, annotations: Mapping[str, str]) -> Manifest:
    merged = {**metadata.get("annotations", {}), **annotations}
    return {**metadata, "annotations": merged} if merged else dict(metadata)
