"""The fake Kubernetes behaves as the real one does, in what the operators rely on."""

import pytest

from common.kube.errors import Conflict, Forbidden, Invalid
from common.kube.resource import CONFIG_MAP, CRON_JOB, JOB, POD, PVC, SECRET, STATEFUL_SET, STORAGE_CLASS
from common.testing.kubernetes.cluster import FakeKubernetes
from common.testing.kubernetes.documents import at, merged, name_of, owners_of, reference_to, selects
from common.testing.kubernetes.jobs import outcome_of
from common.testing.kubernetes.pods import Processes, ProcessExit

LABELS = {"app": "db"}
CLAIM = {"metadata": {"name": "data"}, "spec": {"resources": {"requests": {"storage": "1Gi"}}}}


class Model(Processes):
    def start(self, pod):
        pod.volume.data = pod.volume.data or pod.uid

    def start_seconds(self, pod):
        return 5

    def run_job(self, pod):
        yield 10
        if code := int(pod.option("exit")):
            raise ProcessExit("failed", code)
        return "done"


class Cluster(FakeKubernetes):
    def wait(self, seconds=60):
        for _ in range(seconds):
            self.loop.advance(1)
            self.sync()

    def deploy(self, image="v1", volumes=(), **spec):
        pod = {"containers": [{"name": "db", "image": image}], "volumes": list(volumes)}
        template = {"metadata": {"labels": LABELS}, "spec": pod}
        base = {
            "replicas": 2,
            "selector": {"matchLabels": LABELS},
            "template": template,
            "volumeClaimTemplates": [CLAIM],
        }
        self.api.apply({"metadata": {"name": "db"}, "spec": base | spec}, "test", STATEFUL_SET)
        self.wait()

    def images(self):
        return [pod.container["image"] for _, pod in sorted(self.pods.items()) if pod.ready]

    def names(self, resource):
        return sorted(map(name_of, self.api.all(resource)))


@pytest.fixture
def cluster():
    cluster = Cluster()
    cluster.kubelet.processes = Model()
    yield cluster
    cluster.loop.shut_down()


def config(data, **metadata):
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c", **metadata}, "data": data}


def job_spec(code=0, **fields):
    pod = {"restartPolicy": "Never", "containers": [{"name": "job", "args": [f"--exit={code}"]}]}
    policy = {"rules": [{"action": "FailJob", "onExitCodes": {"operator": "In", "values": [2]}}]}
    return {"template": {"spec": pod}, "backoffLimit": 1, "podFailurePolicy": policy, **fields}


def test_an_apply_removes_only_its_own_fields(cluster):
    cluster.api.apply(config({"dropped": "1", "taken": "1"}), "test")
    cluster.api.patch(CONFIG_MAP, "c", {"data": {"taken": "2", "foreign": "2"}})
    assert cluster.api.apply(config({}), "test")["data"] == {"taken": "2", "foreign": "2"}


def test_dry_runs_repeats_and_failed_preconditions_change_nothing(cluster):
    api = cluster.api
    stored = api.apply(config({"a": "1"}), "test")
    api.apply(config({"a": "1"}), "test")
    assert api.apply(config({"a": "2"}), "test", dry_run=True)["data"] == {"a": "2"}
    with pytest.raises(Conflict):
        api.apply(config({}, resourceVersion="1"), "test")
    with pytest.raises(Invalid, match=r"metadata\.uid"):
        api.apply(config({}, uid="other"), "test")
    with pytest.raises(Conflict):
        api.delete(CONFIG_MAP, "c", preconditions={"uid": "other"})
    assert api.get(CONFIG_MAP, "c") is stored


def test_only_the_spec_counts_as_a_generation_and_claim_templates_are_immutable(cluster):
    cluster.deploy()
    assert cluster.api.patch(STATEFUL_SET, "db", {"metadata": {"labels": LABELS}})["metadata"]["generation"] == 1
    assert cluster.api.patch(STATEFUL_SET, "db", {"spec": {"replicas": 1}})["metadata"]["generation"] == 2
    with pytest.raises(Invalid, match="volumeClaimTemplates"):
        cluster.deploy(volumeClaimTemplates=[])


@pytest.mark.parametrize(
    ("strategy", "updated", "after_deletion"),
    [
        ({"type": "OnDelete"}, ["v1", "v1"], ["v2", "v1"]),
        ({"type": "RollingUpdate"}, ["v2", "v2"], ["v2", "v2"]),
        ({"rollingUpdate": {"partition": 1}}, ["v1", "v2"], ["v1", "v2"]),
    ],
)
def test_update_strategies(cluster, strategy, updated, after_deletion):
    cluster.deploy(updateStrategy=strategy)
    cluster.deploy("v2", updateStrategy=strategy)
    assert cluster.images() == updated
    cluster.api.delete(POD, "db-0")
    cluster.wait()
    assert cluster.images() == after_deletion


@pytest.mark.parametrize("propagation", ["Background", "Foreground"])
@pytest.mark.parametrize(
    ("policy", "kept"),
    [({}, ["data-db-0", "data-db-1"]), ({"whenScaled": "Delete"}, ["data-db-0"])],
)
def test_pvc_retention(cluster, policy, kept, propagation):
    cluster.deploy()
    cluster.deploy(replicas=1, persistentVolumeClaimRetentionPolicy=policy)
    cluster.api.delete(STATEFUL_SET, "db", propagation)
    cluster.wait()
    assert cluster.names(PVC) == kept
    assert cluster.names(POD) == cluster.names(STATEFUL_SET) == []


