"""The commands on a user whose cluster is in another namespace. No operator runs: the tests write the statuses."""

from types import SimpleNamespace

import pytest

from tests.integration.cli.test_plan import OURS, PASSWORD, manifest, text
from tests.support.cli import Triad, samples, user_kubeconfig
from tests.support.cli.reports import Unpacked, results

KINDS = {"etcd": "EtcdUser", "es": "ElasticsearchUser"}


@pytest.fixture(params=KINDS)
def shared(request, cluster, namespace):
    """The cluster `db` in the namespace `home`, which admits the user `cart` of the test's namespace."""
    home = f"{namespace}-home"

    def permissions(prefix):
        if request.param == "etcd":
            return {"permissions": [{"key": prefix, "prefix": True}]}
        return {"indices": [{"names": [f"{prefix}*"], "privileges": ["read"]}]}

    def database(*prefixes):
        sample = samples.manifest(request.param)
        auth = {"allowedNamespaces": [{"name": namespace, **permissions(prefix)} for prefix in prefixes]}
        return manifest(OURS, sample["kind"], "db", sample["spec"] | {"auth": auth}, namespace=home)

    def user(prefix):
        spec = {"clusterName": "db", "clusterNamespace": home, **permissions(prefix)}
        return manifest(OURS, KINDS[request.param], "cart", spec, namespace=namespace)

    cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": home}})
    cluster.apply(database("shop"), home)
    cluster.apply(user("shop-cart"), namespace)
    yield SimpleNamespace(home=home, database=database, user=user, kind=KINDS[request.param])
    cluster.delete("v1", "Namespace", None, home)


def plan(triad, *manifests, flags=(), code=0):
    return " ".join(triad("plan", "-f", "-", *flags, stdin=text(*manifests), code=code).stdout.split())


def test_plan_names_the_users_that_lose_access(shared, kubeconfig, cluster, namespace, tmp_path):
    admin = Triad(kubeconfig)
    loses = f"{shared.kind} {namespace}/cart loses its access"
    assert loses in plan(admin, shared.database())
    assert loses in plan(admin, shared.database("shop-orders"))
    assert "access" not in plan(admin, shared.database("shop-c"))
    owner = Triad(user_kubeconfig(cluster, shared.home, tmp_path / "owner"))
    assert f"in namespace {namespace}, which may lose their access" in plan(owner, shared.database())


def test_plan_checks_a_user_against_its_cluster_or_says_that_it_cannot(shared, kubeconfig, triad):
    greedy = shared.user("all")
    gate = ["--fail-on=data-loss"]
    assert "asks for more" in plan(Triad(kubeconfig), greedy, code=1)
    assert "warning" not in plan(Triad(kubeconfig), shared.user("shop"), flags=gate).lower()
    assert "not checked against it" in plan(triad, greedy, flags=gate)
    assert "asks for more" in plan(triad, greedy, shared.database("shop"), flags=["--offline"], code=1)
    assert "not checked against it" in plan(triad, greedy, flags=["--offline"])


def test_rejected_user_is_shown_by_every_command(shared, kubeconfig, cluster, namespace, triad, tmp_path):
    message = "triad does not allow this on port 2379"
    status = {"observedGeneration": 1, "conditions": [samples.condition(f"Accepted=False TooManyUsers {message}")]}
    path = cluster.path(OURS, shared.kind, namespace, "cart") + "/status"
    cluster.request("PATCH", path, {"status": status}, content_type="application/merge-patch+json")
    assert triad.json("why", "user/cart")["blockers"][0]["remedy"]
    assert f"user/cart is Rejected: TooManyUsers: {message}" in results(triad, code=1)["Health"]
    shown = Triad(kubeconfig)("status", "-n", shared.home, "db").stdout
    assert f"cart {namespace} Rejected TooManyUsers" in " ".join(shown.split())

    binding = {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": "cart", "labels": {"app.kubernetes.io/managed-by": "etcd-operator"}},
        "type": "servicebinding.io/etcd",
        "stringData": {"type": "etcd", "provider": "triad", "port": "2379", "password": PASSWORD},
    }
    cluster.apply(binding, namespace)
    cluster.patch(OURS, shared.kind, namespace, "cart", {"metadata": {"labels": {"mistake": PASSWORD}}})
    triad("support-bundle", "--file", tmp_path / "support.tar.gz")
    archive = Unpacked(tmp_path / "support.tar.gz")
    assert archive.leaks([PASSWORD]) == {}
    assert message in archive[f"namespaces/{namespace}/{shared.kind}.data.triad.dev/cart.yaml"]
