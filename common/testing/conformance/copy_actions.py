"""The action that restores a copy next to the cluster, and in the end makes it a replacement."""

from __future__ import annotations

from common.json_types import JsonDict
from common.kube.resource import SERVICE
from common.testing.conformance.actions import members_of
from common.testing.conformance.adapter import ConformanceAdapter
from common.testing.conformance.user import User, UserAction
from common.testing.kubernetes.documents import at
from common.workload.copies import COPY_OF

COPY = "copy"
FRONT_SERVICE = "front"
FRONT_LABELS = {"tier": "data"}
"""The user's own labels of the pods, which a Service of the user's selects."""


def copy_actions(adapter: ConformanceAdapter) -> dict[str, UserAction]:
    """Return the action of an application whose restores can create a cluster."""
    copies = _Copies(adapter)
    action = UserAction(
        copies.request,
        prepare=copies.prepare,
        lift=copies.promote,
        lift_order=3,
        unmet=copies.unmet,
        partners=("snapshot",),
    )
    return {COPY: action}


class _Copies:
    def __init__(self, adapter: ConformanceAdapter) -> None:
        self._adapter = adapter
        self._snapshot = ""
        self._template: JsonDict = {}
        self._names: list[str] = []

    def prepare(self, user: User) -> None:
        self._back_up(user)
        user.session.settle()

    def _back_up(self, user: User) -> None:
        """The template fits the snapshot, whatever other actions do to the original afterwards."""
        self._snapshot = self._adapter.request_snapshot(user)
        self._template = self._adapter.copy_template(FRONT_LABELS)

    def request(self, user: User) -> None:
        application = self._adapter.application
        service = {"selector": FRONT_LABELS, "ports": [{"port": 80}]}
        metadata = {"name": FRONT_SERVICE}
        user.apply({"apiVersion": "v1", "kind": SERVICE.kind, "metadata": metadata, "spec": service}, plan=False)
        if not self._snapshot:
            self._back_up(user)
        self._names.append(user.unique("old"))
        spec = {
            application.cluster_field: self._names[-1],
            "source": self._adapter.copy_source(self._snapshot),
            "template": self._template,
        }
        user.run(application.restore, spec, plan=False)

    def promote(self, user: User) -> None:
        user.session.expect(self._unrestored)
        for name in self._names:
            user.kubernetes.api.patch(user.resource, name, {"metadata": {"annotations": {COPY_OF: None}}})

    def unmet(self, user: User) -> str:
        """A replacement has all that its spec says, and still has its data."""
        for name in self._names:
            if at(user.kubernetes.api.get(user.resource, name), "metadata", "annotations", COPY_OF):
                continue
            if not all(pod.ready and FRONT_LABELS.items() <= pod.labels.items() for pod in members_of(user, name)):
                return f"the replacement {name} is not behind Service {FRONT_SERVICE}"
        return self._unrestored()

    def _unrestored(self) -> str:
        stored = set(map(frozenset, self._adapter.stored_snapshots()))
        for name in self._names:
            values = self._adapter.read_copy(name)
            if values is None or frozenset(values) not in stored or not members_of(self._adapter.user, name):
                return f"{name} does not serve the data of a snapshot"
        return ""
