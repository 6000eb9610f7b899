"""What is guaranteed after the operators of a release are replaced with the working tree's."""

import pytest

from common.kube.compare import PREEXISTING
from deploy.install.waiting import State
from etcd_operator.workload.secrets import credential_secrets
from prom_operator.server.defaults.versions import VERSIONS_ANNOTATION
from tests.upgrade.scenario import NEW_IMAGE, OLD_IMAGE, replace_image, wait

pytestmark = pytest.mark.timeout(1800)  # the first test includes the whole setup

APPLICATIONS = ("etcd", "elasticsearch", "prometheus")
both_images = pytest.mark.parametrize("image", [OLD_IMAGE, NEW_IMAGE], ids=["old-image", "new-image"])


@pytest.mark.parametrize("name", APPLICATIONS)
def test_the_new_operator_reconciles_and_the_data_is_intact(upgraded, name):
    upgraded.await_reconcile(name)
    tour = upgraded.tours[name]
    tour.verify(tour.application)
    conditions = {one["type"]: one["status"] for one in tour.application.resource()["status"]["conditions"]}
    assert conditions["Available"] == "True"


@both_images
@pytest.mark.parametrize("name", APPLICATIONS)
def test_a_cron_job_as_the_release_stored_it_takes_a_snapshot(upgraded, name, image):
    def stored():
        return {key for key in upgraded.bucket.objects(f"scheduled/{name}") if "/.stream/" not in key}

    before = stored()
    upgraded.run_job(replace_image(upgraded.old_cron_jobs[name], OLD_IMAGE, image))
    assert stored() - before


@both_images
def test_a_drill_as_the_release_stored_it_succeeds(upgraded, image):
    def last_drill():
        return upgraded.applications["etcd"].resource()["status"].get("drill")

    before = last_drill()
    upgraded.run_job(replace_image(upgraded.old_cron_jobs["etcd-drill"], OLD_IMAGE, image))
    wait("the drill's result", lambda: State(last_drill() != before, str(before)))
    assert last_drill()["succeeded"]


@pytest.mark.parametrize("name", [*APPLICATIONS, "etcd-drill"])
def test_cron_jobs_get_the_new_image_and_keep_their_schedule(upgraded, name):
    old = upgraded.old_cron_jobs[name]
    new = upgraded.cron_job(name, NEW_IMAGE)
    assert new["metadata"]["uid"] == old["metadata"]["uid"]
    assert (new["spec"]["schedule"], new["spec"]["suspend"]) == (old["spec"]["schedule"], False)


@pytest.mark.parametrize("name", APPLICATIONS)
def test_a_snapshot_of_the_release_restores_with_its_data(upgraded, name):
    tour = upgraded.tours[name]
    tour.restore()
    assert tour.has_data(tour.copy).ready


@pytest.mark.parametrize("name", ["prometheus", "alertmanager"])
def test_a_server_of_the_release_gets_no_new_defaults(upgraded, name):
    upgraded.await_reconcile(name)
    released = upgraded.old_metadata[name].get("annotations", {}).get("triad.dev/safe-defaults", "none")
    assert upgraded.applications[name].resource()["metadata"]["annotations"]["triad.dev/safe-defaults"] == released


def test_a_prometheus_that_is_applied_without_its_version_keeps_it(upgraded):
    prometheus = upgraded.applications["prometheus"]
    prometheus.edit({"version": None})
    upgraded.await_reconcile("prometheus")
    resource = prometheus.resource()
    assert "version" not in resource["spec"]
    assert resource["metadata"]["annotations"][VERSIONS_ANNOTATION] == f"prometheus={upgraded.release.prometheus}"


def test_the_objects_of_the_release_keep_their_owners(upgraded):
    for name in upgraded.applications:
        upgraded.await_reconcile(name)
    assert upgraded.old_owners
    released = {name for name, _, _ in upgraded.old_owners - upgraded.owners()}
    exempt = set()
    if not upgraded.release.retains_credentials:
        etcd, elasticsearch = (upgraded.applications[name].name for name in ("etcd", "elasticsearch"))
        suffixes = ("ca", "transport-tls", "http-tls", "users", "operator-user", "elastic-user")
        credentials = (*credential_secrets(etcd), *(f"{elasticsearch}-es-{suffix}" for suffix in suffixes))
        exempt = {f"Secret/{name}" for name in credentials}
    assert sorted(released - exempt) == []
    for secret in released:
        metadata = upgraded.cluster.get("v1", "Secret", upgraded.namespace, secret.partition("/")[2])["metadata"]
        assert PREEXISTING not in metadata.get("annotations", {}), secret


@pytest.mark.parametrize("name", APPLICATIONS)
def test_no_endpoint_was_dropped_even_briefly(upgraded, name):
    """It runs late, to cover the searches for backups and the copies that the other tests restored."""
    upgraded.await_reconcile(name)
    before = upgraded.old_endpoints[name]
    after = upgraded.endpoints(name)
    assert before
    assert {slice_: after.get(slice_) for slice_ in before} == before


@pytest.mark.parametrize("name", [*APPLICATIONS, "ephemeral-etcd", "alertmanager"])
def test_no_application_pod_restarted(upgraded, name):
    """It runs last, to cover everything that the new operators did in the other tests."""
    upgraded.await_reconcile(name)
    before = upgraded.old_workloads[name]
    assert before["templates"] and before["containers"]
    assert upgraded.workload(name) == before
