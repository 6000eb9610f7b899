"""Connects elasticsearch_exporter to the cluster, and applies `spec.exporter` to its Deployment."""

from __future__ import annotations

from common.sdk import Manifest, Resources
from common.workload.manifests import container_security
from common.workload.pod_template import merge_pod_template
from es_operator.api.auxiliary import Exporter
from es_operator.objects.memory import with_default_resources
from es_operator.objects.services import client_url, verifiable_host
from es_operator.observation.cluster import Observation

IMAGE = "quay.io/prometheuscommunity/elasticsearch-exporter:v1.9.0"
DEFAULT_RESOURCES = Resources(requests={"memory": "32Mi"}, limits={"memory": "256Mi"})


def template_values(observed: Observation) -> dict[str, object]:
    """Return the values for the template. The exporter cannot verify a certificate without its host name."""
    spec = observed.hub.exporter or Exporter()
    config = observed.tls.config
    flags = [f"--es.uri={client_url(observed)}", "--es.all"]
    if config.https:
        flags.append("--es.ca=/etc/exporter/tls/ca.crt" if verifiable_host(observed) else "--es.ssl-skip-verify")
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
