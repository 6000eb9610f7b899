"""What happens to a Job whose node stays off. The pairs of each application check that the cluster converges."""

import pytest

from common.kube.resource import CRON_JOB, JOB, POD
from common.testing.kubernetes.documents import condition_of, name_of
from common.testing.kubernetes.jobs import outcome_of
from common.testing.kubernetes.kubelet import is_job_pod
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.replicated.adapter import Cache

PERIOD_SECONDS = 600


def power_off_job(scenario, container):
    """Return the pod whose node has lost its power. It is the next one that runs this program."""

    def find():
        pods = (pod for pod in scenario.kubernetes.pods.values() if is_job_pod(pod.manifest) and pod.running)
        return next((pod for pod in pods if pod.container["name"] == container and "fallback" not in pod.name), None)

    assert scenario.wait(PERIOD_SECONDS, find)
    pod = find()
    scenario.kubernetes.nodes.power_off(pod.manifest["spec"]["nodeName"])
    return pod


def job_of(scenario, pod):
    owner = pod.manifest["metadata"]["ownerReferences"][0]
    return next((job for job in scenario.kubernetes.api.all(JOB) if job["metadata"]["uid"] == owner["uid"]), None)


@pytest.mark.parametrize("paused", [False, True], ids=["running", "paused"])
@pytest.mark.parametrize("adapter", [Etcd, ElasticsearchAdapter, Prometheus, Cache])
def test_a_schedule_goes_on_without_the_user(scenario, paused):
    pod = power_off_job(scenario, "snapshot")
    stored = len(list(scenario.adapter.stored_snapshots()))
    scenario.user.set("paused", paused or None)
    scenario.wait(PERIOD_SECONDS + 100)
    assert job_of(scenario, pod) is None
    assert len(list(scenario.adapter.stored_snapshots())) > stored
    assert scenario.kubernetes.api.get(POD, pod.name) is not None, "the pod may still run, so it must stay visible"


@pytest.mark.parametrize(
    ("adapter", "action", "container"),
    [(ElasticsearchAdapter, "restore", "restore"), (Cache, "restore", "restore"), (Prometheus, "move", "copy-volume")],
)
def test_a_job_that_changes_data_waits_for_the_user(scenario, action, container):
    scenario.request(action)
    pod = power_off_job(scenario, container)
    scenario.wait(PERIOD_SECONDS)
    assert not outcome_of(job_of(scenario, pod) or pytest.fail("The Job was deleted"))
    clusters = scenario.kubernetes.api.all(scenario.user.resource)
    messages = " ".join(condition_of(cluster, "PodsTerminate").get("message", "") for cluster in clusters)
    assert f"Job {name_of(job_of(scenario, pod))} cannot finish" in messages
    assert f"kubectl taint nodes {pod.manifest['spec']['nodeName']} node.kubernetes.io/out-of-service" in messages


@pytest.mark.parametrize("adapter", [Cache])
def test_a_job_of_the_user_is_not_deleted(scenario):
    api = scenario.kubernetes.api
    (cron_job,) = api.all(CRON_JOB)
    template = cron_job["spec"]["jobTemplate"]
    api.create({"metadata": {**template["metadata"], "name": "manual"}, "spec": template["spec"]}, JOB)
    pod = power_off_job(scenario, "snapshot")
    scenario.wait(PERIOD_SECONDS)
    assert name_of(job_of(scenario, pod)) == "manual"
    assert condition_of(scenario.user.cluster, "PodsTerminate")["reason"] == "JobStranded"
