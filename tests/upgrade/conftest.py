"""One upgrade on a fresh local cluster, shared by all tests. After a failure, objects and logs are in .out/."""

import pytest

from deploy.install.images import make_images
from deploy.install.operators import operators
from tests.e2e.bucket import Bucket
from tests.e2e.conftest import cluster, kubeconfig, kubectl
from tests.e2e.dump import dump
from tests.upgrade.release import PREVIOUS_IMAGES, PREVIOUS_RELEASE, ROOT, extract
from tests.upgrade.scenario import NEW_IMAGE, OLD_IMAGE, Scenario, install

__all__ = ["cluster", "kubeconfig", "kubectl"]

NAMESPACE = "upgrade"


@pytest.fixture(scope="session")
def upgraded(cluster, kubectl, tmp_path_factory, request):
    assert "triad.dev" not in kubectl("get", "crds"), "The cluster must be fresh. Run `make upgrade-test`."

    @request.addfinalizer
    def dump_after_failure():
        if request.session.testsfailed:
            dump(cluster, operators(), (NAMESPACE,), "upgrade")

    make_images(cluster.kubeconfig, *PREVIOUS_IMAGES)
    install(cluster, kubectl, extract(PREVIOUS_RELEASE, tmp_path_factory.mktemp("release")), OLD_IMAGE)
    kubectl("create", "namespace", NAMESPACE)
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("AWS_EC2_METADATA_DISABLED", "true")
        bucket = Bucket(cluster, NAMESPACE)
    bucket.create()
    bucket.give_access(cluster, NAMESPACE)
    scenario = Scenario(cluster, NAMESPACE, bucket)
    scenario.create()
    install(cluster, kubectl, ROOT, NEW_IMAGE)
    return scenario
