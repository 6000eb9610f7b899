"""The spec in effect for a copy, as far as it is the same in all applications. Pure.

The stored spec stays whole, so that removing the annotation gives a replacement everything back. Whatever is changed
here must therefore be reversible without a loss of data. The functions change plain values in place.
"""

from __future__ import annotations

from collections.abc import Collection

from common.features.rehearsal.isolation import INTERNAL_SERVICE_FIELDS, announces
from common.features.rehearsal.pod_isolation import separate_pod_spec
from common.json_types import JsonDict
from common.kube.objects import ObjectMeta
from common.workload.copies import hidden_labels


def nested_mapping(parent: JsonDict, *path: str) -> JsonDict:
    """Return a nested mapping to change in place, or an empty one that is not part of the spec."""
    for name in path:
        child = parent.get(name)
        parent = child if isinstance(child, dict) else {}
    return parent


def drop_fields(parent: JsonDict, *names: str) -> list[str]:
    """Remove fields, and return the names of those that were set."""
    return [name for name in names if parent.pop(name, None)]


def isolate_metadata(metadata: JsonDict, copy: ObjectMeta) -> None:
    """Remove the labels and annotations by which something would take an object for the original's."""
    labels = nested_mapping(metadata, "labels")
    annotations = nested_mapping(metadata, "annotations")
    drop_fields(labels, *hidden_labels(copy), *filter(announces, labels))
    drop_fields(annotations, *filter(announces, annotations))


def isolate_pod_template(template: JsonDict, copy: ObjectMeta, containers: Collection[str]) -> None:
    """Isolate a `podTemplate`. `containers` names the operator's containers."""
    isolate_metadata(nested_mapping(template, "metadata"), copy)
    separate_pod_spec(nested_mapping(template, "spec"), containers)


def isolate_cluster(spec: JsonDict, copy: ObjectMeta, *, own_fields: Collection[str] = ()) -> None:
    """Isolate the fields that the core defines. `own_fields` have such a name, but another meaning."""
    shared = {name: value for name, value in spec.items() if name not in own_fields}
    spec["snapshots"] = []  # the application's default may have a schedule
    drop_fields(nested_mapping(shared, "rehearsal"), "beforeUpgrade")  # it needs a backup
    service = nested_mapping(shared, "service")
    drop_fields(service, *(name for name in service if name not in INTERNAL_SERVICE_FIELDS))
    isolate_metadata(nested_mapping(shared, "commonMetadata"), copy)
    isolate_metadata(nested_mapping(shared, "jobs", "podTemplate", "metadata"), copy)
