"""What `triad plan` predicts for an Elasticsearch cluster is what the operator then does."""

import pytest
import yaml

from tests.e2e.es.conftest import KIND, NODE, V1, Search
from tests.support.cli.predictions import Predictions

SETTING = {"indices.fielddata.cache.size": "20%"}
KEYS = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "keys"}}


def search(data=0, options="", **spec):
    """Return a cluster of one node with all roles, and `data` data nodes."""
    node_sets = [NODE | {"name": "all", "count": 1}]
    if data:
        node_sets.append(NODE | {"name": "data", "count": data, "roles": ["data"], "javaOptions": options})
    spec = {"version": "8.19.0", "nodeSets": node_sets, **spec}
    return {"apiVersion": V1, "kind": KIND, "metadata": {"name": "find"}, "spec": spec}


def restarts(plan):
    return [(restart["wave"], restart["pod"]) for restart in plan["restarts"]]


@pytest.mark.long
def test_predictions_come_true(triad, cluster, kubectl, namespace):
    edits = Predictions(triad, cluster, kubectl, namespace)

    def only_plan(manifest):
        return triad.json("plan", "-f", "-", stdin=yaml.safe_dump(manifest))["resources"][0]

    assert edits.check(search(data=1))["added"] == ["find-es-all-0", "find-es-data-0"]
    rest = Search(cluster, namespace).rest()
    rest.ask("PUT", "/logs", {"settings": {"number_of_shards": 3, "number_of_replicas": 1}}, timeout=120)
    rest.ask("PUT", "/lone", {"settings": {"number_of_shards": 3, "number_of_replicas": 0}}, timeout=120)

    # Only the nodes know that logs needs two of them, so this shows that they are reached through the API server.
    assert only_plan(search())["blocked"]["code"] == "DrainImpossible"

    names = {"tls": {"names": ["find.example.com"]}}
    grown = edits.check(search(data=2, **names))
    assert (grown["added"], grown["restarts"]) == (["find-es-data-1"], [])

    shrunk = edits.check(search(data=1, config=SETTING, **names))
    assert restarts(shrunk) == [(1, "find-es-data-0"), (2, "find-es-all-0")]
    assert [loss["name"] for loss in shrunk["dataLoss"]] == ["data-find-es-data-1"]
    assert any(note.endswith("restarts: lone.") for note in shrunk["notes"])

    pending = {"data": 1, "options": "-Dedited=true", "config": SETTING, **names}
    assert only_plan(search(paused=True, **pending))["blocked"]["code"] == "SpecPaused"
    kubectl("apply", "-n", namespace, "-f", "-", stdin=yaml.safe_dump(search(paused=True, **pending)))
    assert restarts(edits.check(search(**pending))) == [(1, "find-es-data-0")]

    rest.ask("DELETE", "/logs")
    secret = KEYS | {"stringData": {"s3.client.other.access_key": "a", "s3.client.other.secret_key": "b"}}
    last = edits.check(secret, search(config=SETTING, secureSettings=["keys"], **names))
    assert (restarts(last), last["removed"]) == ([(1, "find-es-all-0")], ["find-es-data-0"])

    rotated = KEYS | {"stringData": {**secret["stringData"], "s3.client.other.secret_key": "c"}}
    affected = triad.json("plan", "-f", "-", stdin=yaml.safe_dump(rotated))["resources"][-1]
    assert ["secure settings" in restart["why"] for restart in affected["restarts"]] == [True]
