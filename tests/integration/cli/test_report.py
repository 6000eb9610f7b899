"""`triad report` with a real API server and a team's role. No operator runs: the test writes the statuses."""

import time

from common.cli.clusters import parse_reference
from tests.support.cli import fleet
from tests.support.recoverability import drill, schedule

ETCD = parse_reference("etcd/db")[0][0][1].resource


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
