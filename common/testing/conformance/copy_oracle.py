"""Checks from the outside that the copy of a restore gets no traffic, identity or storage of its original."""

from __future__ import annotations

from contextvars import ContextVar

from common.control.key import Key
from common.control.plan import Plan
from common.json_types import JsonDict
from common.kube.resource import CRON_JOB, POD, SERVICE
from common.testing.conformance.adapter import ConformanceAdapter
from common.testing.conformance.oracle import Oracle
from common.testing.conformance.violations import Check
from common.testing.kubernetes.api import Change
from common.testing.kubernetes.documents import at, name_of
from common.testing.kubernetes.manager import FakeManager
from common.testing.kubernetes.pods import FakePod
from common.testing.kubernetes.volumes import claims_of
from common.testing.kubernetes.workloads import POD_NAME
from common.workload.copies import COPY_OF
from common.workload.names import INSTANCE_LABEL

_RECONCILED = ContextVar("reconciled", default="")
"""The name of the resource whose plan the current task carries out."""


class CopyOracle:
    """Follows each cluster that the user restores under another name, until the user makes it a replacement."""

    def __init__(self, adapter: ConformanceAdapter, manager: FakeManager, oracle: Oracle) -> None:
        self._adapter = adapter
        self._user = adapter.user
        self._fail = oracle.fail
        self._copies: set[str] = set()
        manager.on_plan.append(self._on_plan)
        adapter.api.listeners.append(self._on_change)

    def _on_plan(self, key: Key, plan: Plan) -> None:
        _RECONCILED.set(key.name)

    def _on_change(self, change: Change) -> None:
        if change.actor == "user":
            self._follow(change)
            return
        cluster = _instance(change.object)
        if change.actor == "operator" and cluster == self._user.name and _RECONCILED.get() in self._copies:
            self._fail(Check.COPY_NOT_ISOLATED, _described(change.object), f"is written for {_RECONCILED.get()}")
        if cluster not in self._copies or change.new is None:
            return
        if change.resource == CRON_JOB:
            self._fail(Check.COPY_NOT_ISOLATED, _described(change.new), "is a schedule of the copy")
        elif change.resource == SERVICE and at(change.new, "spec", "type") not in (None, "ClusterIP"):
            self._fail(Check.COPY_NOT_ISOLATED, _described(change.new), "has an outside address")
        elif change.resource == POD and change.old is None:
            self._check_pod(cluster, FakePod(change.new, "", {}))

    def _follow(self, change: Change) -> None:
        """What the user has asked for counts, not what the operator has marked."""
        application = self._adapter.application
        if change.resource == application.restore and at(change.new, "spec", "template"):
            self._copies |= {change.object["spec"][application.cluster_field]} - {self._user.name}
        elif change.resource == self._user.resource and not at(change.new, "metadata", "annotations", COPY_OF):
            self._copies.discard(name_of(change.object))

    def _check_pod(self, copy: str, pod: FakePod) -> None:
        for service in self._adapter.api.all(SERVICE):
            selector = service["spec"].get("selector")
            if selector and _instance(service) != copy and selector.items() <= pod.labels.items():
                self._fail(Check.COPY_NOT_ISOLATED, pod.name, f"joins Service {name_of(service)}")
        used = {claim for member in self._adapter.members() for claim in claims_of(member.manifest).values()}
        for claim in used.intersection(claims_of(pod.manifest).values()):
            self._fail(Check.COPY_NOT_ISOLATED, pod.name, f"mounts PVC {claim} of the original")
        if POD_NAME in pod.labels and (effect := self._adapter.outside_effect(pod)):
            self._fail(Check.COPY_NOT_ISOLATED, pod.name, effect)


def _instance(found: JsonDict) -> str:
    return str(at(found, "metadata", "labels", INSTANCE_LABEL) or "")


def _described(found: JsonDict) -> str:
    return f"{found['kind']} {name_of(found)}"
