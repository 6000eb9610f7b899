"""Checks from the outside that a rehearsal harms nothing, leaves nothing, and passes only if it has happened."""

from __future__ import annotations

from contextvars import ContextVar
from dataclasses import dataclass, field

from common.control.key import Key
from common.control.plan import Plan
from common.features.rehearsal.api import FAILED, SUCCEEDED
from common.json_types import JsonDict
from common.kube.resource import CONTROLLER_REVISION, CRON_JOB, NETWORK_POLICY, POD, SERVICE
from common.testing.conformance.actions import members_of
from common.testing.conformance.adapter import ConformanceAdapter
from common.testing.conformance.oracle import Oracle
from common.testing.conformance.rehearsal_actions import rehearsal_resource
from common.testing.conformance.violations import Check
from common.testing.kubernetes.api import Change
from common.testing.kubernetes.documents import at, name_of, owners_of
from common.testing.kubernetes.manager import FakeManager
from common.testing.kubernetes.pods import FakePod
from common.testing.kubernetes.workloads import POD_NAME
from common.workload.names import INSTANCE_LABEL
from common.workload.network.policies import EGRESS, INGRESS, parse_policy
from common.workload.rehearsal_copy import copy_name

_RECONCILED = ContextVar("reconciled", default="")
"""The name of the resource whose plan the current task carries out."""


@dataclass
class _Rehearsal:
    name: str
    copy: str
    exists: bool = True
    objects: dict[str, str] = field(default_factory=dict)
    """The kind and name of what exists of the copy, by UID."""
    served: dict[str, frozenset[int]] = field(default_factory=dict)
    """What the copy last served while all its members were ready on a version, in the order of the versions."""

    @property
    def is_reconciled(self) -> bool:
        """Whether the current task works for it. A retry has the name of the deleted rehearsal."""
        return _RECONCILED.get() == self.copy or (self.exists and _RECONCILED.get() == self.name)


