"""An edit of a class reaches real etcd clusters in waves."""

from __future__ import annotations

import pytest

from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from tests.e2e.etcd.conftest import V1, Etcd
from tests.e2e.etcd.test_upgrade import MISSING, NEW, OLD, images, reported_versions

WAVES = {"dev": "c", "staging": "b", "remaining": "a"}
"""The cluster of each wave. By name alone, their order would be the opposite."""
ROLLED_OUT_WITHIN = 900


class Fleet:
    """A class, and a cluster of three members in each of its waves."""

    def __init__(self, cluster, namespace):
        self.cluster = cluster
        self.name = namespace
        self.clusters = {}

    def set_version(self, version):
        waves = [{"name": name, "selector": {"matchLabels": {"stage": name}}} for name in ("dev", "staging")]
        spec = {
            "defaults": {"version": version, "size": 3, "storage": {"size": "1Gi"}, "tls": {"mode": "Off"}},
            "rollout": {"waves": waves, "maxConcurrent": 3, "soak": "15s", "progressDeadline": "2m"},
        }
        self.cluster.apply({"apiVersion": V1, "kind": "EtcdClass", "metadata": {"name": self.name}, "spec": spec})

    def create(self, name, stage):
        metadata = {"name": name, "labels": {"stage": stage}}
        manifest = {"apiVersion": V1, "kind": "EtcdCluster", "metadata": metadata, "spec": {"className": self.name}}
        self.cluster.apply(manifest, self.name)
        etcd = self.clusters[name] = Etcd(self.cluster, self.name)
        etcd.name = name
        return etcd

    def wait(self, reason, also=lambda: True):
        def reached():
            found = self.cluster.get(V1, "EtcdClass", "", self.name)
            conditions = found.get("status", {}).get("conditions", ())
            condition = next((one for one in conditions if one["type"] == "RolledOut"), {})
            is_current = condition.get("observedGeneration") == found["metadata"]["generation"]
            return State(also() and is_current and condition["reason"] == reason, str(condition))

        eventually(reached, ROLLED_OUT_WITHIN, f"the class to report {reason}")

    def pods(self, name):
        return [pod["metadata"] for pod in self.clusters[name].pods().values()]


@pytest.fixture
def fleet(cluster, namespace, operator, kubeconfig):
    make_images(kubeconfig, f"etcd-{OLD}", f"etcd-{NEW}")
    fleet = Fleet(cluster, namespace)
    fleet.set_version(OLD)
    try:
        for etcd in [fleet.create(name, stage) for stage, name in WAVES.items()]:
            etcd.settle(3)
        fleet.wait("RolloutComplete")
        yield fleet
    finally:
        cluster.delete(V1, "EtcdClass", "", fleet.name)


@pytest.mark.timeout(1800)
def test_a_version_moves_through_three_waves_and_a_bad_one_stops_at_the_first_cluster(fleet, operator):
    first, second, last = (fleet.clusters[name] for name in WAVES.values())
    with second.written_to():
        fleet.set_version(NEW)
        fleet.wait("UpdatingClusters", lambda: NEW in images(second))
        operator.kill()
        assert (images(first), images(last)) == ({NEW}, {OLD})
        fleet.wait("RolloutComplete")
    assert all(reported_versions(etcd) == {(NEW, "3.6")} for etcd in fleet.clusters.values())
    created = [time for name in WAVES.values() for time in sorted(pod["creationTimestamp"] for pod in fleet.pods(name))]
    assert created == sorted(created)

    untouched = {pod["uid"] for name in (second.name, last.name) for pod in fleet.pods(name)}
    with first.written_to():
        fleet.set_version(MISSING)
        fleet.wait("RolloutHalted")
        assert images(first) == {NEW, MISSING}
        newcomer = fleet.create("new", "dev")
        newcomer.settle(3)
        assert images(newcomer) == {NEW}
        fleet.set_version(NEW)
        fleet.wait("RolloutComplete")
    assert (images(first), first.ready()) == ({NEW}, 3)
    assert {pod["uid"] for name in (second.name, last.name) for pod in fleet.pods(name)} == untouched
