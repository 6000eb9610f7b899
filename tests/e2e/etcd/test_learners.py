"""A cluster whose pods an earlier release created gets the guard against learners without a restart."""

import pytest

from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from etcd_operator.membership.learner_observation import GUARD_ANNOTATION, PLAIN_PROBE, SERVING_LABEL


def uids(etcd):
    return {pod["metadata"]["uid"] for pod in etcd.pods().values()}


def endpoints(etcd):
    selector = "kubernetes.io/service-name=db-client"
    slices = etcd.cluster.list_("discovery.k8s.io/v1", "EndpointSlice", etcd.namespace, selector)
    listed = (endpoint for each in slices for endpoint in each.get("endpoints") or ())
    return {endpoint["targetRef"]["name"] for endpoint in listed if endpoint["conditions"].get("ready")}


def pause(etcd):
    etcd.edit(paused=True)
    eventually(lambda: State(etcd.read()["status"]["phase"] == "Paused", "not paused"), 60)


def use_released_template(etcd):
    def stateful_set():
        return etcd.cluster.get("apps/v1", "StatefulSet", etcd.namespace, "db")

    pause(etcd)
    before = stateful_set()
    template = before["spec"]["template"]
    template["metadata"] = {"annotations": {GUARD_ANNOTATION: None}, "labels": {SERVING_LABEL: None}}
    template["spec"]["containers"][0]["readinessProbe"] |= PLAIN_PROBE
    etcd.cluster.patch("apps/v1", "StatefulSet", etcd.namespace, "db", {"spec": {"template": template}})
    revision = before["status"]["updateRevision"]
    eventually(lambda: State(stateful_set()["status"]["updateRevision"] != revision, "same revision"), 60)
    guarded = uids(etcd)
    etcd.kill("db-0")
    eventually(lambda: State(not uids(etcd) & guarded and etcd.ready() == 1, "not restarted"), 120)
    etcd.edit(paused=False)
    etcd.settle(1)


@pytest.mark.parametrize("version", ["3.4.23", "3.6.16"])
def test_joining_pods_get_the_guard_and_the_voter_keeps_serving(etcd, kubeconfig, version):
    make_images(kubeconfig, f"etcd-{version}")
    etcd.create(size=1, version=version, tls={"mode": "Own"})
    use_released_template(etcd)
    original = uids(etcd)
    assert GUARD_ANNOTATION not in etcd.pods()["db-0"]["metadata"].get("annotations", {})

    def all_serve():
        serving = endpoints(etcd)
        assert "db-0" in serving
        labels.update(pod["metadata"]["labels"].get(SERVING_LABEL) for pod in etcd.pods().values())
        return State(len(serving) == 3, f"{serving} serve")

    labels = set()
    eventually(lambda: State(endpoints(etcd) == {"db-0"}, "db-0 does not serve"), 60)
    etcd.edit(size=3)
    eventually(all_serve, 240)
    etcd.settle(3)
    assert original <= uids(etcd)
    assert ("false" in labels) == (version == "3.4.23")
    assert etcd.pods()["db-2"]["spec"]["containers"][0]["readinessProbe"]["successThreshold"] == 2
