"""Each application is backed up to Azurite or a volume, loses its namespace, and is restored.

The test images of Elasticsearch have no repository-azure, so only its refusal is tested there.
"""

import json
import subprocess
import tarfile
import time

import pytest

from common.storage.backends import open_storage
from common.storage.transfer.storage import BucketConfig
from deploy.install.waiting import State, eventually
from es_operator.repositories.jobs.files import RepositoryFiles
from tests.e2e.cli.conftest import triad, triad_as, workstation
from tests.e2e.recreation.destinations import ENDPOINT, Container, Volume, azurite_in_cluster
from tests.e2e.recreation.scenario import await_scheduled_snapshot
from tests.e2e.recreation.test_elasticsearch import ElasticsearchApplication
from tests.e2e.recreation.test_etcd import EtcdApplication
from tests.e2e.recreation.test_lost_namespace import apply, await_reason, lose_namespace
from tests.e2e.recreation.test_prometheus import PrometheusApplication
from tests.support.servers import program
from tests.support.storages import age_key

__all__ = ["triad", "triad_as", "workstation"]
pytestmark = pytest.mark.timeout(1500)


@pytest.fixture(scope="module")
def azurite(cluster, kubeconfig):
    with azurite_in_cluster(cluster, kubeconfig) as url:
        yield url


@pytest.fixture
def destination(cluster, namespace, request):
    made = []

    def make(kind, **options):
        url = (request.getfixturevalue("azurite"),) if kind is Container else ()
        made.append(kind(cluster, namespace, *url, **options))
        made[-1].give_access()
        return made[-1]

    yield make
    for one in made:
        one.discard()


def await_condition(application, type_, reason):
    def reported():
        conditions = application.status(application.kind, application.name, application.api_version).get("conditions")
        found = [c for c in conditions or () if c["type"] == type_]
        return State([c["reason"] for c in found] == [reason], str(found or conditions))

    eventually(reported, 400, f"{type_} {reason}")


def lose(application):
    application.bucket.keep()
    lose_namespace(application)
    application.bucket.give_access()


def results(report):
    return {check["result"] for check in report["checks"]}


class StreamingEtcd(EtcdApplication):
    def __init__(self, *arguments):
        super().__init__(*arguments)
        self.more = {}
        self.schedule = {"continuous": True, "schedule": "@daily"}

    def spec(self):
        spec = super().spec()
        return spec | {"snapshots": [spec["snapshots"][0] | self.schedule], **self.more}


@pytest.mark.parametrize("kind", [Container, Volume])
def test_etcd_returns_to_a_revision_of_an_encrypted_stream(
    cluster, namespace, destination, kind, triad, request, tmp_path
):
    etcd = StreamingEtcd(cluster, namespace, destination(kind, encrypted=True))
    request.addfinalizer(etcd.close)
    etcd.schedule["drill"] = "@every 45s"
    etcd.apply_original()
    etcd.log_in()
    await_condition(etcd, "ContinuousBackupHealthy", "Streaming")  # earlier revisions are not recoverable
    etcd.write("run", 1)
    assert triad.json("backup", "db")["status"]["key"].endswith(".db.age")
    etcd.write("run", 2)

    def window():
        return next(iter(triad.json("backups", "db").get("windows", ())), {"lastRevision": 0})

    # Only the writes of this test have a revision.
    etcd.write("run", 3)
    eventually(lambda: State(window()["lastRevision"] == 4, "behind"), 120, "the stream")
    await_condition(etcd, "DrillFailed", "Restored")
    assert results(triad.json("backups", "verify", "db")) == {"OK"}
    triad("backups", "download", "db", str(file := tmp_path / "snapshot.db"))
    status = [program("etcd-3.6.16", "etcdutl"), "snapshot", "status", file, "--write-out=json"]
    assert json.loads(subprocess.check_output(status))["revision"] == 4
    assert (file.stat().st_mode & 0o777, [left.name for left in tmp_path.glob(".snap*")]) == (0o600, [])

    pods = etcd.pod_uids()
    other = destination(Volume, encrypted=False, name="second", mode="ReadWriteOnce")
    assert results(triad.json("backups", "copy", "db", "--to", other.url)) == {"OK"}
    etcd.apply("EtcdRestore", "exclusive", {"clusterName": "db", "source": {"destination": other.destination()}})
    eventually(
        lambda: State("not ReadWriteMany" in str(found := etcd.status("EtcdRestore", "exclusive")), str(found)),
        60,
        "a refusal",
    )
    cluster.delete(etcd.api_version, "EtcdRestore", namespace, "exclusive")
    cluster.apply(
        {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "wrong"}, "stringData": {"k": age_key()}}, namespace
    )
    refused = triad("restore", "db", "--encryption-secret", "wrong", "--yes", code=1)
    assert ("EncryptionKeyMissing" in refused.stderr + refused.stdout, etcd.pod_uids()) == (True, pods)

    lose(etcd)
    etcd.more = {"restoreFrom": {"toRevision": 3}}
    del etcd.schedule["drill"]
    etcd.apply_original()
    etcd.log_in()
    assert etcd.stored("run") == {1, 2}
    etcd.run_once("EtcdSnapshot", "after", {"clusterName": "db"})


