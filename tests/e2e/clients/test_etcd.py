"""kube-apiserver and Patroni run in another namespace, and have nothing but the Secrets of their EtcdUsers."""

import time
from contextlib import closing

import grpc
import pytest

from common.cli.features.application import RESTARTED_AT
from deploy.install.waiting import State, eventually
from deploy.local import containerd, settings
from tests.e2e.certificates.cert_manager import await_served
from tests.e2e.clients import page
from tests.e2e.clients.etcd_clients import START_SECONDS, KubeApiServer, Patroni, repeating
from tests.e2e.clients.etcd_images import api_server_image, patroni_image
from tests.e2e.clients.users import User
from tests.e2e.etcd.api_server import CONFIG_MAPS, ConfigMapWriter, identity
from tests.e2e.etcd.conftest import CLIENT_PORT, V1, Etcd
from tests.e2e.etcd.test_restore import STORAGE, ask, schedules, tls_keys_of
from tests.support.etcd.users import Client

PATRONI_STATUS = "/service/orders/status"
STARTED_AT = "SELECT pg_postmaster_start_time()"


@pytest.fixture(scope="module")
def images(kubeconfig):
    builders = {"kube-apiserver": api_server_image, "Patroni": patroni_image}
    built = [build(page.manifest(name, "Pod")["spec"]["containers"][0]["image"]) for name, build in builders.items()]
    containerd.import_images(settings.instance_of(kubeconfig), built)


@pytest.fixture
def etcd(cluster, namespace, app_namespace, bucket):
    """The cluster of the page, before it allows the application's namespace."""
    spec = page.manifest("etcd", "EtcdCluster")["spec"]
    created = Etcd(cluster, namespace)
    created.create(**spec, tls={}, storage=STORAGE, snapshots=schedules(bucket))
    clients = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": app_namespace}}}
    policy = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "clients"}}
    ingress = [{"from": [clients], "ports": [{"port": CLIENT_PORT}]}]
    if cluster.list_(policy["apiVersion"], policy["kind"], namespace):  # otherwise it would isolate the members
        cluster.apply(policy | {"spec": {"podSelector": {}, "ingress": ingress}}, namespace)
    return created


def can_write(etcd, binding, key):
    """Try a new connection. Return None if etcd does not answer."""
    client = Client(f"{etcd.address()}:{CLIENT_PORT}", {name: value.encode() for name, value in binding.items()})
    with client.channel:
        try:
            return client.can_write(key)
        except grpc.RpcError:
            return None


def allow_namespace(etcd, users):
    for user in users:
        assert user.wait("Accepted", "False")["reason"] == "NamespaceNotAllowed"
    namespace = users[0].namespace
    assert etcd.cluster.list_("v1", "Secret", namespace) == []
    (allowed,) = etcd.read()["spec"]["auth"]["allowedNamespaces"]
    etcd.edit(auth={"allowedNamespaces": [allowed | {"name": namespace}]})
    for user in users:
        user.wait()


def rotate_password(etcd, user):
    """Return the previous Secret."""
    previous = user.binding()
    user.rotate("once")
    eventually(lambda: State(user.read()["status"].get("rotation") == "once", str(user.read())), 60, "the rotation")
    assert can_write(etcd, user.binding(), "/service/orders/probe")
    assert can_write(etcd, previous, "/service/orders/probe") is False
    return previous


def renew_server_certificate(etcd):
    etcd.cluster.delete("v1", "Secret", etcd.namespace, "db-server-tls")
    await_served(etcd.cluster, etcd.namespace, etcd.pods(), CLIENT_PORT, "db-server-tls")


def rotate_ca(etcd):
    patch = {"metadata": {"annotations": {"triad.dev/rotate-authority": "once"}}}
    etcd.cluster.patch(V1, etcd.kind, etcd.namespace, etcd.name, patch)
    etcd.settle(3, lambda: etcd.condition("ClientRestartRequired").get("reason") == "AuthorityRotated")


