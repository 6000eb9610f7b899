"""The actions of an application that has rehearsals."""

from __future__ import annotations

import re
from functools import partial

from common.control.admission import OperationType as Type
from common.control.verdict import UPGRADE_REHEARSED
from common.json_types import JsonDict
from common.kube.resource import Resource
from common.testing.conformance.actions import next_value
from common.testing.conformance.adapter import ConformanceAdapter
from common.testing.conformance.user import User, UserAction
from common.testing.kubernetes.documents import at, condition_of

START_SECONDS = 600.0


def rehearsal_resource(adapter: ConformanceAdapter) -> Resource:
    """Return the rehearsal kind of an application. Raises ValueError."""
    if adapter.application.rehearsal is None:
        raise ValueError(f"{adapter.application.title} has no rehearsals")
    return adapter.application.rehearsal.resource


def rehearsal_actions(adapter: ConformanceAdapter) -> dict[str, UserAction]:
    """Return a rehearsal on request, and an upgrade that waits for its own."""
    requests = _Requests(adapter)
    action = partial(UserAction, prepare=requests.prepare, under_way=requests.has_copy)
    return {
        "rehearse": action(requests.rehearse, (Type.REHEARSAL,), partners=("snapshot", "pause", "hibernate")),
        "rehearsed-upgrade": action(
            requests.upgrade,
            (Type.REHEARSAL, Type.UPGRADE),
            partners=("scale-up", "upgrade", "recreate"),
            remedy=requests.start_over,
        ),
    }


class _Requests:
    def __init__(self, adapter: ConformanceAdapter) -> None:
        self._adapter = adapter
        self._backed_up: tuple[object, ...] = ()
        self._version_before_option = ""

    def prepare(self, user: User) -> None:
        self._back_up(user)
        user.session.settle()

    def has_copy(self, user: User) -> bool:
        rehearsals = user.kubernetes.api.all(rehearsal_resource(self._adapter))
        copies = {at(rehearsal, "status", "copyName") for rehearsal in rehearsals}
        return any(self._adapter.cluster_of(pod) in copies for pod in user.kubernetes.pods.values())

    def rehearse(self, user: User) -> None:
        self._back_up(user)
        template = {**user.manifest["spec"], "version": next_value(user, "version", self._adapter.versions)}
        spec = {self._adapter.application.cluster_field: user.name, "template": template, **self._options()}
        user.run(rehearsal_resource(self._adapter), spec, plan=False)  # so no effect on the original is predicted

    def upgrade(self, user: User) -> None:
        self._back_up(user)
        if not user.get("rehearsal"):
            self._version_before_option = user.get("version").removeprefix("v")
        user.set("rehearsal", {"beforeUpgrade": True, **self._options()}, plan=False)
        user.set("version", next_value(user, "version", self._adapter.versions))

    def start_over(self, user: User) -> bool:
        """Go back to the version of the data if the status asks for that, and then repeat the upgrade."""
        refusal = condition_of(user.cluster, "Accepted").get("message", "")
        is_unrecorded = "does not record the version" in refusal
        if is_unrecorded:
            used = self._version_before_option
        elif recorded := re.search(r"last used with spec.version: (\S+)\. ", refusal):
            used = recorded[1]
        elif "revert only the version" in condition_of(user.cluster, UPGRADE_REHEARSED).get("message", ""):
            used = self._adapter.version_of(self._adapter.members()[0])
        else:
            return False
        desired = user.get("version")
        option = user.get("rehearsal")
        user.set("version", next(one for one in self._adapter.versions if one.removeprefix("v") == used))
        if is_unrecorded:
            user.set("rehearsal", None)
        user.session.wait(START_SECONDS, lambda: user.cluster and self._adapter.claims_ready(user.cluster))
        self._back_up(user)
        user.set("rehearsal", option, plan=False)
        user.set("version", desired)
        return True

    def _options(self) -> JsonDict:
        """To save CPU time, only a repeated request gets a copy of full size."""
        is_repeated = len(self._adapter.user.requested(Type.REHEARSAL)) > 1
        return {} if is_repeated else {"members": 1}

    def _back_up(self, user: User) -> None:
        """Request the first snapshot of a resource or of new shards, which a rehearsal waits for."""
        subject = (at(user.cluster, "metadata", "uid"), user.get("shards"))
        if user.cluster is not None and subject != self._backed_up:
            self._backed_up = subject
            self._adapter.request_snapshot(user)