def test_orphans_survive_and_are_adopted(cluster):
    policy = {"whenDeleted": "Delete"}
    cluster.deploy(persistentVolumeClaimRetentionPolicy=policy)
    pods = dict(cluster.pods)
    cluster.api.delete(STATEFUL_SET, "db", "Orphan")
    cluster.wait()
    cluster.deploy(persistentVolumeClaimRetentionPolicy=policy)
    assert cluster.pods == pods
    cluster.api.delete(STATEFUL_SET, "db")
    cluster.wait()
    assert cluster.names(POD) == cluster.names(PVC) == []


@pytest.mark.parametrize(("controller", "remaining"), [(False, ["db-0"]), (True, ["db-0", "db-1"])])
def test_a_pod_with_another_owner_is_adopted_unless_that_is_its_controller(cluster, controller, remaining):
    cluster.deploy()
    cluster.api.delete(STATEFUL_SET, "db", "Orphan")
    cluster.wait()
    owner = reference_to(cluster.api.create({"metadata": {"name": "owner"}}, CONFIG_MAP)) | {"controller": controller}
    for pod in cluster.api.all(POD):
        cluster.api.set_owners(POD, pod, [owner])
    cluster.deploy(replicas=1)
    assert cluster.names(POD) == remaining
    assert owner in owners_of(cluster.api.require(POD, "db-0"))


def test_a_deleted_pvc_keeps_its_data_until_its_pod_stops(cluster):
    cluster.deploy()
    data = cluster.volumes.of("data-db-0").data
    cluster.api.delete(PVC, "data-db-0")
    cluster.wait()
    assert cluster.volumes.of("data-db-0").data == data
    cluster.api.delete(POD, "db-0")
    cluster.wait()
    assert cluster.volumes.of("data-db-0").data not in (data, None)


def test_a_pod_waits_for_the_class_that_a_policy_gave_its_pvc(cluster):
    rewritten = {"spec": {"storageClassName": "other"}}
    cluster.api.policies.append(lambda new: merged(new, rewritten) if new["kind"] == PVC.kind else new)
    cluster.deploy()
    assert cluster.images() == []
    cluster.api.create({"metadata": {"name": "other"}}, STORAGE_CLASS)
    cluster.wait()
    assert cluster.images() == ["v1", "v1"]


def test_a_volume_grows_if_its_class_allows_it_and_never_shrinks(cluster):
    def resize(size):
        cluster.api.patch(PVC, "data-db-0", {"spec": {"resources": {"requests": {"storage": size}}}})
        cluster.wait()
        return cluster.api.get(PVC, "data-db-0")["status"]["capacity"]["storage"]

    cluster.deploy()
    assert resize("2Gi") == "2Gi"
    with pytest.raises(Invalid):
        resize("1Gi")
    cluster.api.patch(STORAGE_CLASS, "standard", {"allowVolumeExpansion": False})
    with pytest.raises(Forbidden):
        resize("3Gi")


def test_a_pod_waits_for_the_keys_that_it_mounts(cluster):
    cluster.deploy(volumes=[{"name": "tls", "secret": {"secretName": "tls", "items": [{"key": "crt"}]}}])
    for key in ("other", "crt"):
        assert cluster.images() == []
        cluster.api.apply({"metadata": {"name": "tls"}, "stringData": {key: "x"}}, "test", SECRET)
        cluster.wait()
    assert cluster.images() == ["v1", "v1"]


@pytest.mark.parametrize(
    ("spec", "outcome", "messages"),
    [
        (job_spec(), "Complete", ["done"]),
        (job_spec(1), "Failed", ["failed", "failed"]),
        (job_spec(2), "Failed", ["failed"]),
        (job_spec(activeDeadlineSeconds=8), "Failed", []),
    ],
)
def test_jobs(cluster, spec, outcome, messages):
    cluster.api.create({"metadata": {"name": "job"}, "spec": spec}, JOB)
    cluster.wait()
    assert outcome_of(cluster.api.get(JOB, "job")) == outcome
    path = ("status", "containerStatuses", 0, "state", "terminated", "message")
    assert [at(pod, *path) for pod in cluster.api.all(POD)] == messages


@pytest.mark.parametrize(("deadline", "runs"), [(3600, 1), (10, 0)])
def test_one_missed_run_starts_after_a_suspension_unless_it_is_too_late(cluster, deadline, runs):
    spec = {"schedule": "* * * * *", "suspend": True, "startingDeadlineSeconds": deadline}
    cluster.api.create({"metadata": {"name": "cron"}, "spec": spec | {"jobTemplate": {"spec": job_spec()}}}, CRON_JOB)
    cluster.wait(200)
    assert cluster.names(JOB) == []
    cluster.api.patch(CRON_JOB, "cron", {"spec": {"suspend": False}})
    cluster.wait(1)
    assert len(cluster.names(JOB)) == runs


def test_label_selectors():
    matching = ["", "app", "app=db", "app!=x", "!other", "app in (x,db),other notin (y)"]
    others = ["other", "app=x", "app!=db", "!app", "app in (x,y)", "app=db,other=y"]
    assert [one for one in matching + others if selects(one, {"metadata": {"labels": LABELS}})] == matching
