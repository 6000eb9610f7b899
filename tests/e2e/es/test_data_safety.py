"""S3 keys without the plugin, restores that overwrite data, and an uninstall, against real Elasticsearch nodes."""

from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from es_operator.settings.observation import ALLOCATION_SETTING
from tests.e2e.es.conftest import SETTLED_WITHIN
from tests.e2e.es.test_extras import await_message
from tests.e2e.es.test_snapshots import ALL, await_phase


def test_a_node_without_the_s3_plugin_still_starts_after_a_schedule_is_added(search, bucket, kubeconfig):
    make_images(kubeconfig, "elasticsearch-6.8.23")
    search.create(ALL, version="6.8.23")
    search.edit(snapshots=[{"name": "daily", "schedule": "@daily", "destination": bucket.destination()}])
    await_message(search, "SnapshotsSucceed", "could not download")  # the test image of 6.8 has no plugin to install
    ((name, pod),) = search.pods().items()
    search.kill(name)

    def restarted():
        again = search.pods().get(name, pod)["metadata"]["uid"] != pod["metadata"]["uid"]
        starts = search.condition("ElasticsearchStarts")
        assert starts.get("status") != "False", starts
        return State(again and search.answers() == ("green", 1), str(search.answers()))

    eventually(restarted, SETTLED_WITHIN, "the node to start again")


def test_a_restore_over_a_closed_index_and_global_state_can_be_undone(search, bucket):
    search.create(ALL, snapshots=[{"name": "daily", "schedule": "@daily", "destination": bucket.destination()}])
    ask = search.rest().ask

    def write(number):
        ask("PUT", f"/orders/_doc/{number}?refresh=true", {"n": number}, timeout=120)
        ask("PUT", "/_cluster/settings", {"persistent": {"cluster.metadata.step": str(number)}})

    def state():
        step = ask("GET", "/_cluster/settings?flat_settings=true")["persistent"]["cluster.metadata.step"]
        return ask("GET", "/orders/_count")["count"], step

    def restore(name, **spec):
        ask("POST", "/orders/_close", timeout=60)
        search.apply("ElasticsearchRestore", name, {"clusterName": search.name, "includeGlobalState": True, **spec})
        return await_phase(search, "ElasticsearchRestore", name, "Succeeded")

    write(1)
    search.apply("ElasticsearchSnapshot", "first", {"clusterName": search.name})
    await_phase(search, "ElasticsearchSnapshot", "first", "Succeeded")
    write(2)

    status = restore("back", source={"snapshotName": "first"}, indices=["orders"])
    assert state() == (1, "1")
    assert status["safetySnapshot"] in status["undo"]

    restore("undo", source={"key": status["safetySnapshot"]})
    assert state() == (2, "2")


def test_replicas_recover_if_the_operator_is_uninstalled_during_a_rolling_restart(search, cluster, operators):
    operator = next(each for each in operators if each.deployment == "es-operator")
    nodes = ALL | {"count": 2}
    search.create(nodes)
    rest = search.rest()
    rest.ask("PUT", "/orders/_doc/1", {"n": 1}, timeout=120)
    search.settle()
    search.edit(nodes | {"javaOptions": "-Dedit=1"})
    eventually(lambda: State(len(search.ready()) == 1, "both pods are ready"), SETTLED_WITHIN, "the first restart")

    def allocation():
        return rest.ask("GET", "/_cluster/settings?flat_settings=true")["persistent"].get(ALLOCATION_SETTING)

    assert allocation() == "primaries"
    try:
        cluster.delete("rbac.authorization.k8s.io/v1", "ClusterRoleBinding", None, operator.deployment)
        operator.delete_deployment(cluster)
        eventually(lambda: State(not operator.pods(cluster), "it still runs"), SETTLED_WITHIN, "the operator's exit")
        eventually(lambda: State(search.answers() == ("green", 2), str(search.answers())), SETTLED_WITHIN, "green")
        assert allocation() is None
    finally:
        operator.apply(cluster)
        operator.wait(cluster)
