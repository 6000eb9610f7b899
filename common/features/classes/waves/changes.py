"""What the current revision of a class would change in one cluster. Pure."""

from __future__ import annotations

import msgspec

from common.control.plan import Refused
from common.features.classes.api import ClassSpec, class_revision
from common.features.classes.resolve import resolve
from common.json_types import JsonDict
from common.resources.class_record import ClassRecord
from common.resources.kind import CustomResource


def changed_fields(
    cluster_class: CustomResource[ClassSpec], cluster: CustomResource, record: ClassRecord
) -> frozenset[str]:
    """Return the top-level fields whose defaults differ from the cluster's record."""
    if record.revision == class_revision(cluster_class.spec):
        return frozenset()
    try:
        after = resolve(cluster_class, cluster).defaults
    except Refused:
        return frozenset({"className"})
    return frozenset(name for name in {*record.defaults, *after} if record.defaults.get(name) != after.get(name))


def own_fields(cluster: CustomResource) -> JsonDict:
    """Return what the cluster sets itself."""
    return msgspec.json.decode(cluster.spec_json or b"{}", type=JsonDict)
