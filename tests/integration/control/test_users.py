"""User resources, their Secrets and their accounts, on a real API server."""

import base64
import time
import uuid
from contextlib import closing

import pytest
from kubernetes.client import ApiException

from common.features.certificates.generate import generate_ca
from common.features.certificates.parse import parse_certificate
from common.workload.manifests import encode_data, secret_object
from deploy.install.cluster import Cluster
from tests.integration.control import safe_operator
from tests.integration.control.conftest import Process
from tests.support.planning import resource
from tests.support.waiting import eventually

VERSION = f"{safe_operator.GROUP}/v1"


@pytest.fixture(scope="module")
def namespaces(kubeconfig, tmp_path_factory):
    """The namespace of the clusters and that of a tenant, which one operator watches."""
    names = [f"users-{uuid.uuid4().hex[:8]}" for _ in range(2)]
    with closing(Cluster(kubeconfig)) as cluster:
        for name in names:
            cluster.request("POST", "/api/v1/namespaces", {"metadata": {"name": name}})
        ca = generate_ca("safe", time.time())
        data = encode_data({"tls.crt": ca.certificate, "tls.key": ca.key, "ca.crt": ca.certificate})
        cluster.apply(secret_object({"name": "ca"}, data), names[0])
        flags = [f"--kubeconfig={kubeconfig}", "--namespace=" + ",".join(names)]
        process = Process(tmp_path_factory.mktemp("users") / "log", *flags, module=safe_operator.__name__)
        yield names
        process.stop()
        for name in names:
            cluster.delete("v1", "Namespace", None, name)


class Tenant:
    """A user in the tenant's namespace, and its cluster of the same name."""

    def __init__(self, cluster, owner, namespace):
        self.cluster = cluster
        name = f"app-{uuid.uuid4().hex[:8]}"
        self.safe = (VERSION, "Safe", owner, name)
        self.user = (VERSION, "SafeUser", namespace, name)
        self.secret = ("v1", "Secret", namespace, f"{name}-safe")
        self.owner = owner
        self.namespace = namespace
        self.name = name

    def allow(self, level, **spec):
        allowed = [{"name": self.namespace, "level": level}] if level else []
        self.cluster.apply(resource("Safe", self.name, {"allowed": allowed, **spec}, VERSION), self.owner)

    def declare(self, **spec):
        spec = {"clusterName": self.name, "clusterNamespace": self.owner, **spec}
        self.cluster.apply(resource("SafeUser", self.name, spec, VERSION), self.namespace)

    def connect(self, **spec):
        self.allow(2)
        self.declare(**spec)
        self.reports("LoginVerified")
        return self.data()

    def status(self):
        return self.cluster.get(*self.user)["status"]

    def reports(self, reason):
        def ready():
            return [c for c in self.status().get("conditions", ()) if (c["type"], c["reason"]) == ("Ready", reason)]

        (condition,) = eventually(ready, self.status)
        assert (condition["status"] == "True") == (reason == "LoginVerified")
        return condition["message"]

    def data(self):
        found = self.cluster.get(*self.secret) or {"data": {}}
        return {key: base64.b64decode(value).decode() for key, value in found["data"].items()}

    def levels(self):
        accounts = self.cluster.get("v1", "ConfigMap", self.owner, self.name).get("data", {})
        return {name: int(entry.partition("/")[0]) for name, entry in accounts.items()}

    def rotate(self, request):
        self.cluster.patch(*self.user, {"metadata": {"annotations": {"triad.dev/rotate-credentials": request}}})
        eventually(lambda: self.status().get("rotation") == request, self.status)
        return self.data()


@pytest.fixture
def tenant(cluster, namespaces):
    return Tenant(cluster, *namespaces)


def test_a_namespace_has_a_secret_and_an_account_only_while_it_is_allowed(tenant):
    tenant.declare()
    tenant.reports("ClusterNotFound")
    tenant.allow(0)
    assert "spec.auth.allowedNamespaces" in tenant.reports("NamespaceNotAllowed")
    assert tenant.data() == {}

    data = tenant.connect()
    assert data.keys() == {"type", "provider", "host", "username", "password", "tls.crt", "tls.key"}
    assert tenant.cluster.get(*tenant.secret)["type"] == "servicebinding.io/safe"
    assert tenant.status()["binding"] == {"name": tenant.secret[-1]}
    assert tenant.levels() == {data["username"]: 1}

    tenant.allow(0)
    tenant.reports("NamespaceNotAllowed")
    eventually(lambda: not tenant.data() and not tenant.levels() and "binding" not in tenant.status(), tenant.status)


