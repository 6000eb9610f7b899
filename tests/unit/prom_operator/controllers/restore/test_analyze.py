"""PrometheusRestore: volumes are filled before there is a Prometheus, and nothing that is there is touched."""

from __future__ import annotations

import json
from typing import Any

import msgspec
import pytest

from common.control.plan import Plan
from common.snapshot.restore import CREATED_BY_RESTORE, CreateCluster
from prom_operator.controllers.restore.observation import CreateClaim
from prom_operator.server.observation.job_results import RestoreResult
from tests.support.prom.observations import Cluster, Manifest, applied, prometheus, resource
from tests.unit.prom_operator.controllers.snapshot.test_analyze import PLACE, STORAGE, condition, job, pod_of, snapshot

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


def claims(plan: Plan) -> list[Manifest]:
    return [s.action.claim for s in plan.steps if isinstance(s.action, CreateClaim)]


def test_volumes_come_first_then_the_prometheus_then_it_is_over() -> None:
    cluster = world(restore())
    plan = reconcile(cluster)
    made = claims(plan)
    assert [c["metadata"]["name"] for c in made] == [f"prometheus-q-db-prometheus-q-{n}" for n in (0, 1)]
    assert made[0]["metadata"]["labels"]["prometheus"] == "q", "as the StatefulSet would label it"
    jobs = applied(plan)
    words = pod_of(jobs[0])["containers"][0]["args"]
    assert {"--key=default/p/shard-0/x.tar", "--prefix=default/p", "--shards=1"} <= set(words)
    for claim in made:
        cluster.put({**claim, "metadata": {**claim["metadata"], "uid": "c", "resourceVersion": "1"}})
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
def test_what_cannot_be_fails_at_once_and_makes_nothing(manifests: tuple[Manifest, ...], reason: str) -> None:
    plan = reconcile(world(*manifests))
    assert condition(plan, "Succeeded") == ("False", reason)
    assert (plan.steps, plan.status["phase"]) == ((), "Failed")


@pytest.mark.parametrize(
    ("source", "message"),
    [
        ({"snapshotName": "t"}, "there is no PrometheusSnapshot t in this namespace"),
        ({"before": "2026-01-01T00:00:00Z"}, "say which snapshot"),
        ({"destination": {**PLACE, "secretName": "other"}}, "the Secret other is not there"),
    ],
)
def test_it_waits_for_its_source(source: Any, message: str) -> None:
    plan = reconcile(world(restore(source=source)))
    assert (plan.steps, plan.status["phase"]) == ((), "Pending")
    assert message in plan.status["message"]


def test_a_claim_of_somebody_else_is_filled_like_any_other() -> None:
    """Without the labels of ours it is never seen; its Job would not have ended without it."""
    cluster = world(restore(replicas=1))
    (item,) = applied(reconcile(cluster))
    for manifest in job(item, msgspec.json.encode(RestoreResult(key="default/p/shard-0/x.tar"))):
        cluster.put(manifest)
    (step,) = reconcile(cluster).steps
    assert isinstance(step.action, CreateCluster)


def test_of_a_schedule_the_newest_is_taken_that_was_there_when_the_restore_was_asked_for() -> None:
    """Or its replicas could come back with different data."""
    words = pod_of(
        applied(reconcile(world(snapshot("t", schedule="@daily"), restore(source={"snapshotName": "t"}))))[0]
    )
    assert {"--schedule=t", "--before=2026-01-01T00:00:00Z"} <= set(words["containers"][0]["args"])


def test_a_job_that_failed_ends_it_and_no_prometheus_is_made() -> None:
    cluster = world(restore(replicas=1))
    (item,) = applied(reconcile(cluster))
    for manifest in job(
        item, msgspec.json.encode(RestoreResult(reason="VolumeNotEmpty", message="wal")), succeeded=False
    ):
        cluster.put(manifest)
    assert condition(reconcile(cluster), "Succeeded") == ("False", "VolumeNotEmpty")


def test_its_own_prometheus_is_known_by_its_uid() -> None:
    server = prometheus("q")
    server["metadata"]["annotations"] = {CREATED_BY_RESTORE: "uid-r"}
    assert reconcile(world(restore(), server)).status["phase"] == "Succeeded"
