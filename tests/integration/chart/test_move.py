"""The plain manifests replace an installation in `default`. Operators run as local processes with their accounts."""

import json
import sys
from contextlib import ExitStack

import pytest

from deploy.install.cluster import manifests_of
from deploy.install.monitoring import MONITORING, MONITORS, install_monitoring
from deploy.install.move import OLD_NAMESPACE, RBAC, MoveBlocked, move, prepare_move
from deploy.install.operators import NAMESPACE, operators
from tests.integration.chart.commands import DEPLOY, CommandFailed, environment_of, run
from tests.integration.chart.conftest import Release

ETCD, ELASTICSEARCH, _ = operators()
NAME = ETCD.deployment
LEASE = ("coordination.k8s.io/v1", "Lease", OLD_NAMESPACE, f"{NAME}.triad.dev")
NAMESPACE_AND_POLICY = ("Namespace", "ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding")
CLUSTER = {
    "apiVersion": "data.triad.dev/v1",
    "kind": "EtcdCluster",
    "metadata": {"name": "db"},
    "spec": {"size": 1, "version": "3.6.16"},
}


def in_default(file):
    """The manifests of a file as the releases up to 0.3.0 have them."""
    manifests = [found for found in manifests_of(file) if found["kind"] not in NAMESPACE_AND_POLICY]
    manifests = [found for found in manifests if not found["metadata"]["name"].endswith("-lease-reader")]
    return json.loads(json.dumps(manifests).replace(NAMESPACE, OLD_NAMESPACE))


@pytest.fixture
def old(kubeconfig, tmp_path, crds_removed_afterwards):
    """The etcd operator's objects in `default`. Its Deployment also sets a field that the manifest lacks."""
    with ExitStack() as cleanup:
        release = Release(kubeconfig, tmp_path, cleanup)
        cluster = release.cluster
        assert cluster.get("apps/v1", "Deployment", NAMESPACE, NAME) is None, "This needs a cluster without operators"
        cleanup.callback(remove_plain_manifests, release)
        cleanup.callback(cluster.delete, *LEASE)
        for manifest in in_default(ETCD.manifest):
            if manifest["kind"] == "Deployment":
                manifest["spec"]["minReadySeconds"] = 1
            cluster.apply(manifest)
            cleanup.callback(cluster.delete_manifest, manifest)
        release.namespace = OLD_NAMESPACE
        yield release


def remove_plain_manifests(release):
    """The namespace stays, because its deletion is slow."""
    files = (f"--filename={operator.manifest}" for operator in operators())
    release.kubectl("delete", "--ignore-not-found", "-l=app.kubernetes.io/name", *files)


def make_install(cluster):
    prepare_move(cluster, [ETCD])
    move(cluster, ETCD)
    ETCD.apply(cluster)


def may_read_secrets(release, namespace):
    account = f"system:serviceaccount:{namespace}:{NAME}"
    review = {"spec": {"user": account, "resourceAttributes": {"verb": "get", "resource": "secrets"}}}
    path = "/apis/authorization.k8s.io/v1/subjectaccessreviews"
    return json.loads(release.cluster.request("POST", path, review))["status"]["allowed"]


def test_the_old_operator_exits_before_the_applied_one_takes_over(old):
    team = old.create_namespace()
    old.start(NAME)
    (process,) = old.processes
    old.cluster.apply(CLUSTER, team)
    before = old.wait_for("apps/v1", "StatefulSet", team, "db")

    def holder():
        metadata = old.cluster.get(CLUSTER["apiVersion"], CLUSTER["kind"], team, "db")["metadata"]
        return metadata["annotations"]["triad.dev/installation"].partition("/")[0]

    old.kubectl("apply", "-f", ETCD.manifest)
    old.namespace = NAMESPACE
    old.start(NAME)
    assert process.wait(30) == 1
    assert holder() == OLD_NAMESPACE
    assert "belongs to an installation in another namespace" in old.logs()
    assert not may_read_secrets(old, OLD_NAMESPACE)

    old.eventually(lambda: holder() == NAMESPACE)
    old.cluster.delete("v1", "Service", team, "db-client")
    old.wait_for("v1", "Service", team, "db-client")
    assert old.cluster.get("apps/v1", "StatefulSet", team, "db")["spec"] == before["spec"]


def test_deleting_one_file_keeps_the_other_operators(old):
    old.kubectl("apply", "-f", ETCD.manifest, "-f", ELASTICSEARCH.manifest)

    def is_protected():
        try:
            old.kubectl("delete", "namespace", NAMESPACE, "--dry-run=server")
        except CommandFailed:
            return True
        return False

    old.eventually(is_protected)
    with pytest.raises(CommandFailed, match=f"Namespace {NAMESPACE} is kept"):
        old.kubectl("delete", "-f", ETCD.manifest)
    assert old.cluster.get("apps/v1", "Deployment", NAMESPACE, NAME) is None
    assert old.cluster.get("v1", "Namespace", None, NAMESPACE)["status"]["phase"] == "Active"
    assert old.cluster.get("apps/v1", "Deployment", NAMESPACE, ELASTICSEARCH.deployment)

    remove_plain_manifests(old)
    old.eventually(lambda: not is_protected())