def test_an_excessive_edit_keeps_the_previous_permissions_until_the_owner_lowers_the_limit(tenant):
    data = tenant.connect(level=2)
    tenant.declare(level=3)
    assert "spec.level" in tenant.reports("PermissionsNotAllowed")
    tenant.allow(2, hint="reconciled")
    eventually(lambda: "hint" in tenant.data(), tenant.status)
    assert tenant.levels() == {data["username"]: 2}

    tenant.allow(1)
    eventually(lambda: not tenant.levels(), tenant.levels)
    tenant.allow(3)
    tenant.reports("LoginVerified")
    assert tenant.levels() == {data["username"]: 3}
    assert tenant.data() == data


def test_a_rotation_replaces_the_password_and_keeps_the_username(tenant):
    before = tenant.connect()
    after = tenant.rotate("one")
    assert after["username"] == before["username"]
    assert after["password"] != before["password"]


def test_a_rotated_certificate_never_becomes_valid_again(tenant):
    versions = [tenant.connect(password=False), *map(tenant.rotate, ("one", "two", "one"))]
    names = [parse_certificate(data["tls.crt"].encode()).common_name for data in versions]
    assert len(set(names)) == 4
    assert tenant.levels().keys() == {names[-1]}

    tenant.cluster.delete(*tenant.secret)
    recreated = eventually(tenant.data, tenant.status)["username"]
    assert recreated not in names
    eventually(lambda: tenant.levels().keys() == {recreated}, tenant.levels)


def test_a_deleted_user_loses_its_account_and_its_successor_gets_another(tenant):
    before = tenant.connect()
    tenant.cluster.delete(*tenant.user)
    eventually(lambda: not tenant.levels(), tenant.levels)
    after = tenant.connect()
    assert after["username"] != before["username"]
    assert after["password"] != before["password"]


def test_a_finalizer_does_not_delay_the_revocation(tenant):
    tenant.connect()
    tenant.cluster.patch(*tenant.user, {"metadata": {"finalizers": ["example.com/keep"]}})
    tenant.cluster.delete(*tenant.user)
    eventually(lambda: not tenant.levels(), tenant.levels)
    tenant.cluster.patch(*tenant.user, {"metadata": {"finalizers": None}})


def test_a_user_that_is_restored_with_its_secret_keeps_its_credentials(tenant):
    before = tenant.connect()
    exported = tenant.cluster.get(*tenant.secret)
    exported["metadata"] = {key: exported["metadata"][key] for key in ("name", "labels", "annotations")}
    tenant.cluster.delete(*tenant.user)
    tenant.cluster.delete(*tenant.secret)
    tenant.cluster.apply(exported, tenant.namespace)
    assert tenant.connect() == before
    assert tenant.cluster.get(*tenant.secret)["metadata"]["ownerReferences"][0]["name"] == tenant.name


def test_a_recreated_cluster_gets_the_same_accounts(tenant):
    before = tenant.connect()
    tenant.cluster.delete(*tenant.safe)
    tenant.reports("ClusterNotFound")
    assert tenant.connect() == before


def test_edited_entries_are_repaired_and_added_ones_stay(tenant):
    tenant.connect()
    edits = {"password": "a:b\nroot:c", "username": "root", "tls.key": "x", "mine": "y"}
    tenant.cluster.patch(*tenant.secret, {"stringData": edits})
    eventually(lambda: tenant.data().items() & edits.items() == {("mine", "y")}, tenant.status)
    assert tenant.levels().keys() == {tenant.data()["username"]}


def test_a_retained_secret_of_a_cluster_with_the_same_name_is_left_alone(tenant):
    labels = {
        "app.kubernetes.io/managed-by": safe_operator.NAME,
        "app.kubernetes.io/instance": tenant.name,
        "triad.dev/kind": safe_operator.SAFE.key,
    }
    secret = secret_object({"name": tenant.secret[-1], "labels": labels}, encode_data({"tls.key": "theirs"}))
    existing = tenant.cluster.apply(secret, tenant.namespace)
    tenant.allow(1)
    tenant.declare()
    tenant.reports("SecretTaken")
    tenant.allow(0)
    tenant.reports("NamespaceNotAllowed")
    assert tenant.cluster.get(*tenant.secret) == existing


@pytest.mark.parametrize("field", ["clusterName", "clusterNamespace", "secretName"])
def test_the_references_are_immutable(tenant, field):
    tenant.declare()
    with pytest.raises(ApiException, match=f"{field} cannot be changed"):
        tenant.declare(**{field: "other"})
