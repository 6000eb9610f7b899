"""Run the commands of docs/installation.md as they are written, and check what the page promises."""

import re
import subprocess

import pytest
import yaml

from common.version import VERSION
from deploy.demo.tour import tours
from deploy.install.images import make_images
from deploy.install.kubeconfig import ROOT
from deploy.install.operators import operators
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import ENDPOINT

pytestmark = pytest.mark.timeout(1700)

TEAM = "team-a"
OPERATORS = "triad-system"


def commands_by_section():
    sections = re.split(r"^## ", (ROOT / "docs/installation.md").read_text(), flags=re.M)[1:]
    return {text.partition("\n")[0]: "".join(re.findall(r"```sh\n(.*?)```", text, re.S)) for text in sections}


def shell(commands, environment):
    subprocess.run(["bash", "-euo", "pipefail", "-c", commands], cwd=ROOT, env=environment, check=True)


@pytest.fixture
def cluster_admin(workstation, registry, bucket):
    access_key, secret_key = bucket.keys
    values = {
        "REGISTRY": f"{registry}/platform",
        "S3_ENDPOINT": ENDPOINT,
        "S3_REGION": "us-east-1",
        "S3_BUCKET": bucket.name,
        "S3_ACCESS_KEY": access_key,
        "S3_SECRET_KEY": secret_key,
    }
    assert re.findall(r"export (\w+)=", commands_by_section()["Set your values"]) == list(values)
    return workstation | values


@pytest.fixture
def namespace_admin(cluster_admin, instance, tmp_path):
    config = yaml.safe_load(instance.kubeconfig.read_text())
    config["users"][0]["user"]["as"] = "team-a-admin"
    (tmp_path / "kubeconfig").write_text(yaml.safe_dump(config))
    environment = cluster_admin | {"KUBECONFIG": str(tmp_path / "kubeconfig")}
    shell('test "$(kubectl auth can-i get secrets --all-namespaces)" = no', environment)
    return environment


def containers(applications):
    return {
        (pod["metadata"]["name"], status["containerID"])
        for tour in applications
        for pod in (*tour.application.pods(), *tour.copy.pods())
        for status in pod["status"]["containerStatuses"]
    }


def test_installation_guide(cluster, bucket, cluster_admin, namespace_admin):
    remaining = commands_by_section()
    del remaining["Set your values"]

    def follow(section, environment):
        assert section == next(iter(remaining)), "the page has another order"
        print(f"\n## {section}", flush=True)
        shell(remaining.pop(section), environment)

    image = f"{cluster_admin['REGISTRY']}/triad:{VERSION}"
    applications = tours(cluster, TEAM)
    make_images(cluster.kubeconfig, *(name for tour in applications for name in tour.images))

    follow("Build and push the image", cluster_admin)
    follow("Install the operators", cluster_admin)
    events = [event.get("message", "") for event in cluster.list_("v1", "Event", OPERATORS)]
    assert any(message.startswith(f'Successfully pulled image "{image}"') for message in events)

    follow("Give a team a namespace", cluster_admin)
    follow("Run the applications", namespace_admin)
    for tour in applications:
        eventually(tour.application.state, 120, tour.application.title)
        tour.write()
    follow("Take snapshots", namespace_admin)
    follow("Restore the snapshots", namespace_admin)
    for tour in applications:
        assert bucket.objects(f"{TEAM}/{tour.application.name}/")
        tour.verify(tour.copy)

    before = containers(applications)
    follow("Uninstall the operators", cluster_admin)
    eventually(lambda: State(not cluster.pods(OPERATORS, ""), "pods remain"), 120, "removal of the operators")
    for tour in applications:
        for application in (tour.application, tour.copy):
            tour.verify(application)
            print(f"Without the operators: {tour.has_data(application).text}")
        tour.write()
    assert containers(applications) == before


def test_make_install_uses_the_image_which_runs_under_any_uid(cluster, instance, bucket, cluster_admin, tmp_path):
    """Continues on the cluster of the test above. A copy of its kubeconfig makes it the user's own cluster."""
    (tmp_path / ".kube").mkdir()
    (tmp_path / ".kube/config").write_text(instance.kubeconfig.read_text())
    shell(commands_by_section()["Without Helm"], cluster_admin | {"HOME": str(tmp_path)})

    assigned = {"spec": {"template": {"spec": {"securityContext": {"runAsUser": 1000680000, "runAsGroup": 0}}}}}
    for operator in operators():
        cluster.patch("apps/v1", "Deployment", operator.namespace, operator.deployment, assigned)
        operator.wait(cluster)
    for tour in tours(cluster, TEAM):
        tour.snapshot(bucket.destination() | {"secretName": "backup-keys"}, "second")
    for operator in operators():
        (pod,) = operator.pods(cluster)
        assert pod["spec"]["containers"][0]["image"] == f"{cluster_admin['REGISTRY']}/triad:{VERSION}"
        assert "kopf exited" not in cluster.logs(operator.namespace, pod["metadata"]["name"])
