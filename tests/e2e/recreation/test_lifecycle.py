"""A team with only the `edit` role takes three databases through their lives, with nothing but apply and delete."""

import base64
import json
import os
import time
from datetime import UTC, datetime, timedelta
from functools import partial

import boto3
import pytest
from botocore.config import Config
from botocore.exceptions import ClientError

from common.storage.secret_keys import OWN_NAMES
from deploy.install.cluster import Cluster
from deploy.install.operators import NAMESPACE as OPERATORS_NAMESPACE
from deploy.install.waiting import State, eventually
from deploy.local.settings import instance_of
from tests.e2e.conftest import FAILED
from tests.e2e.dump import dump
from tests.e2e.prom.conftest import GROUP
from tests.e2e.recreation import backup
from tests.e2e.recreation.application import V1
from tests.e2e.recreation.programs import EtcdProgram, PrometheusProgram, SearchProgram
from tests.e2e.recreation.test_two_teams import BUCKET, CLASS, SCHEDULE, platform_manifests, retry
from tests.support.cli import install_user_roles, user_kubeconfig
from tests.support.crds import await_crd
from tests.support.minio import REGION, MinIO

pytestmark = pytest.mark.timeout(4200)

TIMEOUT_SECONDS = 600
KINDS = ((V1, "EtcdCluster"), (V1, "ElasticsearchCluster"), (GROUP, "Prometheus"))
OWN_BUCKET = "team"
SECOND_BUCKET = "second"
REPLICAS = {"auto_expand_replicas": "0-1"}
SHARE = "triad.dev/share-backups-with"


class IndexProgram(SearchProgram):
    """Writes to a plain index. A refresh deletes a data stream, and the local image lacks the API for that."""

    def install(self):
        self._ask("PUT", "/_index_template/orders", {"index_patterns": ["orders"], "template": {"settings": REPLICAS}})


PROGRAMS = (EtcdProgram, IndexProgram, PrometheusProgram)


class Platform:
    """MinIO, and the classes that name it."""

    def __init__(self, cluster, minio):
        self.cluster = cluster
        self.minio = minio
        self.manifests = [one for one in platform_manifests(minio) if one["kind"] != "PostgresClass"]
        self.classes = [one["spec"] for one in self.manifests if "spec" in one]

    def apply(self, bucket):
        for spec in self.classes:
            spec["backups"]["destination"]["bucket"] = bucket
            spec["rollout"] = {"soak": "5s"}
        for manifest in self.manifests:
            self.cluster.apply(manifest, OPERATORS_NAMESPACE)

    def await_rollouts(self):
        """A cluster that is lost during its soak would halt one."""

        def finished(kind):
            status = self.cluster.get(V1, kind, None, CLASS)["status"]
            return State(status["rollout"].get("stableRevision") == status["revision"], str(status["rollout"]))

        for kind in (one["kind"] for one in self.manifests if "spec" in one):
            eventually(partial(finished, kind), TIMEOUT_SECONDS, f"the rollout of the {kind}")

    def remove(self):
        for manifest in self.manifests:
            namespace = OPERATORS_NAMESPACE if manifest["kind"] == "Secret" else None
            self.cluster.delete(manifest["apiVersion"], manifest["kind"], namespace, manifest["metadata"]["name"])


