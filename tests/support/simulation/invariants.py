"""The hooks that check an operator's writes against the state before them. Each application has its own checker."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from common.control.plan import Plan
from common.kube.objects import HIBERNATED_REPLICAS, PersistentVolumeClaim, Pod
from common.kube.resource import POD, PVC, STATEFUL_SET, Resource
from common.testing.kubernetes.admission import requested_size
from common.testing.kubernetes.api import Change
from common.testing.kubernetes.documents import at, name_of
from tests.support.simulation.objects import Objects


class InvariantViolation(AssertionError):
    """An invariant is violated. The seed reproduces the failure."""


class InvariantChecker:
    """Raises InvariantViolation on an unsafe write. A hook that is not overridden allows the write."""

    converged_once = False
    """Whether the cluster has converged once. Edits during bootstrap are judged differently."""

    def writes(self, name: str) -> None:
        """Check any write to an object."""

    def deletes_pod(self, pod: Pod) -> None:
        """Check the deletion of a pod."""

    def deletes_pvc(self, pvc: PersistentVolumeClaim) -> None:
        """Check the deletion of a PVC."""

    def deletes(self, resource: Resource, live: Any, propagation: str) -> None:
        """Check the deletion of any other object."""

    def grows(self, name: str, size: str) -> None:
        """Check the expansion of a PVC."""

    def sets_replicas(self, stateful_set: str, replicas: int, hibernated_replicas: int | None) -> None:
        """Check a StatefulSet that is created, scaled, hibernated or resumed."""

    def reports(self, plan):
        """Check the status that the operator is about to report for what it has just observed."""

    def reconciled(self, plan: Plan) -> None:
        """Check the state after a complete reconcile."""


def check_write(checker: InvariantChecker, api: Objects, change: Change) -> None:
    """Call the hooks for a write of the operator."""
    resource, old, new, _ = change
    name = name_of(change.object)
    checker.writes(name)
    if change.begins_deletion:
        live = api.get(resource, name)
        if resource == POD:
            checker.deletes_pod(live)
        elif resource == PVC:
            checker.deletes_pvc(live)
        else:
            orphans = "orphan" in (at(new, "metadata", "finalizers") or ())
            checker.deletes(resource, live, "Orphan" if orphans else "Background")
    elif resource == PVC and old and new and requested_size(old) != requested_size(new):
        checker.grows(name, requested_size(new))
    elif resource == STATEFUL_SET and new and (old is None or _replicas(old) != _replicas(new)):
        checker.sets_replicas(name, *_replicas(new))


def _replicas(stateful_set: Mapping[str, Any]) -> tuple[int, int | None]:
    hibernated = at(stateful_set, "metadata", "annotations", HIBERNATED_REPLICAS)
    return stateful_set["spec"]["replicas"], None if hibernated is None else int(hibernated)
