"""The sample application with a leader, which its user chooses by editing the state."""

from contextlib import contextmanager
from dataclasses import replace

from common.kube.resource import CONFIG_MAP, POD, PVC, STATEFUL_SET
from common.testing.conformance.replicated import ReplicatedAdapter
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import condition_of, name_of
from tests.support.sample_application import CACHE


class Cache(ReplicatedAdapter):
    app = replace(CACHE, leader=lambda observed: observed.state.get("LEADER", f"{observed.key.name}-0"))
    versions = ("1.0", "1.1", "1.2")
    used_bytes = 1

    def facts(self, pod):
        return self.used_bytes

    def remedy(self, user):
        if self.condition("Progressing").get("reason") != "LeaderMustChange":
            return False
        if "raising spec.size" in self.condition("Progressing")["message"]:
            user.set("size", 2)
            return True
        self.lead("db-1" if user.cluster["status"]["leader"] == "db-0" else "db-0")
        user.annotate("example.com/leader-change", user.unique("change"))  # runs `triad plan` again
        return True

    def lead(self, name):
        self.api.patch(CONFIG_MAP, "db-state", {"data": {"LEADER": name}})

    def condition(self, type_):
        return condition_of(self.user.cluster, type_)

    def uids(self):
        return {name_of(one): one["metadata"]["uid"] for kind in (POD, PVC, STATEFUL_SET) for one in self.api.all(kind)}


@contextmanager
def empty_namespace(**hooks):
    """Yield a scenario whose manifest is not applied yet. Without a schedule, all pods are members."""

    class Variant(Cache):
        app = replace(Cache.app, **hooks)

    with open_scenario(Variant) as scenario:
        scenario.user.edit({"spec": {"snapshots": None}})
        yield scenario


@contextmanager
def running_cluster(spec=None, **hooks):
    with empty_namespace(**hooks) as scenario:
        scenario.user.edit({"spec": spec or {}})
        scenario.user.submit()
        scenario.settle()
        yield scenario
