"""`triad report` with a real API server and a team's role. No operator runs: the test writes the statuses."""

import time
from pathlib import Path

import yaml

from common.cli.clusters import parse_reference
from common.keys.core_keys import INSTALLATION
from tests.support.cli import fleet
from tests.support.recoverability import ago, drill, schedule

ETCD = parse_reference("etcd/db")[0][0][1].resource
DEPLOYMENT = Path(__file__).parents[3] / "deploy/etcd/deployment.yaml"


def test_a_viewer_gets_each_format_and_the_exit_code_follows_the_objectives(cluster, namespace, triad_as):
    triad = triad_as("view")
    now = time.time()
    found = fleet.cluster("etcd", "shop/db", backupSchedules=[schedule("3h", now=now)], drill=drill(now=now))

    def store(limit):
        spec = found["spec"] | {"recoveryObjectives": {"maxDataLoss": limit, "maxRestoreTime": "1m"}}
        metadata = {"name": "db", "annotations": found["metadata"]["annotations"]}
        manifest = {"apiVersion": found["apiVersion"], "kind": found["kind"], "metadata": metadata, "spec": spec}
        status = found["status"] | {"observedGeneration": cluster.apply(manifest, namespace)["metadata"]["generation"]}
        path = ETCD.path(namespace, "db", "status")
        cluster.request("PATCH", path, {"status": status}, content_type="application/merge-patch+json")

    assert "No clusters" in triad("report").stderr
    store("1d")
    done = triad("report")
    assert done.stdout.splitlines()[1].split()[:3] == ["etcd/db", "Met", "Scheduled"]
    assert "Not checked: Whether etcd-operator runs" in done.stderr

    store("2h")
    (entry,) = triad.json("report", "db", code=3)["clusters"]
    assert [(verdict["objective"], verdict["result"]) for verdict in entry["objectives"]] == [
        ("maxDataLoss", "Missed"),
        ("maxRestoreTime", "Met"),
    ]
    assert "maxDataLoss of 2h is missed" in triad("report", "-o", "html", code=3).stdout
    assert cluster.list_("batch/v1", "Job", namespace) == []


def create(cluster, namespace, name, labels, **status):
    found = fleet.cluster("etcd", f"shop/{name}", **status)
    metadata = {"name": name, "labels": labels}
    manifest = {"apiVersion": found["apiVersion"], "kind": found["kind"], "metadata": metadata, "spec": found["spec"]}
    created = cluster.apply(manifest, namespace)["metadata"]
    patch = {"status": found["status"] | {"observedGeneration": created["generation"]}}
    cluster.request("PATCH", ETCD.path(namespace, name, "status"), patch, content_type="application/merge-patch+json")
    return created["uid"]


def test_only_the_selected_clusters_decide_the_exit_code(cluster, namespace, triad):
    create(cluster, namespace, "db", {"tier": "production"}, backupSchedules=[schedule(now=time.time())])
    create(cluster, namespace, "cache", {}, backupSchedules=[])
    assert [group["name"] for group in triad.json("report", "--group-by", "label=tier", code=3)["groups"]] == [
        "",
        "production",
    ]
    assert [entry["name"] for entry in triad.json("report", "-l", "tier in (production)")["clusters"]] == ["db"]
    assert "label=team" in triad("report", "--group-by", "team", code=2).stderr


def test_the_shipped_role_lets_a_viewer_see_whether_the_operator_runs(cluster, namespace, triad_as):
    triad = triad_as("view")
    home = f"{namespace}-operator"
    cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": home}})
    for shipped in yaml.safe_load_all(DEPLOYMENT.read_text()):
        if shipped and shipped["metadata"]["name"] == "etcd-operator-lease-reader":
            cluster.apply(shipped | {"metadata": {"name": shipped["metadata"]["name"]}}, home)
    uid = create(cluster, namespace, "db", {}, backupSchedules=[schedule(now=time.time())])
    patch = {"metadata": {"annotations": {INSTALLATION: f"{home}/{uid}"}}}
    cluster.request("PATCH", ETCD.path(namespace, "db"), patch, content_type="application/merge-patch+json")

    def renew(age):
        _, lease = fleet.operator("etcd")
        metadata = {field: lease["metadata"][field] for field in ("name", "annotations")}
        spec = {"renewTime": ago(age, time.time()).replace("Z", ".000000Z"), "leaseDurationSeconds": 600}
        cluster.apply(lease | {"metadata": metadata, "spec": lease["spec"] | spec}, home)

    renew("0s")
    assert "Whether etcd-operator runs" not in triad("report").stderr
    renew("1h")
    assert triad.json("report", code=3)["clusters"][0]["result"] == "Unknown"
    assert "OperatorDown" in [blocker["reason"] for blocker in triad.json("why", "db")["blockers"]]
    cluster.delete("v1", "Namespace", None, home)
