"""Kibana next to a cluster of the v1 kind."""

import json

import msgspec
import pytest
import yaml

from common.kube.objects import Deployment
from es_operator.analyze import analyze
from es_operator.api.versions import Version
from es_operator.cluster.environment import AuxiliaryObject
from es_operator.cluster.state import TlsConfig
from es_operator.companions.kibana import kibana_version
from es_operator.companions.objects import companion_objects
from es_operator.operator import OPERATOR
from es_operator.tls.observation import TlsObservation
from es_operator.workload.observe import parse_companion
from tests.support.es.observations import asks_for, node_set, pod, replaced, running, spec_of
from tests.support.planning import applied, plan, resource

NAME = "shop-es-kibana"


def cluster(kibana, **spec):
    spec = {
        "version": "8.19.0",
        "nodeSets": [{"name": "all"}],
        **({} if kibana is None else {"kibana": kibana}),
        **spec,
    }
    return resource("ElasticsearchCluster", "shop", spec)


def container(objects):
    return objects[f"Deployment/{NAME}"]["spec"]["template"]["spec"]["containers"][0]


def test_kibana_runs_the_clusters_version_with_its_own_user():
    objects = applied(OPERATOR, cluster({}))
    env = {variable["name"]: variable.get("value", variable.get("valueFrom")) for variable in container(objects)["env"]}
    assert container(objects)["image"] == "docker.elastic.co/kibana/kibana:8.19.0"
    assert container(objects)["resources"] == {"requests": {"memory": "1Gi"}, "limits": {"memory": "2Gi"}}
    assert env["ELASTICSEARCH_HOSTS"] == "https://shop-es:9200"
    assert env["ELASTICSEARCH_PASSWORD"]["secretKeyRef"]["name"] == "shop-es-kibana-user"
    assert objects[f"Deployment/{NAME}"]["spec"]["strategy"] == {"type": "Recreate"}
    assert objects[f"Service/{NAME}"]["spec"]["ports"] == [{"name": "http", "port": 5601, "targetPort": "http"}]
    assert f"ConfigMap/{NAME}" not in objects


def test_settings_stay_text_and_restart_kibana():
    config = {"server": {"name": "a\nb: c"}}
    one, other = (applied(OPERATOR, cluster({"config": c})) for c in (config, {"server.name": "d"}))
    assert yaml.safe_load(one[f"ConfigMap/{NAME}"]["data"]["kibana.yml"]) == {"server.name": "a\nb: c"}
    assert one[f"Deployment/{NAME}"]["spec"]["template"] != other[f"Deployment/{NAME}"]["spec"]["template"]


def test_image_resources_service_and_pod_template_are_the_users():
    service = {"type": "NodePort", "nodePort": 30601, "annotations": {"a": "b"}}
    kibana = {"image": "example.com/kibana:1", "resources": {"requests": {"memory": "4Gi"}}, "service": service}
    objects = applied(OPERATOR, cluster({**kibana, "podTemplate": {"spec": {"priorityClassName": "ui"}}}))
    assert (container(objects)["image"], container(objects)["resources"]) == (kibana["image"], kibana["resources"])
    assert objects[f"Deployment/{NAME}"]["spec"]["template"]["spec"]["priorityClassName"] == "ui"
    found = objects[f"Service/{NAME}"]
    assert (found["spec"]["type"], found["spec"]["ports"][0]["nodePort"]) == ("NodePort", 30601)
    assert found["metadata"]["annotations"]["a"] == "b"


def test_a_network_policy_admits_kibana():
    objects = applied(OPERATOR, cluster({}, networkPolicy={"http": []}))
    labels = objects[f"Deployment/{NAME}"]["spec"]["template"]["metadata"]["labels"]
    assert objects["NetworkPolicy/shop-es"]["spec"]["ingress"][1]["from"] == [{"podSelector": {"matchLabels": labels}}]


def test_removing_the_field_deletes_kibana():
    existing = [o for o in applied(OPERATOR, cluster({"config": {"a": 1}})).values() if o["metadata"]["name"] == NAME]
    steps = plan(OPERATOR, cluster(None), *existing)["steps"]
    assert len([step for step in steps if step["action"] == "delete"]) == len(existing) == 3


def environment(objects):
    return {v["name"]: v.get("value", v.get("valueFrom")) for v in container(objects)["env"]}


def built(observed):
    return {f"{o['kind']}/{o['metadata']['name']}".replace("/c-", "/shop-"): o for o in companion_objects(observed)}


def deployed(observed, deployment, ready=1):
    stored = {**deployment, "status": {"readyReplicas": ready}}
    return replaced(
        observed, auxiliary_objects=(parse_companion(msgspec.json.decode(json.dumps(stored), type=Deployment)),)
    )


@pytest.mark.parametrize("mode", ["Own", "Off"])
def test_opensearch_gets_dashboards(mode):
    spec = cluster({"config": {"a": 1}}, distribution="opensearch", version="2.19.4", tls={"mode": mode})
    objects = applied(OPERATOR, spec)
    env = environment(objects)
    assert container(objects)["image"] == "docker.io/opensearchproject/opensearch-dashboards:2.19.4"
    assert env["OPENSEARCH_HOSTS"] == f"{'https' if mode == 'Own' else 'http'}://shop-es:9200"
    assert ("OPENSEARCH_PASSWORD" in env, "DISABLE_SECURITY_DASHBOARDS_PLUGIN" in env) == (mode == "Own", mode == "Off")
    assert env.get("OPENSEARCH_SSL_VERIFICATIONMODE") == ("full" if mode == "Own" else None)
    assert not [name for name in env if name.startswith(("ELASTICSEARCH", "XPACK"))]
    assert container(objects)["volumeMounts"][-1]["mountPath"].endswith("dashboards/config/opensearch_dashboards.yml")


