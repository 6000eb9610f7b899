"""A restore in place is staged while the members serve, and restarts none afterwards. Both have a fallback."""

import pytest

from common.kube.errors import Forbidden
from common.kube.resource import JOB, POD, STATEFUL_SET
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import condition_of, name_of
from etcd_operator.api import v1_restore
from etcd_operator.restore.objects import RESTORE_PART_LABEL
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.etcd.jobs import EARLIER_KEY, EARLIER_VALUES

STAGED = ["restore-swap"]
UNSTAGED = ["restore-fetch", "restore", "restore-swap"]


@pytest.fixture
def scenario():
    with open_scenario(Etcd) as opened:
        opened.user.submit()
        opened.settle()
        yield opened


def init_containers(scenario):
    pods = scenario.adapter.members()
    return [[one["name"] for one in pod.manifest["spec"].get("initContainers", ())] for pod in pods]


def staging_pods(scenario):
    return [pod for pod in scenario.kubernetes.pods.values() if pod.labels.get(RESTORE_PART_LABEL) == "stage"]


def staged(scenario):
    return scenario.adapter.etcd.staged


def finish_restore(scenario):
    scenario.finish()
    assert scenario.adapter.read()[: len(EARLIER_VALUES)] == list(EARLIER_VALUES)


def test_members_serve_during_the_staging_and_keep_their_pods_afterwards(scenario):
    scenario.request("restore")
    assert scenario.wait(300, lambda: len(staged(scenario)) == 3)
    assert scenario.adapter.read() is not None
    finish_restore(scenario)

    assert init_containers(scenario) == [STAGED] * 3
    stateful_set = scenario.kubernetes.api.require(STATEFUL_SET, scenario.user.name)
    assert "initContainers" not in stateful_set["spec"]["template"]["spec"]
    assert stateful_set["status"]["updatedReplicas"] == 3


@pytest.mark.parametrize(("action", "restarts"), [("restart", True), ("resize", False)])
def test_restored_pods_take_later_edits_like_any_others(scenario, action, restarts):
    scenario.request("restore")
    finish_restore(scenario)
    scenario.request(action)
    scenario.finish()
    assert init_containers(scenario) == [[] if restarts else STAGED] * 3


@pytest.mark.parametrize("lost", [1, 3])
def test_pods_restore_the_snapshot_themselves_if_the_staged_data_is_gone(scenario, lost):
    scenario.request("restore")
    assert scenario.wait(300, lambda: len(staged(scenario)) == 3)
    for _ in range(lost):
        staged(scenario).popitem()
    finish_restore(scenario)
    assert sorted(init_containers(scenario)) == [UNSTAGED] * lost + [STAGED] * (3 - lost)


def test_job_that_cannot_start_is_deleted_and_does_not_delay_the_restore(scenario):
    kubelet = scenario.kubernetes.kubelet
    scenario.request("restore")
    assert scenario.wait(300, lambda: staging_pods(scenario))
    image = staging_pods(scenario)[0].container["image"]
    kubelet.broken_images.add(image)
    assert scenario.wait(60, lambda: not staging_pods(scenario))
    kubelet.broken_images.remove(image)
    finish_restore(scenario)
    assert init_containers(scenario) == [UNSTAGED] * 3


def test_restore_goes_on_if_the_jobs_are_refused(scenario, monkeypatch):
    api = scenario.kubernetes.api
    store = api._store

    def refuse_staging(resource, old, new):
        if resource == JOB and old is None and new["metadata"]["labels"].get(RESTORE_PART_LABEL) == "stage":
            raise Forbidden(403, "Forbidden", "exceeded quota: jobs")
        return store(resource, old, new)

    monkeypatch.setattr(api, "_store", refuse_staging)
    scenario.request("restore")
    finish_restore(scenario)
    assert init_containers(scenario) == [UNSTAGED] * 3


def test_members_do_not_keep_the_service_account_of_the_jobs(scenario):
    api = scenario.kubernetes.api
    api.create({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "backups", "namespace": "default"}})
    scenario.user.edit({"spec": {"jobs": {"podTemplate": {"spec": {"serviceAccountName": "backups"}}}}})
    scenario.request("restore")
    assert scenario.wait(300, lambda: len(staged(scenario)) == 3)
    staged(scenario).clear()
    finish_restore(scenario)
    assert init_containers(scenario) == [[]] * 3


@pytest.mark.parametrize("finished", [0, 3])
def test_cancelled_restore_leaves_the_members_alone_and_nothing_on_their_volumes(scenario, finished):
    api = scenario.kubernetes.api
    before = {pod.uid for pod in scenario.adapter.members()}
    scenario.user.run(v1_restore.KIND.resource, {"clusterName": scenario.user.name, "source": {"key": EARLIER_KEY}})
    assert scenario.wait(300, lambda: staging_pods(scenario))
    assert scenario.wait(300, lambda: len(staged(scenario)) == finished)
    (restore,) = api.all(v1_restore.KIND.resource)
    api.delete(v1_restore.KIND.resource, name_of(restore))
    assert scenario.wait(300, lambda: condition_of(scenario.user.cluster, "Progressing")["reason"] == "TidyingUp")
    scenario.finish()
    assert not staged(scenario)
    assert {pod["metadata"]["uid"] for pod in api.all(POD)} >= before
