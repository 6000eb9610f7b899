"""Defaults, precedence and spellings of the legacy kinds, as in the source of coreos/etcd-operator."""

from typing import Any

import pytest

from common.resources.decode import decode_spec
from etcd_operator.api import coreos_v1beta1, coreos_v1beta2, coreos_v1beta2_backup, coreos_v1beta2_restore, v1
from etcd_operator.operator import OPERATOR
from etcd_operator.restore.observation import resolve_legacy_source
from tests.support.legacy_plans import Planned

V1BETA1 = coreos_v1beta1.KIND
V1BETA2 = coreos_v1beta2.KIND
BACKUP = coreos_v1beta2_backup.KIND
RESTORE = coreos_v1beta2_restore.KIND
CLUSTER = {"size": 3, "version": "3.5.21"}
S3 = {"path": "backups/db", "awsSecret": "keys"}
ONCE = {"etcdEndpoints": ["https://db-client:2379"], "storageType": "S3", "s3": S3}
POLICY = {"storageType": "S3", "s3": {"s3Bucket": "backups"}}


def pod_spec(kind: Any, **spec: Any) -> dict[str, Any]:
    return Planned(OPERATOR, kind, {**CLUSTER, **spec}).templates["db"]["spec"]


def backup_arguments(**spec: Any) -> list[str]:
    (job,) = Planned(OPERATOR, BACKUP, {**ONCE, **spec}).objects("Job")
    return job["spec"]["template"]["spec"]["containers"][0]["args"]


def test_security_context_for_root_replaces_the_default():
    pod = pod_spec(V1BETA2, pod={"securityContext": {"runAsUser": 0}})
    assert pod["securityContext"] == {"runAsUser": 0}
    assert pod["containers"][0]["securityContext"]["capabilities"] == {"drop": ["ALL"], "add": ["DAC_OVERRIDE"]}


def test_another_user_loses_the_default_group_but_can_write_to_its_volume():
    context = pod_spec(V1BETA2, pod={"securityContext": {"runAsUser": 9000}})["securityContext"]
    assert (context["runAsUser"], context["runAsNonRoot"], context["fsGroup"]) == (9000, True, 65532)
    assert "runAsGroup" not in context


def test_security_context_without_a_user_does_not_run_etcd_as_root():
    assert pod_spec(V1BETA2, pod={"securityContext": {"runAsNonRoot": True}})["securityContext"]["runAsUser"] == 65532


@pytest.mark.parametrize(("kind", "field"), [(V1BETA1, "baseImage"), (V1BETA2, "repository")])
def test_empty_strings_select_the_defaults(kind: Any, field: str):
    assert pod_spec(kind, version="", **{field: ""})["containers"][0]["image"] == "quay.io/coreos/etcd:v3.2.13"


def test_v1beta1_base_image_and_token():
    pod = pod_spec(V1BETA1, baseImage="example.com/etcd", pod={"automountServiceAccountToken": True})
    assert (pod["containers"][0]["image"], pod["automountServiceAccountToken"]) == ("example.com/etcd:v3.5.21", True)


@pytest.mark.parametrize("kind", [V1BETA1, V1BETA2])
def test_tls_in_lower_case_is_not_served_in_plaintext(kind: Any):
    pod = pod_spec(kind, tls={"Static": {"member": {"ServerSecret": "server"}, "operatorSecret": "client"}})
    assert "--listen-client-urls=https://0.0.0.0:2379" in pod["containers"][0]["args"]


def test_v1beta1_backup_pod_places_the_jobs():
    tolerations = [{"key": "backup", "operator": "Exists"}]
    policy = {"labels": {"team": "a", "app": "etcd"}, "nodeSelector": {"pool": "jobs"}, "tolerations": tolerations}
    spec = {**CLUSTER, "pod": {"nodeSelector": {"disk": "ssd"}}, "backup": {**POLICY, "pod": policy}}
    planned = Planned(OPERATOR, V1BETA1, spec)
    (cron_job,) = planned.objects("CronJob")
    pod = cron_job["spec"]["jobTemplate"]["spec"]["template"]
    assert (pod["spec"]["nodeSelector"], pod["spec"]["tolerations"]) == ({"pool": "jobs"}, tolerations)
    assert (pod["metadata"]["labels"]["team"], pod["metadata"]["labels"].get("app")) == ("a", None)
    assert "spec.backup.pod.labels" in planned.ignored


def test_backup_field_in_another_case():
    assert "--tls=/var/run/triad/tls" in backup_arguments(ClientTLSSecret="db-client-tls")


