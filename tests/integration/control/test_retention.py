"""Edits that protect data, in each application, with the real StatefulSet controller and garbage collector."""

import json
import subprocess
import sys
import uuid
from contextlib import ExitStack, closing

import pytest

from deploy.install.cluster import Cluster
from deploy.install.empty_start import start_empty
from tests.integration.chart.applications import DESTINATION, NODE_SET, SCHEDULES, STORAGE, V1
from tests.integration.chart.conftest import crds_removed_afterwards  # noqa: F401 - a fixture
from tests.support.denials import conditions
from tests.support.operator_process import OutsideOperator
from tests.support.prom.deployed import SPECS as SERVERS
from tests.support.waiting import eventually
from tests.support.webhook import deny, webhook

pytestmark = pytest.mark.timeout(300)
OPERATORS = ("etcd_operator", "es_operator", "prom_operator", "tests.support.sample_application")
POLICY = "persistentVolumeClaimRetentionPolicy"
PVC = "PersistentVolumeClaim"
API_VERSIONS = {
    **dict.fromkeys((PVC, "Pod", "Secret"), "v1"),
    **dict.fromkeys(("StatefulSet", "Deployment"), "apps/v1"),
    **dict.fromkeys(("CronJob", "Job"), "batch/v1"),
    **dict.fromkeys(("Prometheus", "Alertmanager"), "monitoring.coreos.com/v1"),
    "PrometheusAgent": "monitoring.coreos.com/v1alpha1",
    "CacheCluster": "sample.triad.dev/v1",
}
CLUSTERS = {
    "EtcdCluster": {"size": 1, "version": "3.6.16"},
    "ElasticsearchCluster": {"version": "8.19.0", "nodeSets": [NODE_SET]},
    "CacheCluster": {"version": "1"},
}
CLOSED = {"triad.dev/maintenance-windows": '[{schedule: "0 2 29 2 *", duration: 1h}]'}
STATES = {"paused": {"paused": True}, "rejected": {"version": "1.0.0"}}


class Resource:
    def __init__(self, cluster, namespace, kind, spec, name=None):
        self.cluster = cluster
        self.namespace = namespace
        self.kind = kind
        self.name = name or f"r{uuid.uuid4().hex[:8]}"
        self.identity = (API_VERSIONS.get(kind, V1), kind, namespace, self.name)
        applied = cluster.apply(self.manifest(spec), namespace)
        if "snapshots" in spec:  # no node runs the search for earlier backups
            start_empty(cluster, applied)
        self.await_status()

    def manifest(self, spec):
        return {"apiVersion": self.identity[0], "kind": self.kind, "metadata": {"name": self.name}, "spec": spec}

    def get(self):
        return self.cluster.get(*self.identity)

    def condition(self, type_):
        return conditions(self.get()).get(type_, {})

    def until(self, check):
        return eventually(check, lambda: conditions(self.get() or {}))

    def await_status(self):
        generation = self.get()["metadata"]["generation"]
        self.until(lambda: self.condition("Accepted").get("observedGeneration") == generation)

    def edit(self, **spec):
        self.cluster.patch(*self.identity, {"spec": spec})
        self.await_status()

    def annotate(self, annotations):
        self.cluster.patch(*self.identity, {"metadata": {"annotations": annotations}})

    def hibernate(self):
        if self.kind in SERVERS:
            self.annotate({"triad.dev/hibernated": "true"})
        else:
            # These applications begin to hibernate only after they have formed, which takes a node.
            self.edit(paused=True)
            stopped = {"metadata": {"annotations": {"triad.dev/hibernated-replicas": "1"}}, "spec": {"replicas": 0}}
            for found in self.objects("StatefulSet"):
                self.cluster.patch("apps/v1", "StatefulSet", self.namespace, found["metadata"]["name"], stopped)
            self.until(lambda: not self.objects("Pod"))
            self.edit(paused=False, hibernated=True)
        self.until(lambda: self.condition("Hibernated").get("status") == "True")

    def objects(self, kind):
        found = self.cluster.list_(API_VERSIONS[kind], kind, self.namespace)
        return [item for item in found if self.name in item["metadata"]["name"]]

    def kept(self, kind):
        """Return the names of the objects that the garbage collector neither has deleted nor will delete."""
        metas = (item["metadata"] for item in self.objects(kind))
        return [meta["name"] for meta in metas if not meta.get("ownerReferences") and "deletionTimestamp" not in meta]

    def await_owned_pvcs(self, count=1):
        self.until(lambda: len(self.objects(PVC)) == count and not self.kept(PVC))
        return [pvc["metadata"]["name"] for pvc in self.objects(PVC)]

    def delete(self):
        self.cluster.delete(*self.identity)
        eventually(lambda: not self.objects("StatefulSet"), seconds=90)

    def limits(self, kind="CronJob"):
        words = json.dumps([found["spec"] for found in self.objects(kind)]).split('"')
        return [word for word in words if word.startswith(("--keep=", "--max-age="))]

    def plan(self, **spec):
        command = [sys.executable, "-m", "common.cli", "plan", "-f", "-", "--fail-on", "volume-deletion"]
        command += ["--kubeconfig", self.cluster.kubeconfig, "-n", self.namespace]
        manifest = json.dumps(self.manifest(self.get()["spec"] | spec))
        return subprocess.run(command, input=manifest, capture_output=True, text=True, check=False)


