"""The actions that change a PVC or recreate a StatefulSet. The core executes them.

Source: Kubernetes, "Delete a StatefulSet".
"""

from __future__ import annotations

from collections.abc import Mapping

from common.control.plan import Call, Delete, Manifest
from common.kube.resource import STATEFUL_SET


class GrowClaim(Call, frozen=True):
    """Raise the storage request of a PVC to the quantity `size`. This cannot be undone."""

    claim: str
    uid: str
    size: str


class AnnotateClaim(Call, frozen=True):
    """Record on a PVC which data it holds."""

    claim: str
    uid: str
    annotations: Mapping[str, str]


def orphan_stateful_set(
    namespace: str, name: str, uid: str, resource_version: str | None = None, successor: Manifest | None = None
) -> Delete:
    """Delete a StatefulSet but not its pods, which its successor adopts. Until then, nothing replaces a lost pod."""
    kind = STATEFUL_SET
    return Delete(kind.api_version, kind.kind, namespace, name, uid, resource_version, "Orphan", successor)
