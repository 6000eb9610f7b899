"""The streamer's Deployment under real RBAC, Pod Security and garbage collection. No pod runs."""

import json

from deploy.install.empty_start import start_empty

V1 = "data.triad.dev/v1"
NAME = "db-stream-hourly"
SELECTOR = {
    "app.kubernetes.io/name": "etcd-stream",
    "app.kubernetes.io/instance": "db",
    "triad.dev/kind": "EtcdCluster.data.triad.dev",
    "triad.dev/schedule": "hourly",
}
SCHEDULE = {"name": "hourly", "schedule": "@yearly", "destination": {"bucket": "backups"}, "continuous": True}


def earlier_deployment():
    """The operator creates none while no member runs, but it updates one that exists."""
    labels = {**SELECTOR, "app.kubernetes.io/managed-by": "etcd-operator"}
    pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "stream", "image": "outdated"}]}}
    spec = {"selector": {"matchLabels": SELECTOR}, "template": pod}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": NAME, "labels": labels}, "spec": spec}


def test_the_chart_grants_what_a_continuous_backup_needs(release):
    cluster = release.cluster
    team = release.create_namespace(**{"pod-security.kubernetes.io/enforce": "restricted"})
    release.install(watchNamespaces=[team])
    release.start("etcd-operator")
    resource = (V1, "EtcdCluster", team, "db")
    spec = {"size": 1, "version": "3.6.16", "snapshots": [SCHEDULE]}
    manifest = {"apiVersion": V1, "kind": "EtcdCluster", "metadata": {"name": "db"}, "spec": spec}
    start_empty(cluster, cluster.apply(manifest, team))

    def reason():
        conditions = cluster.get(*resource).get("status", {}).get("conditions", ())
        return next((c["reason"] for c in conditions if c["type"] == "ContinuousBackupHealthy"), None)

    assert release.wait_for("batch/v1", "CronJob", team, "db-snapshot-hourly")

    release.kubectl("create", "-n", team, "-f-", stdin=json.dumps(earlier_deployment()))
    (pod,) = release.eventually(lambda: cluster.pods(team, "app.kubernetes.io/name=etcd-stream"))
    assert pod["spec"]["containers"][0]["args"][:2] == ["etcd_operator", "stream"]
    assert [toleration["tolerationSeconds"] for toleration in pod["spec"]["tolerations"]] == [30, 30]
    release.eventually(lambda: reason() == "StreamerStarting")

    cluster.patch(*resource, {"spec": {"snapshots": [{**SCHEDULE, "suspend": True}]}})
    release.eventually(lambda: not cluster.get("apps/v1", "Deployment", team, NAME) and reason() is None)
    assert "overrides applied fields" not in release.logs()
