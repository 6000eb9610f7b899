"""The preconditions, Jobs and status of a PrometheusSnapshot."""

from __future__ import annotations

import json
from typing import Any

import pytest

from common.control.plan import Delete, Plan
from common.features.backups.formats.result import encode_with_newest
from prom_operator.api.v1_snapshot import KIND
from prom_operator.backup.job_results import SnapshotResult, SnapshotSummary
from tests.support.prom.observations import Cluster, Manifest, applied, prometheus, resource

PLACE = {"bucket": "backups", "endpoint": "http://s3:7070", "pathStyle": True, "secretName": "s3"}
STORAGE = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "50Gi"}}}}}
READY: dict[str, Any] = {"storage": STORAGE}


def snapshot(name: str = "s", **spec: Any) -> Manifest:
    return resource("PrometheusSnapshot", name, {"prometheusName": "p", "destination": PLACE, **spec})


def world(server: Manifest | None, *others: Manifest) -> Cluster:
    """Return a cluster in which the first replica of each shard is ready."""
    cluster = Cluster(*((server,) if server is not None else ()), *others)
    cluster.secret_there("s3")
    if server is not None:
        for created in applied(cluster.settle()):
            if created["kind"] == "StatefulSet":
                cluster.put(pod(f"{created['metadata']['name']}-0"))
    return cluster


def pod(name: str, ready: str = "True") -> Manifest:
    metadata = {"name": name, "namespace": "default", "uid": name, "resourceVersion": "1" if ready == "True" else "2"}
    return {
        "apiVersion": "v1", "kind": "Pod", "metadata": metadata,
        "status": {"conditions": [{"type": "Ready", "status": ready}]},
    }  # fmt: skip


def reconcile(cluster: Cluster, name: str = "s") -> Plan:
    return cluster.plan(name, kind="PrometheusSnapshot")


def condition(plan: Plan, type_: str) -> tuple[str, str]:
    return next(((c.status, c.reason) for c in plan.conditions if c.type == type_), ("", ""))


def pod_of(manifest: Manifest) -> Any:
    spec = manifest["spec"].get("jobTemplate", manifest)["spec"]
    return spec["template"]["spec"]


def job(manifest: Manifest, result: bytes, *, succeeded: bool = True, ended: bool = True) -> list[Manifest]:
    """Return a started or finished Job and its pod."""
    version = "8" if ended else "7"
    meta = {**manifest["metadata"], "uid": "j", "resourceVersion": version, "creationTimestamp": "2026-01-01T00:00:00Z"}
    ends = {
        "type": "Complete" if succeeded else "Failed",
        "status": "True",
        "lastTransitionTime": "2026-01-01T00:02:00Z",
    }
    state = {"terminated": {"exitCode": 0, "message": result.decode()}}
    labels = {**manifest["metadata"]["labels"], "batch.kubernetes.io/job-name": meta["name"]}
    pod = {
        "apiVersion": "v1", "kind": "Pod", "metadata": {**meta, "name": f"{meta['name']}-x", "labels": labels},
        "status": {"containerStatuses": [{"name": "snapshot", "state": state}]},
    }  # fmt: skip
    status = {"startTime": "2026-01-01T00:00:00Z", "conditions": [ends] if ended else []}
    return [{**manifest, "metadata": meta, "status": status}, pod]


@pytest.mark.parametrize(
    ("server", "reason"),
    [
        (None, "PrometheusMissing"),
        (prometheus(), "NoVolume"),
        (prometheus(storage={"emptyDir": {}}), "NoVolume"),
        (
            prometheus(
                storage={"volumeClaimTemplate": {"spec": {"accessModes": ["ReadWriteOncePod"]}}},
            ),
            "VolumeNotShared",
        ),
        (prometheus(**READY, listenLocal=True), "ListensLocally"),
    ],
)
@pytest.mark.parametrize("schedule", [None, "@hourly"])
def test_blocker_is_reported_and_nothing_is_created(server: Manifest | None, reason: str, schedule: str | None) -> None:
    plan = reconcile(world(server, snapshot(schedule=schedule)))
    assert condition(plan, "Possible") == ("False", reason)
    assert plan.steps == ()
    assert plan.requeue_after is not None, "it must resume once the problem is fixed"


def test_snapshot_needs_a_ready_pod_but_no_admin_api() -> None:
    cluster = world(prometheus(storage=STORAGE), snapshot())
    assert applied(reconcile(cluster))
    cluster.put(pod("prometheus-p-0", ready="False"))
    assert (reconcile(cluster).reasons[0].code, reconcile(cluster).steps) == ("PodsNotReady", ())


def test_job_cannot_write_to_the_volume_of_the_server() -> None:
    (job,) = applied(reconcile(world(prometheus(**READY), snapshot())))
    mounts = job["spec"]["template"]["spec"]["containers"][0]["volumeMounts"]
    assert [mount.get("readOnly") for mount in mounts if mount["name"] == "data"] == [True]


def test_missing_secret_and_invalid_schedule_are_reported() -> None:
    cluster = Cluster(prometheus(**READY), snapshot(), snapshot("t", schedule="61 * * * *"))
    assert condition(reconcile(cluster), "Possible") == ("False", "SecretMissing")
    assert condition(reconcile(cluster, "t"), "Possible") == ("False", "InvalidSchedule")


