"""The actions that change a PVC or recreate a StatefulSet. The core executes them.

Source: Kubernetes, "Delete a StatefulSet".
"""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Mapping

from common.control.plan import Delete, Manifest
from common.control.prediction import InertCall, PredictedCall, SimulatedCluster
from common.json_types import JsonDict
from common.kube.quantity import to_bytes
from common.kube.resource import STATEFUL_SET
from common.workload.pvc import ObservedPVC


class ChangeClaim(PredictedCall, frozen=True):
    """Change the spec of a PVC in place."""

    claim: str
    uid: str

    @abstractmethod
    def spec_patch(self) -> JsonDict:
        """Return the fields to set."""

    @abstractmethod
    def is_done(self, pvc: ObservedPVC) -> bool:
        """Whether the PVC needs no patch."""


class GrowClaim(ChangeClaim, frozen=True):
    """Raise the storage request of a PVC to the quantity `size`. This cannot be undone."""

    size: str

    def spec_patch(self) -> JsonDict:
        """Return the request."""
        return {"resources": {"requests": {"storage": self.size}}}

    def is_done(self, pvc: ObservedPVC) -> bool:
        """A larger request counts too. The patch would lower one that is pending."""
        return pvc.requested >= to_bytes(self.size)

    def predict(self, cluster: SimulatedCluster) -> None:
        """The PVC expands."""
        cluster.expand_pvc(self.claim, self.size)


class AnnotateClaim(InertCall, frozen=True):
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
