"""A local cluster with three workers, and a reader who has only the test's `PAGE` and a terminal."""

import os
from pathlib import Path

import pytest
import yaml

from deploy.demo.command import write_scripts
from deploy.install.operators import operators as all_operators
from deploy.local import containerd, settings
from deploy.local.builds import BUILDS
from deploy.local.images import catalogue
from deploy.local.node import CONTROL_PLANE_ROLE
from tests.e2e.conftest import bucket, cluster, kubeconfig, leaving, namespace, pytest_runtest_makereport  # noqa: F401
from tests.e2e.nodes.workers import Workers
from tests.manual.reader import Reader

ON_CONTROL_PLANE = {
    "tolerations": [{"key": CONTROL_PLANE_ROLE, "effect": "NoSchedule"}],
    "nodeSelector": {CONTROL_PLANE_ROLE: ""},
}


@pytest.fixture(scope="session")
def instance(kubeconfig):  # noqa: F811
    found = settings.instance_of(kubeconfig)
    assert found and found.multi_node, "These tests need three workers. Run `make emergencies-test`."
    return found


@pytest.fixture(scope="session")
def operators(instance, cluster):  # noqa: F811
    """They run on the node that never fails, so that the tests need not wait for their eviction."""
    containerd.import_images(instance, catalogue.make(catalogue.named(["operators"])))
    installations = all_operators()
    for one in installations:
        one.apply(cluster)
        patch = {"spec": {"template": {"spec": ON_CONTROL_PLANE}}}
        cluster.patch("apps/v1", "Deployment", one.namespace, one.deployment, patch)
    for one in installations:
        one.wait(cluster)
    return installations


@pytest.fixture
def workers(instance, cluster, namespace):  # noqa: F811
    """They are repaired before the namespace is deleted, whose pods would otherwise never terminate."""
    workers = Workers(instance, cluster)
    yield workers
    workers.repair()


@pytest.fixture(scope="module")
def followed():
    """The blocks of the page that its tests have run."""
    return set()


@pytest.fixture
def reader(request, kubeconfig, namespace, followed, tmp_path):  # noqa: F811
    config = yaml.safe_load(Path(kubeconfig).read_text())
    config["contexts"][0]["context"]["namespace"] = namespace
    (tmp_path / "kubeconfig").write_text(yaml.safe_dump(config))
    write_scripts(tmp_path / "bin")
    programs = (tmp_path / "bin", Path(kubeconfig).parent / "bin", BUILDS["etcd-3.6.16"].output, os.environ["PATH"])
    environment = {"KUBECONFIG": str(tmp_path / "kubeconfig"), "PATH": os.pathsep.join(map(str, programs))}
    return Reader(request.module.PAGE, os.environ | environment, tmp_path, followed)


@pytest.fixture
def skipped(request, followed):
    """The commands of the page that no earlier test of the file has run."""
    return Reader(request.module.PAGE, {}, None, followed).skipped()
