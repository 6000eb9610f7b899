"""`triad backup`, `backups` and `restore` with real data, also after the cluster and its resources are gone."""

import signal

import pytest

from deploy.demo.tour import ElasticsearchTour, EtcdTour, PrometheusTour
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import ENDPOINT, SECRET

V1 = "data.triad.dev/v1"


@pytest.fixture
def flags(bucket):
    return ("--destination", f"s3://{bucket.name}", "--endpoint", ENDPOINT, "--path-style", "--secret", SECRET)


@pytest.fixture
def restricted(cluster, namespace):
    labels = {"pod-security.kubernetes.io/enforce": "restricted"}
    cluster.patch("v1", "Namespace", None, namespace, {"metadata": {"labels": labels}})


def remove(tour, *applications, volumes=True):
    """Delete the clusters with their snapshot and restore resources, and wait until nothing of them is left."""
    cluster = tour.application.cluster
    namespace = tour.application.namespace
    for kind in (f"{tour.kind_prefix}Snapshot", f"{tour.kind_prefix}Restore"):
        for resource in cluster.list_(V1, kind, namespace):
            cluster.delete(V1, kind, namespace, resource["metadata"]["name"])
    for application in applications:
        cluster.delete(application.api_version, application.kind, namespace, application.name)
    gone(cluster, namespace, "v1", "Pod")
    if volumes:
        for pvc in cluster.list_("v1", "PersistentVolumeClaim", namespace):
            cluster.delete("v1", "PersistentVolumeClaim", namespace, pvc["metadata"]["name"])
        gone(cluster, namespace, "v1", "PersistentVolumeClaim")


def gone(cluster, namespace, api_version, kind):
    def state():
        names = [item["metadata"]["name"] for item in cluster.list_(api_version, kind, namespace)]
        return State(not names, f"{names} remain")

    eventually(state, 180, f"the deletion of each {kind}")


@pytest.mark.usefixtures("restricted")
def test_etcd(cluster, namespace, triad, flags, bucket):
    tour = EtcdTour(cluster, namespace)
    tour.create(size=1)
    tour.write()
    assert "revision 51" in triad("backup", "config", *flags).stdout
    tour.application.put("tour/later", "1")
    second = triad.json("backup", "config")["status"]["key"]
    newest, first = triad.json("backups", "config")["snapshots"]
    assert (newest["key"], first["revision"]) == (second, 51)

    code, shown = triad.answering(lambda: None, "no", "restore", "config", "--from", first["name"])
    assert code == 1
    assert all(text in shown for text in (first["key"], "now at revision 52", "data-config-0", "Nothing was changed"))
    unsaved = triad.json("restore", tour.application.name, "--skip-safety-snapshot", "--dry-run")
    assert unsaved["metadata"]["annotations"] == {"triad.dev/skip-safety-snapshot": "true"}
    assert cluster.list_(V1, "EtcdRestore", namespace) == []
    code, shown = triad.answering(lambda: None, "config", "restore", "config", "--from", first["name"])
    assert code == 0, shown
    tour.verify(tour.application)
    assert [s.get("safety", False) for s in triad.json("backups", "config")["snapshots"]] == [True, False, False]

    def replace_cluster():
        remove(tour, tour.application, volumes=False)
        tour.create(size=1)

    code, shown = triad.answering(replace_cluster, "config", "restore", "config")
    assert (code, second in shown, "was deleted or replaced" in shown) == (1, True, True), shown

    remove(tour, tour.application, volumes=False)
    assert "data-config-0" in triad("restore", "config", "-f", tour.file, *flags, "--yes", code=1).stderr
    remove(tour)
    stored = bucket.objects()
    assert first["name"] in triad("backups", "etcd/config", *flags).stdout
    assert bucket.objects() == stored
    triad("restore", "config", "-f", tour.file, "--from", first["name"], *flags, "--yes")
    tour.verify(tour.application)


@pytest.mark.usefixtures("restricted")
def test_prometheus(cluster, namespace, triad, flags):
    tour = PrometheusTour(cluster, namespace)
    tour.create()
    tour.write()
    (taken,) = triad.json("backup", "metrics", *flags)["status"]["snapshots"]
    assert [s["key"] for s in triad.json("backups", "metrics")["snapshots"]] == [taken["key"]]
    assert "--into" in triad("restore", "metrics", "--yes", code=1).stderr
    assert taken["key"] in triad("restore", "metrics", "--into", tour.copy.name, "--yes").stdout
    tour.verify(tour.copy)

    remove(tour, tour.application, tour.copy)
    assert [s["key"] for s in triad.json("backups", "prometheus/metrics", *flags)["snapshots"]] == [taken["key"]]
    triad("restore", "metrics", "-f", tour.file, *flags, "--yes")
    tour.verify(tour.application)


def test_elasticsearch(cluster, namespace, triad, flags):
    tour = ElasticsearchTour(cluster, namespace)
    tour.create()
    tour.write()
    taken = triad.json("backup", "search", *flags)
    (listed,) = triad.json("backups", "search")["snapshots"]
    assert (listed["name"], listed["indexCount"]) == (taken["status"]["key"], taken["status"]["indices"])

    tour.application.call("PUT", "/tour/_doc/later", {"number": -1})
    assert "has tour. Close or delete" in triad("restore", "search", "--yes", code=1).stderr
    triad("restore", "search", "--indices", "tour", "--rename", "(.+)", "old-$1", "--yes")
    assert tour.application.count("old-tour") == tour.application.count("tour") - 1
    tour.application.call("POST", "/tour/_close")
    done = triad("restore", "search", "--from", taken["metadata"]["name"], "--indices", "to*", "--yes")
    assert "of what is replaced, in the source's destination" in done.stderr
    assert "the closed indices tour" in done.stderr
    tour.verify(tour.application)

    remove(tour, tour.application)
    assert triad.json("backups", "search", "-f", tour.file, *flags)["snapshots"] == [listed]
    triad("restore", "search", "-f", tour.file, *flags, "--yes", timeout=600)
    tour.verify(tour.application)


def test_the_job_that_reads_the_bucket_explains_failures_and_leaves_nothing(cluster, namespace, triad, flags, bucket):
    def failure(*more):
        return triad("backups", "etcd/db", *flags, *more, code=1).stderr

    assert "BucketMissing" in failure("--destination", "s3://not-created")
    assert "Cannot pull Not/An/Image" in failure("--image", "Not/An/Image")
    assert 'serviceaccount "absent" not found' in failure("--service-account", "absent")
    gone(cluster, namespace, "batch/v1", "Job")

    with triad.start("backups", "etcd/db", *flags) as process:
        eventually(lambda: State(bool(cluster.list_("batch/v1", "Job", namespace)), "no Job"), 60)
        process.send_signal(signal.SIGKILL)
    gone(cluster, namespace, "batch/v1", "Job")
    gone(cluster, namespace, "v1", "Pod")
    assert bucket.objects() == []
