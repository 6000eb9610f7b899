"""Classes with backups, and the clusters that use them."""

from __future__ import annotations

from typing import Any

import msgspec

from common.features.classes.resolve import resolve
from common.resources.decode import decode, with_class_record
from common.resources.kind import CustomResource, Kind
from etcd_operator.api import v1, v1_class

HOURLY = {"name": "hourly", "schedule": "@hourly"}
S3 = {"bucket": "backups", "endpoint": "https://s3.example.com", "sts": {"secretName": "platform"}}


def resource(kind: Kind, name: str, spec: dict[str, Any], namespace: str = "", **fields: Any) -> CustomResource:
    """Decode a resource as the operator's cache would hold it."""
    metadata = {"name": name, "namespace": namespace, "uid": f"uid-{name}", "generation": 1}
    identity = {"apiVersion": kind.resource.api_version, "kind": kind.resource.kind, "metadata": metadata}
    return decode(kind, msgspec.json.encode({**identity, "spec": spec, **fields}))


def etcd_cluster(backups: dict[str, Any], namespace: str, previous: CustomResource | None = None) -> CustomResource:
    """Return the cluster `db` after it has recorded a class with these backups and one schedule."""
    spec = {"defaults": {"version": "3.6.16", "snapshots": [HOURLY]}, "backups": backups}
    previous = previous or resource(v1.KIND, "db", {}, namespace)
    return with_class_record(previous, resolve(resource(v1_class.KIND, "gold", spec), previous))
