"""The snapshot commands against an API server without nodes or operators: what they create, refuse and print."""

import asyncio
import signal
import time

import pytest

from common.cli.applications import applications
from common.kube.client import Client
from common.kube.config import load_client_config
from common.resources.crd import build_crds
from common.resources.register import register
from common.workload.job_defaults import publish
from deploy.install.waiting import State, eventually
from tests.support.cli import Triad

V1 = "data.triad.dev/v1"
HOURLY = {"name": "hourly", "schedule": "@hourly", "destination": {"bucket": "hot"}}
DAILY = {"name": "daily", "schedule": "@daily", "destination": {"bucket": "cold"}}


@pytest.fixture
def etcd(cluster, namespace):
    def create(**spec):
        manifest = {"apiVersion": V1, "kind": "EtcdCluster", "metadata": {"name": "db"}}
        cluster.apply(manifest | {"spec": {"version": "3.6.16", **spec}}, namespace)

    return create


@pytest.fixture
def start_operator_with(kubeconfig):
    """Registers the etcd CRDs as an operator with these variables does."""

    async def start(environment):
        operator = applications()[0].operator()
        crds = publish(build_crds((*operator.kinds, *operator.dependents)), environment, assigned_uids=True)
        async with Client(load_client_config(kubeconfig)) as client:
            await register(client, crds, operator.name)

    yield lambda **environment: asyncio.run(start(environment))
    asyncio.run(start({}))


def first(cluster, namespace, api_version, kind):
    eventually(lambda: State(bool(cluster.list_(api_version, kind, namespace)), "none"), 60, f"a {kind}")
    return cluster.list_(api_version, kind, namespace)[0]


def test_the_job_in_an_empty_namespace_has_the_settings_of_the_operator(
    cluster, namespace, triad, triad_as, start_operator_with
):
    start_operator_with(TRIAD_IMAGE="registry.example.com/triad:2", TRIAD_IMAGE_PULL_SECRETS="login")
    eventually(lambda: State(b"triad:2" in cluster.request("GET", f"/openapi/v3/apis/{V1}"), "unpublished"), 60)
    arguments = ("backups", "etcd/db", "--destination", "s3://backups", "--role-arn", "arn:aws:iam::1:role/db")
    with triad.start(*arguments) as process:
        job = first(cluster, namespace, "batch/v1", "Job")
        first(cluster, namespace, "v1", "Pod")
        process.send_signal(signal.SIGINT)
    pod = job["spec"]["template"]["spec"]
    (container,) = pod["containers"]
    assert (container["image"], pod["imagePullSecrets"]) == ("registry.example.com/triad:2", [{"name": "login"}])
    assert {"name": "AWS_ROLE_ARN", "value": "arn:aws:iam::1:role/db"} in container["env"]
    assert "runAsUser" not in pod["securityContext"]
    assert job["metadata"]["labels"] == {"app.kubernetes.io/managed-by": "triad-cli"}
    assert (process.returncode, cluster.list_("batch/v1", "Job", namespace)) == (130, [])
    assert "needs a Job in namespace" in triad_as("view")(*arguments, code=1).stderr


def test_a_namespace_admin_cannot_prune_or_list_all_namespaces(cluster, namespace, triad, etcd):
    etcd(snapshots=[HOURLY])
    assert "Nothing can be pruned" in triad("backups", "prune", "db", "--delete", "--yes", code=1).stderr
    assert "at the cluster scope" in triad("backups", "-A", code=1).stderr
    assert "triad backups prune NAME" in triad("backups", "prune", code=1).stderr
    assert cluster.list_("batch/v1", "Job", namespace) == []


def test_an_administrator_gets_as_far_as_the_survey(cluster, kubeconfig, namespace, etcd):
    etcd(snapshots=[HOURLY])
    with Triad(kubeconfig).start("-n", namespace, "backups", "prune", "db") as process:
        job = first(cluster, namespace, "batch/v1", "Job")
        first(cluster, namespace, "v1", "Pod")
        process.send_signal(signal.SIGINT)
    assert "--action=survey" in job["spec"]["template"]["spec"]["containers"][0]["args"]
    assert (process.returncode, cluster.list_("batch/v1", "Job", namespace)) == (130, [])


