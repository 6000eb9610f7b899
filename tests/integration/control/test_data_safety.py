"""Invalid edits, re-created restores, imports and pruning, against a real API server."""

import pytest

from common.control.reporting import one_shot
from common.control.spec import accepted_spec
from common.helm.keep import PRUNE_PROTECTION
from common.kube.resource import CONFIG_MAP, EVENT, PVC, STATEFUL_SET
from common.workload import names
from deploy.install.cluster import Cluster
from tests.support.vault.operator import FOREIGN, GROUP, LEGACY_RESTORE, NAME, RESTORE, SNAPSHOT, VAULT
from tests.support.waiting import eventually

ARGO = {"argocd.argoproj.io/instance": "app"}


class User:
    """Works on one namespace through the official client."""

    def __init__(self, cluster, namespace):
        self.cluster = cluster
        self.namespace = namespace

    def create(self, resource, name, labels=None, annotations=None, **payload):
        metadata = {"name": name, "namespace": self.namespace, "labels": labels or {}, "annotations": annotations or {}}
        self.cluster.apply({"apiVersion": resource.api_version, "kind": resource.kind, "metadata": metadata, **payload})
        return self.get(resource, name)["metadata"]["uid"]

    def get(self, resource, name):
        return self.cluster.get(resource.api_version, resource.kind, self.namespace, name)

    def delete(self, resource, name):
        self.cluster.delete(resource.api_version, resource.kind, self.namespace, name)
        eventually(lambda: self.get(resource, name) is None)

    def condition(self, kind, name, type_):
        conditions = self.get(kind.resource, name).get("status", {}).get("conditions", [])
        return next((c for c in conditions if c["type"] == type_), {})

    def await_reason(self, kind, name, type_, reason):
        eventually(
            lambda: self.condition(kind, name, type_).get("reason") == reason, lambda: self.get(kind.resource, name)
        )

    def await_replicas(self, kind, count):
        eventually(lambda: self.get(kind.resource, "db").get("status", {}).get("replicas") == count)

    def warnings(self):
        events = self.cluster.list_(EVENT.api_version, EVENT.kind, self.namespace)
        return [event["reason"] for event in events if event["type"] == "Warning"]

    def run(self, kind, name, **metadata):
        """Create a one-shot resource and wait until it has run under its own UID."""
        uid = self.create(kind.resource, name, spec={}, **metadata)
        eventually(lambda: self.get(kind.resource, name).get("status", {}).get("by") == uid)
        return uid


@pytest.fixture
def user(kubeconfig, namespace):
    cluster = Cluster(kubeconfig)
    yield User(cluster, namespace)
    cluster.close()


@pytest.fixture
def operator(start):
    return start(module="tests.support.vault")


@pytest.mark.parametrize(
    ("kind", "edit", "reason"),
    [
        (VAULT, {"size": 4}, "EvenSize"),
        (FOREIGN, {"size": 4}, "EvenSize"),
        (VAULT, {"size": 5, "restartPolicy": "Sometimes"}, "InvalidSpec"),
    ],
    ids=["status", "annotation", "dry-run"],
)
def test_an_invalid_edit_does_not_stop_healing_after_a_restart(user, operator, start, kind, edit, reason):
    for size in (1, 3):
        user.create(kind.resource, "db", spec={"size": size})
        user.await_replicas(kind, size)
    user.create(kind.resource, "db", spec=edit)
    user.await_reason(kind, "db", "Accepted", reason)
    operator.stop()
    user.delete(STATEFUL_SET, "db")
    start(module="tests.support.vault")
    assert eventually(lambda: user.get(STATEFUL_SET, "db"))["spec"]["replicas"] == 3
    assert "last accepted spec" in user.condition(kind, "db", "Accepted")["message"]
    user.create(kind.resource, "db", spec={"size": 5})
    user.await_replicas(kind, 5)
    assert user.condition(kind, "db", "Accepted")["status"] == "True"
    assert user.warnings() == [reason]


def test_a_planted_annotation_is_never_reconciled(user, operator):
    user.create(FOREIGN.resource, "other", spec={"size": 7})
    user.await_reason(FOREIGN, "other", accepted_spec.SPEC_RECORDED, "Annotated")
    planted = user.get(FOREIGN.resource, "other")["metadata"]["annotations"][accepted_spec.ACCEPTED_SPEC_ANNOTATION]
    user.create(FOREIGN.resource, "db", spec={"size": 3})
    user.await_replicas(FOREIGN, 3)
    user.create(FOREIGN.resource, "db", annotations={accepted_spec.ACCEPTED_SPEC_ANNOTATION: planted}, spec={"size": 4})
    user.await_reason(FOREIGN, "db", "Accepted", "EvenSize")
    assert user.get(STATEFUL_SET, "db")["spec"]["replicas"] == 3
    assert user.condition(FOREIGN, "db", "Available")["status"] == "Unknown"


