"""What a judge is asked before the operator's writes to Kubernetes take effect. Each application has its own."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from common.control.plan import Plan
from common.kube.objects import Claim, Pod
from common.kube.resource import Resource


class Broken(AssertionError):
    """An invariant is broken. The seed replays it."""


class Judge:
    """Raises Broken where a write does harm. One that says nothing of a kind of write allows it."""

    rested = False
    """The cluster was at rest once: edits during the first start are another matter."""

    def deletes_pod(self, pod: Pod) -> None:
        """A pod is deleted by the operator."""

    def deletes_claim(self, claim: Claim) -> None:
        """A claim is deleted by the operator."""

    def deletes(self, resource: Resource, live: Any, propagation: str) -> None:
        """Another object is deleted by the operator."""

    def grows(self, name: str, size: str) -> None:
        """A claim asks for a larger volume."""

    def applies(self, manifest: Mapping[str, Any]) -> None:
        """An object is applied by the operator."""

    def reports(self, plan):
        """The operator has just observed the cluster, and is about to report this."""

    def looked(self, plan: Plan) -> None:
        """The operator has carried out a whole look."""