@pytest.fixture(scope="module")
def site(kubeconfig, crds_removed_afterwards):  # noqa: F811
    namespace = f"retention-{uuid.uuid4().hex[:8]}"
    with closing(Cluster(kubeconfig)) as cluster, ExitStack() as cleanup:
        cluster.request("POST", "/api/v1/namespaces", {"metadata": {"name": namespace}})
        cleanup.callback(cluster.delete, "v1", "Namespace", None, namespace)
        for module in OPERATORS:
            operator = OutsideOperator(module, kubeconfig, namespace)
            cleanup.callback(operator.stop)
            operator.start()
            operator.wait()
        yield cluster, namespace


def when_deleted(kind, policy):
    if kind in SERVERS:
        return {**SERVERS[kind], "storage": STORAGE, POLICY: {"whenDeleted": policy}}
    storage = {"storage": {"whenDeleted": policy}}
    return CLUSTERS[kind] | (storage if kind == "EtcdCluster" else {"nodeSets": [NODE_SET | storage]})


def schedules(**retention):
    return {"snapshots": [SCHEDULES[0] | {"retention": retention}]}


@pytest.mark.parametrize("state", ["hibernated", *STATES])
@pytest.mark.parametrize(
    "kind", ["EtcdCluster", "ElasticsearchCluster", "Prometheus", "PrometheusAgent", "Alertmanager"]
)
def test_pvc_outlives_the_resource_after_an_edit_to_retain(site, kind, state):
    resource = Resource(*site, kind, when_deleted(kind, "Delete"))
    pvcs = resource.await_owned_pvcs()
    if state == "hibernated":
        resource.hibernate()
    more = {"version": "latest"} if state == "rejected" and kind in SERVERS else STATES.get(state, {})
    resource.edit(**when_deleted(kind, "Retain") | more)
    assert resource.condition("Accepted")["status"] == str(state != "rejected")
    resource.delete()
    assert resource.kept(PVC) == pvcs
    assert kind in SERVERS or any(name.endswith("-ca") for name in resource.kept("Secret"))


def test_pvc_of_a_standby_outlives_it_after_an_edit_to_retain(site):
    standby = {"standby": {"destination": {"bucket": "primary", "prefix": "production/db"}}}
    resource = Resource(*site, "EtcdCluster", when_deleted("EtcdCluster", "Delete") | standby)
    pvcs = resource.await_owned_pvcs()
    resource.edit(storage={"whenDeleted": "Retain"})
    resource.delete()
    assert resource.kept(PVC) == pvcs


def test_pvc_is_deleted_after_an_edit_back_to_delete(site):
    resource = Resource(*site, "EtcdCluster", when_deleted("EtcdCluster", "Delete"))
    resource.await_owned_pvcs()
    resource.edit(storage={"whenDeleted": "Retain"})
    resource.edit(storage={"whenDeleted": "Delete"})
    resource.await_owned_pvcs()
    resource.delete()
    resource.until(lambda: not resource.objects(PVC))


