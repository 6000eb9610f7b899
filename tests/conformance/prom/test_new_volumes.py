"""Replicas get another data volume one at a time, and leave a PVC behind only with consent."""

import pytest

from common.keys.user_keys import ACCEPT_RISKS
from common.kube.resource import POD, PVC
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import condition_of, name_of
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.prom.alertmanager import Alertmanager
from tests.conformance.prom.server import STORAGE
from tests.conformance.prom.test_last_replica import start

EMPTY_DIR = {"emptyDir": {}, "volumeClaimTemplate": {"metadata": {"name": "data"}}}
"""The fake kubelet knows the data volume of a pod without PVCs by this name."""
PERSISTENT = {"emptyDir": None, **STORAGE}
RENAMED = {"volumeClaimTemplate": {"metadata": {"name": "other"}}}


class ForgetfulPrometheus(Prometheus):
    """Its user has given up the samples on the previous volume."""

    def start(self, pod):
        self.given_up.add(pod.name)
        super().start(pod)


def uids(scenario):
    return [pod.uid for pod in scenario.adapter.members()]


def is_replaced_one_at_a_time(scenario):
    before = uids(scenario)

    def is_replaced():
        ready = [pod.uid for pod in scenario.adapter.members() if pod.ready]
        assert len(ready) >= len(before) - 1
        return len(ready) == len(before) and set(ready).isdisjoint(before)

    return scenario.wait(900, is_replaced)


@pytest.mark.parametrize("adapter", [ForgetfulPrometheus, Alertmanager])
@pytest.mark.parametrize(
    "more",
    [{}, {"replicas": 3}, {"podManagementPolicy": "OrderedReady"}, {"updateStrategy": {"type": "OnDelete"}}],
    ids=str,
)
def test_replicas_get_their_first_pvc_one_at_a_time(adapter, more):
    with open_scenario(adapter) as scenario:
        start(scenario, storage=EMPTY_DIR, **more)
        scenario.user.edit({"spec": {"storage": PERSISTENT}})
        assert is_replaced_one_at_a_time(scenario)
        scenario.finish()
        assert all(map(scenario.adapter.pvcs_of, scenario.adapter.members()))


def test_shards_get_their_first_pvcs_one_after_the_other():
    with open_scenario(ForgetfulPrometheus) as scenario:
        start(scenario, storage=EMPTY_DIR, shards=2)
        scenario.user.edit({"spec": {"storage": PERSISTENT}})
        assert is_replaced_one_at_a_time(scenario)
        scenario.finish()


@pytest.mark.parametrize("storage", [RENAMED, EMPTY_DIR], ids=["renamed", "removed"])
def test_pvcs_are_left_behind_only_with_consent(storage):
    with open_scenario(ForgetfulPrometheus) as scenario:
        start(scenario, persistentVolumeClaimRetentionPolicy={"whenDeleted": "Delete"})
        pods = uids(scenario)
        pvcs = set(map(name_of, scenario.kubernetes.api.all(PVC)))
        scenario.user.edit({"spec": {"storage": storage}})
        scenario.wait(120)
        assert uids(scenario) == pods
        assert condition_of(scenario.user.cluster, "Accepted")["reason"] == "AbandonedVolumes"

        scenario.user.annotate(ACCEPT_RISKS, "AbandonedVolumes")
        assert is_replaced_one_at_a_time(scenario)
        scenario.wait(120)
        assert condition_of(scenario.user.cluster, "Reconciled")["status"] == "True"
        assert pvcs <= set(map(name_of, scenario.kubernetes.api.all(PVC)))


@pytest.mark.parametrize("correction", [EMPTY_DIR, {"volumeClaimTemplate": {"spec": {"storageClassName": "standard"}}}])
def test_a_pvc_that_gets_no_volume_stops_the_rollout_until_the_edit_is_corrected(correction):
    with open_scenario(ForgetfulPrometheus) as scenario:
        start(scenario, storage=EMPTY_DIR)
        last = uids(scenario)[1]
        claim = {"spec": STORAGE["volumeClaimTemplate"]["spec"] | {"storageClassName": "typo"}}
        scenario.user.edit({"spec": {"storage": {"emptyDir": None, "volumeClaimTemplate": claim}}})
        scenario.wait(900)
        assert [pod.uid for pod in scenario.adapter.members() if pod.ready] == [last]

        scenario.user.edit({"spec": {"storage": correction}})
        scenario.settle()


def test_a_replica_that_is_deleted_out_of_turn_comes_back():
    with open_scenario(ForgetfulPrometheus) as scenario:
        start(scenario, storage=EMPTY_DIR, replicas=3)
        scenario.user.edit({"spec": {"storage": PERSISTENT}})
        assert scenario.wait(120, lambda: scenario.kubernetes.api.all(PVC))
        scenario.kubernetes.api.delete(POD, "prometheus-db-2")
        scenario.finish()
