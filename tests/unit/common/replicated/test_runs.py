from common.sdk import build_operator, plan_manifests
from common.snapshot.restore import CreateCluster
from tests.support.planning import resource
from tests.support.sample_application import CACHE

OPERATOR, GROUP = build_operator(CACHE), "sample.triad.dev/v1"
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


def test_a_snapshot_owns_its_job():
    snapshot = resource("CacheSnapshot", "s", {"clusterName": "db", "destination": DESTINATION}, GROUP)
    assert plan_manifests(OPERATOR, snapshot).reasons[0].code == "ClusterMissing"
    (step,) = plan_manifests(OPERATOR, snapshot, CLUSTER).steps
    assert step.action.object["metadata"]["ownerReferences"][0]["kind"] == "CacheSnapshot"
