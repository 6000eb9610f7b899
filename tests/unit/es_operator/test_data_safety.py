"""Nothing that holds data is deleted without evidence: terminating PVCs, drained PVCs and re-created resources."""

import msgspec
import pytest

from common.control.claim_protection import PRUNE_PROTECTION
from common.control.plan import Delete
from es_operator.analyze import analyze
from es_operator.calls import (
    DeleteDrainedClaim,
    KeepClaim,
    LowerReplicas,
    RecordOnClaims,
    RenewStatefulSet,
    ReplaceBrokenPod,
    ReplaceShutOutNode,
    RestartNode,
)
from es_operator.layout import settings_file
from es_operator.nodes import Node
from es_operator.objects import MASTERS_KEY
from es_operator.observation import Claim, Record
from es_operator.rules.bootstrap import initial_masters
from es_operator.surroundings import Surroundings
from es_operator.versions import Version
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
    running,
    spec_of,
    with_cluster,
)
from tests.unit.es_operator.test_node_drains import applied, with_pods
from tests.unit.es_operator.test_volumes import growing

SIZE = 10 << 30


def claim(node="c-es-all-0", **more):
    fields = {"capacity": SIZE, "requested": SIZE, **more}
    return Claim(name=f"data-{node}", uid=f"pvc-{node}", group=node.rpartition("-")[0], node=node, **fields)


def pruned(seen, node="c-es-all-0"):
    return replaced(seen, claims=(claim(node, terminating=True),))


def kinds(seen):
    return [type(call) for call in next_calls(seen)]


def condition(seen, type_):
    return next((c for c in analyze(seen).conditions if c.type == type_), None)


@pytest.mark.parametrize("count", [1, 3])
def test_a_terminating_pvc_is_reported_and_blocks_restarts_and_evictions(count):
    seen = running(spec_of(node_set(count=count)))
    assert condition(seen, "AtRisk") is None
    at_risk = condition(pruned(seen), "AtRisk")
    assert (at_risk.status, at_risk.reason, "data-c-es-all-0" in at_risk.message) == ("True", "PVCTerminating", True)
    assert applied(pruned(seen), "PodDisruptionBudget")["c-es"]["spec"]["maxUnavailable"] == 0
    assert RestartNode in kinds(outdated(seen))
    assert kinds(pruned(outdated(seen))) == []
    assert analyze(pruned(outdated(seen))).status["pendingNodes"][0]["heldBy"] == "PVCTerminating"


def test_a_pod_that_cannot_start_or_join_is_not_replaced_on_a_terminating_pvc():
    seen = outdated(running(), "c-es-all-2")
    seen = with_cluster(seen, nodes=seen.cluster.nodes[:2])
    crashing = with_pods(seen, ready=False, trouble="CrashLoopBackOff")
    for broken, call in ((crashing, ReplaceBrokenPod), (with_pods(seen, ready_since=0.0), ReplaceShutOutNode)):
        assert call in kinds(broken)
        assert call not in kinds(pruned(broken, "c-es-all-2"))


def test_no_node_is_removed_while_one_that_stays_has_a_terminating_pvc():
    spec = [node_set("m", roles=["master"]), node_set("d", 2, roles=["data"])]
    seen = asks_for(running(spec_of(*spec)), spec_of(spec[0], spec[1] | {"count": 1}))
    seen = with_cluster(seen, settings=emptying("c-es-d-1"))
    assert kinds(pruned(seen, "c-es-d-1")) == [LowerReplicas]
    assert LowerReplicas not in kinds(pruned(seen, "c-es-d-0"))


def test_a_pvc_is_deleted_only_if_it_was_drained_and_the_cluster_is_complete_without_it():
    removed = replaced(running(), claims=(claim("c-es-all-3", drained=True),))
    assert next_calls(removed) == [DeleteDrainedClaim("data-c-es-all-3", "pvc-c-es-all-3", "c-es-all-3")]
    assert kinds(replaced(removed, claims=(claim("c-es-all-3"),))) == []
    assert kinds(with_cluster(removed, health=health("red"))) == []
    assert kinds(replaced(removed, cluster=None)) == []
    assert kinds(replaced(running(), claims=(claim(drained=True),))) == [KeepClaim]


def test_a_removed_node_set_that_a_user_scaled_to_zero_stays_while_shards_are_missing():
    seen = asks_for(running(spec_of(node_set(), node_set("old", 0))), spec_of(node_set()))
    seen = replaced(seen, claims=(claim("c-es-old-0"),))
    for colour, deleted in (("green", ["c-es-old"]), ("red", [])):
        steps = analyze(with_cluster(seen, health=health(colour))).steps
        assert [step.action.name for step in steps if isinstance(step.action, Delete)] == deleted


