"""An attribute from a label of the Kubernetes node, on a real node."""

from deploy.install.waiting import State, eventually
from es_operator.settings.observation import AWARENESS_SETTING


def nodes(label):
    return {"name": "all", "count": 1, "nodeAttributes": [{"name": "zone", "nodeLabel": label}]}


def test_a_node_has_its_attribute_and_is_not_restarted_for_a_missing_label(search):
    search.create(nodes("kubernetes.io/os"))
    (node,) = search.rest().ask("GET", "/_nodes?flat_settings=true")["nodes"].values()
    assert node["attributes"]["zone"] == "linux"
    assert node["settings"][AWARENESS_SETTING] == "zone"
    created = search.rest().ask("PUT", "/new", {"settings": {"number_of_replicas": 0}}, timeout=60)
    assert created["shards_acknowledged"]

    def rejected():
        accepted = search.condition("Accepted")
        return State(accepted["reason"] == "NodeLabelMissing", str(accepted))

    def generation():
        return search.cluster.get("apps/v1", "StatefulSet", search.namespace, "find-es-all")["metadata"]["generation"]

    before = generation()
    search.edit(nodes("topology.triad.dev/rack"))
    eventually(rejected, 60, "the edit to be rejected")
    assert generation() == before
    assert search.answers() == ("green", 1)
