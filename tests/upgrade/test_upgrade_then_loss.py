"""The namespace is lost after the upgrade. This file sorts last, because it deletes what the others use."""

import pytest

from deploy.demo import on_demand
from deploy.install.cluster import manifests_of
from tests.e2e.recreation.test_lost_namespace import lose_namespace
from tests.upgrade.scenario import NEVER_DUE

pytestmark = pytest.mark.timeout(1800)


@pytest.fixture(scope="module")
def lost(upgraded):
    lose_namespace(upgraded)
    upgraded.bucket.give_access(upgraded.cluster, upgraded.namespace)
    return upgraded


@pytest.mark.parametrize("name", ["etcd", "elasticsearch", "prometheus"])
def test_a_prefix_that_only_the_release_wrote_recovers_the_cluster_and_stays_writable(lost, name):
    tour = lost.tours[name]
    destination = lost.bucket.destination(f"on-demand/{name}")
    schedule = {"schedule": NEVER_DUE, "destination": destination}
    *dependencies, manifest = manifests_of(tour.file)
    if name == "prometheus":
        manifest["metadata"].setdefault("annotations", {})["triad.dev/restore-from"] = "optional"
        manifest["spec"]["version"] = lost.release.prometheus
        schedule["prometheusName"] = tour.application.name
        on_demand.create(tour.application, "PrometheusSnapshot", "yearly", schedule)
    else:
        manifest["spec"] |= {"restoreFrom": {"optional": True}, "snapshots": [schedule | {"name": "yearly"}]}
    for one in (*dependencies, manifest):
        lost.cluster.apply(one, lost.namespace)
    tour.verify(tour.application)
    before = set(lost.bucket.objects(f"on-demand/{name}"))
    tour.snapshot(destination, "after-recovery")
    assert set(lost.bucket.objects(f"on-demand/{name}")) > before
