"""The default memory of a node or a companion.

Without a limit, Elasticsearch 7.11 and later size the heap from the memory of the Kubernetes node, and each pod on it
takes half or more.
"""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Resources
from common.sdk.resources import es_keys
from common.sdk.workload import as_mapping, find_container
from es_operator.api.v1 import NodeSet
from es_operator.workload.names import CONTAINER

DEFAULT_MEMORY = "2Gi"
DEFAULT_MEMORY_ANNOTATION = es_keys.DEFAULT_MEMORY
"""Annotation of the pods and PVCs of a cluster that was created with the default, even if no node set needs it."""


def with_default_memory(node_set: NodeSet) -> NodeSet:
    """Limit the memory of a node set that bounds neither its memory nor its heap, to its request or the default."""
    metadata = as_mapping(node_set.pod_template.get("metadata"))
    annotations = {**as_mapping(metadata.get("annotations")), DEFAULT_MEMORY_ANNOTATION: "true"}
    template = {**node_set.pod_template, "metadata": {**metadata, "annotations": annotations}}
    resources = node_set.resources
    if not is_memory_bounded(node_set) and not _sets_in_template(node_set, "requests"):
        memory = {"memory": resources.requests.get("memory", DEFAULT_MEMORY)}
        resources = Resources(requests={**resources.requests, **memory}, limits={**resources.limits, **memory})
    return replace(node_set, resources=resources, pod_template=template)


def with_default_resources(given: Resources, default: Resources) -> Resources:
    """Return a companion's resources with the defaults, unless they set any memory."""
    if "memory" in {**given.requests, **given.limits}:
        return given
    return Resources(requests={**default.requests, **given.requests}, limits={**default.limits, **given.limits})


def default_memory_annotation(node_set: NodeSet) -> dict[str, str]:
    """Return the annotation if the node set has it. PVCs keep it when their StatefulSet is deleted."""
    annotations = as_mapping(as_mapping(node_set.pod_template.get("metadata")).get("annotations"))
    return {name: value for name, value in annotations.items() if name == DEFAULT_MEMORY_ANNOTATION}


def is_memory_bounded(node_set: NodeSet) -> bool:
    """Whether a node set has a memory limit or a heap size, in its own fields or in its pod template."""
    options = f"{node_set.java_options} {find_container(node_set.pod_template, CONTAINER).get('env', '')}"
    sized = node_set.heap is not None or "-Xmx" in options
    return sized or "memory" in node_set.resources.limits or _sets_in_template(node_set, "limits")


def _sets_in_template(node_set: NodeSet, field: str) -> bool:
    return "memory" in as_mapping(
        as_mapping(find_container(node_set.pod_template, CONTAINER).get("resources")).get(field)
    )