def test_unlabeled_pvc_is_released_and_keeps_its_other_owners(site):
    cluster, namespace = site
    owner = {"apiVersion": "v1", "kind": "Namespace", "name": namespace, "blockOwnerDeletion": True}
    owner["uid"] = cluster.get("v1", "Namespace", None, namespace)["metadata"]["uid"]
    metadata = {"name": "prometheus-manual-db-prometheus-manual-0", "ownerReferences": [owner]}
    spec = STORAGE["volumeClaimTemplate"]["spec"] | {"accessModes": ["ReadWriteOnce"]}
    cluster.apply({"apiVersion": "v1", "kind": PVC, "metadata": metadata, "spec": spec}, namespace)
    resource = Resource(*site, "Prometheus", when_deleted("Prometheus", "Delete"), "manual")
    resource.until(lambda: len(resource.objects(PVC)[0]["metadata"]["ownerReferences"]) == 2)
    resource.hibernate()
    resource.edit(**{POLICY: None})
    assert resource.objects(PVC)[0]["metadata"]["ownerReferences"] == [owner]


def test_unlabeled_pvc_of_a_removed_replica_is_released(site):
    cluster, namespace = site
    metadata = {"name": "prometheus-scaled-db-prometheus-scaled-1"}
    spec = STORAGE["volumeClaimTemplate"]["spec"] | {"accessModes": ["ReadWriteOnce"]}
    cluster.apply({"apiVersion": "v1", "kind": PVC, "metadata": metadata, "spec": spec}, namespace)
    resource = Resource(*site, "Prometheus", when_deleted("Prometheus", "Delete") | {"replicas": 2}, "scaled")
    pvcs = resource.await_owned_pvcs(2)
    resource.edit(replicas=1)
    resource.until(lambda: len(resource.objects("Pod")) == 1)
    resource.edit(**{POLICY: None})
    resource.until(lambda: resource.kept(PVC) == pvcs)


def test_denied_release_is_reported_until_it_succeeds(site):
    resource = Resource(*site, "Prometheus", when_deleted("Prometheus", "Delete"))
    pvcs = resource.await_owned_pvcs()
    resource.hibernate()
    with webhook(*site, lambda request: deny("frozen") if request["kind"]["kind"] == PVC else None):
        resource.edit(**{POLICY: None})
        assert "data that the spec retains can be deleted" in resource.condition("ReconcileFailed").get("message", "")
        assert resource.condition("Reconciled")["status"] == "False"
    eventually(lambda: not resource.condition("ReconcileFailed"), seconds=60)
    assert resource.kept(PVC) == pvcs


@pytest.mark.parametrize(
    ("protection", "stateful_sets", "pvcs"),
    [
        ({"shardRetentionPolicy": {"whenScaled": "Retain"}}, 2, 2),
        ({POLICY: {"whenDeleted": "Retain"}}, 1, 2),
        ({}, 1, 1),
    ],
    ids=["shard", "volumes", "nothing"],
)
def test_scale_down_outside_the_window_does_what_plan_predicts(site, protection, stateful_sets, pvcs):
    resource = Resource(*site, "Prometheus", when_deleted("Prometheus", "Delete") | {"shards": 2})
    resource.await_owned_pvcs(2)
    resource.until(lambda: resource.condition("SpecRecorded"))
    resource.annotate(CLOSED)
    edit = {"shards": 1, "logLevel": "debug", **protection}
    planned = resource.plan(**edit)
    assert planned.returncode == (0 if pvcs == 2 else 3), planned.stdout + planned.stderr
    resource.edit(**edit)
    resource.until(lambda: resource.condition("MaintenancePending").get("status") == "True")
    assert len(resource.objects("StatefulSet")) >= stateful_sets
    resource.until(lambda: len(resource.objects("Pod")) == stateful_sets and len(resource.objects(PVC)) == pvcs)
    assert len(resource.kept(PVC)) == (2 if POLICY in protection else 0)


def test_policies_reach_a_removed_zone_and_a_removed_node_set(site):
    zoned = NODE_SET | {"count": 2, "zones": ["a", "b"], "storage": {"whenDeleted": "Delete"}}
    other = {"name": "all-c", "count": 1, "storage": {"whenDeleted": "Delete"}}
    resource = Resource(*site, "ElasticsearchCluster", {"version": "8.19.0", "nodeSets": [zoned, other]})
    pvcs = resource.await_owned_pvcs(3)
    resource.edit(paused=True, nodeSets=[NODE_SET | {"zones": ["a"], "storage": {"whenScaledDown": "Retain"}}])
    assert resource.kept(PVC) == pvcs
    annotations = (found["metadata"]["annotations"] for found in resource.objects("StatefulSet"))
    assert [found["triad.dev/when-scaled-down"] for found in annotations] == ["Retain"] * 3


