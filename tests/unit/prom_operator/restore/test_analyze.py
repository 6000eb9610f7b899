"""A PrometheusRestore restores the volumes before it creates the Prometheus, and overwrites nothing."""

from __future__ import annotations

import json
from typing import Any

import msgspec
import pytest

from common.cli.features.backup import Place, RestoreRequest
from common.control.plan import Plan
from common.features.backups.api import Destination
from common.features.backups.formats.listing import StoredSnapshot
from common.features.backups.one_time.restore import CREATED_BY_RESTORE, CreateCluster
from prom_operator.backup.job_results import RestoreResult
from prom_operator.cli.backup import BACKUP
from prom_operator.restore.observation import CreateClaim
from tests.support.prom.observations import Cluster, Manifest, applied, prometheus, resource
from tests.unit.prom_operator.backup.test_analyze import PLACE, STORAGE, condition, job, pod_of, snapshot

TEMPLATE = {"replicas": 2, "storage": STORAGE, "retention": "90d"}
TAKEN = {"phase": "Succeeded", "snapshots": [{"key": "default/p/shard-0/x.tar", "shard": 0}]}


def restore(name: str = "q", source: Any = None, **template: Any) -> Manifest:
    whole = {"prometheusName": name, "source": source or {"snapshotName": "s"}, "template": {**TEMPLATE, **template}}
    return resource("PrometheusRestore", "r", whole)


def world(*manifests: Manifest) -> Cluster:
    cluster = Cluster({**snapshot(), "status": TAKEN}, *manifests)
    cluster.secret_there("s3")
    return cluster


def reconcile(cluster: Cluster) -> Plan:
    return cluster.plan("r", kind="PrometheusRestore")


def created_pvcs(plan: Plan) -> list[Manifest]:
    return [s.action.claim for s in plan.steps if isinstance(s.action, CreateClaim)]


def test_volumes_are_restored_before_the_prometheus_is_created() -> None:
    cluster = world(restore())
    plan = reconcile(cluster)
    created = created_pvcs(plan)
    assert [c["metadata"]["name"] for c in created] == [f"prometheus-q-db-prometheus-q-{n}" for n in (0, 1)]
    assert created[0]["metadata"]["labels"]["prometheus"] == "q", "as the StatefulSet would label it"
    jobs = applied(plan)
    args = pod_of(jobs[0])["containers"][0]["args"]
    assert {"--key=default/p/shard-0/x.tar", "--prefix=default/p", "--shards=1"} <= set(args)
    for pvc in created:
        cluster.put({**pvc, "metadata": {**pvc["metadata"], "uid": "c", "resourceVersion": "1"}})
    done = msgspec.json.encode(RestoreResult(key="default/p/shard-0/x.tar"))
    for number, item in enumerate(jobs):
        assert reconcile(cluster).status["phase"] == "Restoring"
        for manifest in job(item, done):
            cluster.put(manifest)
        assert bool(number) == any(isinstance(s.action, CreateCluster) for s in reconcile(cluster).steps)
    (step,) = reconcile(cluster).steps
    assert isinstance(step.action, CreateCluster)
    server = json.loads(step.action.manifest)
    assert server["spec"] == TEMPLATE, "just as the user wrote it"
    cluster.put({**server, "metadata": {**server["metadata"], "uid": "n", "resourceVersion": "9"}})
    plan = reconcile(cluster)
    assert (plan.status["phase"], plan.status["keys"]) == ("Succeeded", ["default/p/shard-0/x.tar"])


@pytest.mark.parametrize(
    ("manifests", "reason"),
    [
        ((restore("p"), prometheus("p")), "PrometheusExists"),
        ((restore(storage=None),), "NoVolume"),
        ((restore(replicas="two"),), "InvalidTemplate"),
        ((restore(shards=5000),), "InvalidTemplate"),
        ((restore("q" * 50),), "NameTooLong"),
    ],
)
def test_impossible_restore_fails_without_creating_anything(manifests: tuple[Manifest, ...], reason: str) -> None:
    plan = reconcile(world(*manifests))
    assert condition(plan, "Succeeded") == ("False", reason)
    assert (plan.steps, plan.status["phase"]) == ((), "Failed")


