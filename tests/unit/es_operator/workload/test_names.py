"""Object names and the layout of node groups."""

from hypothesis import given
from hypothesis import strategies as st

from common.control.key import Key
from common.control.operator import World
from common.control.reconcile.planner import compute_plan
from common.kube.lookup import Lookup
from common.kube.resource import STATEFUL_SET
from es_operator.cluster.observation import Observation
from es_operator.membership.scaling import desired_workloads
from es_operator.operator import OPERATOR
from es_operator.upgrade.rules import target_release
from es_operator.workload.names import cluster_labels, distribute, duplicate_group_name
from es_operator.workload.services import services
from tests.support.es.observations import NOW, asks_for, new, node_set, pod, replaced, resource, running, spec_of
from tests.support.kube.in_memory import api_with, client_of

OLD = {
    "master-node-replicas": 2, "data-node-replicas": 4, "client-node-replicas": 3,
    "zones": ["us-east-1c", "us-east-1d", "us-east-1e"],
    "elastic-search-image": "docker.elastic.co/elasticsearch/elasticsearch:8.19.0",
}  # fmt: skip


def test_legacy_names_contain_role_cluster_and_zone() -> None:
    layout = new(OLD, "2017", "example").layout
    assert [(g.name, g.count, g.workload) for g in layout.groups] == [
        ("es-master-example-us-east-1c", 1, "StatefulSet"),
        ("es-master-example-us-east-1d", 1, "StatefulSet"),
        ("es-master-example-us-east-1e", 0, "StatefulSet"),
        ("es-data-example-us-east-1c", 2, "StatefulSet"),
        ("es-data-example-us-east-1d", 1, "StatefulSet"),
        ("es-data-example-us-east-1e", 1, "StatefulSet"),
        ("es-client-example", 3, "Deployment"),
    ]
    assert (layout.http_service, layout.discovery_service, layout.data_service) == (
        "elasticsearch-example", "elasticsearch-discovery-example", "es-data-svc-example",
    )  # fmt: skip
    assert (layout.claim, layout.data_path) == ("es-data", "/data")


def test_legacy_names_without_zones_use_the_class_or_default() -> None:
    plain = {**OLD, "zones": []}
    assert new(plain, "2017", "x").layout.groups[0].name == "es-master-x-default"
    of_class = {**plain, "storage": {"storage-class": "Fast.SSD"}}
    group = new(of_class, "2017", "x").layout.groups[1]
    assert (group.name, group.storage_class) == ("es-data-x-fast-ssd", "Fast.SSD")


def test_legacy_labels() -> None:
    observed = new(OLD, "2017", "example")
    labels = cluster_labels(observed.key, observed.layout)
    assert (labels["component"], labels["cluster"]) == ("elasticsearch-example", "example")
    assert labels["triad.dev/kind"] == "ElasticsearchCluster.enterprises.upmc.com"


def test_legacy_data_nodes_serve_until_a_client_node_is_ready() -> None:
    """Otherwise, adding client nodes that cannot start would cut all clients off from a healthy cluster."""

    def served_by(observed: Observation) -> str:
        (service,) = (s for s in services(observed) if s["metadata"]["name"] == "elasticsearch-c")
        return str(service["spec"]["selector"]["role"])

    before = running({**OLD, "client-node-replicas": 0}, "2017")
    assert served_by(before) == "data"
    assert served_by(asks_for(before, OLD, "2017")) == "data"
    with_client = replaced(before, pods=(*before.pods, pod("es-client-c-6d5f-x2x9z", "es-client-c")))
    assert served_by(asks_for(with_client, OLD, "2017")) == served_by(new(OLD, "2017")) == "client"


def test_data_of_legacy_images_is_found() -> None:
    """It is one directory deeper, so nodes would otherwise start empty and their volumes would appear drained."""

    def script(observed: Observation) -> str:
        pod = next(iter(desired_workloads(observed, target_release(observed))))["spec"]["template"]["spec"]
        return str(pod["initContainers"][0]["command"][-1])

    assert "mv /data/data/nodes /data/nodes" in script(new(OLD, "2017"))
    assert "mv " not in script(new(spec_of()))


async def test_cluster_of_the_legacy_operator_is_not_changed() -> None:
    """Its selectors are immutable, and its Services would be taken over."""
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: NOW)
    metadata = {"name": "es-master-c-us-east-1c", "namespace": "ns", "labels": {"component": "elasticsearch-c"}}
    world.lookup = Lookup(client_of(api_with((STATEFUL_SET, {"metadata": metadata, "spec": {}}))))
    found = resource(OLD, "2017")
    plan = await compute_plan(OPERATOR, Key(found.kind.key, "ns", "c"), found, world)
    assert "es-master-c-us-east-1c belongs to the legacy operator" in plan.reasons[0].message
    assert plan.requeue_after, "no watch reports its deletion"


def test_node_sets_by_zone() -> None:
    layout = new(spec_of(node_set("hot", 4, zones=["a", "B.c"], roles=["master", "data_hot"]))).layout
    assert [g.nodes for g in layout.groups] == [("c-es-hot-a-0", "c-es-hot-a-1"), ("c-es-hot-b-c-0", "c-es-hot-b-c-1")]
    assert layout.masters == layout.nodes
    assert layout.size == 4


def test_colliding_zone_names_are_detected() -> None:
    assert duplicate_group_name(new(spec_of(node_set(zones=["a.b", "a-b"]))).layout) == "c-es-all-a-b"
    assert duplicate_group_name(new().layout) is None


@given(st.integers(0, 1000), st.integers(1, 30))
def test_round_robin_is_even_and_complete(count: int, parts: int) -> None:
    dealt = distribute(count, parts)
    assert sum(dealt) == count
    assert dealt == sorted(dealt, reverse=True)
    assert dealt[0] - dealt[-1] <= 1
