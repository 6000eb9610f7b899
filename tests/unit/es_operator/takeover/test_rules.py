"""The checks and phases of a takeover, from the manifest that `triad migrate` prints for Elastic's chart."""

import msgspec
import pytest
from msgspec.structs import replace

from common.control.plan import Apply, Delete, Refused
from common.features.certificates.observation import ObservedCA, ObservedCertificate
from common.helm.record import ReleaseRecord
from es_operator.analyze import analyze
from es_operator.cluster import calls
from es_operator.cluster.state import ClusterRecord, TakeoverRecord, TlsConfig
from es_operator.takeover.helm_observation import HelmObservation
from es_operator.takeover.observation import (
    AdoptClientObjects,
    AdoptNodes,
    Autoscaler,
    Origin,
    ReleaseClaims,
    Source,
    SourceNode,
    SourceService,
    SourceSet,
)
from es_operator.tls.observation import HTTP, TRANSPORT, TlsObservation
from es_operator.workload.observation import Workload
from tests.support.es.migration import migrate
from tests.support.es.observations import (
    NOW,
    OLD,
    UUID,
    asks_for,
    health,
    new,
    next_calls,
    replaced,
    running,
    with_cluster,
)
from tests.support.es.takeovers import owned_pvc

NAME = "logs-master"
SPEC = migrate("elastic")[1].manifest["spec"]
COMMIT = {**SPEC, "takeover": {**SPEC["takeover"], "commit": True}}
RECORD = TakeoverRecord(releases=("search",))
LABELS = {"app": NAME, "release": "search"}
SETTINGS = {"cluster.name": "logs", "xpack.security.transport.ssl.enabled": "true", "node.attr.xpack.installed": "true"}
YEAR = 365 * 86400
LEAF = ObservedCertificate(not_before=NOW - YEAR, not_after=NOW + YEAR / 4, subject="copied", trust="1")
TLS = TlsObservation(
    config=TlsConfig(secured=True, http=f"{NAME}-certs"),
    authority=ObservedCA(key_id="ours", trusted=("theirs", "ours"), trust=1, not_before=NOW, not_after=NOW + 10 * YEAR),
    leaves={HTTP: LEAF, TRANSPORT: LEAF},
)


def untouched(spec=SPEC, node=None, stateful_set=None, **source):
    """The source, once the operator's own Secrets exist."""
    observed = running(SPEC, tls=TLS)
    found = SourceSet(
        workload=Workload(NAME, "theirs", "5", 3, claims=(NAME,)),
        origin=Origin("Elastic", "search"),
        selector={"app": NAME},
        labels=LABELS,
        secrets=frozenset({f"{NAME}-certs"}),
        data_path="/usr/share/elasticsearch/data",
    )
    reported = {"roles": frozenset({"master", "data", "data_hot"}), "settings": SETTINGS, **(node or {})}
    fields = {
        "record": RECORD,
        "stateful_sets": (replace(found, **stateful_set or {}),),
        "pods": tuple((pod.name, pod.uid) for pod in observed.pods),
        "nodes": tuple(SourceNode(name=pod.name, **reported) for pod in observed.pods),
    }
    pods = tuple(replace(pod, adopted=True, revision=OLD) for pod in observed.pods)
    return asks_for(replaced(observed, workloads=(), record=None, pods=pods, source=Source(**fields | source)), spec)


def restarted(spec=SPEC, **source):
    observed = running(spec, tls=TLS, source=Source(**{"record": RECORD, "nodes": untouched().source.nodes, **source}))
    return replaced(observed, record=replace(observed.record, takeover=observed.source.record))


def with_nodes(**changes):
    return {**SPEC, "nodeSets": [{**SPEC["nodeSets"][0], **changes}]}


def outcome(observed):
    """Return the reason of a plan that leaves the source alone."""
    try:
        plan = analyze(observed)
    except Refused as refused:
        return f"{refused.reason.code}: {refused}"
    assert not [step for step in plan.steps if isinstance(step.action, Apply | Delete | AdoptNodes)]
    return f"{plan.reasons[0].code}: {plan.reasons[0].message}"


def applied(observed):
    objects = (step.action.object for step in analyze(observed).steps if isinstance(step.action, Apply))
    return {f"{found['kind']}/{found['metadata']['name']}": found for found in objects}


def test_the_record_and_the_labels_precede_the_orphaning_of_the_pods():
    record, labels, delete = (step.action for step in analyze(untouched()).steps)
    assert record.object["data"]["cluster-uuid"] == UUID
    assert "initial_master_nodes" not in str(record)
    assert isinstance(labels, AdoptNodes)
    assert (delete.uid, delete.resource_version, delete.propagation) == ("theirs", "5", "Orphan")
    assert delete.successor["spec"]["volumeClaimTemplates"][0]["metadata"]["name"] == NAME


def test_the_baseline_is_stored_before_the_source_is_changed():
    settings = SETTINGS | {"node.attr.rack": "a", "node.attr.ml.machine_memory": "1"}
    node = {"node_id": "id", "settings": settings}
    observed = untouched(with_nodes(config={"node.attr.rack": "a"}), node, claims=((f"{NAME}-{NAME}-0", "pvc"),))
    stored = analyze(observed).steps[0].action.object["data"]["takeover"]
    baseline = msgspec.json.decode(stored, type=TakeoverRecord).baseline
    assert baseline.health == "green"
    assert [traits.node_id for traits in baseline.nodes.values()] == ["id", "", ""]
    assert baseline.nodes[f"{NAME}-0"].attributes == {"node.attr.rack": "a"}