def test_only_new_stateful_sets_get_prune_protection_in_their_claim_template():
    for seen, annotations in ((new(), PRUNE_PROTECTION), (running(), None)):
        (template,) = applied(seen, "StatefulSet")["c-es-all"]["spec"]["volumeClaimTemplates"]
        assert template["metadata"].get("annotations") == annotations


def test_no_cluster_is_bootstrapped_over_imported_pvcs_that_are_younger_than_the_resource():
    seen = replaced(new(), claims=(claim(capacity=0),))
    for later in (
        seen,
        replaced(seen, record=Record()),
        replaced(seen, record=Record(), workloads=running().workloads),
    ):
        assert MASTERS_KEY not in applied(later, "ConfigMap")["c-es-config"]["data"]


def test_an_imported_pvc_that_is_not_bound_yet_gets_its_node_back():
    seen = replaced(new(), claims=(claim("c-es-all-4", capacity=0),))
    assert applied(seen, "StatefulSet")["c-es-all"]["spec"]["replicas"] == 5


def test_the_version_on_the_volumes_outlives_the_config_map():
    image = "registry.example.com/elasticsearch:7.17.29"
    seen = running(spec_of(version="7.17.29"), claims=(claim(),))
    (call,) = next_calls(replaced(seen, record=Record(cluster_uuid=UUID, version=Version(7, 17, 29), image=image)))
    assert isinstance(call, RecordOnClaims)

    recreated = replaced(new(spec_of(version="9.2.0")), claims=(claim(record=call.record),))
    assert applied(recreated, "StatefulSet")["c-es-all"]["spec"]["template"]["spec"]["containers"][0]["image"] == image
    assert condition(recreated, "VersionAsAsked").reason == "UpgradeRefused"
    assert analyze(recreated).status["clusterUUID"] == UUID


def test_a_node_set_of_which_only_pvcs_are_left_keeps_its_settings_and_is_named_while_the_cluster_is_red():
    files = {settings_file("c-es-old", "abc"): "node.roles: [data]\n"}
    seen = running(claims=(claim("c-es-old-0"),))
    seen = replaced(seen, record=msgspec.structs.replace(seen.record, files=files))
    assert files.items() <= applied(seen, "ConfigMap")["c-es-config"]["data"].items()
    unseen = replaced(seen, claims=())
    joined = with_cluster(unseen, nodes=(*seen.cluster.nodes, Node("c-es-old-0", "id", "d")))
    for late, kept in ((joined, True), (replaced(unseen, cluster=None), True), (unseen, False)):
        assert (files.items() <= applied(late, "ConfigMap")["c-es-config"]["data"].items()) is kept
    assert condition(seen, "VolumesInUse") is None
    assert "data-c-es-old-0" in condition(with_cluster(seen, health=health("red")), "VolumesInUse").message


def test_a_stateful_set_is_not_recreated_while_a_drained_pvc_exists():
    grown = growing(20, (20, 20), (20, 20), (20, 20))
    assert RenewStatefulSet in kinds(grown)
    assert RenewStatefulSet not in kinds(replaced(grown, claims=(*grown.claims, claim("c-es-all-3", drained=True))))


def test_a_pvc_that_waits_for_an_existing_volume_may_hold_data():
    names = new(spec_of(node_set("old"))).layout.masters
    for waits, listed in ((True, new().layout.masters), (False, names)):
        seen = replaced(new(), record=Record(names), claims=(claim(names[0], capacity=0, waits=waits),))
        assert initial_masters(seen) == listed

    spec = [node_set("m", roles=["master"]), node_set("d", 2, roles=["data"])]
    seen = asks_for(running(spec_of(*spec)), spec_of(spec[0], spec[1] | {"count": 1}))
    seen = with_cluster(replaced(seen, pods=seen.pods[:-1]), nodes=seen.cluster.nodes[:-1])
    for waits in (True, False):
        assert (LowerReplicas in kinds(replaced(seen, claims=(claim("c-es-d-1", capacity=0, waits=waits),)))) is waits


def test_a_spec_is_not_recorded_as_accepted_before_it_has_been_validated():
    for around in (Surroundings(former=("c-es-config",)), Surroundings(secure_settings=(("ldap", "1"),))):
        assert analyze(running(around=around)).provisional
    assert not analyze(running()).provisional


def test_a_version_jump_is_refused_while_the_first_pods_are_being_replaced():
    seen = replaced(running(spec_of(version="7.17.29")), record=Record(), cluster=None)
    seen = with_pods(seen, ready=False, started=False, leaving=True, created=seen.now - 10)
    assert condition(asks_for(seen, spec_of(version="9.2.0")), "VersionAsAsked").reason == "UpgradeRefused"