class Team:
    """One namespace. The administrator only creates and loses it; `user` does all else."""

    def __init__(self, platform, namespace, folder):
        self.platform = platform
        self.namespace = namespace
        self.folder = folder
        self.name = "shop"
        self.restore_from = None
        self.annotations = {}

    def create_namespace(self):
        cluster = self.platform.cluster
        cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": self.namespace}})
        self.user = Cluster(str(user_kubeconfig(cluster, self.namespace, self.folder / self.namespace, "edit")))

    def apply_without_class(self):
        minio = self.platform.minio
        data = {file.name: file.read_text() for file in minio.keys.iterdir()}
        self._apply("v1", "Secret", {"name": "keys"}, stringData=data)
        own = {"bucket": OWN_BUCKET, "endpoint": minio.url, "pathStyle": True, "secretName": "keys"}
        for (api_version, kind), spec in zip(KINDS, self.platform.classes, strict=True):
            defaults = dict(spec["defaults"].get("prometheus", spec["defaults"]))
            schedule = defaults.pop("snapshots")[0] | {"destination": own | {"prefix": f"{kind.lower()}/{self.name}"}}
            if kind == "Prometheus":
                del schedule["name"]
                self._apply(V1, "PrometheusSnapshot", {"name": "own"}, spec=schedule | {"prometheusName": self.name})
            else:
                defaults["snapshots"] = [schedule]
            self._apply(api_version, kind, {"name": self.name}, spec=defaults)

    def apply(self):
        for api_version, kind in KINDS:
            annotations = dict(self.annotations)
            spec = {}
            if kind == "Prometheus":
                annotations["triad.dev/class"] = CLASS
                annotations |= {"triad.dev/restore-from": json.dumps(self.restore_from)} if self.restore_from else {}
            else:
                spec = {"className": CLASS} | ({"restoreFrom": self.restore_from} if self.restore_from else {})
            self._apply(api_version, kind, {"name": self.name, "annotations": annotations}, spec=spec)

    def _apply(self, api_version, kind, metadata, **fields):
        self.user.apply({"apiVersion": api_version, "kind": kind, "metadata": metadata, **fields}, self.namespace)

    def delete(self, name):
        """Delete the clusters of this name, and their PVCs."""
        claims = [one["metadata"]["name"] for one in self.user.list_("v1", "PersistentVolumeClaim", self.namespace)]
        claims = [claim for claim in claims if f"-{name}-" in claim]
        assert len(claims) >= len(KINDS)
        for api_version, kind in KINDS:
            assert self.user.delete(api_version, kind, self.namespace, name)
        for claim in claims:
            self.user.delete("v1", "PersistentVolumeClaim", self.namespace, claim)

        def gone():
            left = [claim for claim in claims if self.user.get("v1", "PersistentVolumeClaim", self.namespace, claim)]
            return State(not left, str(left))

        eventually(gone, TIMEOUT_SECONDS, f"the deletion of {name}")

    def lose_namespace(self):
        backup.delete_namespace(self.platform.cluster, self.namespace)
        self.create_namespace()
        self.apply()

    @property
    def programs(self):
        return [program(self.user, self.namespace, self.folder, self.name) for program in PROGRAMS]

    def write(self, number):
        for program in self.programs:
            retry(program.install)
            retry(program.write, number)

    def orders(self):
        self.await_condition("Available")
        return [retry(program.read) for program in self.programs]

    def await_condition(self, type_, text=""):
        def reported(api_version, kind):
            conditions = self._status(api_version, kind, self.name).get("conditions", ())
            found = (one for one in conditions if one["type"] == type_)
            holds = any(text in one["message"] if text else one["status"] == "True" for one in found)
            return State(holds, str(conditions))

        for api_version, kind in KINDS:
            eventually(partial(reported, api_version, kind), TIMEOUT_SECONDS, f"{type_} {text} of the {kind}")

    def await_backups(self, bucket):
        """Wait until each cluster has stored its present data in this bucket."""
        since = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + 1))
        prometheus = "own" if bucket == OWN_BUCKET else f"{self.name}-{SCHEDULE['name']}"

        def backed_up(kind, name):
            schedules = self._status(V1, kind, name).get("backupSchedules", ())
            times = (one.get("newestTime", "") for one in schedules if one["destination"] == f"s3://{bucket}")
            return State(max(times, default="") > since, str(schedules))

        for kind, name in (*((kind, self.name) for _, kind in KINDS[:2]), ("PrometheusSnapshot", prometheus)):
            eventually(partial(backed_up, kind, name), TIMEOUT_SECONDS, f"a snapshot of the {kind} in {bucket}")

    def _status(self, api_version, kind, name):
        return (self.user.get(api_version, kind, self.namespace, name) or {}).get("status", {})

    def permitted(self, key):
        """Return what any Secret of the namespace may do with an object."""
        minio = self.platform.minio
        options = {"endpoint_url": minio.url, "verify": str(minio.ca)}
        allowed = set()
        for data in (secret.get("data", {}) for secret in self.user.list_("v1", "Secret", self.namespace)):
            if OWN_NAMES[0] not in data:
                continue
            session = boto3.Session(*(base64.b64decode(data.get(name, "")).decode() for name in OWN_NAMES))
            client = session.client("s3", REGION, config=Config(s3={"addressing_style": "path"}), **options)
            for operation, target in (("get_object", key), ("put_object", f"{key}.new"), ("delete_object", key)):
                try:
                    getattr(client, operation)(Bucket=SECOND_BUCKET, Key=target)
                    allowed.add(operation)
                except ClientError as error:
                    assert error.response["ResponseMetadata"]["HTTPStatusCode"] in (400, 403), error
        return allowed

    def stored_key(self):
        """Return an object of the present etcd cluster that does not expire."""
        key = f"namespaces/{self.namespace}/etcd/{self.name}/.owner.json"
        assert key in self.platform.minio.files(SECOND_BUCKET)
        return key


@pytest.fixture
def platform(cluster, operators, kubeconfig, tmp_path):
    instance = instance_of(kubeconfig)
    assert instance is not None, "pods reach this machine only in the local cluster"
    for application in ("etcd", "elasticsearch", "prometheus"):
        await_crd(cluster, f"{application}classes.data.triad.dev")
    install_user_roles(cluster)
    with MinIO(tmp_path / "server", address=str(instance.host_address), tls=True) as server:
        for bucket in (OWN_BUCKET, BUCKET, SECOND_BUCKET):
            server.create_bucket(bucket)
        created = Platform(cluster, server)
        created.apply(BUCKET)
        yield created
        created.remove()