def test_make_install_waits_for_the_old_pod_and_keeps_the_users_settings(old, monkeypatch):
    cluster = old.cluster
    old.kubectl("set", "env", "-n", OLD_NAMESPACE, f"deployment/{NAME}", "TRIAD_REGISTRY_MIRROR=mirror.example")
    old.kubectl("annotate", "-n", OLD_NAMESPACE, f"serviceaccount/{NAME}", "example.com/role=operator")
    # Without a kubelet, a pod of the Deployment would be marked as failed soon after its deletion.
    pod = "still-running"
    metadata = {"name": pod, "labels": dict(term.split("=") for term in ETCD.selector.split(","))}
    spec = {"containers": [{"name": "operator", "image": "triad"}]}
    cluster.apply({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}, OLD_NAMESPACE)
    try:
        with monkeypatch.context() as patch, pytest.raises(AssertionError, match=f"pods to terminate: .*{pod}"):
            patch.setattr("deploy.install.move.TIMEOUT_SECONDS", 1)
            make_install(cluster)
        assert cluster.get("apps/v1", "Deployment", NAMESPACE, NAME)["spec"]["replicas"] == 0
    finally:
        cluster.delete("v1", "Pod", OLD_NAMESPACE, pod)

    make_install(cluster)
    spec = cluster.get("apps/v1", "Deployment", NAMESPACE, NAME)["spec"]
    assert (spec["replicas"], spec.get("minReadySeconds")) == (1, None)
    assert environment_of(spec["template"]["spec"])["TRIAD_REGISTRY_MIRROR"] == "mirror.example"
    account = cluster.get("v1", "ServiceAccount", NAMESPACE, NAME)
    assert account["metadata"]["annotations"] == {"example.com/role": "operator"}
    assert not old.kubectl("get", "deployments,serviceaccounts,roles,rolebindings", "-o=name", "-l", ETCD.selector)
    assert (may_read_secrets(old, OLD_NAMESPACE), may_read_secrets(old, NAMESPACE)) == (False, True)


def test_make_install_names_what_serves_only_the_old_operator(old):
    cluster = old.cluster
    team = old.create_namespace()
    policies = DEPLOY / "network-policies/applications.yaml"
    for policy in in_default(policies):
        cluster.apply(policy, team)
    grant = ("create", "rolebinding", "extra", "-n", team, "--clusterrole=view")
    old.kubectl(*grant, f"--serviceaccount={OLD_NAMESPACE}:{NAME}")
    cluster.patch("v1", "ServiceAccount", OLD_NAMESPACE, NAME, {"imagePullSecrets": [{"name": team}]})

    with pytest.raises(MoveBlocked) as blocked:
        make_install(cluster)
    for name in (f"NetworkPolicy {team}/triad-etcd", f"RoleBinding {team}/extra", f"pull Secret {team}"):
        assert name in str(blocked.value)
    assert cluster.get("apps/v1", "Deployment", OLD_NAMESPACE, NAME)["spec"]["replicas"] == 1
    assert may_read_secrets(old, OLD_NAMESPACE)

    cluster.apply_file(policies, team)
    subject = {"kind": "ServiceAccount", "name": NAME, "namespace": NAMESPACE}
    cluster.patch(RBAC, "RoleBinding", team, "extra", {"subjects": [subject]})
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": team, "namespace": NAMESPACE}}
    cluster.apply(secret)
    make_install(cluster)
    cluster.delete_manifest(secret)
    assert cluster.get("apps/v1", "Deployment", OLD_NAMESPACE, NAME) is None


@pytest.mark.parametrize(
    "change",
    [
        {"op": "replace", "path": "/spec/template/spec/containers/0/args", "value": ["--create-crd"]},
        {"op": "add", "path": "/metadata/labels/helm.sh~1chart", "value": "triad-0.3.0"},
    ],
    ids=["another project", "Helm"],
)
def test_make_install_leaves_other_deployments_of_that_name_alone(old, change):
    old.kubectl("patch", "-n", OLD_NAMESPACE, f"deployment/{NAME}", "--type=json", "-p", json.dumps([change]))
    make_install(old.cluster)
    assert old.cluster.get("apps/v1", "Deployment", OLD_NAMESPACE, NAME)["spec"]["replicas"] == 1
    assert old.cluster.get("v1", "ServiceAccount", OLD_NAMESPACE, NAME)


@pytest.mark.parametrize("namespace", [NAMESPACE, OLD_NAMESPACE])
def test_make_install_adds_the_alerts_or_keeps_them_where_they_are(old, namespace):
    cluster = old.cluster
    crds = run(sys.executable, "-m", "prom_operator", "crds")
    old.kubectl("apply", "--server-side", "--force-conflicts", "-f-", stdin=crds)
    old.kubectl("wait", "--for=condition=Established", "crds", "-l=app.kubernetes.io/managed-by=triad")
    make_install(cluster)
    if namespace == OLD_NAMESPACE:
        for manifest in (
            *in_default(DEPLOY / "monitoring/operators.yaml"),
            *in_default(DEPLOY / "etcd/pod-monitor.yaml"),
        ):
            cluster.apply(manifest)
    try:
        assert install_monitoring(cluster) == namespace
        relabeled = {"podMetricsEndpoints": [{"port": "metrics", "relabelings": [{"targetLabel": "job"}]}]}
        edited = cluster.patch(MONITORING, "PodMonitor", namespace, "prom-operator", {"spec": relabeled})
        install_monitoring(cluster)
        assert cluster.get(MONITORING, "PodMonitor", namespace, "prom-operator") == edited
        assert cluster.get(MONITORING, "PrometheusRule", namespace, "triad-resources")
        monitors = {found["metadata"]["name"]: found for found in cluster.list_(MONITORING, "PodMonitor", namespace)}
        assert monitors.keys() == {found["metadata"]["name"] for file in MONITORS for found in manifests_of(file)}
        for operator in operators():
            selector = monitors[operator.deployment]["spec"].get("namespaceSelector", {"matchNames": [namespace]})
            assert selector == {"matchNames": [NAMESPACE]}
    finally:
        old.kubectl("delete", "podmonitors,prometheusrules", "--all", "-n", namespace)