@pytest.mark.parametrize("kind", [SNAPSHOT, RESTORE], ids=["snapshot", "restore"])
def test_imported_result_is_restored_without_a_new_run(user, operator, kind):
    first = user.run(kind, "once")
    exported = user.get(kind.resource, "once")
    user.delete(kind.resource, "once")
    second = user.create(kind.resource, "once", annotations=exported["metadata"]["annotations"], spec=exported["spec"])
    user.await_reason(kind, "once", "Succeeded", "Done")
    assert user.get(kind.resource, "once")["status"]["by"] == first
    assert user.get(CONFIG_MAP, f"run-{second}") is None


@pytest.mark.parametrize(("kind", "labels"), [(RESTORE, {}), (LEGACY_RESTORE, ARGO)], ids=["v1", "legacy"])
def test_a_restore_recreated_from_git_is_blocked_until_it_is_confirmed(user, operator, kind, labels):
    user.create(VAULT.resource, "db", spec={})
    for annotations in ({}, {one_shot.RUN_ANNOTATION: "2"}):
        user.run(kind, "db", labels=labels, annotations=annotations)
        user.delete(kind.resource, "db")
        uid = user.create(kind.resource, "db", labels, annotations, spec={})
        user.await_reason(kind, "db", "Accepted", "AlreadyRestored")
        assert user.get(CONFIG_MAP, f"run-{uid}") is None


def test_a_legacy_restore_recreated_manually_runs_again(user, operator):
    user.create(VAULT.resource, "db", spec={})
    first = user.run(LEGACY_RESTORE, "db")
    user.delete(LEGACY_RESTORE.resource, "db")
    assert user.run(LEGACY_RESTORE, "db") != first


def test_an_imported_resource_waits_for_its_credentials(user, operator):
    user.create(VAULT.resource, "db", spec={})
    user.await_replicas(VAULT, 1)
    annotations = user.get(VAULT.resource, "db")["metadata"]["annotations"]
    key = user.get(CONFIG_MAP, "db-key")
    user.delete(VAULT.resource, "db")
    user.delete(CONFIG_MAP, "db-key")
    user.delete(STATEFUL_SET, "db")
    user.create(VAULT.resource, "db", annotations=annotations, spec={})
    user.await_reason(VAULT, "db", "Progressing", "AwaitingImport")
    assert user.get(CONFIG_MAP, "db-key") is None
    user.create(CONFIG_MAP, "db-key", key["metadata"]["labels"], data=key["data"])
    user.await_replicas(VAULT, 1)
    assert user.get(CONFIG_MAP, "db-key")["data"] == key["data"]


def test_pvcs_are_protected_from_pruning_and_keep_the_users_own_setting(user, operator):
    user.create(VAULT.resource, "db", spec={})
    own = {"argocd.argoproj.io/sync-options": "Prune=confirm"}
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    user.create(PVC, "data-db-0", names.standard_labels(NAME, "vault", VAULT.key, "db"), own, spec=spec)
    expected = (PRUNE_PROTECTION | own).items()
    eventually(lambda: user.get(PVC, "data-db-0")["metadata"]["annotations"].items() >= expected)


def test_a_deleted_crd_is_registered_again_and_its_kind_is_served(user, operator):
    user.create(VAULT.resource, "db", spec={})
    user.await_replicas(VAULT, 1)
    crd = ("apiextensions.k8s.io/v1", "CustomResourceDefinition", None, f"vaults.{GROUP}")
    user.cluster.delete(*crd)
    eventually(lambda: user.cluster.get(*crd) is None)
    # The API server's cache can still serve the deleted kind, so the list alone does not prove that the CRD is back.
    eventually(lambda: user.cluster.get(*crd), operator.log.read_text, seconds=90)
    eventually(lambda: user.get(VAULT.resource, name=None))  # the list
    user.create(VAULT.resource, "again", spec={"size": 3})
    eventually(lambda: user.get(STATEFUL_SET, "again"), operator.log.read_text, seconds=60)


def test_a_deleted_crd_stops_no_other_kind_and_is_served_again_when_it_is_back(user, operator):
    user.create(VAULT.resource, "db", spec={})
    user.await_replicas(VAULT, 1)
    crd = ("apiextensions.k8s.io/v1", "CustomResourceDefinition", None, f"vaults.{GROUP}")
    exported = user.cluster.get(*crd)
    user.cluster.delete(*crd)
    eventually(lambda: "The CRD was deleted" in operator.log.read_text(), operator.log.read_text, seconds=60)
    user.run(SNAPSHOT, "meanwhile")
    metadata = {name: exported["metadata"][name] for name in ("name", "labels", "annotations")}
    user.cluster.apply({"apiVersion": crd[0], "kind": crd[1], "metadata": metadata, "spec": exported["spec"]})
    # The API server serves a kind only once its own cache has the Established condition.
    eventually(lambda: user.get(VAULT.resource, name=None))  # the list
    user.create(VAULT.resource, "again", spec={"size": 3})
    eventually(lambda: user.get(STATEFUL_SET, "again"), operator.log.read_text, seconds=60)
    user.create(VAULT.resource, "again", spec={"size": 5})
    eventually(lambda: user.get(STATEFUL_SET, "again")["spec"]["replicas"] == 5, operator.log.read_text)
    assert operator.stop() == 0
