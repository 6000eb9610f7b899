"""The installed package operates etcd. The operator, its Jobs and the command use neither the checkout nor the lock."""

import json
import os
from dataclasses import replace

import pytest

from deploy.demo.tour import EtcdTour
from deploy.local import containerd, settings
from deploy.local.images import operators
from deploy.local.images.oci import folder_entries, write_layer
from tests.e2e.bucket import ENDPOINT, SECRET, Bucket
from tests.e2e.conftest import cluster, kubeconfig, kubectl
from tests.e2e.dump import dump
from tests.support.cli import Triad
from tests.support.cli.installed import git_url, installed, lowest_dependencies, wheel
from tests.support.operator_process import OutsideOperator

__all__ = ["cluster", "kubeconfig", "kubectl"]

pytestmark = pytest.mark.timeout(900)


def load_job_image(kubeconfig, scripts, reference, folder):
    """Load an image that has Python and the packages of the virtual environment."""
    image = operators.make()
    packages = scripts.parent / f"lib/python{operators.PYTHON_VERSION}/site-packages"
    layer = write_layer(folder_entries(packages, operators.LIBRARIES), folder / "packages.tar")
    image = replace(image, references=(reference,), layers=(operators.python_layer(), layer))
    containerd.import_images(settings.instance_of(kubeconfig), [image])


@pytest.fixture(
    params=[(wheel, []), (git_url, []), (wheel, lowest_dependencies())],
    ids=["wheel-newest", "git-newest", "wheel-lowest"],
)
def scripts(request, tmp_path):
    source, pins = request.param
    with installed(tmp_path, source(tmp_path), *pins) as scripts:
        yield scripts


@pytest.fixture
def namespace(cluster, kubeconfig, kubectl, scripts, tmp_path, monkeypatch, request):
    """A namespace that only the installed operator watches."""
    assert "etcd-operator" not in kubectl("get", "deployments", "-A"), "Run `make package-test` for a fresh cluster."
    name = f"package-{os.urandom(3).hex()}"
    kubectl("create", "namespace", name)
    load_job_image(kubeconfig, scripts, f"localhost/triad:{name}", tmp_path)
    monkeypatch.setenv("TRIAD_IMAGE", f"localhost/triad:{name}")
    monkeypatch.delenv("PYTHONPATH", raising=False)
    operator = OutsideOperator("etcd_operator", kubeconfig, name, python=scripts / "python", folder=tmp_path)
    operator.start()
    request.addfinalizer(operator.stop)
    operator.wait()
    yield name
    if request.session.testsfailed:
        dump(cluster, (), (name,), request.node.nodeid)
    cluster.delete("v1", "Namespace", None, name)


def test_a_cluster_with_tls_is_created_backed_up_and_restored(cluster, kubeconfig, namespace, scripts, tmp_path):
    bucket = Bucket(cluster, namespace)
    bucket.create()
    bucket.give_access(cluster, namespace)
    triad = Triad(kubeconfig, (scripts / "triad",), tmp_path)
    tour = EtcdTour(cluster, namespace)
    name = tour.application.name

    tour.create()
    tour.write()
    destination = ("--to", f"s3://{bucket.name}", "--endpoint", ENDPOINT, "--path-style", "--secret", SECRET)
    triad("backup", name, "-n", namespace, *destination)
    copy = json.dumps(tour.copy_manifest())
    triad("restore", name, "-n", namespace, "--into", tour.copy.name, "--yes", "-f", "-", stdin=copy, timeout=600)
    tour.verify(tour.copy)

    members = tour.application.call(tour.application.ready_pod(), "/v3/cluster/member/list")["members"]
    urls = [url for member in members for url in (*member["clientURLs"], *member["peerURLs"])]
    assert {url.partition(":")[0] for url in urls} == {"https"}
