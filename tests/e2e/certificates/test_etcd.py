"""etcd clusters whose certificates the real cert-manager issues and renews."""

from __future__ import annotations

from typing import Any

import pytest
from kubernetes.client.exceptions import ApiException

from deploy.install.cluster import Cluster
from deploy.install.waiting import State, eventually
from tests.e2e.certificates.cert_manager import API, await_served, create_ca_issuer, manifest, renew
from tests.e2e.clients.users import User
from tests.e2e.etcd.conftest import V1, Etcd
from tests.e2e.etcd.test_tls import CLIENT, LEAVES, STORAGE, VERSION, restarted
from tests.support.certificates import ca

PEER, SERVER, _ = LEAVES


@pytest.fixture
def etcd(cluster: Cluster, namespace: str) -> Etcd:
    return Etcd(cluster, namespace)


def issued_by(name: str, **more: Any) -> dict[str, Any]:
    return {"mode": "CertManager", "issuerRef": {"name": name}, **more}


def await_reason(etcd: Etcd, type_: str, reason: str, text: str = "") -> str:
    def reported() -> State:
        found = etcd.condition(type_)
        return State(found.get("reason") == reason and text in found["message"], str(etcd.read().get("status")))

    eventually(reported, 90, f"{type_} with reason {reason}")
    return str(etcd.condition(type_)["message"])


def test_certificates_are_issued_and_renewed_under_load(etcd: Etcd) -> None:
    """The issuer is an intermediate CA without its root, so ca.crt holds no self-signed certificate."""
    cluster = etcd.cluster
    namespace = etcd.namespace
    create_ca_issuer(cluster, namespace, "corp", ca("issuing", ca("root")))
    tls = issued_by("corp", validity="1h", names=["*.etcd.example.com", "192.0.2.1", "2001:DB8:0::1"])
    etcd.create(size=3, version=VERSION, storage=STORAGE, tls=tls)
    pods = restarted(etcd)
    expires = etcd.read()["status"]["certificatesExpire"]
    with etcd.clients(secret=CLIENT) as load:
        renew(cluster, namespace, SERVER)
        renew(cluster, namespace, CLIENT)
        cluster.delete("v1", "Secret", namespace, PEER)  # the other common way to renew
        await_served(cluster, namespace, etcd.pods(), 2380, PEER)
        await_served(cluster, namespace, etcd.pods(), 2379, SERVER)
        etcd.settle(3, lambda: etcd.read()["status"]["certificatesExpire"] > expires)
    print(load.metrics.summary())
    assert not load.metrics.lost_at
    assert restarted(etcd) == pods
    revisions = [found["status"]["revision"] for found in cluster.list_(API, "Certificate", namespace)]
    assert revisions == [2, 2, 2], "cert-manager must not find a mismatch and issue a certificate again"


def test_certificates_of_users_are_issued_renewed_and_deleted(etcd: Etcd) -> None:
    cluster = etcd.cluster
    namespace = etcd.namespace
    create_ca_issuer(cluster, namespace, "corp", ca("corp"))
    etcd.create(size=1, version=VERSION, storage=STORAGE, tls=issued_by("corp"), auth={})

    def check(login: str) -> None:
        spec = {"clusterName": etcd.name, "login": login, "permissions": [{"key": "/app"}]}
        user = User(cluster, namespace, manifest(V1, "EtcdUser", login.lower(), spec=spec))
        user.wait()
        first = user.binding()
        name = f"db-user-{first['username'].rpartition('.')[2]}"
        renew(cluster, namespace, name)
        eventually(lambda: State(user.binding()["tls.crt"] != first["tls.crt"], "not renewed"), 30, "the renewal")
        user.wait()
        user.delete()
        eventually(lambda: State(cluster.get("v1", "Secret", namespace, name) is None, "it exists"), 30, "the cleanup")
        assert cluster.get(API, "Certificate", namespace, name) is None

    check("Certificate")
    check("Password")


def test_members_restart_to_trust_a_new_issuer(etcd: Etcd) -> None:
    cluster = etcd.cluster
    namespace = etcd.namespace
    create_ca_issuer(cluster, namespace, "corp", ca("corp"))
    create_ca_issuer(cluster, namespace, "other", ca("other"))
    etcd.create(size=3, version=VERSION, storage=STORAGE, tls=issued_by("corp"))
    before = set(restarted(etcd).values())
    etcd.edit(tls=issued_by("other"))
    etcd.settle(3, lambda: before.isdisjoint(restarted(etcd).values()))
    assert not etcd.condition("HandshakeFailed")


def test_renewal_with_a_new_ca_replaces_the_other_certificates(etcd: Etcd) -> None:
    cluster = etcd.cluster
    namespace = etcd.namespace
    create_ca_issuer(cluster, namespace, "corp", ca("corp"))
    etcd.create(size=1, version=VERSION, storage=STORAGE, tls=issued_by("corp"), auth={})
    spec = {"clusterName": etcd.name, "permissions": [{"key": "/app"}]}
    user = User(cluster, namespace, manifest(V1, "EtcdUser", "app", spec=spec))
    user.wait()
    first = user.binding()
    before = set(restarted(etcd).values())
    create_ca_issuer(cluster, namespace, "corp", ca("successor"))
    renew(cluster, namespace, SERVER)
    eventually(lambda: State(user.binding()["tls.crt"] != first["tls.crt"], "not renewed"), 120, "the user's renewal")
    etcd.settle(1, lambda: before.isdisjoint(restarted(etcd).values()))
    user.wait()
    assert [found["status"]["revision"] for found in cluster.list_(API, "Certificate", namespace)] == [2, 2, 2, 2]


def test_self_signed_issuer_is_rejected_until_it_is_replaced(etcd: Etcd) -> None:
    cluster = etcd.cluster
    namespace = etcd.namespace
    issuer = manifest(API, "ClusterIssuer", "selfsigned", spec={"selfSigned": {}})
    tls = {"mode": "CertManager", "issuerRef": {"name": "selfsigned", "kind": "ClusterIssuer"}}
    spec = {"size": 1, "version": VERSION, "storage": STORAGE, "tls": tls}
    cluster.apply(manifest(V1, etcd.kind, etcd.name, spec=spec), namespace)
    await_reason(etcd, "Accepted", "SharedIssuer")
    consent = {"metadata": {"annotations": {"triad.dev/accept-risks": "SharedIssuer"}}}
    cluster.patch(V1, etcd.kind, namespace, etcd.name, consent)
    await_reason(etcd, "Progressing", "WaitingForCertificates")
    cluster.apply(issuer)
    message = await_reason(etcd, "Accepted", "CertificateUnusable")
    assert f"Secret {SERVER}: the server certificate does not lead to a CA" in message
    assert "self-signed" in message
    assert not etcd.pods()

    create_ca_issuer(cluster, namespace, "corp", ca("corp"))
    etcd.edit(tls={"issuerRef": {"name": "corp", "kind": "Issuer"}})
    etcd.settle(1)
    cluster.delete_manifest(issuer)


def test_webhook_validates_certificates(cluster: Cluster, namespace: str) -> None:
    """Without it, the other tests would not show that it accepts the operator's Certificates."""
    spec = {"secretName": "short", "commonName": "short", "duration": "59m", "issuerRef": {"name": "corp"}}
    with pytest.raises(ApiException, match="duration must be greater than 1h"):
        cluster.apply(manifest(API, "Certificate", "short", spec=spec), namespace)
