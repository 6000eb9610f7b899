"""The spec in effect for a copy of an etcd cluster."""

from __future__ import annotations

from common.sdk import JsonDict, ObjectMeta
from common.sdk.rehearsal import drop_fields, isolate_cluster, isolate_pod_template, nested_mapping


def isolate_copy(spec: JsonDict, copy: ObjectMeta) -> None:
    """Remove in place what would let a copy stand in for its original, or write to the original's backups."""
    isolate_cluster(spec, copy)
    isolate_pod_template(nested_mapping(spec, "podTemplate"), copy, ("etcd",))
    drop_fields(nested_mapping(spec, "tls"), "names")
    nested_mapping(spec, "standby")["notifyPrimary"] = False
