"""Every Job of the three operators fits in with its application's pods."""

import msgspec
import pytest

from common.features.backups.api import StorageLocation, WebIdentity
from common.features.backups.job_settings import JobSettings
from common.features.backups.schedules.observe import job_start_error
from common.features.backups.workloads.job_pods import with_job_access
from common.kube.objects import Job
from es_operator.operator import OPERATOR as ELASTICSEARCH
from etcd_operator.operator import OPERATOR as ETCD
from prom_operator.operator import OPERATOR as PROMETHEUS
from tests.support.planning import applied, plan, pod_templates, resource

ROLE = "arn:aws:iam::111122223333:role/backup"
NODE_AFFINITY = {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 1, "preference": {}}]}
PVC = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}
LABELS = {"sidecar.istio.io/inject": "false", "team": "a"}
ANNOTATIONS = {"linkerd.io/inject": "disabled", "vault.hashicorp.com/agent-inject": "true"}
PLACED = {
    "serviceAccountName": "may-write-backups",
    "nodeSelector": {"kubernetes.io/arch": "amd64"},
    "tolerations": [{"operator": "Exists"}],
    "priorityClassName": "data",
    "affinity": {"nodeAffinity": NODE_AFFINITY},
}
LEAVE_FAILED_NODE = [
    {"key": f"node.kubernetes.io/{taint}", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}
    for taint in ("not-ready", "unreachable")
]


def schedules(destination, schedule):
    return [{"name": "h", "schedule": "@hourly", "drill": "@daily", "destination": destination, **schedule}]


def etcd(template, destination, schedule, jobs):
    spec = {"version": "3.6.16", "podTemplate": template, "snapshots": schedules(destination, schedule), "jobs": jobs}
    cluster = resource("EtcdCluster", "db", spec)
    restore = resource("EtcdRestore", "r", {"clusterName": "db", "source": {"destination": destination}})
    snapshot = resource("EtcdSnapshot", "s", {"clusterName": "db"})
    created = applied(ETCD, cluster, restore, snapshot)
    members = created["ConfigMap/db-members"]
    members["data"] |= {"ETCD_INITIAL_CLUSTER_STATE": "existing", "cluster-id": "c1"}
    return created | applied(ETCD, cluster, members, created["StatefulSet/db"])


def elasticsearch(template, destination, schedule, jobs):
    node_sets = [{"name": "all", "count": 3, "podTemplate": template}]
    spec = {"version": "8.19.0", "nodeSets": node_sets, "snapshots": schedules(destination, schedule), "jobs": jobs}
    return applied(ELASTICSEARCH, resource("ElasticsearchCluster", "shop", spec))


def prometheus(template, destination, schedule, jobs):
    spec = {**template.get("spec", {}), "podMetadata": template.get("metadata", {}), "storage": PVC}
    server = resource("Prometheus", "main", {**spec, "enableAdminAPI": True}, "monitoring.coreos.com/v1")
    backup = {"prometheusName": "main", "destination": destination, "schedule": "@hourly", "jobs": jobs, **schedule}
    restore = {"prometheusName": "new", "source": {"destination": destination}, "template": spec, "jobs": jobs}
    snapshots = applied(PROMETHEUS, resource("PrometheusSnapshot", "h", backup), server)
    return snapshots | applied(PROMETHEUS, resource("PrometheusRestore", "r", restore))


@pytest.fixture(params=[(etcd, 4), (elasticsearch, 2), (prometheus, 2)], ids=lambda param: param[0].__name__)
def jobs_of(request):
    """Returns the Jobs and CronJobs of one application."""
    build, count = request.param

    def jobs_of(template=None, destination=None, schedule=None, jobs=None):
        objects = build(template or {}, {"bucket": "backups", **(destination or {})}, schedule or {}, jobs or {})
        found = {name: o for name, o in objects.items() if o["kind"] in ("Job", "CronJob")}
        assert len(found) == count, list(found)
        return found

    return jobs_of


def containers(pod):
    return [*pod["spec"].get("initContainers", ()), *pod["spec"]["containers"]]


def programs(pod):
    return [c for c in containers(pod) if "/triad:" in c["image"]]


def env(container):
    return {variable["name"]: variable.get("value") for variable in container.get("env", ())}


