"""Builds the optional objects (Kibana, Cerebro, the exporter, the NetworkPolicy) and deletes the unused ones."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from msgspec.structs import replace

from common.sdk import Delete, JsonDict, Manifest, Step
from common.sdk.resources import es_keys
from common.sdk.workload import (
    INSTANCE_LABEL,
    MANAGED_BY_LABEL,
    container_security,
    has_assigned_uids,
    merge_pod_template,
    pod_security,
    selector_labels,
    with_pod_metadata,
    without_fixed_ids,
)
from es_operator.api.versions import Version, image_tag, parse_version
from es_operator.auth.security_plugin import CERTIFICATES_ANNOTATION
from es_operator.cluster.observation import Observation
from es_operator.companions import exporter, kibana
from es_operator.tls.observation import HTTP
from es_operator.workload.layout import Companion
from es_operator.workload.metadata import TEMPLATES, metadata
from es_operator.workload.names import APPLICATION, AUXILIARY_LABEL, OPERATOR, cluster_labels

PORTS = {"kibana": 5601, "cerebro": 9000, "exporter": 9114}
PULL_POLICIES = ("Always", "IfNotPresent", "Never")
# As in both images.
RUN_AS_USER = 1000
RUN_AS_GROUP = 0
PASSWORD_ANNOTATION = es_keys.PASSWORD
_KIBANA_HOSTS_SINCE = Version(6, 6, 0)  # older Kibana versions accept only one URL


def companion_objects(observed: Observation) -> Iterator[Manifest]:
    """Yield the Deployment, Service and configuration of each companion."""
    for manifest in _customized_objects(observed):
        if manifest["kind"] == "Deployment":
            template = with_pod_metadata(manifest["spec"]["template"], observed.hub)
            yield {**manifest, "spec": {**manifest["spec"], "template": template}}
        else:
            yield manifest


def _customized_objects(observed: Observation) -> Iterator[Manifest]:
    for companion in observed.layout.companions:
        if companion.kind == "exporter" and observed.hub.exporter is not None:
            official = replace(companion, image=companion.image or exporter.IMAGE)
            yield from exporter.customized(observed.hub.exporter, *_render(observed, official))
        elif observed.hub.kibana is None:
            yield from _render(observed, companion)
        elif not kibana.must_wait(observed, companion.name):
            image = companion.image or kibana.official_image(observed, companion.name)
            official = replace(companion, image=image)
            yield from kibana.customized(observed, observed.hub.kibana, *_render(observed, official))


def _render(observed: Observation, companion: Companion) -> list[JsonDict]:
    values = {**_template_values(observed, companion), **_application_values(observed, companion)}
    objects = TEMPLATES.render_all(companion.kind, **values)
    (spec,) = (found["spec"] for found in objects if found["kind"] == "Deployment")
    host = observed.tls.public_host  # a public certificate names no Service
    if host is None and companion.kind == "exporter":
        host = exporter.aliased_host(observed, companion.name)
    if host and observed.tls.service_address:
        alias = {"ip": observed.tls.service_address, "hostnames": [host]}
        spec["template"] = merge_pod_template(spec["template"], {"spec": {"hostAliases": [alias]}})
    if has_assigned_uids(observed.hub.node_sets[0].pod_template):
        spec["template"] = merge_pod_template(spec["template"], without_fixed_ids({}))
    return objects


def network_policies(observed: Observation) -> Iterator[Manifest]:
    """Yield the NetworkPolicy if the spec requests one."""
    spec = observed.hub.network_policy
    if spec is None:
        return
    same_namespace: list[dict[str, object]] = [{"podSelector": {}}]
    companions = [{"podSelector": {"matchLabels": _pod_labels(observed, c)}} for c in observed.layout.companions]
    yield TEMPLATES.render(
        "network_policy",
        metadata=_auxiliary_metadata(observed, observed.layout.budget, "network-policy"),
        selector=selector_labels(APPLICATION, observed.key.kind, observed.key.name),
        own_labels={INSTANCE_LABEL: observed.key.name, MANAGED_BY_LABEL: OPERATOR},
        operator=OPERATOR,
        operator_namespace=observed.environment.operator_namespace,
        http=same_namespace if spec.http is None else [*spec.http, *companions],
        transport=spec.transport,
        http_port=observed.layout.http_port,
    )


def delete_unused_objects(observed: Observation) -> Iterator[Step]:
    """Delete the optional objects that the spec no longer requests."""
    desired = {(o["kind"], o["metadata"]["name"]) for o in (*companion_objects(observed), *network_policies(observed))}
    for found in observed.auxiliary_objects:
        if (found.kind, found.name) not in desired:
            delete = Delete(found.api_version, found.kind, observed.key.namespace, found.name, found.uid)
            yield Step(delete, f"Deleting {found.kind} {found.name}: the spec no longer requests it")


def _template_values(observed: Observation, companion: Companion) -> dict[str, object]:
    return {
        "metadata": _auxiliary_metadata(observed, companion.name, companion.kind),
        "labels": _pod_labels(observed, companion),
        "pod_security": pod_security(RUN_AS_USER, RUN_AS_GROUP),
        "container_security": container_security(read_only_root=False),
        "kind": companion.kind,
        "image": companion.image,
        "pull_policy": companion.pull_policy if companion.pull_policy in PULL_POLICIES else "",
        "pull_secrets": [{"name": name} for name in observed.hub.image_pull_secrets],
        "service_account": companion.service_account,
        "port": PORTS[companion.kind],
        "url": f"{'https' if observed.tls.config.https else 'http'}://{observed.layout.http_service}:9200",
        "certificates": observed.layout.secrets.http if observed.tls.config.https else "",
        "revisions": _revisions(observed, companion),
    }


def _revisions(observed: Observation, companion: Companion) -> dict[str, str]:
    """Return pod annotations that change with the CA bundle, the password and the certificate that Kibana serves."""
    leaf = observed.tls.leaves.get(HTTP)
    trust = "" if leaf is None else leaf.trust
    if companion.kind == "exporter":
        return {CERTIFICATES_ANNOTATION: trust, PASSWORD_ANNOTATION: observed.auth.exporter}
    if companion.kind == "kibana" and leaf is not None:
        return {CERTIFICATES_ANNOTATION: f"{leaf.fingerprint[:16]} {trust}", PASSWORD_ANNOTATION: observed.auth.kibana}
    return {CERTIFICATES_ANNOTATION: trust} if trust else {}


def _application_values(observed: Observation, companion: Companion) -> Mapping[str, object]:
    if companion.kind == "cerebro":
        name = f"{observed.key.name}-cerebro"
        return {
            "config_metadata": _auxiliary_metadata(observed, name, companion.kind),
            "configuration": name,
            "users_configuration": companion.configuration,
            "cluster": observed.key.name,
        }
    if companion.kind == "exporter":
        return exporter.template_values(observed, companion.name)
    version = parse_version(image_tag(companion.image))
    prefix = observed.hub.distribution.upper()
    single_url = prefix == "ELASTICSEARCH" and version and version < _KIBANA_HOSTS_SINCE
    return {
        "prefix": prefix,
        "hosts_variable": f"{prefix}_URL" if single_url else f"{prefix}_HOSTS",
        "user_secret": observed.layout.secrets.kibana_user if observed.tls.config.secured else "",
    }


def _auxiliary_metadata(observed: Observation, name: str, role: str) -> dict[str, object]:
    labels = {**cluster_labels(observed.key, observed.layout), AUXILIARY_LABEL: role}
    return {**metadata(observed, name), "labels": labels}


def _pod_labels(observed: Observation, companion: Companion) -> dict[str, str]:
    """Return the legacy labels and the application name, but no label that would select the pod as a node."""
    return {
        "app.kubernetes.io/name": companion.kind,
        "app.kubernetes.io/instance": observed.key.name,
        "component": observed.layout.user_labels.get("component", observed.key.name),
        "role": companion.kind,
        "name": companion.name,
        **({AUXILIARY_LABEL: companion.kind} if companion.kind == "exporter" else {}),  # for its PodMonitor
    }