def test_the_encryption_keys_come_from_a_secret_unless_the_user_sets_them():
    spec = cluster({"replicas": 3, "config": {"xpack": {"reporting.encryptionKey": "${MINE}"}}})
    objects = applied(OPERATOR, spec)
    key = "xpack.encryptedSavedObjects.encryptionKey"
    assert [name for name in environment(objects) if name.startswith("XPACK")] == [
        "XPACK_SECURITY_ENCRYPTIONKEY",
        "XPACK_ENCRYPTEDSAVEDOBJECTS_ENCRYPTIONKEY",
    ]
    source = {"secretKeyRef": {"name": f"{NAME}-keys", "key": key}}
    assert environment(objects)["XPACK_ENCRYPTEDSAVEDOBJECTS_ENCRYPTIONKEY"] == source
    assert objects[f"Deployment/{NAME}"]["spec"]["replicas"] == 3
    assert "CreateKibanaKeys" in str(plan(OPERATOR, spec)["steps"])


@pytest.mark.parametrize(
    ("names", "url", "mode"),
    [
        (("search.example.com",), "https://c-es:9200", "certificate"),
        (("*.ns.svc",), "https://c-es.ns.svc:9200", "full"),
    ],
)
def test_a_users_certificate_is_verified_by_a_name_that_it_has(names, url, mode):
    tls = TlsObservation(config=TlsConfig(secured=True, http="mine"), http_names=names)
    env = environment(built(running(spec_of(kibana={}), tls=tls)))
    assert (env["ELASTICSEARCH_HOSTS"], env["ELASTICSEARCH_SSL_VERIFICATIONMODE"]) == (url, mode)


def test_plain_http_keeps_the_password():
    env = environment(applied(OPERATOR, cluster({}, tls={"plainHTTP": True})))
    assert env["ELASTICSEARCH_HOSTS"] == "http://shop-es:9200"
    assert "ELASTICSEARCH_PASSWORD" in env and "SERVER_SSL_ENABLED" not in env


def test_kibana_listens_on_the_address_family_of_the_nodes_even_while_they_are_down():
    observed = running(spec_of(kibana={}))
    assert environment(built(observed))["SERVER_HOST"] == "0.0.0.0"
    objects = built(replaced(observed, pods=(pod("c-es-all-0", "c-es-all", address="fd00::1"),)))
    assert environment(objects)["SERVER_HOST"] == "::"
    assert (
        environment(built(replaced(deployed(observed, objects[f"Deployment/{NAME}"]), pods=())))["SERVER_HOST"] == "::"
    )


@pytest.mark.parametrize(
    ("phase", "starts"), [("Pending", False), ("Running", False), ("Failed", False), ("Succeeded", True)]
)
def test_kibana_starts_after_the_restore(phase, starts):
    restore = {"destination": {"bucket": "backups", "prefix": "shop/search"}}
    assert f"Deployment/{NAME}" not in applied(OPERATOR, cluster({}, restoreFrom=restore))
    observed = running(spec_of(kibana={}, restoreFrom=restore), initial_restore_phase=phase)
    assert (f"Deployment/{NAME}" in built(observed)) == starts


def test_an_existing_kibana_gets_the_new_variables_with_its_next_rollout():
    observed = running(spec_of(kibana={}))
    released = replaced(
        observed, auxiliary_objects=(AuxiliaryObject("apps/v1", "Deployment", "c-es-kibana", "uid", Version(8, 19, 0)),)
    )
    first = built(released)
    assert list(environment(first)) == ["ELASTICSEARCH_HOSTS", "SERVER_HOST"]
    recorded = deployed(observed, first[f"Deployment/{NAME}"])
    assert built(recorded) == first
    assert "XPACK_SECURITY_ENCRYPTIONKEY" not in environment(built(asks_for(recorded, spec_of(kibana={"replicas": 2}))))
    assert "XPACK_SECURITY_ENCRYPTIONKEY" in environment(
        built(asks_for(recorded, spec_of(kibana={"config": {"a": 1}})))
    )


@pytest.mark.parametrize(("ready", "status"), [(1, "False"), (2, "True")])
def test_the_status_counts_kibanas_pods(ready, status):
    observed = running(spec_of(kibana={"replicas": 2}))
    result = analyze(deployed(observed, built(observed)[f"Deployment/{NAME}"], ready))
    assert result.status["kibana"] == {"replicas": 2, "ready": ready, "version": "8.19.0"}
    assert next(c.status for c in result.conditions if c.type == "KibanaAvailable") == status


@pytest.mark.parametrize(
    ("nodes", "expected"),
    [
        (("9.2.0", "8.19.0", "9.2.0"), "8.19.0"),
        (("9.2.0", "9.2.0"), "8.19.0"),  # the missing node may return with the old version
        (("9.2.0", "9.2.0", "9.2.0"), "9.2.0"),
        (("8.18.0", "8.18.0", "8.18.0"), "8.19.0"),
    ],
)
def test_kibana_is_upgraded_after_the_last_node_and_never_downgraded(nodes, expected):
    observed = running(spec_of(node_set("all", 3)))
    joined = tuple(msgspec.structs.replace(n, version=v) for n, v in zip(observed.cluster.nodes, nodes, strict=False))
    existing = AuxiliaryObject("apps/v1", "Deployment", NAME, "uid", Version(8, 19, 0))
    state = msgspec.structs.replace(observed.cluster, nodes=joined)
    assert (
        str(kibana_version(msgspec.structs.replace(observed, cluster=state, auxiliary_objects=(existing,)), NAME))
        == expected
    )
