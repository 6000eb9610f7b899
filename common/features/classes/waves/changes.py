"""What the current revision of a class would change in one cluster. Pure."""

from __future__ import annotations

import msgspec

from common.control.plan import Refused
from common.features.classes.api import ClassSpec
from common.features.classes.resolve import resolve
from common.json_types import JsonDict
from common.resources.class_meta import CLASS_NAME, own_metadata
from common.resources.decode import with_class_record
from common.resources.kind import CustomResource


def changed_fields(cluster_class: CustomResource[ClassSpec], cluster: CustomResource) -> frozenset[str]:
    """Return the top-level fields of the effective spec, and the annotations, that get another value."""
    try:
        record = resolve(cluster_class, cluster)
    except Refused:
        return frozenset({CLASS_NAME})  # the cluster reports why when it is its turn
    before = _values_in_effect(cluster)
    after = _values_in_effect(with_class_record(cluster, record))
    return frozenset(name for name in {*before, *after} if before.get(name) != after.get(name))


def own_values(cluster: CustomResource) -> JsonDict:
    """Return the fields and annotations that a cluster sets itself."""
    return {**own_metadata(cluster.metadata).annotations, **cluster.own_fields}


def _values_in_effect(cluster: CustomResource) -> JsonDict:
    return {**cluster.metadata.annotations, **msgspec.json.decode(cluster.spec_json)}