@pytest.fixture
def teams(cluster, operators, platform, leaving, tmp_path, request):
    suffix = os.urandom(2).hex()
    names = [f"e2e-{name}-{suffix}" for name in ("production", "staging", "moved")]
    created = [Team(platform, name, tmp_path) for name in names]
    for team in created:
        team.create_namespace()
    yield created
    if request.node.stash.get(FAILED, False):
        dump(cluster, operators, names, request.node.nodeid)
    for name in names:
        cluster.delete("v1", "Namespace", None, name)
    leaving.extend(names)


def step(name):
    print(time.strftime("%H:%M:%S"), name, flush=True)


def everywhere(*numbers):
    return [set(numbers)] * len(KINDS)


def test_the_whole_life_from_git(platform, teams):
    production, staging, moved = teams
    grow_up(platform, production)
    clone(production, staging)
    start_over(staging)
    move(production, moved)
    retire(platform, moved)


def grow_up(platform, production):
    step("create")
    production.apply_without_class()
    production.write(1)
    production.await_backups(OWN_BUCKET)

    step("join the class")
    production.apply()
    production.await_backups(BUCKET)
    production.user.delete(V1, "PrometheusSnapshot", production.namespace, "own")

    step("change the bucket, and lose the namespace")
    production.write(2)
    platform.apply(SECOND_BUCKET)
    production.await_backups(SECOND_BUCKET)
    platform.await_rollouts()
    production.lose_namespace()
    assert production.orders() == everywhere(1, 2)

    step("rename, and lose the namespace")
    production.await_backups(SECOND_BUCKET)
    production.restore_from = {"predecessor": production.name}
    production.name = "orders"
    production.apply()
    production.delete("shop")
    assert production.orders() == everywhere(1, 2)
    production.write(3)
    production.await_backups(SECOND_BUCKET)
    production.lose_namespace()
    assert production.orders() == everywhere(1, 2, 3)


def clone(production, staging):
    step("clone to staging")
    source = f"{production.namespace}/{production.name}"
    staging.restore_from = {"clone": source, "schedule": "@yearly"}
    staging.apply()
    staging.await_condition("EarlierBackupsIgnored", "does not share its backups")
    assert staging.permitted(production.stored_key()) == set()
    production.annotations = {SHARE: staging.namespace}
    production.apply()
    assert staging.orders() == everywhere(1, 2, 3)
    assert staging.permitted(production.stored_key()) == {"get_object"}

    step("refresh")
    staging.write(100)
    production.write(4)
    production.await_backups(SECOND_BUCKET)
    due = datetime.now(UTC) + timedelta(minutes=1)
    staging.restore_from = {"clone": source, "schedule": f"{due.minute} {due.hour} * * *"}
    staging.apply()
    staging.await_condition("Refreshed", f"is at {due + timedelta(days=1):%Y-%m-%dT%H:%M}")
    assert staging.orders() == [{1, 2, 3, 4}, {1, 2, 3, 4}, {1, 2, 3, 4, 100}]  # Prometheus only adds samples

    step("withdraw the consent")
    production.annotations = {}
    production.apply()
    eventually(lambda: State(not staging.permitted(production.stored_key()), "it can read"), 300, "the withdrawal")


def start_over(staging):
    step("start staging over")
    staging.await_backups(SECOND_BUCKET)
    staging.restore_from = {"empty": "Once"}
    staging.delete(staging.name)
    staging.apply()
    staging.write(200)
    assert staging.orders() == everywhere(200)
    staging.delete(staging.name)


def move(production, moved):
    step("move to another namespace")
    production.annotations = {SHARE: moved.namespace}
    production.apply()
    production.await_condition("BackupAccessGranted", f"shared with namespace {moved.namespace}")
    production.delete(production.name)
    moved.restore_from = {"predecessor": f"{production.namespace}/{production.name}"}
    moved.apply()
    assert moved.orders() == everywhere(1, 2, 3, 4)
    moved.await_backups(SECOND_BUCKET)
    assert moved.permitted(production.stored_key()) == set()


def retire(platform, team):
    step("retire")
    now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    team.annotations = {"triad.dev/retired": f"{{time: {now}, expireAfter: 1m}}"}
    team.apply()
    team.await_condition("Retired", "The retirement is recorded")
    team.delete(team.name)
    folder = f"namespaces/{team.namespace}/"

    def backups():
        """The names of the records start with a dot."""
        return {key for key in platform.minio.files(SECOND_BUCKET) if key.startswith(folder) and "/." not in key}

    retired = backups()
    assert {key.removeprefix(folder).partition("/")[0] for key in retired} == {"etcd", "elasticsearch", "prometheus"}

    step("reuse the name")
    team.annotations = {}
    team.restore_from = None
    team.apply()
    team.write(300)
    assert team.orders() == everywhere(300)
    team.await_backups(SECOND_BUCKET)
    eventually(lambda: State(not backups() & retired, str(backups() & retired)), TIMEOUT_SECONDS, "the expiry")
    team.lose_namespace()
    assert team.orders() == everywhere(300)
