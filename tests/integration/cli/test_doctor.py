"""`triad doctor` against real RBAC, admission and controllers. No operator and no kubelet runs."""

import pytest

from deploy.install.cluster import manifests_of
from deploy.install.waiting import State, eventually
from tests.support.cli import RBAC, ROOT, Triad
from tests.support.cli.reports import results

LABELS = {"app.kubernetes.io/managed-by": "etcd-operator"}


def manifest(api_version, kind, name, **fields):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "labels": LABELS}, **fields}


def claim(name, storage_class, **fields):
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    return manifest("v1", "PersistentVolumeClaim", name, spec={**spec, "storageClassName": storage_class, **fields})


@pytest.fixture
def apply(cluster, namespace):
    """Applies objects, and deletes them afterwards, since some are cluster-scoped."""
    applied = []

    def apply(*manifests):
        applied.extend(manifests)
        for found in manifests:
            cluster.apply(found, namespace)

    yield apply
    for found in applied:
        cluster.delete_manifest(found, namespace)


def test_storage_is_judged_alike_with_and_without_access_to_storage_classes(
    triad, triad_as, kubeconfig, cluster, namespace, apply
):
    fixed = manifest("storage.k8s.io/v1", "StorageClass", namespace, provisioner="example.com/none")
    fixed["metadata"]["annotations"] = {"storageclass.kubernetes.io/is-default-class": "true"}
    apply(fixed)
    empty = results(triad, code=0)
    assert f"ok: The default StorageClass is {namespace}" in empty["Storage"]
    assert empty["Your RBAC"] == f"ok: You may use all commands in namespace {namespace}\n"
    assert empty["Operators"].startswith("not checked") and empty["Images"].startswith("not checked")
    assert cluster.list_("v1", "PersistentVolumeClaim", namespace) == []

    volume = {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/unused"}}
    env = [{"name": n, "valueFrom": {"secretKeyRef": {"name": n, "key": "\x1b[31m[bold]"}}} for n in ("absent", "keys")]
    spec = {"size": 1, "version": "3.6.16", "podTemplate": {"spec": {"containers": [{"name": "etcd", "env": env}]}}}
    apply(
        manifest("v1", "PersistentVolume", namespace, spec={**volume, "storageClassName": namespace}),
        claim("data-0", namespace),
        claim("data-1", "fast"),
        manifest("v1", "ResourceQuota", "limits", spec={"hard": {"requests.storage": "10Gi", "count/secrets": "1"}}),
        manifest("data.triad.dev/v1", "EtcdCluster", "db", spec=spec),
    )

    def settled():
        bound = cluster.get("v1", "PersistentVolumeClaim", namespace, "data-0")["status"]["phase"] == "Bound"
        refused = any(event["reason"] == "ProvisioningFailed" for event in cluster.list_("v1", "Event", namespace))
        counted = "used" in cluster.get("v1", "ResourceQuota", namespace, "limits")["status"]
        return State(bound and refused and counted, f"{bound=} {refused=} {counted=}")

    eventually(settled, 60)
    apply(manifest("v1", "Secret", "keys", stringData={"other": "x"}))
    user = results(triad, code=1)
    admin = results(Triad(kubeconfig), "-n", namespace, code=1)
    for found in (user, admin):
        assert f"warning: StorageClass {namespace} does not allow volume expansion" in found["Storage"]
        assert 'failed: PVC data-1: Pending: storageclass.storage.k8s.io "fast" not found' in found["Storage"]
        assert "warning: ResourceQuota limits is used up: count/secrets 1/1" in found["Quotas"]
        assert "failed: Secret absent of etcd/db does not exist" in found["Secrets"]
        assert f"etcd/db in namespace {namespace} has not been reconciled" in found["Operators"]
    assert "not checked: StorageClass fast has no bound PVC" in user["Storage"]
    assert "failed: StorageClass fast does not exist" in admin["Storage"]
    stored = cluster.get("v1", "PersistentVolumeClaim", namespace, "data-0")
    assert stored["spec"]["resources"]["requests"]["storage"] == "1Gi"
    assert "Secret keys of etcd/db has no key \\x1b[31m[bold]" in triad("doctor", "db", code=1).stdout

    view = results(triad_as("view"), code=1)
    assert view["Secrets"] == "not checked: You may not get secrets\n"
    assert "warning: You lack permissions for" in view["Your RBAC"] and "restart" in view["Your RBAC"]


def test_an_operator_without_a_pod_or_a_permission_fails(triad, kubeconfig, namespace, apply):
    shipped = {found["kind"]: found for found in manifests_of(ROOT / "deploy/etcd/deployment.yaml")}
    deployment = shipped["Deployment"]
    role = shipped["ClusterRole"]
    deployment["metadata"]["namespace"] = namespace
    deployment["spec"]["template"]["spec"]["containers"][0]["args"] = ["etcd_operator", "run"]
    rules = [rule for rule in role["rules"] if rule["resources"] != ["cronjobs"]]
    subject = {"kind": "ServiceAccount", "name": "etcd-operator", "namespace": namespace}
    reference = {"apiGroup": RBAC, "kind": "Role", "name": "operator"}
    apply(
        manifest(f"{RBAC}/v1", "Role", "operator", rules=rules),
        manifest(f"{RBAC}/v1", "RoleBinding", "operator", roleRef=reference, subjects=[subject]),
    )
    lacking = (
        f"failed: ServiceAccount {namespace}/etcd-operator may not list/watch/create/patch/delete cronjobs.batch in"
    )
    assert lacking in results(triad, code=1)["Operator RBAC"]  # found by its RoleBinding
    apply(deployment)
    found = results(Triad(kubeconfig), "-n", namespace, code=1)
    assert lacking in found["Operator RBAC"]
    assert f"failed: Deployment {namespace}/etcd-operator has no available pod" in found["Operators"]


def test_an_operator_with_a_role_that_lacks_only_the_user_kind_gets_a_warning(triad, namespace, apply):
    shipped = {found["kind"]: found for found in manifests_of(ROOT / "deploy/etcd/deployment.yaml")}
    rules = [
        rule | {"resources": kept}
        for rule in shipped["ClusterRole"]["rules"]
        if (kept := [name for name in rule["resources"] if not name.startswith("etcdusers")])
    ]
    subject = {"kind": "ServiceAccount", "name": "etcd-operator", "namespace": namespace}
    reference = {"apiGroup": RBAC, "kind": "Role", "name": "operator"}
    apply(
        manifest(f"{RBAC}/v1", "Role", "operator", rules=rules),
        manifest(f"{RBAC}/v1", "RoleBinding", "operator", roleRef=reference, subjects=[subject]),
    )
    lacking = f"warning: ServiceAccount {namespace}/etcd-operator may not list/watch/patch etcdusers"
    assert lacking in results(triad)["Operator RBAC"]


def test_a_misspelled_namespace_does_not_pass_as_an_empty_one(kubeconfig):
    assert "Namespace no-such does not exist" in Triad(kubeconfig)("doctor", "-n", "no-such", code=1).stderr
