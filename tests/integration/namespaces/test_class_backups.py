"""The chart's operators give a team its access to a real MinIO, under their own RBAC rules."""

import json
import subprocess
import sys

import pytest
from pyrage import x25519

from tests.integration.chart.commands import OPERATORS
from tests.integration.chart.conftest import crds_removed_afterwards, release
from tests.support.class_backups import HOURLY
from tests.support.s3_fixtures import MinIOBucket, minio
from tests.support.servers import ACCESS, SECRET

__all__ = ["crds_removed_afterwards", "minio", "release"]

V1 = "data.triad.dev/v1"
CLUSTERS = ((V1, "EtcdCluster"), (V1, "ElasticsearchCluster"), ("monitoring.coreos.com/v1", "Prometheus"))


@pytest.fixture
def team(release, minio):
    """The namespace of a team that has a default class of each operator."""
    namespace = release.create_namespace()
    release.install()
    release.start(*OPERATORS.values())
    for purpose, data in (
        ("sts", {"access-key": ACCESS, "secret-key": SECRET}),
        ("encryption", {"key.txt": str(x25519.Identity.generate())}),
    ):
        metadata = {"name": purpose, "labels": {"triad.dev/class-secret": purpose}}
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": data}
        release.cluster.apply(secret, release.namespace)
    plain = {"destination": {"bucket": MinIOBucket(minio).bucket, "endpoint": minio.url, "sts": {"secretName": "sts"}}}
    encrypted = plain | {"clientEncryption": {"secretName": "encryption"}}
    scheduled = {"snapshots": [HOURLY]}
    storage = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}
    classes = {
        "EtcdClass": (scheduled | {"version": "3.6.16"}, encrypted),
        "ElasticsearchClass": (scheduled | {"version": "8.19.0", "nodeSets": [{"name": "all", "count": 1}]}, plain),
        "PrometheusClass": ({"prometheus": scheduled | {"storage": storage}}, encrypted),
    }
    selector = {"matchLabels": {"kubernetes.io/metadata.name": namespace}}
    for kind, (defaults, backups) in classes.items():
        spec = {"default": True, "namespaceSelector": selector, "defaults": defaults, "backups": backups}
        release.cluster.apply({"apiVersion": V1, "kind": kind, "metadata": {"name": namespace}, "spec": spec})
        release.eventually(lambda kind=kind: release.cluster.get(V1, kind, None, namespace)["status"].get("revision"))
    yield namespace
    for kind in classes:
        release.cluster.delete(V1, kind, None, namespace)


def test_access_is_granted_before_the_search_and_survives_the_class(release, team, kubeconfig):
    cluster = release.cluster

    def reasons(type_):
        statuses = (cluster.get(*kind, team, "db").get("status", {}) for kind in CLUSTERS)
        return [one["reason"] for status in statuses for one in status.get("conditions", ()) if one["type"] == type_]

    def secrets():
        found = cluster.list_("v1", "Secret", team)
        return {one["metadata"]["name"]: one["data"] for one in found if "-backup-" in one["metadata"]["name"]}

    manifests = [{"apiVersion": api, "kind": kind, "metadata": {"name": "db"}, "spec": {}} for api, kind in CLUSTERS]
    command = [sys.executable, "-m", "common.cli", "plan", "-f", "-", "-n", team, f"--kubeconfig={kubeconfig}"]
    preview = subprocess.run(command, input="\n---\n".join(map(json.dumps, manifests)), capture_output=True, text=True)
    assert (preview.returncode, "SecretMissing" in preview.stdout) == (0, False), preview.stdout + preview.stderr

    for manifest in manifests:
        cluster.apply(manifest, team)
    release.eventually(lambda: reasons("BackupAccessGranted") == ["CredentialsIssued"] * 3)
    release.eventually(lambda: reasons("EarlierBackupsIgnored") == ["SearchingBackups"] * 3)
    schedule = release.wait_for(V1, "PrometheusSnapshot", team, "db-hourly")
    assert schedule["metadata"]["ownerReferences"][0]["kind"] == "Prometheus"
    assert not any(one["spec"]["replicas"] for one in cluster.list_("apps/v1", "StatefulSet", team))
    before = secrets()
    volumes = [
        one for job in cluster.list_("batch/v1", "Job", team) for one in job["spec"]["template"]["spec"]["volumes"]
    ]
    assert {one["secret"]["secretName"] for one in volumes if "secret" in one} == set(before)
    assert len(before) == 5

    for kind in ("EtcdClass", "ElasticsearchClass", "PrometheusClass"):
        cluster.delete(V1, kind, None, team)
    release.eventually(lambda: reasons("ClassApplied") == ["ClassNotFound"] * 3)
    for name in before:
        cluster.delete("v1", "Secret", team, name)
    release.eventually(lambda: secrets().keys() == before.keys())
    assert {name for name, data in secrets().items() if data == before[name]} == {
        "db-etcd-backup-keys",
        "db-prometheus-backup-keys",
    }
    assert "Reconcile failed" not in release.logs()