def test_jobs_inherit_identity_placement_and_mesh_opt_outs_but_no_other_metadata(jobs_of):
    template = {"metadata": {"labels": LABELS, "annotations": ANNOTATIONS}, "spec": PLACED}
    for pod in pod_templates(jobs_of(template)).values():
        spec = pod["spec"]
        metadata = pod["metadata"]
        assert spec["affinity"]["nodeAffinity"] == NODE_AFFINITY
        assert all(spec[field] == PLACED[field] for field in PLACED.keys() - {"affinity", "tolerations"})
        assert spec["tolerations"] == [*LEAVE_FAILED_NODE, *PLACED["tolerations"]]
        assert spec["automountServiceAccountToken"] is False
        assert metadata["labels"].keys() & LABELS.keys() == {"sidecar.istio.io/inject"}
        assert metadata["annotations"].keys() & ANNOTATIONS.keys() == {"linkerd.io/inject"}


def test_tolerations_that_keep_no_job_on_a_failed_node_are_inherited_as_they_are(jobs_of):
    tolerations = [{"key": "pool", "operator": "Exists"}, {**LEAVE_FAILED_NODE[0], "tolerationSeconds": 20}]
    for pod in pod_templates(jobs_of({"spec": {"tolerations": tolerations}})).values():
        assert pod["spec"]["tolerations"] == tolerations


def test_jobs_do_not_opt_into_a_mesh_and_ask_an_injected_proxy_to_exit_with_them(jobs_of):
    for pod in pod_templates(jobs_of({"metadata": {"labels": {"sidecar.istio.io/inject": "true"}}})).values():
        assert "sidecar.istio.io/inject" not in pod["metadata"]["labels"]
        assert pod["metadata"]["annotations"]["sidecar.istio.io/nativeSidecar"] == "true"


def test_every_container_of_a_job_runs_as_the_applications_user(jobs_of):
    for pod in pod_templates(jobs_of({"spec": {"securityContext": {"runAsUser": 9000, "fsGroup": 9001}}})).values():
        assert pod["spec"]["securityContext"]["fsGroup"] == 9001
        users = {(pod["spec"]["securityContext"] | c["securityContext"])["runAsUser"] for c in containers(pod)}
        assert users == {9000}


def test_a_user_on_the_applications_container_is_inherited():
    template = {"spec": {"containers": [{"name": "etcd", "securityContext": {"runAsUser": 9000}}]}}
    pods = pod_templates(etcd(template, {"bucket": "backups"}, {}, {}))
    assert {p["spec"]["securityContext"]["runAsUser"] for name, p in pods.items() if "Job/" in name} == {9000}


def test_a_replaced_security_context_leaves_no_fixed_id_and_keeps_secrets_readable():
    template = {"spec": {"securityContext": {"$patch": "replace", "runAsNonRoot": True}}}
    pods = pod_templates(etcd(template, {"bucket": "backups", "secretName": "keys"}, {}, {}))
    assert [pod["spec"]["securityContext"] for pod in pods.values()] == [{"runAsNonRoot": True}] * 5
    volumes = [v for name, pod in pods.items() if "Job/" in name for v in pod["spec"]["volumes"]]
    assert {volume["secret"]["defaultMode"] for volume in volumes if "secret" in volume} == {0o444}


def test_the_jobs_own_template_overrides_what_is_inherited(jobs_of):
    job = {"name": "job", "env": [{"name": "HTTPS_PROXY", "value": "http://proxy"}]}
    own = {"metadata": {"labels": {"cost": "ops"}}, "spec": {"nodeSelector": None, "containers": [job]}}
    for pod in pod_templates(jobs_of({"spec": PLACED}, jobs={"podTemplate": own})).values():
        assert "nodeSelector" not in pod["spec"]
        assert pod["metadata"]["labels"]["cost"] == "ops"
        assert [c for c in containers(pod) if "HTTPS_PROXY" in env(c)] == programs(pod) != []


@pytest.mark.parametrize("deadline", [None, 600])
def test_every_job_has_a_deadline(jobs_of, deadline):
    for job in jobs_of(jobs={"activeDeadlineSeconds": deadline} if deadline else {}).values():
        found = job["spec"].get("jobTemplate", job)["spec"]["activeDeadlineSeconds"]
        assert found == deadline if deadline else found >= 7200


