"""Which labels and annotations a manifest gets."""

import msgspec
import pytest

from common.control.metadata.manifests import Labeler, built_hash
from common.control.metadata.sources import requested_entries
from common.control.operator import World
from common.features.users.api import UserSpec
from common.keys import user_keys
from common.kube.compare import APPLIED_HASH, with_applied_hash
from common.kube.objects import Job
from common.kube.resource import CERTIFICATE, JOB, POD_MONITOR, SERVICE, Resource
from common.resources.decode import decode, decode_spec
from common.resources.kind import Kind
from common.workload.manifests import owned_object
from common.workload.monitor_labels import VARIABLE, configured_monitor_labels
from etcd_operator.api.v1 import KIND as ETCD
from etcd_operator.operator import OPERATOR
from prom_operator.api.v1 import KIND as PROMETHEUS
from tests.support.planning import applied, resource

USER = Kind(Resource("example.com", "v1", "User", "users"), UserSpec, None, "user", family="user", auxiliary=True)
TEAM = {"labels": {"team": "shop"}}
TRACKING = (
    "app.kubernetes.io/instance",
    "app.kubernetes.io/managed-by",
    "applyset.kubernetes.io/part-of",
    "argocd.argoproj.io/instance",
    "helm.sh/chart",
    "helm.toolkit.fluxcd.io/name",
    "kustomize.toolkit.fluxcd.io/name",
)


@pytest.fixture
def world():
    return World((ETCD, PROMETHEUS, USER), OPERATOR.watches, clock=float)


def add(world, kind, spec, name="db", **metadata):
    found = decode(kind, {"metadata": {"name": name, "namespace": "shop", "uid": name, **metadata}, "spec": spec})
    assert found.problem is None
    world.custom[kind.key].put(found)
    return found


def cluster(world, common=None, **metadata):
    return add(world, ETCD, {"version": "3.6.16", "commonMetadata": common}, **metadata)


def build(owner, kind, **spec):
    return owned_object(OPERATOR.name, owner, kind, "db", {"spec": spec})


@pytest.mark.parametrize("common", [None, {}, {"labels": {}}])
@pytest.mark.parametrize("kind", [SERVICE, JOB, POD_MONITOR])
def test_no_entries_change_nothing(world, common, kind):
    owner = cluster(world, common)
    assert Labeler(owner, world).manifest(build(owner, kind)) == build(owner, kind)


def test_only_monitors_get_the_resources_labels_and_never_those_of_deployment_tools(world):
    owner = cluster(world, labels={"release": "stack", **dict.fromkeys(TRACKING, "tool")})
    labeler = Labeler(owner, world)
    monitor = build(owner, POD_MONITOR)
    assert labeler.manifest(monitor)["metadata"]["labels"] == monitor["metadata"]["labels"] | {"release": "stack"}
    assert labeler.manifest(build(owner, SERVICE)) == build(owner, SERVICE)


def test_the_spec_overrides_the_operators_monitor_labels(world):
    world.monitor_labels = configured_monitor_labels({VARIABLE: "team=platform,release=stack,helm.sh/chart=a"})
    owner = cluster(world, TEAM)
    monitor = build(owner, POD_MONITOR)
    expected = monitor["metadata"]["labels"] | {"team": "shop", "release": "stack"}
    assert Labeler(owner, world).manifest(monitor)["metadata"]["labels"] == expected


@pytest.mark.parametrize("value", ["release", "=a", "release=a/b"])
def test_a_malformed_variable_is_named(value):
    with pytest.raises(ValueError, match=VARIABLE):
        configured_monitor_labels({VARIABLE: value})


def test_selectors_and_more_specific_fields_win():
    spec = {
        "version": "3.6.16",
        "commonMetadata": {"labels": {"app": "shop", "team": "shop"}},
        "podTemplate": {"metadata": {"labels": {"team": "pods"}}},
    }
    workload = applied(OPERATOR, resource("EtcdCluster", "db", spec))["StatefulSet/db"]
    assert workload["metadata"]["labels"].items() >= {"app": "etcd", "team": "shop"}.items()
    assert workload["spec"]["template"]["metadata"]["labels"].items() >= {"app": "etcd", "team": "pods"}.items()
    assert "team" not in workload["spec"]["selector"]["matchLabels"]


def test_cert_manager_labels_its_secret(world):
    owner = cluster(world, TEAM)
    assert Labeler(owner, world).manifest(build(owner, CERTIFICATE))["spec"]["secretTemplate"] == TEAM


@pytest.mark.parametrize(("before", "after"), [(None, TEAM), (TEAM, None), (TEAM, {"labels": {"team": "search"}})])
def test_a_job_keeps_its_pod_template_and_is_not_taken_for_outdated(world, before, after):
    owner = cluster(world, before)
    job = build(owner, JOB, template={"metadata": {"labels": {"a": "b"}}})
    created = with_applied_hash(Labeler(owner, world).manifest(job))
    stored = msgspec.json.decode(msgspec.json.encode(created), type=Job)
    world.store(JOB).put(stored)
    assert Labeler(cluster(world, after), world).manifest(job)["spec"] == created["spec"]
    assert built_hash(stored.metadata) == with_applied_hash(job)["metadata"]["annotations"][APPLIED_HASH]


def test_the_owners_of_a_shared_service_agree(world):
    owners = [
        add(
            world, PROMETHEUS, {}, name, annotations={user_keys.COMMON_METADATA: f"labels: {{team: {name}, {name}: x}}"}
        )
        for name in "ab"
    ]
    references = [{"kind": "Prometheus", "name": name} for name in "ab"]
    service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "shared", "ownerReferences": references}}
    for owner in owners:
        assert Labeler(owner, world).manifest(service)["metadata"]["labels"] == {"team": "b", "a": "x", "b": "x"}


@pytest.mark.parametrize(("namespace", "inherited"), [(None, {"team": "shop"}), ("other", {})])
def test_a_user_inherits_only_within_its_namespace(world, namespace, inherited):
    cluster(world, TEAM)
    cluster(world, TEAM, namespace="other")
    spec = {"clusterName": "db", "clusterNamespace": namespace, "commonMetadata": {"labels": {"app": "cart"}}}
    assert requested_entries(add(world, USER, spec), world).labels == inherited | {"app": "cart"}


@pytest.mark.parametrize(
    ("common", "message"),
    [
        *(({"labels": {key: "a"}}, f"labels[{key!r}] is reserved") for key in (*TRACKING, "controller-revision-hash")),
        *(({"labels": {key: "a"}}, "not a valid key") for key in ("", "a b", "/a", "a/b/c", "A.com/a", "a" * 64)),
        *(({"labels": {"a": value}}, "labels['a'] has an invalid value") for value in ("a b", "-a", "a\n", "a" * 64)),
        ({"annotations": {"triad.dev/applied-hash": "a"}}, "is reserved"),
        ({"annotations": {"meta.helm.sh/release-name": "a"}}, "is reserved"),
        ({"annotations": {"a": "x" * 40_000}}, "annotations exceed 32 KiB"),
    ],
)
def test_an_invalid_entry_is_rejected_with_its_field(common, message):
    _, problem = decode_spec(ETCD, {"version": "3.6.16", "commonMetadata": common})
    assert problem.message.startswith("spec.commonMetadata")
    assert message in problem.message