def test_backup_accepts_what_a_go_client_sends():
    arguments = backup_arguments(s3={**S3, "awsSecret": ""}, clientTLSSecret="", backupPolicy={"timeoutInSecond": -1})
    assert arguments == backup_arguments(s3={"path": "backups/db"})


def test_endpoint_defaults_to_https():
    assert "--s3-endpoint=https://minio:9000" in backup_arguments(s3={**S3, "endpoint": "minio:9000"})


@pytest.mark.parametrize("given", [{}, {"forcePathStyle": False}, {"forcePathStyle": True}])
def test_restore_tells_an_omitted_path_style_from_false(given: dict[str, bool]):
    source = resolve_legacy_source(decode_spec(RESTORE, {"s3": {**S3, "endpoint": "minio:9000", **given}})[0])
    assert source.destination.path_style is given.get("forcePathStyle")
    assert source.destination.endpoint == "https://minio:9000"


@pytest.mark.parametrize(
    ("kind", "spec", "named"),
    [
        (V1BETA2, {**CLUSTER, "pod": {"nodeSelecter": {"a": "b"}}}, "did you mean nodeSelector?"),
        (V1BETA2, {**CLUSTER, "selfHosted": {"bootMemberClientEndpoint": "x"}}, "spec.selfHosted"),
        (V1BETA2, {**CLUSTER, "TLS": {"static": {"operatorSecret": "a"}}}, "operatorSecret"),
        (V1BETA1, {**CLUSTER, "pod": {"pv": {"volumeSizeInMB": 512}}}, "spec.pod.pv"),
        (V1BETA1, {**CLUSTER, "backup": {**POLICY, "autoDelete": True}}, "spec.backup.autoDelete"),
        (V1BETA1, {**CLUSTER, "backup": {**POLICY, "pod": {"antiAffinity": True}}}, "spec.backup.pod.antiAffinity"),
        (V1BETA1, {**CLUSTER, "backup": {"storageType": "S3"}}, "set s3.s3Bucket"),
        (BACKUP, {**ONCE, "gcs": {"path": "a/b"}}, "spec.gcs"),
        (BACKUP, {**ONCE, "clusterName": "other"}, "spec.clusterName"),
        (BACKUP, {**ONCE, "backupPolicy": {"maxBackups": 2}}, "maxBackups"),
        (BACKUP, {**ONCE, "backupPolicy": {"timeoutInSecond": 5}}, "raised to 30"),
        (BACKUP, {**ONCE, "s3": {**S3, "region": "eu-west-1"}}, "spec.s3.region"),
        (RESTORE, {"s3": S3, "etcdCluster": {"name": "db"}, "clusterSpec": {"size": 3}}, "spec.clusterSpec"),
        (RESTORE, {"s3": S3, "etcdCluster": {"name": "db"}, "abs": {"path": "a/b"}}, "spec.abs"),
    ],
)
def test_field_without_effect_is_named(kind: Any, spec: dict[str, Any], named: str):
    assert named in Planned(OPERATOR, kind, spec).ignored


@pytest.mark.parametrize(
    ("kind", "spec"),
    [
        (V1BETA1, {**CLUSTER, "backup": {**POLICY, "autoDelete": False}}),
        (V1BETA2, {**CLUSTER, "pod": {"DNSTimeoutInSecond": 0, "busyboxImage": ""}}),
        (BACKUP, ONCE),
        (RESTORE, {"s3": S3, "backupStorageType": "", "etcdCluster": {"name": "db"}}),
    ],
)
def test_zero_values_are_not_named(kind: Any, spec: dict[str, Any]):
    planned = Planned(OPERATOR, kind, spec)
    assert (planned.condition("Accepted")["status"], planned.ignored) == ("True", "")


@pytest.mark.parametrize(
    ("kind", "spec", "remedy"),
    [
        (V1BETA2, {"version": "3.3.10"}, "spec.repository to gcr.io/etcd-development/etcd"),
        (V1BETA2, {}, "spec.repository to gcr.io/etcd-development/etcd"),
        (V1BETA1, {"version": "3.1.8"}, "spec.baseImage to a registry"),
        (v1.KIND, {"version": "3.4.0"}, "spec.repository"),
        (V1BETA2, {"version": "3.3.27"}, ""),
        (V1BETA2, {"version": "3.5.21"}, ""),
        (V1BETA2, {"version": "3.3.10", "repository": "example.com/etcd"}, ""),
    ],
)
def test_old_image_is_reported_with_a_remedy(kind: Any, spec: dict[str, Any], remedy: str):
    message = Planned(OPERATOR, kind, {"size": 3, **spec}).condition("AtRisk")["message"]
    assert ("schema 1" in message) == bool(remedy)
    assert remedy in message