def test_a_dry_run_prints_the_resource_for_the_chosen_schedule(cluster, namespace, triad, etcd):
    etcd(snapshots=[HOURLY, DAILY])
    assert "--schedule hourly or daily" in triad("backup", "db", code=2).stderr
    printed = triad.json("backup", "db", "--schedule", "daily", "--dry-run")
    assert printed["spec"] == {"clusterName": "db", "destination": {"bucket": "cold"}}
    assert cluster.list_(V1, "EtcdSnapshot", namespace) == []


def test_a_failure_is_reported_as_text(cluster, namespace, triad, etcd):
    etcd(snapshots=[HOURLY])
    with triad.start("backup", "db") as process:
        name = first(cluster, namespace, V1, "EtcdSnapshot")["metadata"]["name"]
        status = {"status": {"phase": "Failed", "message": "AccessDenied: [bold]\x1b[2J"}}
        cluster.patch(V1, "EtcdSnapshot", namespace, f"{name}/status", status)
        shown = process.stderr.read()
    assert process.returncode == 1
    assert f"EtcdSnapshot {name} failed: AccessDenied: [bold]\\x1b[2J" in shown


def test_an_interrupted_backup_continues(cluster, namespace, triad, etcd):
    etcd(snapshots=[HOURLY])
    with triad.start("backup", "db") as process:
        assert process.stderr.readline().startswith("Created")
        process.send_signal(signal.SIGINT)
        assert "continues" in process.stderr.read()
    assert (process.returncode, len(cluster.list_(V1, "EtcdSnapshot", namespace))) == (130, 1)


def test_a_restore_that_would_start_later_is_refused(cluster, namespace, triad, etcd):
    etcd(snapshots=[HOURLY], paused=True)
    assert f"triad resume -n {namespace} etcd/db" in triad("restore", "db", "--yes", code=1).stderr
    earlier = {"apiVersion": V1, "kind": "EtcdRestore", "metadata": {"name": "monday"}, "spec": {"clusterName": "db"}}
    cluster.apply(earlier, namespace)
    assert "EtcdRestore monday into db has not finished" in triad("restore", "db", "--yes", code=1).stderr


def test_the_destination_is_that_of_the_latest_successful_resource(cluster, namespace, triad, etcd):
    def create(api_version, kind, name, spec, status):
        cluster.apply({"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, "spec": spec}, namespace)
        cluster.patch(api_version, kind, namespace, f"{name}/status", {"status": status})
        return cluster.get(api_version, kind, namespace, name)["metadata"]["creationTimestamp"]

    etcd()
    legacy = {"clusterName": "db", "storageType": "S3", "s3": {"path": "old/db"}}
    earlier = create("etcd.database.coreos.com/v1beta2", "EtcdBackup", "once", legacy, {"succeeded": True})
    time.sleep(1)  # creation times have whole seconds
    spec = {"clusterName": "db", "destination": {"bucket": "new"}}
    assert create(V1, "EtcdSnapshot", "worked", spec, {"phase": "Succeeded"}) > earlier
    create(V1, "EtcdSnapshot", "typo", spec | {"destination": {"bucket": "nwe"}}, {"phase": "Failed"})
    assert "(from EtcdSnapshot worked)" in triad("backups", "db", "--timeout", "1s", code=1).stderr


def test_a_point_in_time_is_looked_up_at_the_continuous_schedule(cluster, namespace, triad, etcd):
    etcd(snapshots=[DAILY, HOURLY | {"continuous": True}])
    with triad.start("restore", "db", "--to", "42", "--timeline", "1-ab") as process:
        job = first(cluster, namespace, "batch/v1", "Job")
        process.send_signal(signal.SIGINT)
    arguments = job["spec"]["template"]["spec"]["containers"][0]["args"]
    assert {"--bucket=hot", "--to-revision=42", "--timeline=1-ab"} <= set(arguments)
    assert "Remove --from or --to" in triad("restore", "db", "--to", "latest", "--from", "1.db", code=2).stderr
    assert "--timeline needs --to" in triad("restore", "db", "--timeline", "1-ab", code=2).stderr
    assert "--to applies only to etcd" in triad("restore", "es/logs", "--to", "-5m", code=2).stderr