def test_ecks_owner_reference_is_removed_before_the_nodes_are_adopted():
    observed = untouched(record=TakeoverRecord(eck="search"), pvcs=(owned_pvc(),))
    assert [type(call) for call in next_calls(observed)] == [ReleaseClaims, AdoptNodes]


def test_the_source_is_not_changed_before_its_transport_certificate_is_copied():
    (copy,) = next_calls(replaced(untouched(), tls=replace(TLS, authority=None, leaves={})))
    assert (type(copy), copy.part, copy.source) == (calls.CopyCertificate, TRANSPORT, f"{NAME}-certs")


@pytest.mark.parametrize(
    ("observed", "expected"),
    [
        (new(SPEC, tls=TLS), "SourceNotFound"),
        (untouched(stateful_set={"origin": None}, record=None), "SourceUnknown"),
        (untouched(eck_manages=True), "SourceNotReleased: ECK still manages"),
        (untouched(pvcs=(owned_pvc("apps/v1", "StatefulSet", NAME),)), "SourceNotReleased: PVC a would be deleted"),
        (untouched(autoscalers=(Autoscaler("hpa", NAME),)), "SourceNotReleased: HorizontalPodAutoscaler hpa"),
        (with_cluster(untouched(), health=health("yellow", initializing_shards=1)), "its shards are recovering"),
        (
            untouched(
                with_nodes(config={"node.attr.rack": "b"}), node={"settings": SETTINGS | {"node.attr.rack": "a"}}
            ),
            "SourceMismatch: logs-master-0 has node.attr.rack=a, but the spec gives it 'b'",
        ),
        (untouched(with_nodes(count=4)), "the source has 3 nodes"),
        (untouched(with_nodes(statefulSet={"name": NAME})), "would start on empty volumes"),
        (untouched(stateful_set={"data_path": ""}), "root of the only PVC"),
        (
            untouched(node={"settings": SETTINGS | {"path.data": "/usr/share/elasticsearch/data/a"}}),
            "keeps its data in",
        ),
        (untouched(with_nodes(podTemplate={})), f"selects the label app={NAME}"),
        (
            untouched(neighbors=(SourceService("mine", LABELS, frozenset({"rest"})),)),
            "Service mine targets the port rest",
        ),
        (untouched({**SPEC, "version": "8.19.1"}), "runs 8.19.0"),
        (untouched({**SPEC, "clusterName": "other"}), "is in the cluster logs"),
        (untouched(with_nodes(roles=["master", "data_hot", "data_content"])), "has the roles [data, data_hot, master]"),
        (untouched(node={"settings": SETTINGS | {"node.attr.rack": "a"}}), "has node.attr.rack"),
        (untouched(node={"plugins": frozenset({"analysis-icu"})}), "has the plugin analysis-icu"),
        (untouched(node={"settings": {"cluster.name": "logs"}}), "in its use of TLS"),
        (untouched({**SPEC, "takeover": {"transportSecret": "other"}}), "does not mount Secret other"),
        (untouched({**SPEC, "takeover": {}}), "spec.takeover.transportSecret is required"),
        (replaced(untouched(), rejected=True, cluster=None), "SourceRejectsPassword"),
        (replaced(untouched(), cluster=None), "SourceUnreachable"),
        (with_cluster(untouched(), health=health("red")), "SourceUnhealthy"),
        (untouched(nodes=()), "SourceUnhealthy"),
        (replaced(untouched(), record=ClusterRecord(cluster_uuid="other")), "is that of another cluster"),
        (running(SPEC, tls=TLS), "the operator created this cluster itself"),
        (asks_for(restarted(), {key: value for key, value in SPEC.items() if key != "takeover"}), "TakeoverUnfinished"),
        (asks_for(restarted(), {**SPEC, "version": "8.19.1"}), "TakeoverUnfinished: spec.version"),
    ],
)
def test_nothing_is_changed_unless_the_spec_matches_a_healthy_source_that_has_let_go(observed, expected):
    assert expected in outcome(observed)


def test_until_the_commit_the_source_keeps_its_services_budget_and_certificate():
    observed = restarted(services={NAME: "uid"}, budgets={f"{NAME}-pdb": "uid"})
    assert not {f"Service/{NAME}", "PodDisruptionBudget/c-es"} & applied(observed).keys()
    assert [type(call) for call in next_calls(observed)] == [calls.RefreshPods]
    assert next(c.reason for c in analyze(observed).conditions if c.type == "TakenOver") == "AwaitingCommit"


def test_the_commit_waits_for_the_last_restart_and_is_recorded_last():
    observed = restarted(COMMIT, services={NAME: "uid"})
    assert AdoptClientObjects(((NAME, "uid"),), ()) in next_calls(observed)
    assert "committed" not in applied(observed)["ConfigMap/c-es-config"]["data"]["takeover"]
    rolling = replaced(restarted(COMMIT), pods=(replace(observed.pods[0], adopted=True), *observed.pods[1:]))
    assert "committed" not in applied(rolling)["ConfigMap/c-es-config"]["data"]["takeover"]
    assert "committed" in applied(restarted(COMMIT))["ConfigMap/c-es-config"]["data"]["takeover"]


def test_after_the_commit_the_nodes_get_the_operators_transport_certificate():
    observed = restarted(COMMIT, record=replace(RECORD, committed=True))
    observed = replaced(observed, helm=HelmObservation(holders=(ReleaseRecord("search"),)))
    assert [call.parts for call in next_calls(observed) if call.printed_name == "Certify"] == [(TRANSPORT,)]
    assert {f"Service/{NAME}", "PodDisruptionBudget/c-es"} <= applied(observed).keys()
    assert next(c.reason for c in analyze(observed).conditions if c.type == "TakenOver") == "HelmReleaseExists"
