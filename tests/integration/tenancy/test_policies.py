"""Fields that reach beyond a namespace need the corresponding permission."""

from dataclasses import replace

import pytest

from prom_operator.api.alertmanager_config import V1ALPHA1, V1BETA1
from tests.integration.tenancy.conftest import GRANTS
from tests.integration.tenancy.kinds import (
    GUARDED,
    IMPORT,
    ISSUER,
    KINDS,
    LEGACY_ELASTICSEARCH,
    REHEARSALS,
    ZONE_CLASSES,
    nested,
)
from tests.integration.tenancy.users import binding, rbac
from tests.support.waiting import eventually

NAME = "kubernetes.io/metadata.name"
TEAM = {"matchLabels": {"team": "a"}}
SHARED = {"ruleSelector": TEAM, "ruleNamespaceSelector": TEAM}
TOKEN_FILE = {"endpoints": [{"bearerTokenFile": "/example"}]}

each_guarded_field = pytest.mark.parametrize(
    ("policy", "kind", "field", "spec"), GUARDED, ids=[f"{kind}-{field}" for _, kind, field, _ in GUARDED]
)


def allowed(response):
    """Whether a policy let the request pass. Any other error, such as one in an expression, fails the test."""
    if response.status < 300:
        return True
    assert response.status == 403 and "or ask for" in response.message, response.message
    return False


@each_guarded_field
def test_field_is_denied_by_name_on_create_and_update(user, policy, kind, field, spec):
    tenant = user("tenant")
    responses = [tenant.create(kind, spec), tenant.patch(tenant.create(kind).path, spec=spec)]
    if kind in REHEARSALS:
        assert "The spec cannot be changed" in responses.pop().message
    for response in responses:
        assert not allowed(response)
        assert f"spec.{field}: " in response.message


@each_guarded_field
def test_each_grant_opens_only_its_own_policy(user, policy, kind, field, spec):
    for grant in GRANTS:
        assert allowed(user(grant).create(kind, spec)) == (grant == policy)


@each_guarded_field
def test_tenant_can_label_and_delete_what_a_privileged_author_created(user, policy, kind, field, spec):
    created = user("privileged").create(kind, spec)
    tenant = user("tenant")
    assert allowed(created)
    assert allowed(tenant.patch(created.path, metadata={"labels": {"a": "b"}, "finalizers": ["example.invalid/hold"]}))
    assert allowed(tenant.request("DELETE", created.path))
    assert allowed(tenant.patch(created.path, metadata={"finalizers": None}))
    assert tenant.request("GET", created.path).status == 404


@pytest.mark.parametrize(
    ("kind", "spec", "change", "expected"),
    [
        ("Prometheus", SHARED, {"replicas": 3}, True),
        ("Prometheus", SHARED, {"ruleNamespaceSelector": None}, True),
        ("Prometheus", SHARED, {"ruleSelector": None}, True),
        ("Prometheus", SHARED, {"ruleNamespaceSelector": {"matchLabels": None}}, False),
        ("Prometheus", SHARED, {"ruleSelector": {"matchLabels": None}}, False),
        ("Prometheus", {"ruleNamespaceSelector": {}}, {"ruleSelector": {}}, False),
        ("ServiceMonitor", TOKEN_FILE, {"selector": TEAM}, False),
        ("ServiceMonitor", TOKEN_FILE, {"endpoints": [{"port": "web"}]}, True),
        ("PodMonitor", {"namespaceSelector": {"any": True}}, {"selector": TEAM}, False),
        ("EtcdCluster", ISSUER, {"size": 5}, True),
        ("EtcdCluster", ISSUER, {"tls": {"names": ["other.invalid"]}}, False),
        ("EtcdCluster", ISSUER, {"clusterDomain": "other.invalid"}, False),
        ("EtcdCluster", IMPORT, {"importFrom": {"cutover": True}}, True),
        ("EtcdCluster", IMPORT, {"importFrom": None}, True),
        ("EtcdCluster", IMPORT, {"importFrom": {"endpoints": ["http://other.invalid:2379"]}}, False),
        ("EtcdRestore", {"template": ISSUER}, {"clusterName": "other"}, False),
        (LEGACY_ELASTICSEARCH, ZONE_CLASSES, {"data-node-replicas": 3}, True),
        (LEGACY_ELASTICSEARCH, ZONE_CLASSES, {"zones": ["a"]}, True),
        (LEGACY_ELASTICSEARCH, ZONE_CLASSES, {"zones": ["a", "c"]}, False),
        (LEGACY_ELASTICSEARCH, ZONE_CLASSES, {"storage": {"type": "fast"}}, False),
        (LEGACY_ELASTICSEARCH, ZONE_CLASSES, {"zones": ["c"], "storage": {"storage-class": "standard"}}, True),
    ],
)
def test_update_is_denied_if_it_can_widen_the_reach(user, kind, spec, change, expected):
    path = user("privileged").create(kind, spec).path
    assert allowed(user("edit").patch(path, spec=change)) == expected


