from common.features.backups.one_time.restore import CreateCluster
from common.sdk import Apply, build_operator, plan_manifests
from tests.support.planning import resource
from tests.support.sample_application import CACHE

OPERATOR = build_operator(CACHE)
GROUP = "sample.triad.dev/v1"
DESTINATION = {"bucket": "backups"}
CLUSTER = resource("CacheCluster", "db", {"version": "1"}, GROUP)
RESTORE = resource(
    "CacheRestore",
    "r",
    {"clusterName": "db", "source": {"destination": DESTINATION}, "template": {"version": "1"}},
    GROUP,
)


def test_a_restore_creates_its_cluster():
    (step,) = plan_manifests(OPERATOR, RESTORE).steps
    assert isinstance(step.action, CreateCluster) and '"restoreFrom": {"destination"' in step.action.manifest


def test_a_restore_never_succeeds_with_the_data_of_another_cluster():
    labels = {"triad.dev/kind": CACHE.kind.key, "app.kubernetes.io/instance": "db"}
    for existing in (CLUSTER, resource("PersistentVolumeClaim", "data-db-0", {}, "v1", labels=labels)):
        plan = plan_manifests(OPERATOR, RESTORE, existing)
        assert (plan.steps, plan.status["phase"], plan.conditions[0].reason) == ((), "Failed", "NameTaken")


def test_a_stateful_set_that_was_scaled_to_zero_is_scaled_up_again():
    objects = [step.action.object for step in plan_manifests(OPERATOR, CLUSTER).steps if isinstance(step.action, Apply)]
    workload = {**objects[1], "apiVersion": "apps/v1", "kind": "StatefulSet", "spec": {"replicas": 0}}
    state = objects[0] | {"data": {"BOOTSTRAP": ""}}
    secret = {**objects[0], "kind": "Secret", "metadata": objects[0]["metadata"] | {"name": "db-member-tls"}}
    steps = plan_manifests(OPERATOR, CLUSTER, workload, state, secret).steps
    (scaled,) = (s.action for s in steps if isinstance(s.action, Apply) and s.action.object["kind"] == "StatefulSet")
    assert (scaled.replicas_seen, scaled.object["spec"]["replicas"]) == (0, 1)


def test_a_snapshot_owns_its_job():
    snapshot = resource("CacheSnapshot", "s", {"clusterName": "db", "destination": DESTINATION}, GROUP)
    assert plan_manifests(OPERATOR, snapshot).reasons[0].code == "ClusterMissing"
    assert plan_manifests(OPERATOR, snapshot, CLUSTER).reasons[0].code == "OperationWaits"
    state = plan_manifests(OPERATOR, CLUSTER).steps[0].action.object | {"data": {"BOOTSTRAP": ""}}
    (step,) = plan_manifests(OPERATOR, snapshot, CLUSTER, state).steps
    assert step.admission.operation.type == "Snapshot"
    assert step.action.object["metadata"]["ownerReferences"][0]["kind"] == "CacheSnapshot"


def test_a_name_that_no_service_can_have_is_rejected_with_its_field():
    (reason,) = plan_manifests(OPERATOR, CLUSTER | {"metadata": {**CLUSTER["metadata"], "name": "1db"}}).reasons
    assert (reason.code, reason.field) == ("NameNotUsable", "metadata.name")
