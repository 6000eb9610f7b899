"""What `triad migrate` makes of each source, and what it says that it cannot carry over."""

import base64
import json

import pytest

from common.cli.errors import CommandError
from es_operator.cli.migrate import find
from tests.support.es.migration import Reads, migrate, node_container, pod
from tests.support.es.observations import resource
from tests.support.es.sources import PASSWORD, SOURCES, budget, make, secret, service, variables


def eck_spec(source):
    return source.objects[0]["spec"]


def set_variables(source, **values):
    container = node_container(source)
    container["env"] = [v for v in container["env"] if v["name"] not in values] + variables(
        {name: value for name, value in values.items() if value is not None}
    )


@pytest.mark.parametrize(
    ("kind", "claim", "password", "certificate", "services"),
    [
        ("eck", "elasticsearch-data", "search-es-elastic-user", "search-es-http-certs-internal", 4),
        ("elastic", "logs-master", "logs-master-credentials", "logs-master-certs", 2),
        ("bitnami", "data", "search-elasticsearch", "search-elasticsearch-coordinating-crt", 3),
    ],
)
def test_the_names_that_nodes_and_clients_depend_on_are_kept(kind, claim, password, certificate, services):
    source, migration = migrate(kind)
    hub = resource(migration.manifest["spec"]).hub
    assert migration.blockers == []
    assert (hub.version, hub.image, hub.allow_mmap, hub.takeover.commit) == ("8.19.0", None, False, False)
    assert [f"{s.stateful_set.name}-{i}" for s in hub.node_sets for i in range(s.count)] == source.pods
    assert (hub.node_sets[0].stateful_set.claim_name, hub.auth.elastic_password_secret.name) == (claim, password)
    assert (hub.tls.http_secret, len(hub.extra_services)) == (certificate, services)
    renewed = kind == "eck"
    assert bool(hub.tls.issuer_secret) == renewed
    assert (f"Secret {certificate}, which expires at 20" in str(migration.not_carried_over)) != renewed
    assert PASSWORD not in str(migration) and "PRIVATE KEY" not in str(migration)


def test_another_name_or_another_tools_stateful_set_is_no_source():
    assert find(Reads(SOURCES["eck"]("ns").objects), "ns", "other") is None
    assert find(Reads([make("StatefulSet", "search", {"release": "search", "chart": "redis"})]), "ns", "search") is None


def test_eck_keeps_its_awareness_users_and_plugins_and_is_released():
    def edit(source):
        install = {"name": "install", "command": ["sh", "-c", "bin/elasticsearch-plugin install --batch analysis-icu"]}
        pod(source)["initContainers"].append(install)
        eck_spec(source)["http"] = {"tls": {"selfSignedCertificate": {"disabled": True}}}

    _, migration = migrate("eck", edit)
    spec = migration.manifest["spec"]
    (nodes,) = spec["nodeSets"]
    assert nodes["config"]["node.attr.k8s_node_name"] == "${NODE_NAME}"
    assert [v["name"] for v in nodes["podTemplate"]["spec"]["containers"][0]["env"]] == ["NAMESPACE", "NODE_NAME"]
    assert "elastic-internal" not in json.dumps(spec) and "initContainers" not in nodes["podTemplate"]["spec"]
    assert (spec["plugins"], spec["tls"]) == (["analysis-icu"], {"mode": "Own", "plainHTTP": True})
    assert spec["auth"]["users"] == [
        {"name": "shop", "passwordSecret": {"name": "shop", "key": "password"}, "roles": ["viewer"]}
    ]
    assert ["managed=false" in step for step in migration.steps] == [False, True]


def test_a_role_is_converted_only_if_it_grants_no_more():
    def edit(source):
        plain = {
            "indices": [{"names": ["a"], "privileges": ["read"], "allow_restricted_indices": False}],
            "run_as": ["b"],
        }
        filtered = {"indices": [{"names": ["a"], "privileges": ["read"], "query": "{}"}]}
        source.objects.append(secret("roles", {}, {"roles.yml": json.dumps({"plain": plain, "filtered": filtered})}))
        eck_spec(source)["auth"]["roles"] = [{"secretName": "roles"}]

    _, migration = migrate("eck", edit)
    assert [role.name for role in resource(migration.manifest["spec"]).hub.auth.roles] == ["plain"]
    assert [line.split(" has ")[0] for line in migration.blockers] == ["Role filtered"]


def add_to_realm(source, key, text):
    source.get("Secret", "search-es-xpack-file-realm")["data"][key] = base64.b64encode(text).decode()