@pytest.mark.parametrize(
    ("kind", "spec"),
    [
        ("Prometheus", {"serviceMonitorNamespaceSelector": None, "remoteWrite": None, "apiserverConfig": None}),
        ("Prometheus", {"ruleNamespaceSelector": {}}),
        ("ServiceMonitor", {"endpoints": None, "namespaceSelector": None}),
        ("ServiceMonitor", {"endpoints": [{"bearerTokenFile": "", "tlsConfig": None}]}),
        ("ServiceMonitor", {"endpoints": [{"port": "web", "tlsConfig": {}}] * 1000}),
        ("PodMonitor", {"namespaceSelector": {"any": False, "matchNames": None}}),
        ("ScrapeConfig", {"fileSDConfigs": [], "kubernetesSDConfigs": None}),
        ("ScrapeConfig", {"kubernetesSDConfigs": [{"role": "Node", "apiServer": "https://own.invalid"}]}),
        ("EtcdRestore", {"template": {"version": "3.6.16"}}),
        (LEGACY_ELASTICSEARCH, {"zones": ["a"], "storage": None}),
        (LEGACY_ELASTICSEARCH, ZONE_CLASSES | {"zones": None}),
    ],
)
def test_fields_without_reach_are_allowed(user, kind, spec):
    response = user("edit").create(kind, spec)
    assert allowed(response)
    assert not response.warning


def test_server_may_select_its_own_namespace_by_name(user, namespace):
    def selects(**selector):
        return allowed(user("edit").create("Prometheus", {"serviceMonitorNamespaceSelector": selector}))

    own = {"key": NAME, "operator": "In", "values": [namespace]}
    assert selects(matchLabels={NAME: namespace})
    assert selects(matchExpressions=[own])
    assert not selects(matchLabels={NAME: "other"})
    assert not selects(matchLabels=None, matchExpressions=None)
    for change in ({"operator": "NotIn"}, {"key": "team"}, {"values": [namespace, "other"]}):
        assert not selects(matchExpressions=[own | change])


def test_monitor_may_name_its_own_namespace(user, namespace):
    def discovers(role, **namespaces):
        spec = {"kubernetesSDConfigs": [{"role": role, "namespaces": namespaces}]}
        return allowed(user("edit").create("ScrapeConfig", spec))

    assert allowed(user("edit").create("PodMonitor", {"namespaceSelector": {"matchNames": [namespace]}}))
    assert discovers("Pod", names=[namespace])
    assert not discovers("Pod", names=[namespace, "other"])
    assert not discovers("Pod", names=[namespace], ownNamespace=True)
    assert not discovers("NODE", names=[namespace])


def test_spec_added_later_is_checked(user, namespace):
    resource = KINDS["Prometheus"].resource
    manifest = {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": {"name": "empty"}}
    created = user("edit").request("POST", resource.path(namespace), manifest)
    assert allowed(created)
    assert not allowed(user("edit").patch(created.path, spec=SHARED))


@pytest.mark.parametrize("version", [V1ALPHA1, V1BETA1])
def test_every_api_version_is_guarded(user, version):
    spec = {"receivers": [{"name": "team", "telegramConfigs": [{"botTokenFile": "/example"}]}]}
    assert not allowed(user("tenant").create("AlertmanagerConfig", spec, version.resource))


def test_namespace_that_the_release_does_not_watch_is_guarded(user, install, namespace):
    editor = replace(user("outsider"), namespace=f"{namespace}-operators")
    install(binding("outsider", "edit") | {"metadata": {"name": "outsider", "namespace": editor.namespace}})
    eventually(lambda: editor.create("Prometheus").status == 201)
    assert not allowed(editor.create("Prometheus", SHARED))


@pytest.mark.parametrize(("name", "kind", "spec"), [("prom", "Prometheus", SHARED), ("etcd", "EtcdCluster", ISSUER)])
def test_operator_with_only_roles_creates_a_restored_cluster_and_writes_status(user, namespace, name, kind, spec):
    operator = user(f"system:serviceaccount:{namespace}-operators:{name}-operator")
    created = operator.create(kind, spec)
    assert allowed(created)
    assert allowed(operator.patch(f"{created.path}/status", status={"conditions": []}))


@pytest.mark.parametrize("parent", ["remoteWrite[]", "remoteRead[]", "apiserverConfig"])
def test_inline_token_is_accepted_with_a_warning(user, parent):
    client = {"url": "http://a.invalid", "host": "a.invalid", "bearerToken": "example"}
    response = user("edit").create("Prometheus", nested(parent, client))
    assert allowed(response)
    assert f"spec.{parent}.bearerToken: everyone with the view role" in response.warning


DESTINATIONS = {
    "serviceAccountName": {"bucket": "backups", "serviceAccountName": "other"},
    "webIdentity": {"bucket": "backups", "webIdentity": {"roleArn": "arn:aws:iam::1:role/a"}},
    "volume": {"volume": {"claimName": "other"}},
    "endpoint": {"gcs": {"bucket": "backups"}, "endpoint": "https://a.invalid"},
}
JOB_FIELDS = [
    *(
        (kind, "jobs.podTemplate", {"jobs": {"podTemplate": {}}})
        for kind in ("PrometheusSnapshot", "PrometheusRestore")
    ),
    *(
        (application + operation, f"{parent}.{field}", nested(parent, destination))
        for application in ("Etcd", "Elasticsearch", "Prometheus")
        for operation, parent in (("Snapshot", "destination"), ("Restore", "source.destination"))
        for field, destination in DESTINATIONS.items()
    ),
]


def test_choosing_the_identity_of_a_job_needs_permission_to_create_pods(user, install, namespace):
    rules = [{"apiGroups": ["data.triad.dev"], "resources": ["*"], "verbs": ["create"]}]
    install(rbac("ClusterRole", f"{namespace}-backups", rules=rules), binding("backups", f"{namespace}-backups"))
    eventually(lambda: user("backups").create("EtcdSnapshot").status == 201)
    for kind, field, spec in JOB_FIELDS:
        denied = user("backups").create(kind, spec)
        assert not allowed(denied)
        assert f"spec.{field}: " in denied.message
        assert allowed(user("edit").create(kind, spec))
