"""One upgrade from the commit UPGRADE_FROM on a fresh local cluster, shared by all tests.

After a failure, objects and logs are in .out/.
"""

import os
from contextlib import ExitStack

import pytest

from deploy.install.images import make_images
from deploy.install.operators import operators
from tests.e2e.bucket import Bucket
from tests.e2e.conftest import cluster, kubeconfig, kubectl
from tests.e2e.dump import dump
from tests.upgrade.operations import Operations
from tests.upgrade.release import RELEASES, extract
from tests.upgrade.restarted import Restarted
from tests.upgrade.scenario import Scenario, install_release, released_operators, upgrade
from tests.upgrade.stream import Stream

__all__ = ["cluster", "kubeconfig", "kubectl"]

NAMESPACE = "upgrade"
RESTARTED_NAMESPACE = "restarted"
COMMIT = os.environ.get("UPGRADE_FROM") or list(RELEASES)[-1]
if COMMIT not in RELEASES:
    raise pytest.UsageError(f"{COMMIT} is not a release. Choose from {', '.join(RELEASES)}.")
RELEASE = RELEASES[COMMIT]

collect_ignore = []
if not RELEASE.continuous_backup:
    collect_ignore.append("test_stream.py")
if not RELEASE.operations:
    collect_ignore.append("test_operations.py")
if not RELEASE.starts_empty_beside_backups:
    collect_ignore.append("test_upgrade_keeps_open.py")


@pytest.fixture(params=["plain", "encrypted"] if RELEASE.operations else ["plain"])
def stream(upgraded, request):
    return upgraded.streams[request.param]


@pytest.fixture(scope="module")
def restarted(upgraded, request):
    """Its namespace is deleted afterwards, which leaves the CPU to the later tests."""
    yield upgraded.restarted
    if not request.session.testsfailed:
        upgraded.cluster.delete("v1", "Namespace", None, RESTARTED_NAMESPACE)


def create_namespace(cluster, name):
    """Create a namespace with access to a bucket of its own, and return the bucket."""
    cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("AWS_EC2_METADATA_DISABLED", "true")
        bucket = Bucket(cluster, name)
    bucket.create()
    bucket.give_access(cluster, name)
    return bucket


@pytest.fixture(scope="session")
def upgraded(cluster, kubectl, tmp_path_factory, request):
    assert "triad.dev" not in kubectl("get", "crds"), "The cluster must be fresh. Run `make upgrade-test`."

    @request.addfinalizer
    def dump_after_failure():
        if request.session.testsfailed:
            dump(
                cluster,
                (*released_operators(RELEASE), *operators()),
                (NAMESPACE, RESTARTED_NAMESPACE),
                f"upgrade-{COMMIT}",
            )

    make_images(cluster.kubeconfig, *RELEASE.images)
    install_release(cluster, kubectl, extract(COMMIT, tmp_path_factory.mktemp("release")), RELEASE)
    bucket = create_namespace(cluster, NAMESPACE)
    scenario = Scenario(cluster, NAMESPACE, bucket, RELEASE)
    scenario.create()
    if RELEASE.continuous_backup:
        scenario.streams["plain"] = Stream(scenario.applications["etcd"], bucket.destination("scheduled/etcd"))
    if RELEASE.operations:
        scenario.operations = Operations(scenario)
        scenario.operations.create()
    if RELEASE.starts_empty_beside_backups:
        own_bucket = create_namespace(cluster, RESTARTED_NAMESPACE)
        scenario.restarted = Restarted(cluster, RESTARTED_NAMESPACE, own_bucket, RELEASE)
        scenario.restarted.create()
        scenario.restarted.record()
    scenario.record()
    with ExitStack() as writers:
        for stream in scenario.streams.values():
            writers.enter_context(stream.across_upgrade())
        upgrade(cluster, kubectl)
    return scenario
