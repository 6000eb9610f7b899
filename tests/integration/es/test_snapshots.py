"""The objects and status of schedules, on-demand snapshots and restores, against a real API server."""

from __future__ import annotations

import base64
import json
import time
from typing import Any

import pytest
from kubernetes import client as official

from tests.integration.es.conftest import HUB, Clusters, status_of
from tests.support.waiting import eventually

NODE_SETS = [{"name": "all", "count": 3}]
PLACE = {"bucket": "backups", "endpoint": "http://s3:7070", "pathStyle": True, "secretName": "s3"}
HOURLY = {"name": "hourly", "schedule": "@every 2m", "destination": PLACE, "retention": {"count": 2}}


def give_keys(clusters: Clusters, secret_key: str) -> None:
    data = {"access-key": "a", "secret-key": secret_key}
    body = {"metadata": {"name": "s3"}, "stringData": data}
    if "s3" in {s.metadata.name for s in clusters.core.list_namespaced_secret(clusters.namespace).items}:
        clusters.core.patch_namespaced_secret("s3", clusters.namespace, body)
    else:
        clusters.core.create_namespaced_secret(clusters.namespace, body)


def cron_jobs(clusters: Clusters) -> dict[str, Any]:
    batch = official.BatchV1Api(clusters.core.api_client)
    return {c.metadata.name: c for c in batch.list_namespaced_cron_job(clusters.namespace).items}


def jobs(clusters: Clusters) -> dict[str, list[str]]:
    batch = official.BatchV1Api(clusters.core.api_client)
    found = batch.list_namespaced_job(clusters.namespace).items
    return {j.metadata.name: j.spec.template.spec.containers[0].args for j in found}


def client_of(clusters: Clusters) -> str:
    """Return the name of the S3 client that scheduled snapshots use."""
    found = cron_jobs(clusters).get("c-es-snapshot-hourly")
    if found is None:
        return ""
    words = found.spec.job_template.spec.template.spec.containers[0].args
    return str(next(w.removeprefix("--client=") for w in words if w.startswith("--client=")))


def create(clusters: Clusters, kind: str, name: str, **spec: Any) -> None:
    body = {"apiVersion": f"{HUB}/v1", "kind": kind, "metadata": {"name": name}, "spec": spec}
    custom = official.CustomObjectsApi(clusters.core.api_client)
    custom.create_namespaced_custom_object(HUB, "v1", clusters.namespace, f"{kind.lower()}s", body)


def status(clusters: Clusters, kind: str, name: str) -> dict[str, Any]:
    custom = official.CustomObjectsApi(clusters.core.api_client)
    found = custom.get_namespaced_custom_object(HUB, "v1", clusters.namespace, f"{kind.lower()}s", name)
    return dict(found.get("status") or {})


def test_changed_keys_change_the_keystore_and_no_template(clusters: Clusters) -> None:
    clusters.create("c", version="8.19.0", nodeSets=NODE_SETS, snapshots=[HOURLY])
    eventually(lambda: clusters.condition("c", "SnapshotsSucceed").get("reason") == "SecretMissing")
    assert cron_jobs(clusters) == {}
    give_keys(clusters, "hunter-1")
    first = eventually(lambda: client_of(clusters))
    before = clusters.stateful_sets()["c-es-all"].metadata.generation
    give_keys(clusters, "hunter-2")
    eventually(lambda: client_of(clusters) not in ("", first), lambda: client_of(clusters))
    keystore = clusters.core.read_namespaced_secret("c-es-keystore", clusters.namespace)
    stored = json.loads(base64.b64decode(keystore.data["entries.json"]))
    assert {v for n, v in stored.items() if n.endswith("secret_key")} == {"hunter-1", "hunter-2"}
    assert clusters.stateful_sets()["c-es-all"].metadata.generation == before, "no node restarts"
    assert "hunter-2" not in str(clusters.read("c")) + str(clusters.core.list_namespaced_event(clusters.namespace))


