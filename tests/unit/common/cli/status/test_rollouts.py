"""`triad why` names the clusters that the status of a class knows only by UID."""

from common.features.classes.waves.summary import Health
from common.workload.manifests import to_unstructured
from tests.support.class_rollout import Fleet
from tests.unit.common.cli.status.test_explain import StoredApi, run, stored

CLASSES = "etcdclasses.data.triad.dev"
CLUSTERS = "etcdclusters.data.triad.dev"


def why(fleet, *, hidden=(), exists=True):
    condition = fleet.condition
    ready = f"Ready=False {condition.reason} {condition.message}" if condition.status == "False" else "Ready=True Valid"
    cluster_class = stored(
        "standard", {}, ready, f"RolledOut={condition.status} {condition.reason} {condition.message}"
    )
    del cluster_class["metadata"]["namespace"]
    cluster_class["status"]["rollout"] = to_unstructured(fleet.status)
    cluster = stored("db", {}, "Available=True Up", "Accepted=False InvalidSpec spec.version is unknown")
    cluster["metadata"]["uid"] = fleet.clusters["shop/db"].uid
    api = StoredApi({CLASSES: [cluster_class], CLUSTERS: [cluster] if exists else []}, hidden)
    return run(api, "why", "etcdclass/standard")


def halted():
    fleet = Fleet("shop/db")
    fleet.edit("new")
    fleet.report("shop/db", Health.REJECTED, "InvalidSpec")
    return fleet


def test_a_finished_rollout_blocks_nothing():
    assert why(Fleet("shop/db")) == "etcdclass/standard is Ready. Nothing blocks it."


def test_a_rollout_under_way_names_its_cluster():
    fleet = Fleet("shop/db")
    fleet.edit("new")
    shown = why(fleet)
    assert shown.startswith("etcdclass/standard: Progressing")
    assert "Updating shop/db." in shown


def test_a_halt_shows_what_the_failed_cluster_says():
    shown = why(halted())
    assert "halted at cluster shop/db (InvalidSpec)" in shown
    assert "Rejected: spec.version is unknown" in shown
    assert "Run `triad why -n shop etcd/db`." in shown


def test_a_user_who_may_not_list_the_clusters_sees_only_the_uid():
    fleet = halted()
    shown = why(fleet, hidden=[CLUSTERS])
    assert fleet.clusters["shop/db"].uid in shown
    assert "shop/db" not in shown
    assert "You may not list etcdclusters in all namespaces" in shown


def test_a_failed_cluster_that_was_deleted_gets_a_remedy():
    assert "add this UID to spec.rollout.skip" in why(halted(), exists=False)