def test_a_destinations_identity_reaches_every_program(jobs_of):
    identity = {"roleArn": ROLE, "audience": "minio", "stsEndpoint": "https://sts.example.com"}
    destination = {"serviceAccountName": "backup", "webIdentity": identity}
    for pod in pod_templates(jobs_of({"spec": PLACED}, destination)).values():
        assert pod["spec"]["serviceAccountName"] == "backup"
        volume = next(v for v in pod["spec"]["volumes"] if v["name"] == "web-identity-token")
        assert volume["projected"]["sources"][0]["serviceAccountToken"]["audience"] == "minio"
        for program in programs(pod):
            mount = next(m for m in program["volumeMounts"] if m["name"] == volume["name"])
            assert env(program)["AWS_WEB_IDENTITY_TOKEN_FILE"] == f"{mount['mountPath']}/token"
            assert env(program)["AWS_ROLE_ARN"] == ROLE
            assert env(program)["AWS_ENDPOINT_URL_STS"] == identity["stsEndpoint"]


def test_a_member_that_downloads_a_snapshot_gets_the_access_of_the_job_that_checked_it():
    job = {
        "name": "job",
        "env": [{"name": "HTTPS_PROXY", "value": "p"}],
        "volumeMounts": [{"name": "ca", "mountPath": "/ca"}],
    }
    spec = {"nodeSelector": {"pool": "batch"}, "containers": [job], "volumes": [{"name": "ca"}, {"name": "unused"}]}
    settings = msgspec.convert({"podTemplate": {"spec": spec}}, JobSettings)
    location = StorageLocation(bucket="b", service_account_name="backup", web_identity=WebIdentity(role_arn=ROLE))
    own = {"serviceAccountName": "etcd", "initContainers": [{"name": "fetch"}], "containers": [{"name": "etcd"}]}
    member = {"metadata": {"labels": {"a": "b"}}, "spec": own}

    restoring = with_job_access(member, "fetch", settings, location)["spec"]

    assert restoring["serviceAccountName"] == "backup"
    assert env(restoring["initContainers"][0]).keys() == {"HTTPS_PROXY", "AWS_ROLE_ARN", "AWS_WEB_IDENTITY_TOKEN_FILE"}
    assert [volume["name"] for volume in restoring["volumes"]] == ["ca", "web-identity-token"]
    assert restoring["containers"] == own["containers"]
    assert "nodeSelector" not in restoring
    assert with_job_access(member, "fetch", JobSettings(), StorageLocation(bucket="b")) == member


@pytest.mark.parametrize(("given", "expected"), [({}, "Etc/UTC"), ({"timeZone": "Asia/Tokyo"}, "Asia/Tokyo")])
def test_snapshots_and_drills_follow_the_schedules_time_zone(jobs_of, given, expected):
    assert {o["spec"]["timeZone"] for o in jobs_of(schedule=given).values() if o["kind"] == "CronJob"} == {expected}


@pytest.mark.parametrize("zone", ["Europe/Berln", "Local", "Europe"])
def test_an_unknown_time_zone_is_reported_and_does_not_block_the_cluster(zone):
    spec = {"version": "3.6.16", "snapshots": schedules({"bucket": "backups"}, {"timeZone": zone})}
    cluster = resource("EtcdCluster", "db", spec)
    kinds = {o["kind"] for o in applied(ETCD, cluster).values()}
    assert "StatefulSet" in kinds and "CronJob" not in kinds
    assert f"timeZone '{zone}' is not a time zone" in str(plan(ETCD, cluster)["status"])


@pytest.mark.parametrize(
    ("endpoint", "inherits"), [("http://db-client:2379", True), ("http://db-client.x:2379", False)]
)
def test_a_legacy_backup_inherits_from_the_cluster_that_it_dials(endpoint, inherits):
    cluster = resource("EtcdCluster", "db", {"version": "3.6.16", "podTemplate": {"spec": PLACED}})
    spec = {"etcdEndpoints": [endpoint], "storageType": "S3", "s3": {"path": "backups/db", "awsSecret": "aws"}}
    backup = resource("EtcdBackup", "b", spec, "etcd.database.coreos.com/v1beta2")
    (pod,) = (pod for name, pod in pod_templates(applied(ETCD, backup, cluster)).items() if name.startswith("Job/"))
    assert ("nodeSelector" in pod["spec"]) == inherits


@pytest.mark.parametrize(
    ("status", "rejected"), [({}, False), ({"startTime": "t", "active": 1}, False), ({"startTime": "t"}, True)]
)
def test_a_job_whose_pod_was_rejected_says_so(status, rejected):
    job = msgspec.convert({"metadata": {"namespace": "a", "name": "db-snapshot"}, "status": status}, Job)
    assert ("kubectl -n a describe job db-snapshot" in job_start_error(job, [])) == rejected