def test_each_shard_has_a_job_with_the_node_volume_and_user_of_its_first_replica() -> None:
    cluster = world(prometheus(**READY, shards=2, replicas=2, routePrefix="/m"), snapshot())
    first, second = applied(reconcile(cluster))
    pod = pod_of(second)
    assert pod["securityContext"]["runAsUser"] == 1000, "only the owner of the files can delete them"
    pvc = "prometheus-p-db-prometheus-p-shard-1-0"
    assert {"name": "data", "persistentVolumeClaim": {"claimName": pvc}} in pod["volumes"]
    mounts = {m["mountPath"]: m for m in pod["containers"][0]["volumeMounts"]}
    assert mounts["/prometheus"]["subPath"] == "prometheus-db"
    assert mounts["/var/run/triad/s3"]["readOnly"]
    (term,) = pod["affinity"]["podAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]
    assert term["labelSelector"]["matchLabels"] == {"statefulset.kubernetes.io/pod-name": "prometheus-p-shard-1-0"}
    args = pod["containers"][0]["args"]
    assert "--url=http://prometheus-p-shard-1-0.prometheus-operated.default.svc:9090/m" in args
    assert {"--prefix=default/p/shard-1", "--owner-uid=uid-p", "--label=s", "--path-style"} <= set(args)
    assert "--prefix=default/p/shard-0" in pod_of(first)["containers"][0]["args"]


def test_credentials_are_readable_without_fs_group() -> None:
    cluster = world(prometheus(**READY, securityContext={"runAsNonRoot": True}), snapshot())
    pod = pod_of(applied(reconcile(cluster))[0])
    assert pod["securityContext"]["runAsUser"] == 65534
    assert next(v for v in pod["volumes"] if v["name"] == "s3")["secret"]["defaultMode"] == 0o444


def test_each_shard_has_a_cron_job_that_is_deleted_with_it() -> None:
    request = snapshot(schedule="@daily", retention={"count": 7, "maxAge": "240h"})
    cluster = world(prometheus(**READY, shards=2), request)
    created = applied(cluster.settle("s", "PrometheusSnapshot"))
    assert [m["metadata"]["name"] for m in created] == ["s-snapshot-shard-0", "s-snapshot-shard-1"]
    assert {"--schedule=s", "--keep=7", "--max-age=864000"} <= set(pod_of(created[0])["containers"][0]["args"])
    cluster.put(prometheus(**READY))
    gone = [s.action.name for s in reconcile(cluster).steps if isinstance(s.action, Delete)]
    assert gone == ["s-snapshot-shard-1"]


def test_snapshot_succeeds_permanently_once_all_shards_have() -> None:
    cluster = world(prometheus(**READY, shards=2), snapshot())
    jobs = applied(reconcile(cluster))
    for shard, item in enumerate(jobs):
        taken = SnapshotSummary(f"default/p/shard-{shard}/x.tar", "2026-01-01T00:00:00Z", 9, 1_000, 61_001, "3.5.0")
        for manifest in job(
            item, encode_with_newest(SnapshotResult(bucket="backups", shard=shard, taken=taken), ()), ended=shard == 0
        ):
            cluster.put(manifest)
    assert reconcile(cluster).status["phase"] == "Running"
    for manifest in job(jobs[1], encode_with_newest(SnapshotResult(bucket="backups", shard=1, taken=taken), ())):
        cluster.put(manifest)
    plan = reconcile(cluster)
    assert (plan.status["phase"], plan.status["bucket"]) == ("Succeeded", "backups")
    assert {(s["shard"], s["samplesUntil"]) for s in plan.status["snapshots"]} == {
        (0, "1970-01-01T00:01:01Z"),
        (1, "1970-01-01T00:01:01Z"),
    }
    assert [n.reason for n in plan.events] == ["SnapshotTaken", "SnapshotTaken"]
    alone = Cluster({**snapshot(), "status": json.loads(json.dumps(dict(plan.status)))})
    assert reconcile(alone).status == plan.status, "the status outlives the Jobs and the Prometheus"


def test_failure_reports_the_message_of_the_job() -> None:
    cluster = world(prometheus(**READY), snapshot())
    (item,) = applied(reconcile(cluster))
    result = encode_with_newest(SnapshotResult(reason="PrefixTaken", message="backups/default/p holds others'"), ())
    for manifest in job(item, result, succeeded=False):
        cluster.put(manifest)
    plan = reconcile(cluster)
    assert condition(plan, "Succeeded") == ("False", "PrefixTaken")
    assert plan.status["message"] == "PrefixTaken: backups/default/p holds others'"


@pytest.mark.parametrize("name", ["a.b.c", "x" * 63, "a-snapshot-b"])
@pytest.mark.parametrize("schedule", [None, "@daily"])
def test_any_valid_resource_name_gives_valid_job_names(name: str, schedule: str | None) -> None:
    cluster = world(prometheus(**READY), snapshot(name, schedule=schedule))
    (created,) = applied(reconcile(cluster, name))
    assert len(created["metadata"]["name"]) <= (63 if schedule is None else 52)


def test_name_too_long_for_a_label_is_refused() -> None:
    assert (
        condition(reconcile(world(prometheus(**READY), snapshot("x" * 64)), "x" * 64), "Possible")[1] == "NameTooLong"
    )


def test_snapshot_may_share_the_name_of_a_prometheus() -> None:
    assert KIND.family == "snapshot"