@pytest.mark.parametrize(
    ("kind", "edit", "expected"),
    [
        ("eck", lambda s: add_to_realm(s, "users", b"ns-beat-user:hash\n"), "User ns-beat-user"),
        ("eck", lambda s: add_to_realm(s, "service_tokens", b"elastic/kibana/a:hash\n"), "token elastic/kibana/a"),
        ("eck", lambda s: s.objects.append(secret("search-es-secure-settings", {}, {"a.b": PASSWORD})), "lack a.b"),
        ("elastic", lambda s: set_variables(s, ELASTIC_PASSWORD=PASSWORD), "not in a Secret"),
        ("elastic", lambda s: set_variables(s, **{"xpack.security.http.ssl.certificate": None}), "No mounted Secret"),
        ("elastic", lambda s: set_variables(s, **{"http.port": "9201"}), "http.port is 9201"),
        ("elastic", lambda s: s.of_kind("StatefulSet")[0]["spec"].pop("volumeClaimTemplates"), "exactly one PVC"),
        ("elastic", lambda s: s.of_kind("ConfigMap")[0]["data"].update({"elasticsearch.yml": "a: ["}), "is not YAML"),
        ("elastic", lambda s: node_container(s).update(image="registry/elasticsearch:latest"), "no version"),
        ("bitnami", lambda s: set_variables(s, ELASTICSEARCH_KEYS="a=b"), "variable ELASTICSEARCH_KEYS"),
    ],
)
def test_what_the_nodes_or_their_clients_would_lack_blocks(kind, edit, expected):
    _, migration = migrate(kind, edit)
    assert [line for line in migration.blockers if expected in line], migration.blockers
    assert PASSWORD not in str(migration)


def test_the_chart_for_version_7_has_no_security_and_a_variable_for_each_role():
    def edit(source):
        security = {v["name"]: None for v in node_container(source)["env"] if "xpack" in v["name"]}
        set_variables(source, **security, **{"node.roles": None, "node.master": "true", "node.data": "false"})
        node_container(source)["image"] = "docker.elastic.co/elasticsearch/elasticsearch:7.17.3"

    spec = migrate("elastic", edit)[1].manifest["spec"]
    assert (spec["version"], spec["tls"], spec["clusterName"]) == ("7.17.3", {"mode": "Disabled"}, "logs")
    assert spec["nodeSets"][0]["roles"] == ["master", "ingest", "ml", "remote_cluster_client"]
    assert spec["nodeSets"][0]["config"] == {"indices.queries.cache.size": "5%"}


def test_the_users_own_service_and_budget_stay_theirs():
    selector = {"app": "logs-master"}
    own = [service("mine", {}, selector, [{"port": 80}]), budget("mine", {}, selector)]
    spec = migrate("elastic", lambda source: source.objects.extend(own))[1].manifest["spec"]
    assert [found["name"] for found in spec["extraServices"]] == ["logs-master", "logs-master-headless"]
    assert spec["podDisruptionBudget"] == {"enabled": False}
    assert spec["nodeSets"][0]["podTemplate"]["metadata"]["labels"].items() >= selector.items()


def test_a_service_with_one_pod_is_named_because_its_clients_would_fail():
    def edit(source):
        source.get("StatefulSet", "search-elasticsearch-coordinating")["spec"]["replicas"] = 1

    warning = "Service search-elasticsearch is down"
    assert warning in str(migrate("bitnami", edit)[1].steps)
    assert warning not in str(migrate("bitnami")[1].steps)


def test_bitnamis_password_file_is_traced_to_its_secret():
    def edit(source):
        set_variables(source, ELASTICSEARCH_PASSWORD=None, ELASTICSEARCH_PASSWORD_FILE="/own/elasticsearch-password")
        sources = [{"secret": {"name": name}} for name in ("search-elasticsearch", "tls-passwords")]
        pod(source)["volumes"].append({"name": "own", "projected": {"sources": sources}})
        node_container(source)["volumeMounts"].append({"name": "own", "mountPath": "/own"})

    _, migration = migrate("bitnami", edit)
    assert migration.blockers == []
    assert migration.manifest["spec"]["auth"]["elasticPasswordSecret"]["name"] == "search-elasticsearch"


def test_a_chart_with_an_alias_is_recognized():
    def edit(source):
        source.objects = json.loads(json.dumps(source.objects).replace('"chart": "elasticsearch"', '"chart": "index"'))

    assert len(migrate("elastic", edit)[1].manifest["spec"]["extraServices"]) == 2


def test_a_release_with_two_clusters_needs_the_name_of_a_stateful_set():
    source = SOURCES["elastic"]("ns")
    api = Reads(source.objects + json.loads(json.dumps(source.of_kind("StatefulSet")).replace("logs", "audit")))
    with pytest.raises(CommandError, match="logs-master, audit-master"):
        find(api, "ns", "search")
    assert len(find(api, "ns", "logs-master").manifest["spec"]["nodeSets"]) == 1


@pytest.mark.parametrize("kind", SOURCES)
def test_a_plain_source_keeps_exactly_the_volumes_that_it_mounts(kind):
    for nodes in migrate(kind)[1].manifest["spec"]["nodeSets"]:
        spec = nodes["podTemplate"]["spec"]
        mounted = {mount["name"] for container in spec["containers"] for mount in container.get("volumeMounts", ())}
        assert mounted == {volume["name"] for volume in spec.get("volumes", ())}