@pytest.mark.parametrize("kind", CLUSTERS)
def test_paused_schedule_keeps_more_at_once_and_less_only_when_resumed(site, kind):
    resource = Resource(*site, kind, CLUSTERS[kind] | schedules(count=2, maxAge="2h"))
    resource.until(resource.limits)
    resource.edit(paused=True, **schedules(count=9, maxAge="1h"))
    assert resource.limits() == ["--keep=9", "--max-age=7200"]
    resource.edit(**schedules(count=3))
    assert resource.limits() == ["--keep=9"]
    resource.edit(paused=False)
    resource.until(lambda: resource.limits() == ["--keep=3"])


def test_rejected_edit_raises_the_retention_with_one_write(site):
    resource = Resource(*site, "EtcdCluster", CLUSTERS["EtcdCluster"] | schedules(count=2))
    resource.until(lambda: "--ancestry" in str(resource.objects("CronJob")))  # the empty start is recorded
    before = resource.objects("CronJob")[0]["metadata"]["generation"]
    resource.edit(**STATES["rejected"], **schedules(count=9))
    resource.edit(**schedules(count=1))
    assert resource.limits() == ["--keep=9"]
    assert resource.objects("CronJob")[0]["metadata"]["generation"] == before + 1


def test_blocked_prometheus_schedule_gets_the_raised_retention(site):
    server = Resource(*site, "Prometheus", when_deleted("Prometheus", "Retain") | {"enableAdminAPI": True})
    spec = {"prometheusName": server.name, "schedule": "@yearly", "destination": DESTINATION, "retention": {"count": 2}}
    resource = Resource(*site, "PrometheusSnapshot", spec)
    resource.until(resource.limits)
    resource.edit(retention={"count": 9}, destination={"secretName": "missing"})
    assert resource.condition("Possible")["status"] == "False"
    assert resource.limits() == ["--keep=9"]


def from_schedule(resource):
    """Return the metadata of a resource's CronJob, and the spec of its Jobs."""
    (cron_job,) = resource.until(lambda: resource.objects("CronJob"))
    return cron_job["metadata"], cron_job["spec"]["jobTemplate"]["spec"]


def test_running_job_with_a_lower_limit_is_stopped(site):
    resource = Resource(*site, "EtcdCluster", CLUSTERS["EtcdCluster"] | schedules(count=2))
    meta, spec = from_schedule(resource)
    owner = {"apiVersion": "batch/v1", "kind": "CronJob", "name": meta["name"], "uid": meta["uid"], "controller": True}
    metadata = {"name": f"{meta['name']}-1", "labels": meta["labels"], "ownerReferences": [owner]}
    resource.cluster.apply({"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": spec}, site[1])
    resource.edit(**schedules(count=1))
    assert resource.limits("Job") == ["--keep=2"]
    resource.edit(**schedules(count=9))
    assert resource.limits("Job") == []


def test_streamer_is_updated_and_its_previous_pod_is_reported(site):
    """The operator starts a streamer only for a serving cluster, so the test makes one from the schedule's pod."""
    cluster, namespace = site
    resource = Resource(*site, "EtcdCluster", CLUSTERS["EtcdCluster"] | schedules(count=2))
    meta, job = from_schedule(resource)
    resource.edit(paused=True)
    job["template"]["spec"]["restartPolicy"] = "Always"
    job["template"]["spec"]["containers"][0]["name"] = "stream"
    metadata = {name: meta[name] for name in ("name", "labels", "ownerReferences")}
    spec = {"selector": {"matchLabels": meta["labels"]}, "template": job["template"]}
    cluster.apply({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": spec}, namespace)
    (pod,) = resource.until(lambda: cluster.pods(namespace, ",".join(map("=".join, meta["labels"].items()))))
    name = pod["metadata"]["name"]
    cluster.patch("v1", "Pod", namespace, f"{name}/status", {"status": {"phase": "Running"}})
    resource.edit(**schedules(count=9))
    assert resource.limits("Deployment") == ["--keep=9"]
    resource.until(lambda: name in resource.condition("RetentionApplied").get("message", ""))
    cluster.delete("v1", "Pod", namespace, name)
    resource.until(lambda: not resource.condition("RetentionApplied"))