@pytest.mark.parametrize("kind", [Container, Volume])
def test_prometheus(cluster, namespace, destination, kind, triad, triad_as, tmp_path):
    prometheus = PrometheusApplication(cluster, namespace, destination(kind, encrypted=True))
    apply(prometheus, optional=False)
    prometheus.log_in()
    prometheus.write("first", 7)
    await_scheduled_snapshot(prometheus, since=time.time() + 1)
    triad("backups", "download", "p", str(file := tmp_path / "blocks.tar"))
    with tarfile.open(file) as archive:
        assert any(name.endswith("/meta.json") for name in archive.getnames())

    lose(prometheus)
    apply(prometheus, optional=True)
    await_reason(prometheus, "NotStartedEmpty")
    prometheus.log_in()
    assert prometheus.stored("first") == {7}
    assert results(triad_as("edit").json("backups", "verify", "p")) == {"OK"}


class Elasticsearch(ElasticsearchApplication):
    schedules = ()

    def spec(self):
        spec = super().spec()
        return spec | {"snapshots": [spec["snapshots"][0] | one for one in self.schedules]}


def test_elasticsearch_on_a_volume(cluster, namespace, destination, triad, triad_as, tmp_path):
    search = Elasticsearch(cluster, namespace, destination(Volume, encrypted=False))
    search.apply_original()
    search.log_in()
    search.write("first", 7)
    pods = search.pod_uids()

    search.schedules = [{"destination": {"volume": {"claimName": "absent"}}}]
    search.apply_original()
    await_condition(search, "SnapshotsSucceed", "VolumeMissing")
    search.schedules = [{"destination": {"azure": {"account": "any", "container": "any"}}}]
    azure = destination(Container, encrypted=False)
    search.schedules[0]["destination"]["secretName"] = "azure"
    search.apply_original()
    await_condition(search, "SnapshotsSucceed", "PluginMissing")
    assert search.pod_uids() == pods

    search.schedules = [{"schedule": "@daily", "drill": "@every 1m"}]
    search.apply_original()
    search.run_once("ElasticsearchSnapshot", "one", {"clusterName": search.name})
    await_condition(search, "DrillFailed", "Restored")
    assert results(triad.json("backups", "verify", "find")) == {"OK"}
    flags = ("--to", azure.url, "--to-endpoint", ENDPOINT, "--to-secret", "azure")
    assert results(triad.json("backups", "copy", "find", *flags)) == {"OK"}
    triad("backups", "download", "find", str(file := tmp_path / "repository.tar"))
    with tarfile.open(file) as archive:
        archive.extractall(unpacked := tmp_path / "repository", filter="data")
    local = open_storage(BucketConfig(provider="volume", bucket="local", directory=str(unpacked)))
    assert [check.result for check in RepositoryFiles(local, "").check()] == ["OK"]
    next(unpacked.rglob("__*")).unlink()
    assert [check.message for check in RepositoryFiles(local, "").check()] == ["The file is missing"]

    lose(search)
    search.schedules = [{}]
    apply(search, optional=True)
    await_reason(search, "NotStartedEmpty")
    search.log_in()
    assert search.stored("first") == {7}
    await_scheduled_snapshot(search, since=time.time())

    # Through Azure and back, and then restored from the copy.
    azure.give_access()
    triad = triad_as("edit")
    second = destination(Volume, encrypted=False, name="second")
    source = ("--destination", azure.url, "--endpoint", ENDPOINT, "--secret", "azure")
    assert results(triad.json("backups", "copy", "find", *source, "--to", second.url)) == {"OK"}
    search.rest.ask("DELETE", f"/{next(iter(search.rest.ask('GET', '/*-first')))}", timeout=60)
    triad("restore", "find", "--destination", second.url, "--yes", timeout=600)
    search.connect()
    assert search.stored("first") == {7}