@pytest.mark.parametrize(
    ("source", "message"),
    [
        ({"snapshotName": "t"}, "PrometheusSnapshot t does not exist in this namespace"),
        ({"before": "2026-01-01T00:00:00Z"}, "Set spec.source.snapshotName or spec.source.destination"),
        ({"destination": {**PLACE, "secretName": "other"}}, "Secret other does not exist"),
    ],
)
def test_restore_waits_for_its_source(source: Any, message: str) -> None:
    plan = reconcile(world(restore(source=source)))
    assert (plan.steps, plan.status["phase"]) == ((), "Pending")
    assert message in plan.status["message"]


def test_existing_unlabeled_pvc_is_restored_to() -> None:
    """The cache omits a PVC without the operator's labels, but the Job's success proves that it exists."""
    cluster = world(restore(replicas=1))
    (item,) = applied(reconcile(cluster))
    for manifest in job(item, msgspec.json.encode(RestoreResult(key="default/p/shard-0/x.tar"))):
        cluster.put(manifest)
    (step,) = reconcile(cluster).steps
    assert isinstance(step.action, CreateCluster)


@pytest.mark.parametrize(
    ("template", "version"),
    [({}, "v2.53.3"), ({"version": "v3.5.0"}, "v3.5.0"), ({"image": "registry.example.com/mine:1"}, None)],
)
def test_restored_server_runs_the_version_of_the_snapshot_by_default(template: Any, version: str | None) -> None:
    cluster = world(restore(replicas=1, **template))
    (item,) = applied(reconcile(cluster))
    for manifest in job(item, msgspec.json.encode(RestoreResult(key="default/p/shard-0/x.tar", version="2.53.3"))):
        cluster.put(manifest)
    (step,) = reconcile(cluster).steps
    assert isinstance(step.action, CreateCluster)
    assert json.loads(step.action.manifest)["spec"].get("version") == version


def test_restore_from_a_schedule_ignores_later_snapshots() -> None:
    """Otherwise the replicas could restore different snapshots."""
    args = pod_of(applied(reconcile(world(snapshot("t", schedule="@daily"), restore(source={"snapshotName": "t"}))))[0])
    assert {"--schedule=t", "--before=2026-01-01T00:00:00Z"} <= set(args["containers"][0]["args"])


def test_failed_job_fails_the_restore() -> None:
    cluster = world(restore(replicas=1))
    (item,) = applied(reconcile(cluster))
    for manifest in job(
        item, msgspec.json.encode(RestoreResult(reason="VolumeNotEmpty", message="wal")), succeeded=False
    ):
        cluster.put(manifest)
    assert condition(reconcile(cluster), "Succeeded") == ("False", "VolumeNotEmpty")


def test_restore_recognizes_its_prometheus_by_uid() -> None:
    server = prometheus("q")
    server["metadata"]["annotations"] = {CREATED_BY_RESTORE: "uid-r"}
    assert reconcile(world(restore(), server)).status["phase"] == "Succeeded"


def test_command_restores_the_snapshots_that_it_showed_although_an_earlier_upload_may_still_finish() -> None:
    keys = [f"default/p/shard-{shard}/x.tar" for shard in (0, 1)]
    shown = [StoredSnapshot(name="x", prefix="default/p", key=k, time="2026-01-31T12:00:00Z", state="") for k in keys]
    place = Place(msgspec.convert(PLACE, Destination), "")
    template = TEMPLATE | {"shards": 2}
    source = BACKUP.restore_fields(RestoreRequest(None, place, shown, "q", template, {}, 0.0))["source"]
    jobs = applied(reconcile(world(restore(source=source, shards=2, replicas=1))))
    selectors = [a for j in jobs for a in pod_of(j)["containers"][0]["args"] if a.startswith(("--key", "--before"))]
    assert selectors == [f"--key={key}" for key in keys]
    assert "one key for each of the 3 shards" in reconcile(world(restore(source=source, shards=3))).status["message"]
