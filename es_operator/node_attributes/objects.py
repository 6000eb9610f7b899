"""Gives nodes attributes from the labels of their Kubernetes nodes.

The settings have a placeholder for each, which the pod fills in from a table in the ConfigMap. The table covers all
Kubernetes nodes, so a pod can move while the operator is down. Elasticsearch rejects a placeholder that is left.
"""

from __future__ import annotations

import hashlib
import re
from collections import defaultdict
from collections.abc import Iterable

from common.sdk import JsonDict
from common.sdk.workload import as_mapping, as_mappings, merge_pod_template
from es_operator.api.v1 import NodeSet
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import NODE_LABELS_KEY

_PLACEHOLDER_LINE = re.compile(r'^node\.attr\.(\S+): "\$\{node-label/(\S+)\}"$', re.MULTILINE)
_DIGEST_LENGTH = 16  # as in node_attributes.sh.j2
_REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


def attribute_settings(node_set: NodeSet) -> dict[str, str]:
    """Return the settings of a node set's attributes, with placeholders as their values."""
    return {attribute.setting: f"${{node-label/{attribute.node_label}}}" for attribute in node_set.node_attributes}


def labels_by_attribute(file: str) -> dict[str, str]:
    """Return the label that each attribute of a rendered settings file comes from."""
    return dict(_PLACEHOLDER_LINE.findall(file))


def label_table(observed: Observation, files: Iterable[str]) -> dict[str, str]:
    """Return the ConfigMap's entry for these settings files. It stays as it is while the Nodes cannot be read.

    Each line has a label, a value, and the digests of the names of the Kubernetes nodes with that value.
    """
    needed = {label for file in files for label in labels_by_attribute(file).values()}
    if not needed:
        return {}
    if observed.node_labels.by_node is None:
        recorded = observed.record.node_labels if observed.record is not None else None
        return {NODE_LABELS_KEY: recorded or ""}
    digests: dict[str, list[str]] = defaultdict(list)
    for node, labels in observed.node_labels.by_node.items():
        for label in needed & labels.keys():
            digests[f"{label} {labels[label]}"].append(hashlib.sha256(node.encode()).hexdigest()[:_DIGEST_LENGTH])
    return {NODE_LABELS_KEY: "".join(f"{start} {' '.join(sorted(digests[start]))}\n" for start in sorted(digests))}


def with_label_affinity(template: JsonDict, node_set: NodeSet) -> JsonDict:
    """Keep the pods off Kubernetes nodes without the labels. The terms are alternatives, so each must require them."""
    labels = sorted({attribute.node_label for attribute in node_set.node_attributes})
    if not labels:
        return template
    selector = as_mapping(template)
    for field in ("spec", "affinity", "nodeAffinity", _REQUIRED):
        selector = as_mapping(selector.get(field))
    required = [{"key": label, "operator": "Exists"} for label in labels]
    terms = []
    for term in as_mappings(selector.get("nodeSelectorTerms")) or [{}]:
        others = [found for found in as_mappings(term.get("matchExpressions")) if found not in required]
        terms.append({**term, "matchExpressions": [*others, *required]})
    affinity = {"nodeAffinity": {_REQUIRED: {"nodeSelectorTerms": terms}}}
    return merge_pod_template(template, {"spec": {"affinity": affinity}})
