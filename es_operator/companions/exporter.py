"""Connects elasticsearch_exporter to the cluster, and applies `spec.exporter` to its Deployment."""

from __future__ import annotations

from common.sdk import Manifest, Resources
from common.sdk.workload import container_security, merge_pod_template
from es_operator.api.auxiliary import Exporter
from es_operator.cluster.observation import Observation
from es_operator.workload.memory import with_default_resources
from es_operator.workload.services import client_url, verifiable_host

IMAGE = "quay.io/prometheuscommunity/elasticsearch-exporter:v1.9.0"
CA_FLAG = "--es.ca"
SKIP_VERIFY_FLAG = "--es.ssl-skip-verify"
DEFAULT_RESOURCES = Resources(requests={"memory": "32Mi"}, limits={"memory": "256Mi"})


def aliased_host(observed: Observation, name: str) -> str | None:
    """Return a name in a user's certificate that names no Service. The pod resolves it to the Service's address.

    Unlike Kibana, the exporter cannot verify a certificate by its CA alone.
    """
    if verifiable_host(observed) or _skips_verification(observed, name) or not observed.tls.service_address:
        return None
    return observed.tls.http_host


def cannot_verify(observed: Observation, name: str) -> bool:
    """Whether the exporter rejects the cluster's certificate, because none of its names leads to the nodes."""
    flags = {flag.partition("=")[0] for flag in (observed.hub.exporter or Exporter()).args}
    if not observed.tls.config.https or flags & {SKIP_VERIFY_FLAG, "--es.uri"}:
        return False
    return not (verifiable_host(observed) or aliased_host(observed, name) or _skips_verification(observed, name))


def _skips_verification(observed: Observation, name: str) -> bool:
    """An exporter that an earlier release started without a CA keeps its pod template."""
    existing = observed.companion(name)
    if existing is None or verifiable_host(observed):
        return False
    flags = (argument.partition("=")[0] for argument in existing.arguments)
    return next((flag for flag in flags if flag in (CA_FLAG, SKIP_VERIFY_FLAG)), "") == SKIP_VERIFY_FLAG


def template_values(observed: Observation, name: str) -> dict[str, object]:
    """Return the values for the template."""
    spec = observed.hub.exporter or Exporter()
    config = observed.tls.config
    flags = [f"--es.uri={client_url(observed, aliased_host(observed, name))}", "--es.all"]
    if config.https:
        flags.append(SKIP_VERIFY_FLAG if _skips_verification(observed, name) else f"{CA_FLAG}=/etc/exporter/tls/ca.crt")
    given = {flag.partition("=")[0].replace("--no-", "--") for flag in spec.args}  # it rejects a repeated flag
    return {
        "flags": [*(flag for flag in flags if flag.partition("=")[0] not in given), *spec.args],
        "container_security": container_security(),
        "user_secret": observed.layout.secrets.exporter_user if config.secured else "",
    }


def customized(spec: Exporter, deployment: Manifest, service: Manifest) -> list[Manifest]:
    """Return the generated objects with the user's resources and pod template."""
    container = {"name": "exporter", "resources": with_default_resources(spec.resources, DEFAULT_RESOURCES)}
    template = merge_pod_template(deployment["spec"]["template"], {"spec": {"containers": [container]}})
    template = merge_pod_template(template, spec.pod_template)
    return [{**deployment, "spec": {**deployment["spec"], "template": template}}, service]
