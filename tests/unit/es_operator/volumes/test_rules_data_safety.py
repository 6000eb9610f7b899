"""Nothing that holds data is deleted without evidence: terminating PVCs, drained PVCs and re-created resources."""

import msgspec
import pytest

from common.control.operator import World
from common.control.plan import Delete
from common.helm.keep import PRUNE_PROTECTION
from es_operator.analyze import analyze
from es_operator.api.versions import Version
from es_operator.cluster.calls import (
    DeleteDrainedClaim,
    LowerReplicas,
    RecordOnClaims,
    RecreateStatefulSet,
    RemoveDeletionMark,
    ReplaceBrokenPod,
    ReplaceRejectedNode,
    RestartNode,
)
from es_operator.cluster.elasticsearch import Node
from es_operator.cluster.environment import Environment
from es_operator.cluster.observe_cache import observe_cached
from es_operator.cluster.state import INITIAL_MASTERS_KEY, ClusterRecord
from es_operator.membership.bootstrap import initial_masters
from es_operator.operator import OPERATOR
from es_operator.workload.names import settings_file
from es_operator.workload.observation import Pvc
from tests.support.es.observations import (
    UUID,
    asks_for,
    emptying,
    health,
    new,
    next_calls,
    node_set,
    outdated,
    replaced,
    resource,
    running,
    spec_of,
    with_cluster,
)
from tests.unit.es_operator.volumes.test_rules import growing
from tests.unit.es_operator.workload.test_objects_eviction import applied, with_pods

SIZE = 10 << 30


def claim(node="c-es-all-0", **more):
    fields = {"capacity": SIZE, "requested": SIZE, **more}
    return Pvc(name=f"data-{node}", uid=f"pvc-{node}", group=node.rpartition("-")[0], node=node, **fields)


def pruned(observed, node="c-es-all-0"):
    return replaced(observed, claims=(claim(node, terminating=True),))


def kinds(observed):
    return [type(call) for call in next_calls(observed)]


def condition(observed, type_):
    return next((c for c in analyze(observed).conditions if c.type == type_), None)


@pytest.mark.parametrize("count", [1, 3])
def test_a_terminating_pvc_is_reported_and_blocks_restarts_and_evictions(count):
    observed = running(spec_of(node_set(count=count)))
    assert condition(observed, "AtRisk") is None
    at_risk = condition(pruned(observed), "AtRisk")
    assert (at_risk.status, at_risk.reason, "data-c-es-all-0" in at_risk.message) == ("True", "PVCTerminating", True)
    assert applied(pruned(observed), "PodDisruptionBudget")["c-es"]["spec"]["maxUnavailable"] == 0
    assert RestartNode in kinds(outdated(observed))
    assert kinds(pruned(outdated(observed))) == []
    assert analyze(pruned(outdated(observed))).status["pendingNodes"][0]["heldBy"] == "PVCTerminating"


def test_a_pod_that_cannot_start_or_join_is_not_replaced_on_a_terminating_pvc():
    observed = outdated(running(), "c-es-all-2")
    observed = with_cluster(observed, nodes=observed.cluster.nodes[:2])
    crashing = with_pods(observed, ready=False, failure_reason="CrashLoopBackOff")
    for broken, call in ((crashing, ReplaceBrokenPod), (with_pods(observed, ready_since=0.0), ReplaceRejectedNode)):
        assert call in kinds(broken)
        assert call not in kinds(pruned(broken, "c-es-all-2"))


def test_no_node_is_removed_while_one_that_stays_has_a_terminating_pvc():
    spec = [node_set("m", roles=["master"]), node_set("d", 2, roles=["data"])]
    observed = asks_for(running(spec_of(*spec)), spec_of(spec[0], spec[1] | {"count": 1}))
    observed = with_cluster(observed, settings=emptying("c-es-d-1"))
    assert kinds(pruned(observed, "c-es-d-1")) == [LowerReplicas]
    assert LowerReplicas not in kinds(pruned(observed, "c-es-d-0"))


def test_a_pvc_is_deleted_only_if_it_was_drained_and_the_cluster_is_complete_without_it():
    removed = replaced(running(), claims=(claim("c-es-all-3", drained=True),))
    assert next_calls(removed) == [DeleteDrainedClaim("data-c-es-all-3", "pvc-c-es-all-3", "c-es-all-3")]
    assert kinds(replaced(removed, claims=(claim("c-es-all-3"),))) == []
    assert kinds(with_cluster(removed, health=health("red"))) == []
    assert kinds(replaced(removed, cluster=None)) == []
    assert kinds(replaced(running(), claims=(claim(drained=True),))) == [RemoveDeletionMark]


def test_a_removed_node_set_that_a_user_scaled_to_zero_stays_while_shards_are_missing():
    observed = asks_for(running(spec_of(node_set(), node_set("old", 0))), spec_of(node_set()))
    observed = replaced(observed, claims=(claim("c-es-old-0"),))
    for colour, deleted in (("green", ["c-es-old"]), ("red", [])):
        steps = analyze(with_cluster(observed, health=health(colour))).steps
        assert [step.action.name for step in steps if isinstance(step.action, Delete)] == deleted


def test_only_new_stateful_sets_get_prune_protection_in_their_claim_template():
    for observed, annotations in ((new(), PRUNE_PROTECTION), (running(), None)):
        (template,) = applied(observed, "StatefulSet")["c-es-all"]["spec"]["volumeClaimTemplates"]
        assert template["metadata"].get("annotations") == annotations


def test_no_cluster_is_bootstrapped_over_imported_pvcs_that_are_younger_than_the_resource():
    observed = replaced(new(), claims=(claim(capacity=0),))
    for later in (
        observed,
        replaced(observed, record=ClusterRecord()),
        replaced(observed, record=ClusterRecord(), workloads=running().workloads),
    ):
        assert INITIAL_MASTERS_KEY not in applied(later, "ConfigMap")["c-es-config"]["data"]


