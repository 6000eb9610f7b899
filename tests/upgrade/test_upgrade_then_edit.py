"""The first edit of a release's cluster. This file sorts after the tests that expect unchanged pods."""

import json

import pytest

from deploy.install.waiting import State
from tests.e2e.resize.edits import restarted_pods
from tests.support.cli import Triad
from tests.upgrade.scenario import wait

pytestmark = [pytest.mark.timeout(1800), pytest.mark.parametrize("name", ["etcd", "elasticsearch", "prometheus"])]

CPU = "60m"
REHEARSAL_SECONDS = 900


def with_more_cpu(application):
    spec = application.resource()["spec"]
    spec.get("nodeSets", [spec])[0]["resources"]["requests"]["cpu"] = CPU
    metadata = {"name": application.name, "namespace": application.namespace}
    return {"apiVersion": application.api_version, "kind": application.kind, "metadata": metadata, "spec": spec}


def pod_uids(application):
    return {pod["metadata"]["name"]: pod["metadata"]["uid"] for pod in application.pods()}


def test_a_rehearsal_passes_and_restarts_nothing(upgraded, name):
    manifest = json.dumps(with_more_cpu(upgraded.applications[name]))
    triad = Triad(upgraded.cluster.kubeconfig)
    rehearsal = triad.json("rehearse", "-f", "-", "--members", 1, stdin=manifest, timeout=REHEARSAL_SECONDS)
    assert rehearsal["status"]["phase"] == "Succeeded"
    assert upgraded.workload(name) == upgraded.old_workloads[name]


def test_a_cpu_edit_restarts_the_pods_that_its_plan_names(upgraded, name):
    application = upgraded.applications[name]
    manifest = with_more_cpu(application)
    triad = Triad(upgraded.cluster.kubeconfig)
    (plan,) = triad.json("plan", "-f", "-", stdin=json.dumps(manifest), code=None)["resources"]
    print(f"{name}: {len(plan['resizes'])} resizes and {len(plan['restarts'])} restarts")
    before = pod_uids(application)
    application.edit(manifest["spec"])

    def applied():
        requests = {pod["spec"]["containers"][0]["resources"]["requests"]["cpu"] for pod in application.pods()}
        operations = application.resource()["status"].get("operations")
        return State(requests == {CPU} and not operations, f"{requests} {operations}")

    wait("the new CPU request", applied)
    upgraded.tours[name].verify(application)
    assert {pod for pod, uid in pod_uids(application).items() if uid != before[pod]} == restarted_pods(plan)
