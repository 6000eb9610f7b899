"""A fake of PostgreSQL for the conformance suite. Its replicas replay at once, so even a failover loses no write."""

import re

from common.operations.table import Caveat
from common.sdk import CONFIG_MAP, POD, PVC, Conflict, OperationType, ReplicatedAdapter, UserAction
from common.testing.conformance.violations import Check
from postgres_operator.api import Facts
from postgres_operator.application import POSTGRES
from postgres_operator.health import promotion_blocker
from postgres_operator.rules import Disconnect, Promote


class Postgres(ReplicatedAdapter):
    app = POSTGRES
    versions = ("17.8", "17.9", "17.10")
    sizes = (2, 3, 4, 5)
    fields = ReplicatedAdapter.fields | {"primary": ("spec", "primary")}

    def __init__(self, kubernetes):
        super().__init__(kubernetes)
        self.standbys = set()
        """The volumes that have standby.signal."""
        self.upstreams = {}
        """The pod to which each replica is connected."""

    def start(self, pod):
        is_copy = pod.volume.data is None and pod.env["BOOTSTRAP"] != pod.name
        if is_copy or pod.env.get("PRIMARY", pod.name) != pod.name:
            self.standbys.add(pod.volume)
        super().start(pod)

    def accepts_writes(self, pod):
        return pod.volume not in self.standbys

    def source_of(self, pod):
        """A replica keeps its connection when the Service moves."""
        if self.accepts_writes(pod):
            return None
        upstream = self.upstreams.get(pod)
        if upstream is None or not upstream.running:
            self.upstreams[pod] = super().source_of(pod)
        return self.upstreams[pod]

    def replicas_of(self, pod):
        return [replica for replica, upstream in self.upstreams.items() if upstream is pod and replica.running]

    def facts(self, pod):
        replicas = frozenset(replica.name for replica in self.replicas_of(pod))
        return Facts(in_recovery=not self.accepts_writes(pod), position=len(pod.volume.data), replicas=replicas)

    def call(self, call, members):
        match call:
            case Promote(member=name, after=others):
                answers = {other: self.facts(members[other]) if other in members else None for other in (*others, name)}
                if blocker := promotion_blocker(name, answers):
                    raise Conflict(409, "Changed", blocker)
                self.standbys.discard(members[name].volume)
                self.upstreams.pop(members[name], None)
            case Disconnect(member=name) if name in members:
                for replica in self.replicas_of(members[name]):
                    del self.upstreams[replica]

    def primaries(self):
        return [pod for pod in self.members() if pod.running and self.accepts_writes(pod)]

    def tick(self):
        super().tick()
        assert len(self.primaries()) <= 1, "two members accept writes"

    def actions(self):
        """A second switchover reverts the first, and so aborts it."""
        return super().actions() | {
            "switchover": UserAction(self.switch_over, (OperationType.SWITCHOVER,)),
            "failover": UserAction(self.fail_over, (OperationType.REPAIR,)),
        }

    def switch_over(self, user):
        if user.get("primary"):
            user.session.wait(1)  # otherwise the operator may never see the edit that is reverted
        user.set("primary", 0 if user.get("primary") else 1)

    def fail_over(self, user):
        """Delete the primary's volume, provided that a replica keeps the data, and choose another member."""
        primary = self.serving(user.name)
        successors = [pod for pod in self.members()[:2] if pod is not primary and pod.volume.data is not None]
        if primary is None or not successors or "deletionTimestamp" in self.pvcs_of(successors[0])[0]["metadata"]:
            return
        self.api.delete(PVC, f"data-{primary.name}")
        self.api.delete(POD, primary.name)
        user.set("primary", int(successors[0].name.rpartition("-")[2]))

    def remedy(self, user):
        for condition in user.cluster["status"]["conditions"]:
            if condition["reason"] == "LeaderMustChange":
                self.switch_over(user)
                return True
            if advice := re.search(r"set spec.primary to (\d+)", condition.get("message", "")):
                user.set("primary", int(advice[1]))
                return True
        return False

    def tolerates(self, check, subject):
        """The template of a rehearsal reverts an edit of the storage that overtakes it."""
        rehearsal = self.api.get(self.application.rehearsal.resource, subject)
        if check is not Check.RUN_FAILED or rehearsal is None:
            return ""
        return Caveat.LEADER_OF_COPY if "so its volume cannot be deleted" in rehearsal["status"]["message"] else ""

    def stop_cause(self, pod):
        cause = super().stop_cause(pod)
        hands_over = self.api.require(CONFIG_MAP, f"{self.user.name}-state")["data"].get("PREVIOUS") == pod.name
        return OperationType.SWITCHOVER if hands_over and cause is OperationType.RESTART else cause

    def mismatches(self):
        yield from super().mismatches()
        desired = f"{self.user.name}-{self.user.get('primary') or 0}"
        if [pod.name for pod in self.primaries()] != [desired]:
            yield f"{desired} is not the primary"
