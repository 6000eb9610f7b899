"""Each application is snapshotted and restored under a UID that the platform assigns."""

import pytest

from deploy.demo.tour import ElasticsearchTour, EtcdTour, PrometheusTour
from deploy.install.operators import NAMESPACE as OPERATORS_NAMESPACE
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import Bucket
from tests.openshift.conftest import UID
from tests.support.minio import KMS_KEY

pytestmark = pytest.mark.timeout(900)
STEP_SECONDS = 240
NEVER = "0 0 29 2 *"


def wait(checks):
    for name, check in checks.items():
        eventually(check, STEP_SECONDS, name)


def schedule(destination):
    return {"name": "s", "schedule": NEVER, "drill": NEVER, "timeZone": "Asia/Tokyo", "destination": destination}


def run_drill(application):
    cluster = application.cluster
    namespace = application.namespace
    cron_job = next(c for c in cluster.list_("batch/v1", "CronJob", namespace) if "-drill-" in c["metadata"]["name"])
    template = cron_job["spec"]["jobTemplate"]
    metadata = {**template["metadata"], "name": "drill"}
    cluster.apply({"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": template["spec"]}, namespace)

    def finished():
        drill = application.resource()["status"].get("drill")
        return State(drill is not None, str(drill))

    wait({"the drill": finished})
    assert application.resource()["status"]["drill"]["succeeded"], finished().text


def assert_assigned_uids(cluster, namespace):
    pods = [*cluster.list_("v1", "Pod", namespace), *cluster.list_("v1", "Pod", OPERATORS_NAMESPACE)]
    assert any("job-name" in pod["metadata"]["labels"] for pod in pods)
    assert {pod["spec"]["securityContext"]["runAsUser"] for pod in pods} == {UID}


@pytest.mark.parametrize("tour_type", [EtcdTour, PrometheusTour], ids=["etcd", "prometheus"])
def test_without_static_keys_into_a_locked_bucket(cluster, namespace, minio, tour_type):
    minio.create_bucket(namespace, lock="COMPLIANCE")
    ca = {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": "ca"},
        "stringData": {"ca.crt": minio.ca.read_text()},
    }
    for manifest in (ca, {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "backup"}}):
        cluster.apply(manifest, namespace)
    destination = {
        "bucket": namespace,
        "endpoint": minio.url,
        "secretName": "ca",
        "serviceAccountName": "backup",
        "webIdentity": {"roleArn": minio.role_arn, "stsEndpoint": minio.url},
        "encryption": {"algorithm": "aws:kms", "kmsKeyId": KMS_KEY},
    }
    has_drills = tour_type is EtcdTour
    tour = tour_type(cluster, namespace, wait)
    tour.create(**({"snapshots": [schedule(destination)]} if has_drills else {}))
    tour.write()

    tour.snapshot(destination)
    tour.restore()

    if has_drills:
        run_drill(tour.application)
    assert_assigned_uids(cluster, namespace)
    stored = [minio.client.head_object(Bucket=namespace, Key=key) for key in minio.files(namespace)]
    assert {(one["ObjectLockMode"], one["ServerSideEncryption"]) for one in stored} == {("COMPLIANCE", "aws:kms")}


@pytest.mark.parametrize("tour_type", [ElasticsearchTour], ids=["elasticsearch"])
def test_with_keys(cluster, namespace, tour_type):
    bucket = Bucket(cluster, namespace)
    bucket.create()
    bucket.give_access(cluster, namespace)
    tour = tour_type(cluster, namespace, wait)
    tour.create(snapshots=[schedule(bucket.destination())])
    tour.write()

    tour.snapshot(bucket.destination())
    tour.restore()

    run_drill(tour.application)
    assert_assigned_uids(cluster, namespace)