def test_schedule_is_created_and_deleted_with_its_entry(clusters: Clusters) -> None:
    give_keys(clusters, "k")
    clusters.create("c", version="8.19.0", nodeSets=NODE_SETS, snapshots=[HOURLY])
    eventually(lambda: "c-es-snapshot-hourly" in cron_jobs(clusters))
    clusters.edit("c", snapshots=[{**HOURLY, "schedule": "61 * * * *"}])
    eventually(lambda: clusters.condition("c", "SnapshotsSucceed").get("reason") == "InvalidSchedule")
    assert cron_jobs(clusters)["c-es-snapshot-hourly"].spec.schedule == "@every 2m"
    clusters.edit("c", snapshots=[])
    eventually(lambda: cron_jobs(clusters) == {})


def test_drill_is_applied_once_and_deleted_with_its_entry(clusters: Clusters) -> None:
    """The API server normalizes quantities and adds defaults, which must not cause another apply."""
    give_keys(clusters, "k")
    clusters.create("c", version="8.19.0", nodeSets=NODE_SETS, snapshots=[{**HOURLY, "drill": "@daily"}])
    made = eventually(lambda: cron_jobs(clusters).get("c-es-drill-snapshot-hourly"))
    time.sleep(3)
    clusters.core.create_namespaced_secret(clusters.namespace, {"metadata": {"name": "makes-it-look"}})
    time.sleep(3)
    found = cron_jobs(clusters)["c-es-drill-snapshot-hourly"]
    assert found.metadata.resource_version == made.metadata.resource_version
    clusters.edit("c", snapshots=[HOURLY])
    eventually(lambda: set(cron_jobs(clusters)) == {"c-es-snapshot-hourly"})


def test_on_demand_snapshot_reports_what_it_waits_for(clusters: Clusters) -> None:
    create(clusters, "ElasticsearchSnapshot", "one", clusterName="c")
    eventually(
        lambda: "no Elasticsearch cluster c" in status(clusters, "ElasticsearchSnapshot", "one").get("message", "")
    )
    clusters.create("c", version="8.19.0", nodeSets=NODE_SETS)
    create(clusters, "ElasticsearchSnapshot", "two", clusterName="c", destination=PLACE, indices=["logs-*"])
    eventually(lambda: "master election" in status(clusters, "ElasticsearchSnapshot", "two").get("message", ""))
    clusters.mark_formed("c")
    eventually(lambda: "Secret s3" in status(clusters, "ElasticsearchSnapshot", "two").get("message", ""))
    give_keys(clusters, "k")
    eventually(
        lambda: "c-es-all-2 to start" in status(clusters, "ElasticsearchSnapshot", "two").get("message", ""), seconds=60
    )
    # No pod starts here, and one that cannot start is not waited for.
    stuck = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "no nodes"}
    for ordinal in range(3):
        clusters.core.patch_namespaced_pod_status(
            f"c-es-all-{ordinal}", clusters.namespace, {"status": {"conditions": [stuck]}}
        )
    made = eventually(lambda: [a for name, a in jobs(clusters).items() if name.startswith("two-")], seconds=60)
    assert {"--index=logs-*", "--label=two"} <= set(made[0])


def test_restore_creates_the_cluster_from_its_template(clusters: Clusters) -> None:
    give_keys(clusters, "k")
    template = {"version": "8.19.0", "nodeSets": NODE_SETS}
    create(clusters, "ElasticsearchRestore", "again", clusterName="c", source={"destination": PLACE}, template=template)
    eventually(
        lambda: "c-es-all" in clusters.stateful_sets(), lambda: status(clusters, "ElasticsearchRestore", "again")
    )
    waits = eventually(lambda: status(clusters, "ElasticsearchRestore", "again").get("message"))
    assert "to elect a master" in waits or "Creating cluster c" in waits
    assert clusters.read("c")["metadata"].get("ownerReferences") is None, "the cluster must outlive the restore"


@pytest.mark.parametrize("place", [{"bucket": "Capital"}, {"bucket": "b", "endpoint": "s3:7070"}, {}])
def test_schema_rejects_an_invalid_destination(clusters: Clusters, place: dict[str, str]) -> None:
    wrong = {**HOURLY, "destination": place}
    assert status_of(lambda: clusters.create("c", version="8.19.0", nodeSets=NODE_SETS, snapshots=[wrong])) == 422
