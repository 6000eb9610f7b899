"""Converts the Kubernetes node labels that ECK copies to pod annotations, which nothing writes after a takeover.

The spread constraints, affinity and awareness setting that ECK derives from zoneAwareness are in its StatefulSet and
its rendered settings, and pass through. Source: elastic/cloud-on-k8s, nodespec/podspec.go and node_labels.go.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from common.sdk.cli import Object
from es_operator.api.node_attributes import ATTRIBUTE_NAME, EXPOSED_LABEL, OTHER_LABEL_ADVICE
from es_operator.cli.migrate.ledger import ANY, discard
from es_operator.cli.migrate.settings import setting_of
from es_operator.cli.migrate.source import Context, SourceNodes

LABELS_ANNOTATION = "eck.k8s.elastic.co/downward-node-labels"
_DEFAULT_TOPOLOGY_KEY = "topology.kubernetes.io/zone"
_ZONE_VARIABLE = "ZONE"
_ATTRIBUTE_SETTING = re.compile(rf"node\.attr\.({ATTRIBUTE_NAME.pattern})")


def convert_node_labels(context: Context, nodes: SourceNodes, resource: Object, declared: Object) -> None:
    """Turn the attributes that read such an annotation into nodeAttributes, and block any other use of one."""
    topology_keys = _topology_keys(resource)
    if topology_keys and _ZONE_VARIABLE not in nodes.variables:
        context.block(f"ECK has not applied zoneAwareness to node set {nodes.name}. Let it finish, and migrate again.")
    discard(declared, {"zoneAwareness": {"topologyKey": ANY, "zones": ANY}})
    labels = _labels_by_field_path(nodes, resource)
    for variable in list(nodes.container["env"]):
        if (label := labels.get(_field_path(variable))) is None:
            continue
        attributes = _take_attributes(nodes, variable["name"])
        is_generated = variable["name"] == _ZONE_VARIABLE and label in topology_keys
        if attributes or is_generated:
            _drop_variable(context, nodes, variable)
        for name in attributes:
            _add_attribute(context, nodes, name, label)
    for reader, label in _remaining_readers(nodes, labels):
        context.block(
            f"{reader} of node set {nodes.name} reads the node label {label}, which only ECK copies to the pod. "
            "Remove it from podTemplate. To make the label a node attribute, use nodeAttributes."
        )


def _topology_keys(resource: Object) -> set[str]:
    """If one node set has zoneAwareness, even an empty one, ECK gives all of them the attribute."""
    declared = (node_set.get("zoneAwareness") for node_set in resource["spec"]["nodeSets"])
    return {found.get("topologyKey", "").strip() or _DEFAULT_TOPOLOGY_KEY for found in declared if found is not None}


def _labels_by_field_path(nodes: SourceNodes, resource: Object) -> dict[str, str]:
    """ECK does not overwrite an annotation of the pod template."""
    listed = (resource["metadata"].get("annotations") or {}).get(LABELS_ANNOTATION, "").replace(",", " ").split()
    fixed = nodes.stateful_set["spec"]["template"]["metadata"].get("annotations") or {}
    labels = sorted(_topology_keys(resource).union(listed).difference(fixed))
    return {f"metadata.annotations['{label}']": label for label in labels}


def _field_path(variable: Object) -> str:
    return str(variable.get("valueFrom", {}).get("fieldRef", {}).get("fieldPath", ""))


def _take_attributes(nodes: SourceNodes, variable: str) -> list[str]:
    """Remove the attributes whose whole value is the variable, or that the variable itself sets. Return their names."""
    reference = re.compile(rf"\$\{{{re.escape(variable)}(:[^}}]*)?\}}")
    settings = [name for name, value in nodes.settings.items() if reference.fullmatch(str(value))]
    names = []
    for setting in dict.fromkeys((*settings, setting_of(variable) or "")):
        if attribute := _ATTRIBUTE_SETTING.fullmatch(setting):
            nodes.settings.pop(setting, None)
            names.append(attribute[1])
    return names


def _drop_variable(context: Context, nodes: SourceNodes, variable: Object) -> None:
    """ECK passes the node's variables on to the init containers. `check_pod` blocks what still refers to one."""
    nodes.take_variable(variable["name"])
    for container in nodes.pod["initContainers"]:
        if variable in container["env"]:
            container["env"].remove(variable)
            context.lose(f"The variable {variable['name']} of container {container['name']}, which held a node label.")


def _add_attribute(context: Context, nodes: SourceNodes, name: str, label: str) -> None:
    nodes.fields.setdefault("nodeAttributes", []).append({"name": name, "nodeLabel": label})
    if not EXPOSED_LABEL.fullmatch(label):
        context.block(
            f"node.attr.{name} comes from the node label {label}, but the operator exposes only topology labels. "
            f"{OTHER_LABEL_ADVICE}, and name that in nodeAttributes."
        )


def _remaining_readers(nodes: SourceNodes, labels: dict[str, str]) -> Iterator[tuple[str, str]]:
    """Yield each variable and volume that would lack a label, with that label."""
    for container in nodes.containers:
        for variable in container["env"]:
            if label := labels.get(_field_path(variable)):
                yield f"The variable {variable['name']} in container {container['name']}", label
    for volume in nodes.pod["volumes"]:
        sources = (volume, *volume.get("projected", {}).get("sources", ()))
        items = (item for source in sources for item in source.get("downwardAPI", {}).get("items", ()))
        paths = {item.get("fieldRef", {}).get("fieldPath") for item in items}
        for path, label in labels.items():
            if paths & {path, "metadata.annotations"}:
                yield f"The volume {volume['name']}", label