def restart_members(etcd):
    def uids():
        return {pod["metadata"]["uid"] for pod in etcd.pods().values()}

    before = uids()
    etcd.edit(podTemplate={"metadata": {"annotations": {RESTARTED_AT: "now"}}})
    etcd.settle(3, lambda: before.isdisjoint(uids()))


def await_patroni_write(etcd, patroni):
    """Patroni stores the position of PostgreSQL's log in each cycle."""
    with closing(tls_keys_of(etcd)) as keys:
        before = keys.get(PATRONI_STATUS)
        eventually(lambda: State(keys.get(PATRONI_STATUS) != before, patroni.log()), 60, "a write of Patroni")


def keep_writing_through_maintenance(etcd, server, patroni):
    def processes():
        return server.container_id(), patroni.container_id(), patroni.query(STARTED_AT)

    started = processes()
    with ConfigMapWriter(server.client) as writer, repeating(patroni.write) as inserts:
        for disrupt in (renew_server_certificate, rotate_ca, restart_members):
            disrupt(etcd)
            writer.await_write()
            await_patroni_write(etcd, patroni)
            assert processes() == started, patroni.log()
            server.refresh_volumes()
            patroni.refresh_volumes()
            print(f"{time.strftime('%X')} both write after {disrupt.__name__}")
    stored = {name: identity(found) for name, found in server.client.config_maps().items()}
    assert writer.acknowledged.items() <= stored.items()
    assert patroni.acknowledged <= set(patroni.query("SELECT id FROM writes"))
    print(f"kube-apiserver acknowledged {len(writer.acknowledged)} of {writer.attempts} writes")
    print(f"PostgreSQL acknowledged {len(patroni.acknowledged)} of {len(inserts)} writes")


def await_refusal(server, patroni):
    def refused():
        response = server.client.request("POST", CONFIG_MAPS, json={"metadata": {"generateName": "late-"}})
        return State("etcdserver: permission denied" in response.text, response.text)

    eventually(refused, 90, "the refusal of kube-apiserver")
    eventually(lambda: State(patroni.query("SELECT pg_is_in_recovery()") == [True], patroni.log()), 90, "the demotion")


@pytest.mark.long
def test_clients_stay_connected_until_their_users_are_deleted(images, etcd, cluster, app_namespace, tmp_path):
    manifests = [page.manifest(heading, "EtcdUser") for heading in ("kube-apiserver", "Patroni")]
    manifests.append(manifests[1] | {"metadata": {"name": "stayer"}})
    users = [User(cluster, app_namespace, manifest, clusterNamespace=etcd.namespace) for manifest in manifests]
    server_user, patroni_user, stayer = users
    allow_namespace(etcd, users)
    first_certificate = server_user.binding()["tls.crt"]

    server = KubeApiServer(cluster, app_namespace, tmp_path)
    patroni = Patroni(cluster, app_namespace)
    try:
        eventually(server.client.ready, START_SECONDS, "kube-apiserver")
        patroni.await_start()
        keep_writing_through_maintenance(etcd, server, patroni)
        assert server_user.binding()["tls.crt"] != first_certificate

        ask(etcd, "EtcdSnapshot", "with-users", clusterName=etcd.name)
        revoked = [
            (server_user.binding(), "/registry/probe"),
            (patroni_user.binding(), "/service/orders/probe"),
            (rotate_password(etcd, stayer), "/service/orders/probe"),
        ]
        server_user.delete()
        patroni_user.delete()
        await_refusal(server, patroni)
        assert "authentication failed" in patroni.log()

        with repeating(lambda: [can_write(etcd, *attempt) for attempt in revoked]) as rounds:
            ask(etcd, "EtcdRestore", "back", clusterName=etcd.name, source={"snapshotName": "with-users"})
            eventually(lambda: State(bool(can_write(etcd, stayer.binding(), "/service/orders/probe")), "refused"), 60)
            await_refusal(server, patroni)
            eventually(lambda: State(rounds[-1] == [False] * len(revoked), str(rounds[-1])), 60, "the refusals")
        assert not any(map(any, rounds))
    except Exception:
        print(server.log(), patroni.log())  # the diagnostics cover only the cluster's namespace
        raise
