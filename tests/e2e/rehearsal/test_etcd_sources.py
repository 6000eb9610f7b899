"""Rehearsals of clusters whose backup is not an EtcdSnapshot."""

import time

from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.spec import Subject
from tests.e2e.bucket import AWS_SECRET, ENDPOINT
from tests.e2e.etcd.conftest import V1, V1BETA2
from tests.e2e.etcd.test_tls import put_secret
from tests.e2e.rehearsal.etcd_original import KEYS, LAST_REVISION, NEW, OLD, EtcdOriginal


def assert_passed_with_all_keys(status):
    assert status["phase"] == "Succeeded"
    assert f"{KEYS} keys" in next(step["message"] for step in status["steps"] if step["name"] == "Verify")


def test_standby_is_rehearsed_on_the_continuous_backup_without_a_promotion(cluster, namespace, bucket):
    primary = EtcdOriginal(cluster, namespace, bucket)
    spec = primary.spec | {"standby": {"destination": bucket.destination(f"{namespace}/db")}}
    primary.deploy(snapshots=[primary.schedule(continuous=True)])
    primary.apply("EtcdCluster", "standby", V1, spec=spec)

    def await_revision(least):
        primary.await_status(V1, "EtcdCluster", "standby", lambda s: s.get("standby", {}).get("revision", 0) >= least)

    await_revision(1)
    primary.write()
    await_revision(LAST_REVISION)
    edited = spec | {"version": NEW, "standby": spec["standby"] | {"promote": True}}
    status = primary.run(lambda: primary.create("upgrade", clusterName="standby", template=edited))
    assert_passed_with_all_keys(status)
    assert "timeline" in status["backup"]
    assert "The edit of spec.standby is not rehearsed" in status["unchecked"]


def test_legacy_cluster_with_its_own_certificates_and_no_volumes(cluster, namespace, bucket, triad):
    original = EtcdOriginal(cluster, namespace, bucket, V1BETA2)
    host = f"db-client.{namespace}.svc"
    ca = generate_ca("company", time.time())
    subject = Subject(common_name="db", names=(f"*.db.{namespace}.svc", host, "localhost"), server=True, client=True)
    pair = issue_certificate(ca, subject, time.time(), 86400)
    files = {"tls.crt": pair.certificate, "tls.key": pair.key, "ca.crt": ca.certificate}
    legacy = {"etcd-client.crt": pair.certificate, "etcd-client.key": pair.key, "etcd-client-ca.crt": ca.certificate}
    put_secret(original.etcd, "tls", files | legacy)
    tls = {"static": {"member": {"peerSecret": "tls", "serverSecret": "tls"}, "operatorSecret": "tls"}}
    original.spec = {"size": 3, "version": OLD, "TLS": tls}
    original.deploy()
    original.write("tls")
    s3 = {"path": f"{bucket.name}/db", "awsSecret": AWS_SECRET, "endpoint": ENDPOINT, "forcePathStyle": True}
    backup = {"etcdEndpoints": [f"https://{host}:2379"], "clientTLSSecret": "tls", "storageType": "S3", "s3": s3}
    original.apply("EtcdBackup", "one", V1BETA2, spec=backup)
    original.await_status(V1BETA2, "EtcdBackup", "one", lambda status: status.get("succeeded"))

    assert_passed_with_all_keys(original.rehearse(triad, original.edited(version=NEW)))
