"""Scaling, edits and failures of an Elasticsearch cluster while a client indexes."""

from __future__ import annotations

import time

import pytest

from deploy.install.waiting import State, eventually
from tests.e2e.es.conftest import SETTLED_WITHIN, Search

MASTERS = {"name": "m", "count": 1, "roles": ["master"]}
TEMPLATE = {"metadata": {"annotations": {"example.org/edited": "yes"}}}


LARGER = {"size": "320Mi", "whenDeleted": "Delete"}


def _sizes(search: Search) -> set[str]:
    """Return the sizes of the data nodes' PVCs and of their volume claim template."""
    claims = search.cluster.list_("v1", "PersistentVolumeClaim", search.namespace)
    sets = search.cluster.list_("apps/v1", "StatefulSet", search.namespace)
    there = {c["status"].get("capacity", {}).get("storage") for c in claims if "-es-d-" in c["metadata"]["name"]}
    to_come = [s["spec"]["volumeClaimTemplates"][0]["spec"] for s in sets if "-es-d-" in s["metadata"]["name"]]
    return there | {spec["resources"]["requests"]["storage"] for spec in to_come}


def _data(count: int, **more: object) -> dict[str, object]:
    return {"name": "d", "count": count, "roles": ["data", "ingest"], **more}


def test_cluster_with_roles_and_zones_scales_up_and_drains_to_scale_down(search: Search) -> None:
    zoned = {"zones": ["a", "b"], "zonePlacement": "Preferred"}
    search.create(MASTERS, _data(2, **zoned))
    assert search.nodes() == {"find-es-m-0": "m", "find-es-d-a-0": "di", "find-es-d-b-0": "di"}
    uuid = search.uuid()
    with search.written_to():
        search.edit(MASTERS, _data(3, **zoned, storage=LARGER))
        search.settle(lambda: _sizes(search) == {LARGER["size"]})
        assert "find-es-d-a-1" in search.nodes()
        search.edit(MASTERS, _data(2, **zoned, storage=LARGER))
        search.settle()
    assert set(search.nodes()) == {"find-es-m-0", "find-es-d-a-0", "find-es-d-b-0"}
    eventually(lambda: State("es-d-a-1" not in " ".join(search.claims()), str(search.claims())), 60)
    with search.client() as client:
        persistent = client.cluster.get_settings(flat_settings=True)["persistent"]
    assert not [name for name in persistent if "allocation" in name], persistent
    assert search.uuid() == uuid


@pytest.mark.long
def test_killed_pods_a_lost_volume_and_too_few_nodes_for_an_index(search: Search) -> None:
    search.create({"name": "all", "count": 3})
    uuid = search.uuid()
    with search.written_to():
        time.sleep(3)
        _lose(search, *search.pods())
        time.sleep(3)
        search.cluster.delete("v1", "PersistentVolumeClaim", search.namespace, "data-find-es-all-1")
        _lose(search, "find-es-all-1")
    assert search.uuid() == uuid
    config = search.cluster.get("v1", "ConfigMap", search.namespace, "find-es-config")
    assert config is not None
    assert "initial_master_nodes" not in str(config["data"]), "no node may ever form a second cluster"

    with search.client() as client:
        client.indices.create(index="wide", settings={"number_of_shards": 1, "number_of_replicas": 2})
    search.settle()
    search.edit({"name": "all", "count": 2})

    def explained() -> State:
        degraded = search.condition("Degraded")
        return State(degraded.get("reason") == "DrainImpossible", str(degraded))

    eventually(explained, 120)
    assert "Index wide" in search.condition("Degraded")["message"]
    assert len(search.ready()) == 3
    with search.client() as client:
        client.indices.put_settings(index="wide", settings={"number_of_replicas": 1})
    search.settle()
    assert set(search.nodes()) == {"find-es-all-0", "find-es-all-1"}


def _lose(search: Search, *pods: str) -> None:
    """Kill pods and wait for their replacements."""
    before = {search.pods()[pod]["metadata"]["uid"] for pod in pods}
    search.kill(*pods)
    search.settle(lambda: before.isdisjoint(p["metadata"]["uid"] for p in search.pods().values()))


@pytest.mark.long
def test_edit_restarts_one_node_at_a_time_and_a_bad_edit_stops_at_the_first(search: Search) -> None:
    search.create({"name": "all", "count": 2})
    fewest = 2
    with search.written_to():
        search.edit({"name": "all", "count": 2, "podTemplate": TEMPLATE})
        deadline = time.monotonic() + SETTLED_WITHIN

        def edited() -> bool:
            return all("example.org/edited" in p["metadata"].get("annotations", {}) for p in search.pods().values())

        while not edited():
            fewest = min(fewest, len(search.ready()))
            assert time.monotonic() < deadline, search.read()["status"]
            time.sleep(0.5)
        search.settle()
    assert fewest == 1
    with search.client() as client:
        assert not client.cluster.get_settings(flat_settings=True)["persistent"]

    broken = {**TEMPLATE, "spec": {"containers": [{"name": "elasticsearch", "image": "localhost/no-such-image:1"}]}}
    search.edit({"name": "all", "count": 2, "podTemplate": broken})
    eventually(lambda: State(len(search.ready()) == 1, str(search.ready())), 180, "the first pod to be stuck")
    time.sleep(10)
    assert len(search.ready()) == 1, "the other pod must not restart"

    search.edit({"name": "all", "count": 2, "podTemplate": TEMPLATE}, config={"no.such.setting": 1})

    def shown() -> State:
        condition = search.condition("ElasticsearchStarts")
        return State("unknown setting [no.such.setting]" in condition.get("message", ""), str(condition))

    eventually(shown, 240, "the Elasticsearch error in the status")
    assert len(search.ready()) == 1, "the other pod must not restart"
    search.edit(config={"no.such.setting": None})
    search.settle()
