"""Converts one StatefulSet of a source into a node set."""

from __future__ import annotations

import re

from common.sdk import PVC
from common.sdk.cli import Object
from common.sdk.kube import to_bytes
from es_operator.cli.migrate import settings
from es_operator.cli.migrate.generated import drop_mounts
from es_operator.cli.migrate.ledger import ANY, discard, take
from es_operator.cli.migrate.plugins import convert_installers
from es_operator.cli.migrate.pod import pod_template
from es_operator.cli.migrate.pod_checks import check_pod
from es_operator.cli.migrate.source import HOME, Context, SourceNodes, without_empty
from es_operator.takeover.control import retain_command

TEMPLATE_HASH = {"common.k8s.elastic.co/template-hash": ANY}
_DATA_PATHS = (f"{HOME}/data", "/bitnami/elasticsearch/data")
_STATEFUL_SET_DEFAULTS = {
    "podManagementPolicy": "Parallel",
    "revisionHistoryLimit": 10,
    "updateStrategy": {
        "type": re.compile("OnDelete|RollingUpdate"),
        "rollingUpdate": {"partition": 0, "maxUnavailable": 1},
    },
    "persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Retain", "whenScaled": ANY},
    "template": {"metadata": {"name": ANY}},
}
_CLAIM_DEFAULTS = {"accessModes": ["ReadWriteOnce"], "volumeMode": "Filesystem"}


def node_set(context: Context, nodes: SourceNodes) -> Object:
    """Return the node set that keeps the names, the volumes and the pod settings of the StatefulSet."""
    spec = nodes.rest["spec"]
    name = nodes.stateful_set["metadata"]["name"]
    claims = spec.pop("volumeClaimTemplates", None) or []
    roles = settings.take_roles(nodes)
    has_state = roles is None or any(role == "master" or role.startswith("data") for role in roles)
    if len(claims) > 1 or (has_state and not claims):
        context.block(f"StatefulSet {name} does not have exactly one PVC for each pod. Restore a snapshot instead.")
    service_name = spec.pop("serviceName", None)
    identity = {"name": name, "serviceName": nodes.service_name or service_name}
    identity |= {"claimName": claims[0]["metadata"]["name"]} if claims else {"ephemeral": True}
    _drop_data_mount(context, nodes)
    convert_installers(context, nodes)
    config = settings.config(context, nodes)
    check_pod(context, nodes, config)
    converted = {
        "config": config,
        **nodes.fields,
        "javaOptions": _java_options(context, nodes),
        "resources": without_empty({part: take(nodes.container, "resources", part) for part in ("requests", "limits")}),
        "storage": _storage(context, nodes, claims[0]) if claims else None,
        "statefulSet": identity,
        "podTemplate": pod_template(context, nodes),
    }
    discard(spec, {**_STATEFUL_SET_DEFAULTS, "selector": {"matchLabels": nodes.labels}})
    discard(nodes.rest, {"metadata": {"labels": nodes.labels | TEMPLATE_HASH}})
    return {
        "name": nodes.name,
        "count": spec.pop("replicas", 1),
        **({} if roles is None else {"roles": roles}),
        **without_empty(converted),
    }


def _drop_data_mount(context: Context, nodes: SourceNodes) -> None:
    mounts = [mount for mount in nodes.container["volumeMounts"] if mount["mountPath"].rstrip("/") in _DATA_PATHS]
    if any(mount.get("subPath") or mount.get("subPathExpr") for mount in mounts):
        context.block(f"Node set {nodes.name} keeps its data in a subPath of its volume. Restore a snapshot instead.")
    drop_mounts(context, nodes, nodes.container, mounts.__contains__)


def _java_options(context: Context, nodes: SourceNodes) -> str:
    """Options that refer to other variables have to stay behind those in the list."""
    options = "" if "$(" in nodes.variables.get("ES_JAVA_OPTS", "") else nodes.take_literal("ES_JAVA_OPTS")
    if nodes.fields.get("heap") and any(variable["name"] == "ES_JAVA_OPTS" for variable in nodes.container["env"]):
        context.block(f"ES_JAVA_OPTS in podTemplate overrides the heap of node set {nodes.name}. Use javaOptions.")
    return options


def _storage(context: Context, nodes: SourceNodes, claim: Object) -> Object:
    """PVCs that were expanded are larger than their template."""
    prefix = f"{claim['metadata']['name']}-{nodes.stateful_set['metadata']['name']}"
    pvcs = [
        pvc for pvc in context.api.list_(PVC, context.namespace) if pvc["metadata"]["name"].rpartition("-")[0] == prefix
    ]
    rest = context.ledger.track(f"Node set {nodes.name}, for new PVCs", claim)
    size = take(rest, "spec", "resources", "requests", "storage")
    sizes = [pvc["spec"]["resources"]["requests"]["storage"] for pvc in pvcs]
    discard(rest, {"spec": _CLAIM_DEFAULTS})
    storage = {
        "size": min(sizes, key=to_bytes, default=size),
        "storageClassName": take(rest, "spec", "storageClassName"),
    }
    if storage["storageClassName"] == "":
        context.lose(f"The empty storageClassName of node set {nodes.name}. New PVCs get the default class.")
    policy = nodes.rest["spec"].get("persistentVolumeClaimRetentionPolicy", {})
    if policy.get("whenDeleted") == "Delete":
        context.result.steps.append(retain_command(context.namespace, nodes.stateful_set["metadata"]["name"]))
    if nodes.origin.tool != "ECK" and policy.get("whenScaled") != "Delete":  # ECK itself deletes those PVCs
        storage["whenScaledDown"] = "Retain"
    return without_empty(storage)
