"""Classes with backups, and the clusters that use them."""

from __future__ import annotations

from typing import Any

import msgspec

from common.resources.decode import decode
from common.resources.kind import CustomResource, Kind

HOURLY = {"name": "hourly", "schedule": "@hourly"}
S3 = {"bucket": "backups", "endpoint": "https://s3.example.com", "sts": {"secretName": "platform"}}


def resource(kind: Kind, name: str, spec: dict[str, Any], namespace: str = "", **fields: Any) -> CustomResource:
    """Decode a resource as the operator's cache would hold it."""
    metadata = {"name": name, "namespace": namespace, "uid": f"uid-{name}", "generation": 1}
    identity = {"apiVersion": kind.resource.api_version, "kind": kind.resource.kind, "metadata": metadata}
    return decode(kind, msgspec.json.encode({**identity, "spec": spec, **fields}))
