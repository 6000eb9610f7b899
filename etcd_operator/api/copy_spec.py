"""The spec in effect for a copy of an etcd cluster."""

from __future__ import annotations

from common.features.copies.spec import drop, isolate_cluster, isolate_pod_template, part
from common.sdk import JsonDict, ObjectMeta


def isolate_copy(spec: JsonDict, copy: ObjectMeta) -> None:
    """Remove in place what would let a copy stand in for its original, or write to the original's backups."""
    isolate_cluster(spec, copy)
    isolate_pod_template(part(spec, "podTemplate"), copy, ("etcd",))
    drop(part(spec, "tls"), "names")
    part(spec, "standby")["notifyPrimary"] = False
