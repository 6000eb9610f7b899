"""Reads ECK's resource. Source: elastic/cloud-on-k8s, pkg/apis/elasticsearch/v1."""

from __future__ import annotations

from common.sdk import SERVICE
from common.sdk.cli import CommandError, Object
from es_operator.cli.migrate.eck_auth import convert_auth
from es_operator.cli.migrate.eck_nodes import drop_generated
from es_operator.cli.migrate.ledger import ANY, discard, take
from es_operator.cli.migrate.settings import as_text, parse_settings, read_setting_variables
from es_operator.cli.migrate.source import Context, SourceNodes, is_true
from es_operator.cli.migrate.zones import LABELS_ANNOTATION, convert_node_labels
from es_operator.settings.objects import HTTP_TLS_SETTING
from es_operator.settings.observation import flatten_settings
from es_operator.takeover.control import unmanage_command
from es_operator.takeover.observation import ECK_MANAGED_ANNOTATION, ECK_RESOURCE

_STATE_ANNOTATIONS = (
    ECK_MANAGED_ANNOTATION,
    "common.k8s.elastic.co/controller-version",
    "eck.k8s.elastic.co/orchestration-hints",
    "eck.k8s.elastic.co/restart-trigger",
    "elasticsearch.k8s.elastic.co/cluster-uuid",
    "elasticsearch.k8s.elastic.co/initial-master-nodes",
)
_LOST_FIELDS = {
    "monitoring": "Stack Monitoring stops. Use spec.exporter.",
    "transport": "The nodes get the operator's transport certificates at the commit.",
    "updateStrategy": "Nodes restart one at a time, unless you set spec.maxUnavailable.",
    "podDisruptionBudget": "The operator's own budget replaces it. See spec.podDisruptionBudget.",
}
_BLOCKING_FIELDS = {
    "remoteClusters": "The nodes would lack the CAs and API keys of the remote clusters. Add them to the manifest.",
    "remoteClusterServer": "Nothing would issue its certificate. Mount one, and name it in config.",
}
_QUANTITIES = {"requests": ANY, "limits": ANY}
"""The API server rewrites quantities, so those of the StatefulSet are used without a comparison."""


def read(context: Context, sets: list[SourceNodes]) -> Object:
    """Complete the node sets, and return the users and roles."""
    name = sets[0].origin.name
    resource = context.api.get(ECK_RESOURCE, context.namespace, name)
    if resource is None:
        raise CommandError(f"ECK's resource {name} does not exist, and the settings of the nodes are in it.")
    rest = context.track(ECK_RESOURCE.kind, resource)
    discard(rest, {"metadata": {"annotations": dict.fromkeys(_STATE_ANNOTATIONS, ANY)}})
    take(rest, "metadata", "annotations", LABELS_ANNOTATION)
    spec = rest["spec"]
    declared = {node_set.pop("name"): node_set for node_set in spec.pop("nodeSets")}
    http_secret = _http_secret(context, name, spec)
    secure_settings = _secure_settings(context, name, spec)
    for nodes in sets:
        nodes.name = nodes.stateful_set["metadata"]["name"].removeprefix(f"{name}-es-")
        nodes.http_secret = http_secret
        nodes.secure_settings = secure_settings
        title = f"{ECK_RESOURCE.kind} {name}, node set {nodes.name}"
        _read_nodes(context, nodes, resource, context.ledger.track(title, declared.pop(nodes.name, {})))
    for missing in declared:
        context.block(f"Node set {missing} has no StatefulSet. Let ECK finish, and migrate again.")
    discard(spec, {"version": ANY, "image": sets[0].image, "volumeClaimDeletePolicy": ANY})
    for part in ("http", "transport"):
        service = context.api.get(SERVICE, context.namespace, f"{name}-es-{part}")
        discard(spec, {part: {"service": service}})
    for fields, report in ((_LOST_FIELDS, context.lose), (_BLOCKING_FIELDS, context.block)):
        for field, consequence in fields.items():
            if any(flatten_settings({field: spec.get(field)}).values()):
                report(f"spec.{field}: {consequence}")
    context.lose("What a StackConfigPolicy or ECK's license has set stays in the cluster, but is no longer updated.")
    context.result.steps.append(unmanage_command(context.namespace, name))
    return convert_auth(context, name, spec.get("auth") or {})


def _http_secret(context: Context, name: str, spec: Object) -> str:
    own = take(spec, "http", "tls", "certificate", "secretName")
    # The settings and the issued certificate show the effect of these.
    issued = {"disabled": ANY, "subjectAltNames": [{"dns": ANY, "ip": ANY}]}
    discard(spec, {"http": {"tls": {"selfSignedCertificate": issued}}})
    has_leaf = own and "tls.crt" in context.secret(own)  # otherwise it is a CA, with which ECK signs
    return str(own) if has_leaf else f"{name}-es-http-certs-internal"


def _secure_settings(context: Context, name: str, spec: Object) -> list[str]:
    """ECK merges all entries into one Secret, including those of a StackConfigPolicy."""
    secrets = []
    for entry in spec.get("secureSettings") or ():
        secrets.append(entry.pop("secretName"))
        if entry.get("entries"):
            context.block(f"Secure settings: all keys of Secret {secrets[-1]} would be added, by their names.")
    carried = {key for secret in secrets for key in context.secret(secret)}
    if missing := sorted(context.secret(f"{name}-es-secure-settings").keys() - carried):
        context.block(f"The keystore would lack {', '.join(missing)}. Add a Secret with that to spec.secureSettings.")
    return secrets


def _read_nodes(context: Context, nodes: SourceNodes, resource: Object, declared: Object) -> None:
    stateful_set = nodes.stateful_set["metadata"]["name"]
    nodes.version = resource["spec"]["version"]
    nodes.image = nodes.original["image"]
    _read_settings(context, nodes, declared)
    nodes.secured = True
    http = flatten_settings(resource["spec"].get("http") or {})
    has_certificate = bool(http.get("tls.certificate.secretName")) or not http.get("tls.selfSignedCertificate.disabled")
    nodes.https = has_certificate and is_true(nodes.settings.get(HTTP_TLS_SETTING))
    nodes.password = {"name": f"{nodes.origin.name}-es-elastic-user", "key": "elastic"}
    nodes.transport_secret = f"{stateful_set}-es-transport-certs"
    _discard_applied(declared, nodes.stateful_set["spec"])
    drop_generated(context, nodes)
    convert_node_labels(context, nodes, resource, declared)


def _read_settings(context: Context, nodes: SourceNodes, declared: Object) -> None:
    """The rendered file also has the settings that ECK derives from other fields, and those of a StackConfigPolicy."""
    secret = f"{nodes.stateful_set['metadata']['name']}-es-config"
    rendered = parse_settings(context, context.secret(secret).get("elasticsearch.yml"), f"Secret {secret}")
    own = flatten_settings(declared.get("config") or {})
    nodes.settings = own | {name: value for name, value in rendered.items() if value is not None}
    declared["config"] = {name: value for name, value in own.items() if as_text(value) != as_text(nodes.settings[name])}
    read_setting_variables(nodes)


def _discard_applied(declared: Object, applied: Object) -> None:
    """What ECK has put in the StatefulSet is converted from there."""
    pod = (declared.get("podTemplate") or {}).get("spec") or {}
    for part in (declared, *(pod.get("containers") or ()), *(pod.get("initContainers") or ())):
        discard(part, {"resources": _QUANTITIES})
    known = {
        "count": applied.get("replicas", 1),
        "podTemplate": applied["template"],
        "volumeClaimTemplates": applied.get("volumeClaimTemplates"),
    }
    discard(declared, known)
