"""The templates, object metadata and pod selector that all builders share."""

from __future__ import annotations

from collections.abc import Mapping

from common.sdk.workload import Templates, object_metadata, owner_reference, selector_labels
from es_operator.cluster.observation import Observation
from es_operator.workload.names import APPLICATION, cluster_labels

TEMPLATES = Templates("es_operator.workload")


def metadata(observed: Observation, name: str, annotations: Mapping[str, str] | None = None) -> dict[str, object]:
    """The metadata of an owned object."""
    labels = cluster_labels(observed.key, observed.layout)
    owner = owner_reference(observed.resource, observed.meta)
    return object_metadata(observed.key.namespace, name, labels, owner, dict(annotations) if annotations else None)


def selector(observed: Observation, **more: str) -> dict[str, str]:
    """Labels that select pods of this cluster."""
    return {**selector_labels(APPLICATION, observed.key.kind, observed.key.name), **more}
