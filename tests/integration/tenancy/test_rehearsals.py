"""A rehearsal gives its author nothing that creating its copy and its check directly would not."""

import pytest

from common.features.backups.one_time.restore import without_nulls
from common.keys.user_keys import REHEARSAL_CHECK
from common.kube.resource import JOB
from common.resources.crd import build_crds
from common.workload.manifests import to_unstructured
from postgres_operator.application import POSTGRES
from tests.integration.tenancy.chart import EXAMPLE_POLICY, objects
from tests.integration.tenancy.kinds import GUARDED, KINDS, REHEARSALS, SPECS
from tests.integration.tenancy.test_policies import allowed
from tests.integration.tenancy.users import binding, rbac
from tests.support.prom.rehearsal import Rehearsed
from tests.support.waiting import eventually
from tests.unit.etcd_operator.rehearsal.test_objects import copy_of as etcd_copy

CHECK = {"check": {"image": "example.invalid/check"}}
OPERATORS = {"EtcdCluster": "etcd", "ElasticsearchCluster": "es", "Prometheus": "prom"}
CLUSTERS = [KINDS[kind].resource for kind in REHEARSALS.values()]
each_rehearsal = pytest.mark.parametrize(("rehearsal", "cluster"), REHEARSALS.items())


@pytest.fixture(scope="module")
def author(user, install, namespace):
    """Returns a user who may write all rehearsals and restores, and the given resources."""

    def with_resources(*resources):
        name = "-".join((namespace, "author", *(resource.plural for resource in resources)))
        runs = [kind.resource for kind in (*KINDS.values(), POSTGRES.rehearsal_kind) if kind.one_shot]
        rules = [
            {"apiGroups": [resource.group], "resources": [resource.plural], "verbs": ["create", "patch"]}
            for resource in (*runs, *resources)
        ]
        install(rbac("ClusterRole", name, rules=rules), binding(name, name))
        eventually(lambda: user(name).create("EtcdRestore").status == 201)
        return user(name)

    return with_resources


@each_rehearsal
def test_rehearsal_needs_permission_to_create_its_copy(author, rehearsal, cluster):
    own = KINDS[cluster].resource
    assert allowed(author(own).create(rehearsal))
    denied = author(JOB, *(resource for resource in CLUSTERS if resource != own)).create(rehearsal)
    assert not allowed(denied)
    assert f"create {own.qualified_name} " in denied.message


def _checks():
    yield from ((rehearsal, "spec.check", CHECK) for rehearsal in REHEARSALS)
    for application in ("Etcd", "Elasticsearch"):
        spec = SPECS[f"{application}Cluster"] | {"rehearsal": CHECK}
        yield f"{application}Cluster", "spec.rehearsal.check", spec
        yield f"{application}Restore", "spec.template.rehearsal.check", {"template": spec}
        yield f"{application}Rehearsal", "spec.template.rehearsal.check", {"template": spec}


@pytest.mark.parametrize(("kind", "field", "spec"), list(_checks()))
def test_check_needs_permission_to_create_jobs(author, kind, field, spec):
    denied = author(*CLUSTERS).create(kind, spec)
    assert not allowed(denied)
    assert f"{field}: " in denied.message
    assert allowed(author(JOB, *CLUSTERS).create(kind, spec))


def test_check_of_a_cluster_may_be_kept_or_removed_but_not_changed(author, user):
    path = user("edit").create("EtcdCluster", {"rehearsal": CHECK}).path
    limited = author(*CLUSTERS)
    assert allowed(limited.patch(path, spec={"version": "3.7.3"}))
    assert not allowed(limited.patch(path, spec={"rehearsal": {"check": {"args": ["other"]}}}))
    assert allowed(limited.patch(path, spec={"rehearsal": None}))


def test_check_in_the_annotation_of_a_prometheus_is_guarded(author, user):
    limited = author(*CLUSTERS)
    path = limited.create("Prometheus").path

    def annotates(writer, check):
        return allowed(writer.patch(path, metadata={"annotations": {REHEARSAL_CHECK: check}}))

    assert not annotates(limited, "{image: a}")
    assert annotates(user("edit"), "{image: a}")
    assert allowed(limited.patch(path, spec={"replicas": 2}))
    assert not annotates(limited, "{image: b}")
    assert annotates(limited, None)


def guarded_specs(cluster):
    return [SPECS[cluster], *(spec for _, kind, _, spec in GUARDED if kind == cluster)]


@each_rehearsal
def test_operator_with_only_roles_rehearses_a_cluster_with_guarded_fields(user, namespace, rehearsal, cluster):
    operator = user(f"system:serviceaccount:{namespace}-operators:{OPERATORS[cluster]}-operator")
    for spec in guarded_specs(cluster):
        created = operator.create(rehearsal, {"template": spec, **CHECK})
        assert allowed(created)
        assert allowed(operator.patch(f"{created.path}/status", status={"phase": "Pending"}))
        assert allowed(operator.request("DELETE", created.path))


@pytest.mark.parametrize("cluster", OPERATORS)
def test_operator_with_only_roles_manages_a_copy(user, namespace, cluster):
    operator = user(f"system:serviceaccount:{namespace}-operators:{OPERATORS[cluster]}-operator")
    path = operator.create(cluster).path
    for spec in guarded_specs(cluster) if cluster == "Prometheus" else ():  # no other copy has guarded fields
        assert allowed(operator.patch(path, spec=spec))
    assert allowed(operator.patch(path, spec={"version": "9.2.0"}))
    assert allowed(operator.request("DELETE", path))


@pytest.mark.parametrize("original", guarded_specs("EtcdCluster"))
def test_copy_of_etcd_has_no_guarded_field(user, original):
    copy, _ = etcd_copy(original)
    assert allowed(user("edit").create("EtcdCluster", without_nulls(to_unstructured(copy))))


@pytest.mark.parametrize("original", guarded_specs("Prometheus"))
def test_copy_of_prometheus_has_no_guarded_field_that_the_template_lacks(user, original):
    copy = Rehearsed(**original).copy(edited=SPECS["Prometheus"])
    assert allowed(user("edit").create("Prometheus", without_nulls(copy)))


def test_policies_of_the_example_guard_a_replicated_application(author, install, namespace):
    install(*build_crds([POSTGRES.rehearsal_kind]), *objects(EXAMPLE_POLICY.read_text()))
    resource = POSTGRES.rehearsal_kind.resource

    def create(writer, **options):
        return writer.create("EtcdRehearsal", {"template": {"version": "17.9"}, **options}, resource)

    limited = author()
    owner = author(POSTGRES.kind.resource)
    eventually(lambda: "create postgresclusters.example.triad.dev" in create(limited).message)
    eventually(lambda: "spec.check: " in create(owner, **CHECK).message)
    assert allowed(create(owner))
