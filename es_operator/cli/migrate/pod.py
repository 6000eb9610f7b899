"""Turns what remains of a source's pod into a podTemplate. A field is passed through unless it is handled here."""

from __future__ import annotations

import re

from common.sdk.cli import Object
from es_operator.cli.migrate.generated import CONTAINER_DEFAULTS, account
from es_operator.cli.migrate.ledger import ANY, discard, matches, take
from es_operator.cli.migrate.source import Context, SourceNodes, without_empty
from es_operator.workload.names import CONTAINER

_OPERATOR_VOLUMES = (
    "settings",
    "config",
    "keystore",
    "plugins",
    "transport-tls",
    "http-tls",
    "file-realm",
    "node-attributes",
)
_OPERATOR_CONTAINERS = ("settings", "plugins", "s3-access")
_OPERATOR_VARIABLES = [
    {"name": name, "valueFrom": {"fieldRef": {"apiVersion": "v1", "fieldPath": path}}}
    for name, path in (("POD_NAME", "metadata.name"), ("POD_IP", "status.podIP"))
]
_POD_DEFAULTS = {
    "dnsPolicy": "ClusterFirst",
    "restartPolicy": "Always",
    "schedulerName": "default-scheduler",
    "serviceAccount": ANY,  # the deprecated copy of serviceAccountName
    "terminationGracePeriodSeconds": 30,
}
_STALE_LABELS = re.compile(
    r"helm\.sh/chart|app\.kubernetes\.io/(managed-by|version)|elasticsearch\.k8s\.elastic\.co/(version|config-hash)"
)
_STALE_ANNOTATIONS = re.compile(
    r"configchecksum|checksum/tls|kubectl\.kubernetes\.io/restartedAt|eck\.k8s\.elastic\.co/restart-trigger"
    r"|(elasticsearch|policy)\.k8s\.elastic\.co/[a-z-]+-hash"
)


def avoid_operator_names(nodes: SourceNodes) -> None:
    """Prefix the volumes and containers that would be merged into those of the operator."""
    mounts = [mount for container in nodes.containers for mount in container["volumeMounts"]]
    for items, taken in (([*nodes.pod["volumes"], *mounts], _OPERATOR_VOLUMES), (nodes.others, _OPERATOR_CONTAINERS)):
        for item in (item for item in items if item["name"] in taken):
            item["name"] = f"source-{item['name']}"


def pod_template(context: Context, nodes: SourceNodes) -> Object:
    """Return the podTemplate. The labels stay, so that Services, NetworkPolicies and monitors select the new pods."""
    pod = nodes.pod
    discard(pod, _POD_DEFAULTS)
    _convert_node(context, nodes)
    # The operator's init containers create files for the node, so they need its user.
    security = nodes.container.get("securityContext", {})
    user = {name: security[name] for name in ("runAsUser", "runAsGroup") if name in security}
    pod["securityContext"] = pod.get("securityContext", {}) | user
    for container in nodes.containers:
        discard(container, CONTAINER_DEFAULTS)
    containers = {field: list(map(without_empty, pod[field])) for field in ("initContainers", "containers")}
    metadata = {
        field: {
            name: value
            for name, value in (take(nodes.rest, "spec", "template", "metadata", field) or {}).items()
            if not stale.fullmatch(name)
        }
        for field, stale in (("labels", _STALE_LABELS), ("annotations", _STALE_ANNOTATIONS))
    }
    return {"metadata": without_empty(metadata), "spec": without_empty(pod | containers)}


def _convert_node(context: Context, nodes: SourceNodes) -> None:
    node = nodes.container
    node["name"] = CONTAINER
    del node["image"]
    discard(node, {"imagePullPolicy": "IfNotPresent"})
    node["env"] = [variable for variable in node["env"] if not matches([variable], _OPERATOR_VARIABLES)]
    for field in ("command", "args"):
        if node.pop(field, None):
            context.block(
                f"The container of node set {nodes.name} has its own {field}. Add it to podTemplate if it is needed."
            )
    # Such a hook typically waits for the cluster, and logs in with a variable that the new pods lack.
    if hook := take(node, "lifecycle", "postStart"):
        account(context, nodes, "postStart hook (an ElasticsearchConfig can create templates)", hook)
