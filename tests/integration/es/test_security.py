"""Certificates, users and add-ons, against a real API server without nodes."""

from __future__ import annotations

import base64
from typing import Any

from common.features.certificates.parse import parse_certificate
from tests.integration.es.conftest import OLD, Clusters
from tests.support.waiting import eventually

NODE_SETS = [{"name": "all", "count": 3}]
KEYSTORE = "c-es-keystore"  # every cluster has one
SECRETS = {
    KEYSTORE, "c-es-ca", "c-es-transport-tls", "c-es-http-tls", "c-es-users", "c-es-operator-user", "c-es-elastic-user",
}  # fmt: skip
TODAY = {
    "client-node-replicas": 1, "master-node-replicas": 3, "data-node-replicas": 2, "data-volume-size": "1Gi",
    "elastic-search-image": "docker.elastic.co/elasticsearch/elasticsearch:8.19.0",
}  # fmt: skip


def secrets(clusters: Clusters) -> dict[str, dict[str, bytes]]:
    found = clusters.core.list_namespaced_secret(clusters.namespace).items
    return {s.metadata.name: {k: base64.b64decode(v) for k, v in (s.data or {}).items()} for s in found}


def test_secrets_are_created_before_the_pods_and_stay_unchanged(clusters: Clusters) -> None:
    clusters.create("c", version="8.19.0", nodeSets=NODE_SETS)
    eventually(lambda: "c-es-all" in clusters.stateful_sets())
    assert secrets(clusters).keys() == SECRETS
    before = secrets(clusters)
    template = clusters.stateful_sets()["c-es-all"].spec.template.spec
    mounted = {v.secret.secret_name for v in template.volumes if v.secret}
    assert mounted == {KEYSTORE, "c-es-transport-tls", "c-es-http-tls", "c-es-users"}
    eventually(lambda: clusters.condition("c", "Encrypted").get("status") == "True")
    clusters.edit("c", nodeSets=[{"name": "all", "count": 3, "podTemplate": {"metadata": {"labels": {"a": "b"}}}}])
    eventually(lambda: "a" in clusters.stateful_sets()["c-es-all"].spec.template.metadata.labels)
    assert secrets(clusters) == before


def test_deleted_secret_is_recreated_with_a_new_password(clusters: Clusters) -> None:
    clusters.create("c", version="8.19.0", nodeSets=NODE_SETS)
    eventually(lambda: "c-es-all" in clusters.stateful_sets())
    before = secrets(clusters)
    clusters.core.delete_namespaced_secret("c-es-elastic-user", clusters.namespace)
    clusters.core.delete_namespaced_secret("c-es-http-tls", clusters.namespace)

    def made_anew() -> bool:
        now = secrets(clusters)
        return now.keys() == SECRETS and now["c-es-users"] != before["c-es-users"]

    eventually(made_anew)
    after = secrets(clusters)
    assert after["c-es-elastic-user"]["password"] != before["c-es-elastic-user"]["password"]
    assert (
        parse_certificate(after["c-es-http-tls"]["tls.crt"]).names
        == parse_certificate(before["c-es-http-tls"]["tls.crt"]).names
    )
    assert after["c-es-ca"] == before["c-es-ca"]


def test_passwords_appear_only_in_secrets(clusters: Clusters, operator: Any) -> None:
    clusters.create("c", version="8.19.0", nodeSets=NODE_SETS)
    eventually(lambda: "c-es-all" in clusters.stateful_sets())
    stored = [v.decode() for name, data in secrets(clusters).items() for k, v in data.items() if k == "password"]
    assert len(stored) == 2
    observed = [operator.read_text(), str(clusters.read("c")), str(clusters.owned("c"))]
    observed.append(str(clusters.core.list_namespaced_event(clusters.namespace).items))
    for password in stored:
        assert not any(password in text for text in observed)


def test_cluster_without_tls_has_no_certificates_or_users_and_reports_it(clusters: Clusters) -> None:
    clusters.create("c", version="8.19.0", nodeSets=NODE_SETS, tls={"mode": "Off"})
    eventually(lambda: clusters.condition("c", "Encrypted").get("reason") == "TurnedOff")
    assert secrets(clusters).keys() == {KEYSTORE}
    clusters.edit("c", tls={"mode": "Own"})
    eventually(lambda: clusters.condition("c", "Encrypted").get("reason") == "KeptAsMade")
    assert secrets(clusters).keys() == {KEYSTORE}


def test_kibana_and_cerebro_are_created_and_deleted(clusters: Clusters) -> None:
    kibana = {"image": "docker.elastic.co/kibana/kibana:8.19.0"}
    clusters.create("old", OLD, **TODAY, kibana=kibana, cerebro={"image": "lmenezes/cerebro:0.9.4"})

    def auxiliary_objects() -> set[str]:
        found = [*clusters.apps.list_namespaced_deployment(clusters.namespace).items]
        found += clusters.core.list_namespaced_service(clusters.namespace).items
        found += clusters.core.list_namespaced_config_map(clusters.namespace).items
        return {
            f"{type(o).__name__[2:]} {o.metadata.name}"
            for o in found
            if "triad.dev/beside" in (o.metadata.labels or {})
        }

    both = {"Deployment kibana-old", "Service kibana-old", "Deployment cerebro-old", "Service cerebro-old",
            "ConfigMap old-cerebro"}  # fmt: skip
    eventually(lambda: auxiliary_objects() == both, auxiliary_objects)
    eventually(lambda: "es-kibana-user-old" in secrets(clusters))
    clusters.edit("old", OLD, cerebro=None)
    eventually(lambda: auxiliary_objects() == {"Deployment kibana-old", "Service kibana-old"}, auxiliary_objects)
    assert clusters.condition("old", "FieldsNotActedOn", OLD) == {}


def test_network_policy_limits_who_may_connect(clusters: Clusters) -> None:
    near = {"namespaceSelector": {"matchLabels": {"team": "search"}}}
    clusters.create("c", version="8.19.0", nodeSets=NODE_SETS, networkPolicy={"http": [near]})

    def policies() -> list[Any]:
        return list(clusters.networking.list_namespaced_network_policy(clusters.namespace).items)

    (policy,) = eventually(policies)
    others = policy.spec.ingress[1]
    assert [peer.namespace_selector.match_labels for peer in others._from] == [{"team": "search"}]
    assert [port.port for port in others.ports] == ["http"]
    clusters.edit("c", networkPolicy=None)
    eventually(lambda: not policies(), policies)