def test_an_imported_pvc_that_is_not_bound_yet_gets_its_node_back():
    observed = replaced(new(), claims=(claim("c-es-all-4", capacity=0),))
    assert applied(observed, "StatefulSet")["c-es-all"]["spec"]["replicas"] == 5


def test_the_version_on_the_volumes_outlives_the_config_map():
    image = "registry.example.com/elasticsearch:7.17.29"
    observed = running(spec_of(version="7.17.29"), claims=(claim(),))
    (call,) = next_calls(
        replaced(observed, record=ClusterRecord(cluster_uuid=UUID, version=Version(7, 17, 29), image=image))
    )
    assert isinstance(call, RecordOnClaims)

    recreated = replaced(new(spec_of(version="9.2.0")), claims=(claim(record=call.record),))
    assert applied(recreated, "StatefulSet")["c-es-all"]["spec"]["template"]["spec"]["containers"][0]["image"] == image
    assert condition(recreated, "VersionAsAsked").reason == "UpgradeRefused"
    assert analyze(recreated).status["clusterUUID"] == UUID


@pytest.mark.parametrize("answers", [True, False])
def test_the_version_in_the_status_outlives_the_config_map_and_the_pvcs(answers):
    """Retained volumes bind to the next PVCs, so a refused version must not start on them."""
    before = running(spec_of(version="9.2.0"))
    status = analyze(before if answers else replaced(before, cluster=None)).status
    assert ("newestVersion" in status) != answers
    found = msgspec.structs.replace(resource(spec_of(version="7.17.29")), status=status)
    observed = observe_cached(before.key, found, World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0))
    (container,) = applied(observed, "StatefulSet")["c-es-all"]["spec"]["template"]["spec"]["containers"]
    assert container["image"].endswith(":9.2.0")
    assert condition(observed, "VersionAsAsked").reason == "DowngradeRefused"


def test_a_node_set_of_which_only_pvcs_are_left_keeps_its_settings_and_is_named_while_the_cluster_is_red():
    files = {settings_file("c-es-old", "abc"): "node.roles: [data]\n"}
    observed = running(claims=(claim("c-es-old-0"),))
    observed = replaced(observed, record=msgspec.structs.replace(observed.record, files=files))
    assert files.items() <= applied(observed, "ConfigMap")["c-es-config"]["data"].items()
    unseen = replaced(observed, claims=())
    joined = with_cluster(unseen, nodes=(*observed.cluster.nodes, Node("c-es-old-0", "id", "d")))
    for late, kept in ((joined, True), (replaced(unseen, cluster=None), True), (unseen, False)):
        assert (files.items() <= applied(late, "ConfigMap")["c-es-config"]["data"].items()) is kept
    assert condition(observed, "VolumesInUse") is None
    assert "data-c-es-old-0" in condition(with_cluster(observed, health=health("red")), "VolumesInUse").message


def test_a_stateful_set_is_not_recreated_while_a_drained_pvc_exists():
    grown = growing(20, (20, 20), (20, 20), (20, 20))
    assert RecreateStatefulSet in kinds(grown)
    assert RecreateStatefulSet not in kinds(replaced(grown, claims=(*grown.claims, claim("c-es-all-3", drained=True))))


def test_a_pvc_that_waits_for_an_existing_volume_may_hold_data():
    names = new(spec_of(node_set("old"))).layout.masters
    for waits, listed in ((True, new().layout.masters), (False, names)):
        observed = replaced(new(), record=ClusterRecord(names), claims=(claim(names[0], capacity=0, waits=waits),))
        assert initial_masters(observed) == listed

    spec = [node_set("m", roles=["master"]), node_set("d", 2, roles=["data"])]
    observed = asks_for(running(spec_of(*spec)), spec_of(spec[0], spec[1] | {"count": 1}))
    observed = with_cluster(replaced(observed, pods=observed.pods[:-1]), nodes=observed.cluster.nodes[:-1])
    for waits in (True, False):
        assert (
            LowerReplicas in kinds(replaced(observed, claims=(claim("c-es-d-1", capacity=0, waits=waits),)))
        ) is waits


def test_a_spec_is_not_recorded_as_accepted_before_it_has_been_validated():
    for environment in (Environment(previous_objects=("c-es-config",)), Environment(secure_settings=(("ldap", "1"),))):
        assert analyze(running(environment=environment)).provisional
    assert not analyze(running()).provisional


def test_a_version_jump_is_refused_while_the_first_pods_are_being_replaced():
    observed = replaced(running(spec_of(version="7.17.29")), record=ClusterRecord(), cluster=None)
    observed = with_pods(observed, ready=False, started=False, terminating=True, created=observed.now - 10)
    assert condition(asks_for(observed, spec_of(version="9.2.0")), "VersionAsAsked").reason == "UpgradeRefused"


def test_the_version_of_a_healthy_legacy_cluster_outlives_its_objects():
    def legacy(version):
        return {"master-node-replicas": 3, "data-node-replicas": 2, "elastic-search-image": f"elasticsearch:{version}"}

    before = running(legacy("9.2.0"), "2017")
    found = msgspec.structs.replace(resource(legacy("7.17.29"), "2017"), status=analyze(before).status)
    observed = observe_cached(before.key, found, World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0))
    pods = [manifest["spec"]["template"]["spec"] for manifest in applied(observed, "StatefulSet").values()]
    assert {pod["containers"][0]["image"].rpartition(":")[2] for pod in pods} == {"9.2.0"}
    assert condition(observed, "VersionAsAsked").reason == "DowngradeRefused"