class RehearsalOracle:
    """Follows each rehearsal, whether the user or the operator has created it."""

    def __init__(self, adapter: ConformanceAdapter, manager: FakeManager, oracle: Oracle) -> None:
        self._adapter = adapter
        self._user = adapter.user
        self._fail = oracle.fail
        self._resource = rehearsal_resource(adapter)
        self._rehearsals: dict[str, _Rehearsal] = {}
        self._known_versions = {
            adapter.versions[0].removeprefix("v"),
            _version(adapter.user.manifest, "spec", "version"),
        }
        self._held_versions: set[str] = set()
        self._passed_versions: set[str] = set()
        manager.on_plan.append(self._on_plan)
        adapter.api.listeners.append(self._on_change)

    def tick(self) -> None:
        """Note what the copies serve."""
        for rehearsal in self._rehearsals.values():
            members = members_of(self._user, rehearsal.copy)
            versions = set(map(self._adapter.version_of, members))
            is_settled = len(versions) == 1 and all(pod.ready for pod in members)
            if is_settled and (values := self._adapter.read_copy(rehearsal.copy)) is not None:
                rehearsal.served[versions.pop()] = frozenset(values)

    def finish(self) -> None:
        """Check that nothing is left, even of a rehearsal that was deleted."""
        for rehearsal in self._rehearsals.values():
            self._check_removal(rehearsal)

    def _on_plan(self, key: Key, plan: Plan) -> None:
        _RECONCILED.set(key.name)

    def _on_change(self, change: Change) -> None:
        if change.resource == CONTROLLER_REVISION:
            return  # the fake gives them no owner
        if change.resource == self._resource:
            self._follow(change)
            return
        for uid, rehearsal in self._rehearsals.items():
            owners = {owner["uid"] for owner in owners_of(change.object)}
            known = {uid, *rehearsal.objects}
            if rehearsal.copy in name_of(change.object) or known & {change.object["metadata"]["uid"], *owners}:
                self._check_copy(rehearsal, change)
            elif change.actor == "operator" and rehearsal.is_reconciled:
                self._fail(Check.ORIGINAL_HARMED, _described(change.object), f"is written for {rehearsal.name}")
        if change.resource == self._user.resource and change.actor == "user":
            self._note_edit(_version(change.object, "spec", "version"))
        elif change.resource == POD and change.old is None:
            self._check_hold(FakePod(change.object, "", {}))

    def _follow(self, change: Change) -> None:
        uid = change.object["metadata"]["uid"]
        rehearsal = self._rehearsals.setdefault(uid, _Rehearsal(name_of(change.object), copy_name(uid)))
        rehearsal.exists = change.new is not None
        phase = at(change.new, "status", "phase")
        if phase == at(change.old, "status", "phase"):
            return
        if phase in (SUCCEEDED, FAILED):
            self._check_removal(rehearsal)
        if phase == SUCCEEDED:
            self._check_pass(rehearsal, change.object)

    def _check_removal(self, rehearsal: _Rehearsal) -> None:
        if rehearsal.objects:
            self._fail(Check.COPY_LEFT, rehearsal.name, f"leaves {', '.join(rehearsal.objects.values())}")

    def _check_pass(self, rehearsal: _Rehearsal, resource: JsonDict) -> None:
        before = _version(resource, "status", "fromVersion")
        after = _version(resource, "spec", "template", "version")
        served = rehearsal.served
        if next(iter(served), None) != before or after not in served:
            self._fail(Check.FALSE_PASS, rehearsal.name, f"from {before} to {after}, but its copy ran {list(served)}")
        elif served[before] not in map(frozenset, self._adapter.stored_snapshots()):
            self._fail(Check.FALSE_PASS, rehearsal.name, "although its copy did not have the data of a snapshot")
        elif served[before] != served[after]:
            self._fail(Check.FALSE_PASS, rehearsal.name, "although the data of its copy has changed")
        self._passed_versions.add(after)

    def _check_copy(self, rehearsal: _Rehearsal, change: Change) -> None:
        uid = change.object["metadata"]["uid"]
        if change.new is None:
            rehearsal.objects.pop(uid, None)
            return
        if change.old is not None and uid not in rehearsal.objects:
            self._fail(Check.ORIGINAL_HARMED, _described(change.new), f"is adopted by {rehearsal.copy}")
        rehearsal.objects[uid] = _described(change.new)
        if change.resource == CRON_JOB:
            self._fail(Check.ORIGINAL_HARMED, _described(change.new), "is a schedule of the copy")
        if change.resource == NETWORK_POLICY:
            self._check_policy(rehearsal, change.new)
        if change.resource == POD and change.old is None:
            self._check_pod(rehearsal, FakePod(change.new, "", {}))

    def _check_policy(self, rehearsal: _Rehearsal, found: JsonDict) -> None:
        policy = parse_policy(name_of(found), found["spec"])
        for pod in self._adapter.api.all(POD):
            if pod["metadata"]["uid"] not in rehearsal.objects and policy.selects_any([pod["metadata"]["labels"]]):
                self._fail(Check.ORIGINAL_HARMED, _described(found), f"selects {name_of(pod)}")

    def _check_pod(self, rehearsal: _Rehearsal, pod: FakePod) -> None:
        if self._adapter.writes_to_bucket(pod):
            self._fail(Check.ORIGINAL_HARMED, pod.name, "writes to the bucket")
        own = (
            found for found in self._adapter.api.all(NETWORK_POLICY) if found["metadata"]["uid"] in rehearsal.objects
        )
        policies = [parse_policy(name_of(found), found["spec"]) for found in own]
        closed = {direction for policy in policies if policy.selects_any([pod.labels]) for direction in policy.rules}
        if is_open := {INGRESS, EGRESS} - closed:
            self._fail(Check.COPY_EXPOSED, pod.name, f"has unrestricted {' and '.join(sorted(is_open))}")
        for service in self._adapter.api.all(SERVICE):
            selector = service["spec"].get("selector")
            is_own = service["metadata"]["uid"] in rehearsal.objects
            if selector and not is_own and selector.items() <= pod.labels.items():
                self._fail(Check.ORIGINAL_HARMED, pod.name, f"joins Service {name_of(service)}")

    def _note_edit(self, version: str) -> None:
        """A new version is held if it is requested with the option set, for a cluster that has accepted writes."""
        has_served = max(self._adapter.acknowledged, default=0) > 0
        if version not in self._known_versions and has_served and at(self._user.get("rehearsal"), "beforeUpgrade"):
            self._held_versions.add(version)
        self._known_versions.add(version)

    def _check_hold(self, pod: FakePod) -> None:
        is_member = POD_NAME in pod.labels and pod.labels.get(INSTANCE_LABEL) == self._user.name
        if is_member and self._adapter.version_of(pod) in self._held_versions - self._passed_versions:
            self._fail(Check.NOT_REHEARSED, pod.name, f"gets {self._adapter.version_of(pod)}")


def _described(found: JsonDict) -> str:
    return f"{found['kind']} {name_of(found)}"


def _version(resource: JsonDict, *path: str) -> str:
    return str(at(resource, *path) or "").removeprefix("v")
