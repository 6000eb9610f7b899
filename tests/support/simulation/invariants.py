"""The hooks that check an operator's writes before they take effect. Each application has its own checker."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from common.control.plan import Plan
from common.kube.objects import PersistentVolumeClaim, Pod
from common.kube.resource import Resource


class InvariantViolation(AssertionError):
    """An invariant is violated. The seed reproduces the failure."""


class InvariantChecker:
    """Raises InvariantViolation on an unsafe write. A hook that is not overridden allows the write."""

    converged_once = False
    """Whether the cluster has converged once. Edits during bootstrap are judged differently."""

    def deletes_pod(self, pod: Pod) -> None:
        """Check the deletion of a pod."""

    def deletes_pvc(self, pvc: PersistentVolumeClaim) -> None:
        """Check the deletion of a PVC."""

    def deletes(self, resource: Resource, live: Any, propagation: str) -> None:
        """Check the deletion of any other object."""

    def grows(self, name: str, size: str) -> None:
        """Check the expansion of a PVC."""

    def applies(self, manifest: Mapping[str, Any]) -> None:
        """Check an applied manifest."""

    def reports(self, plan):
        """Check the status that the operator is about to report for what it has just observed."""

    def reconciled(self, plan: Plan) -> None:
        """Check the state after a complete reconcile."""
