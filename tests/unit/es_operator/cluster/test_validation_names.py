"""Node sets and Services with names of their own, the hot tier, and plain HTTP."""

import pytest
from msgspec.structs import replace

from common.control.plan import Refused
from es_operator.analyze import analyze
from es_operator.cluster.state import ClusterRecord, TlsConfig
from es_operator.cluster.validation import validate
from es_operator.operator import OPERATOR
from es_operator.tls.observation import TlsObservation
from tests.support.es.observations import asks_for, new, node_set, replaced, running, spec_of
from tests.support.planning import applied, resource

CONTENT_ONLY = spec_of(node_set(roles=["master", "data_content"]))


def refusal(observed):
    with pytest.raises(Refused) as refused:
        validate(observed)
    return f"{refused.value.reason.code}: {refused.value}"


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        (CONTENT_ONLY, "NoHotTier: No node can hold data streams"),
        (spec_of(node_set(statefulSet={"ephemeral": True})), "master and data nodes need PVCs"),
        (spec_of(node_set(statefulSet={"name": "a"}, zones=["a", "b"])), "conflicts with zones"),
        (spec_of(extraServices=[{"name": "c-es"}]), "NamesCollide"),
        (spec_of(extraServices=[{"name": "a", "nodeSet": "hot"}]), "no node set hot"),
        (spec_of(tls={"mode": "Off", "plainHTTP": True}), "plainHTTP conflicts with mode Disabled"),
        (spec_of(distribution="opensearch", version="2.19.4", tls={"plainHTTP": True}), "needs HTTPS"),
    ],
)
def test_a_new_cluster_is_refused(spec, expected):
    assert expected in refusal(new(spec))


def test_a_running_cluster_without_the_hot_tier_is_only_reported():
    result = analyze(running(CONTENT_ONLY))
    assert not result.refused
    assert [c.reason for c in result.conditions if c.type == "DataStreamsAllocatable"] == ["NoHotTier"]


def test_nodes_keep_their_volumes_and_their_cluster_name():
    observed = running(spec_of(node_set(statefulSet={"claimName": "es"}), clusterName="logs"))
    record = ClusterRecord(cluster_uuid="u", files={"a.yml": 'cluster.name: "logs"\n'})
    observed = replaced(observed, workloads=(replace(observed.workloads[0], claims=("es",)),), record=record)
    validate(observed)
    assert "Keep claimName es" in refusal(asks_for(observed, spec_of(clusterName="logs")))
    assert "clusterName cannot change" in refusal(
        asks_for(observed, spec_of(node_set(statefulSet={"claimName": "es"})))
    )


def test_plain_http_keeps_authentication_and_transport_tls():
    schedule = {"name": "a", "schedule": "@daily", "destination": {"bucket": "b-1"}}
    objects = applied(
        OPERATOR, resource("ElasticsearchCluster", "c", spec_of(tls={"plainHTTP": True}, snapshots=[schedule]))
    )
    settings = next(text for name, text in objects["ConfigMap/c-es-config"]["data"].items() if name.endswith(".yml"))
    for line in ("security.enabled: true", "transport.ssl.enabled: true", "http.ssl.enabled: false"):
        assert line in settings
    assert "c-es-operator-user" in str(objects["CronJob/c-es-snapshot-a"]) and "c-es-http-tls" not in str(
        objects["CronJob/c-es-snapshot-a"]
    )


def test_plain_http_is_reported_and_cannot_be_turned_on_later():
    def encrypted(plain):
        observed = running(
            spec_of(tls={"plainHTTP": True}), tls=TlsObservation(config=TlsConfig(secured=True, plain_http=plain))
        )
        return next((c.status, c.reason) for c in analyze(observed).conditions if c.type == "Encrypted")

    assert (encrypted(True), encrypted(False)) == (("False", "PlainHTTP"), ("True", "KeptAsMade"))
