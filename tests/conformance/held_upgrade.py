"""Edits and inspects a cluster of any application whose upgrades wait for a rehearsal."""

import json
from contextlib import contextmanager

from common.cli.features.cluster import Cluster
from common.cli.status.state import cluster_state
from common.kube.errors import Forbidden
from common.kube.resource import STATEFUL_SET
from common.testing.conformance.forecasts import key_of
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import at, condition_of, copied, name_of
from common.testing.kubernetes.pods import ProcessExit
from common.testing.kubernetes.workloads import POD_NAME
from common.workload.names import INSTANCE_LABEL
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.prom.adapter import Prometheus

NEW_SETTING = "NEW_SETTING"


@contextmanager
def running_cluster(adapter):
    """The schedule never runs, so the cluster has no backup until the test takes one."""
    with open_scenario(type(adapter.__name__, (adapter,), {"schedule": "0 0 31 2 *"})) as scenario:
        cluster = HeldCluster(scenario)
        scenario.user.submit()
        scenario.settle()
        scenario.forecasts.clear()
        yield cluster


class HeldCluster:
    def __init__(self, scenario):
        self.scenario = scenario
        self.adapter = scenario.adapter
        self.user = scenario.user
        self.api = scenario.kubernetes.api
        self.old = self.adapter.versions[0].removeprefix("v")
        self.new = self.adapter.versions[1].removeprefix("v")
        self.kind = next(kind for kind in self.adapter.operator().kinds if kind.family == "rehearsal")
        self.started = set()
        """The version and the value of NEW_SETTING that any member or pod template has had."""
        self._is_prometheus = isinstance(self.adapter, Prometheus)
        self.api.listeners.append(self._note_member)

    def _note_member(self, change):
        labels = change.object["metadata"].get("labels", {})
        if labels.get(INSTANCE_LABEL) == self.user.name and (POD_NAME in labels or change.resource == STATEFUL_SET):
            pod = at(change.object, "spec", "template") or change.object
            container = pod["spec"]["containers"][0]
            env = {variable["name"]: variable.get("value") for variable in container.get("env", ())}
            self.started.add((container["image"].rpartition(":")[2].removeprefix("v"), env.get(NEW_SETTING)))

    def edit(self, *, version=None, setting=None, image=None, option=None, seconds=None):
        """Make one edit. Without `seconds`, wait until the operator is at rest."""
        manifest = self.user.manifest = copied(self.user.manifest)
        spec = manifest["spec"]
        if version:
            spec["version"] = self._spelled(version)
        if setting:
            self._override(spec, env=[{"name": NEW_SETTING, "value": setting}])
        if image:
            self._override(spec, image=image)
        if option is not None and self._is_prometheus:
            annotations = manifest["metadata"].setdefault("annotations", {})
            annotations["triad.dev/rehearsal"] = json.dumps({"beforeUpgrade": True, **option})
        elif option is not None:
            spec["rehearsal"] = {"beforeUpgrade": True, **option}
        self.user.submit()
        if seconds is None:
            self.rest()
        else:
            self.scenario.wait(seconds)

    def _spelled(self, version):
        return f"v{version}" if self._is_prometheus else version

    def _override(self, spec, **fields):
        pod = {"containers": [{"name": self.adapter.members()[0].container["name"], **fields}]}
        if self._is_prometheus:
            spec.update(pod)
        else:
            spec.get("nodeSets", [spec])[0].setdefault("podTemplate", {})["spec"] = pod

    def rest(self):
        self.scenario.hold()
        assert self.scenario.wait(1800, lambda: set(self.phases()) <= {"Succeeded", "Failed"})
        self.scenario.wait(4)

    def perform(self, action):
        self.scenario.request(action)
        self.scenario.hold()
        self.scenario.lift(action)
        self.scenario.hold()

    def rehearse(self, version):
        template = {**self.user.manifest["spec"], "version": self._spelled(version)}
        spec = {self.adapter.application.cluster_field: self.user.name, "template": template}
        name = self.user.run(self.kind.resource, spec)
        self.rest()
        return name

    def retain_pvcs(self):
        if isinstance(self.adapter, Etcd):
            self.user.edit({"spec": {"storage": {"whenDeleted": "Retain"}}})

    def fail_new_members(self):
        """Make the new version crash in the original, but not in a copy."""
        start = self.adapter.start

        def start_old(pod):
            if pod.labels[INSTANCE_LABEL] == self.user.name and self.adapter.version_of(pod) == self.new:
                raise ProcessExit("cannot start")
            start(pod)

        self.adapter.start = start_old

    def deny_rehearsals(self):
        def deny(found):
            if found["kind"] == self.kind.resource.kind:
                raise Forbidden(403, "Forbidden", "no rehearsals here")
            return found

        self.api.policies.append(deny)

    def delete_rehearsals(self):
        for rehearsal in self.rehearsals():
            self.api.delete(self.kind.resource, name_of(rehearsal))

    def rehearsals(self):
        return self.api.all(self.kind.resource)

    def phases(self):
        return [at(rehearsal, "status", "phase") for rehearsal in self.rehearsals()]

    def pod_uids(self):
        return [pod.manifest["metadata"]["uid"] for pod in self.adapter.members()]

    def condition(self, type_):
        return condition_of(self.user.cluster, type_)

    def state(self):
        return self.condition("UpgradeRehearsed").get("reason")

    def operations(self):
        plan = self.scenario.manager.plans[key_of(self.user.manifest)]
        return {(status.type, status.waits_for) for status in plan.operations}

    def verdict(self):
        """Return the state that `triad status` prints."""
        application = self.adapter.application
        return cluster_state(Cluster(application, application.clusters[0], self.user.cluster)).name

    @property
    def forecast(self):
        return self.scenario.forecasts._forecasts[-1]
