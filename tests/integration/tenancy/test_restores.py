"""A restore gives its author nothing that creating the cluster directly would not."""

import pytest

from common.resources.crd import build_crds
from postgres_operator.application import POSTGRES
from tests.integration.tenancy.chart import EXAMPLE_POLICY, objects
from tests.integration.tenancy.kinds import GUARDED, KINDS, REHEARSALS, S3, SPECS, nested
from tests.integration.tenancy.test_policies import DESTINATIONS, allowed
from tests.integration.tenancy.users import binding, rbac
from tests.support.waiting import eventually

CLUSTERS = {
    "EtcdRestore": "EtcdCluster",
    "ElasticsearchRestore": "ElasticsearchCluster",
    "PrometheusRestore": "Prometheus",
}
LEGACY_RESTORE = "EtcdRestore.etcd.database.coreos.com"
POSTGRES_RESTORE = POSTGRES.run_kinds[1]


@pytest.fixture(scope="module")
def restorer(user, install, namespace):
    """Returns a user who may write all restores, and the given kinds."""

    def with_kinds(*kinds):
        name = "-".join((namespace, "restorer", *(kind.resource.plural for kind in kinds)))
        restores = [POSTGRES_RESTORE, *(KINDS[restore] for restore in (*CLUSTERS, LEGACY_RESTORE))]
        rules = [
            {"apiGroups": [kind.resource.group], "resources": [kind.resource.plural], "verbs": ["create", "patch"]}
            for kind in (*restores, *kinds)
        ]
        install(rbac("ClusterRole", name, rules=rules), binding(name, name))
        eventually(lambda: user(name).create("EtcdRestore").status == 201)
        return user(name)

    return with_kinds


@pytest.mark.parametrize(("restore", "cluster"), CLUSTERS.items())
def test_template_needs_permission_to_create_its_kind(restorer, restore, cluster):
    spec = {"template": SPECS[cluster]}
    created = restorer(KINDS[cluster]).create(restore, spec)
    assert allowed(created)

    other = restorer(*(KINDS[kind] for kind in CLUSTERS.values() if kind != cluster))
    target = "prometheusName" if cluster == "Prometheus" else "clusterName"
    for response in (
        other.create(restore, spec),
        other.patch(created.path, spec={"template": {"paused": True}}),
        other.patch(created.path, spec={target: "another"}),
    ):
        assert not allowed(response)
        assert "spec.template: " in response.message
        assert f"create {KINDS[cluster].resource.qualified_name} " in response.message
    assert allowed(other.patch(created.path, metadata={"labels": {"a": "b"}}))


@pytest.mark.parametrize("restore", ["EtcdRestore", "ElasticsearchRestore"])
def test_restore_in_place_needs_no_more_until_it_gets_a_template(restorer, user, restore):
    author = restorer()
    template = {"template": SPECS[CLUSTERS[restore]]}
    created = author.create(restore, {"template": None})
    assert allowed(created)
    assert not allowed(author.patch(created.path, spec=template))
    assert allowed(user("edit").patch(created.path, spec=template))
    assert allowed(author.patch(created.path, spec={"template": None}))


def test_every_restore_that_can_create_a_cluster_is_covered(restorer):
    assert {name for name, kind in KINDS.items() if hasattr(kind.spec, "template")} == {*CLUSTERS, *REHEARSALS}
    assert allowed(restorer().create(LEGACY_RESTORE))


def test_every_guarded_field_of_a_cluster_is_guarded_in_a_template():
    guarded = {(policy, kind, field) for policy, kind, field, _ in GUARDED}
    for restore, cluster in (CLUSTERS | REHEARSALS).items():
        assert {(policy, restore, f"template.{field}") for policy, kind, field in guarded if kind == cluster} <= guarded


@pytest.mark.parametrize("field", DESTINATIONS)
def test_recovery_source_cannot_choose_the_identity_of_a_job(restorer, user, namespace, field):
    spec = {"template": {}, "recovery": {"sources": [{"destination": S3}, {"destination": DESTINATIONS[field]}]}}
    author = restorer(KINDS["Prometheus"])
    denied = author.create("PrometheusRestore", spec)
    assert not allowed(denied)
    assert f"spec.recovery.sources[].destination.{field}: " in denied.message
    assert allowed(author.create("PrometheusRestore", nested("recovery.sources[].destination", S3)))
    assert allowed(user(f"system:serviceaccount:{namespace}-operators:prom-operator").create("PrometheusRestore", spec))


def test_policy_of_the_example_guards_a_replicated_application(restorer, install, namespace):
    install(*build_crds([POSTGRES_RESTORE]), *objects(EXAMPLE_POLICY.read_text()))
    resource = POSTGRES_RESTORE.resource

    def create(author, destination):
        manifest = {
            "apiVersion": resource.api_version,
            "kind": resource.kind,
            "metadata": {"generateName": "example-"},
            "spec": {"clusterName": "copy", "source": {"destination": destination}, "template": {"version": "17.9"}},
        }
        return author.request("POST", resource.path(namespace), manifest)

    limited = restorer()
    eventually(lambda: "create postgresclusters.example.triad.dev" in create(limited, S3).message)
    owner = restorer(POSTGRES.kind)
    assert allowed(create(owner, S3))
    assert not allowed(create(owner, DESTINATIONS["serviceAccountName"]))
