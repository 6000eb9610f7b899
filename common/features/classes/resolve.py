"""Resolves a class for one cluster. Pure."""

from __future__ import annotations

from common.features.classes.api import ClassSpec, class_revision
from common.features.classes.backups.defaults import with_backups
from common.features.classes.validation import METADATA
from common.resources.class_record import ClassRecord
from common.resources.kind import CustomResource


def resolve(cluster_class: CustomResource[ClassSpec], cluster: CustomResource) -> ClassRecord:
    """Return the record of a valid class's current revision. The cluster's `spec` may be None. Raises Refused."""
    spec = cluster_class.spec
    defaults = dict(spec.defaults_for(cluster.kind))
    metadata = defaults.pop(METADATA, None) or {}
    record = ClassRecord(
        name=cluster_class.metadata.name,
        revision=class_revision(spec),
        defaults=defaults,
        annotations=metadata.get("annotations") or {},
        limits=spec.limits_for(cluster.kind),
    )
    return with_backups(record, spec.backups, spec.backup_support, cluster)
