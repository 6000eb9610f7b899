"""Clusters with TLS: access control, and the effect of certificate and CA rotation on clients."""

from __future__ import annotations

import base64
import time
from typing import Any

import grpc
import pytest
from aetcd import rpc

from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.parse import parse_certificate, parse_chain
from common.features.certificates.spec import KeyPair, Subject
from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from tests.e2e.etcd.conftest import V1BETA2, Etcd, LocalOperator
from tests.e2e.installed import Installed

VERSION = "3.6.16"
OLD, WHOLE = "3.1.16", ("svc", "svc.cluster.local")  # legacy members addressed each other by fully qualified names
STORAGE = {"size": "1Gi"}
CLIENT = "db-client-tls"
LEAVES = ("db-peer-tls", "db-server-tls", CLIENT)


def read_secret(etcd: Etcd, name: str) -> dict[str, bytes]:
    found = etcd.cluster.get("v1", "Secret", etcd.namespace, name)
    assert found is not None, name
    return {key: base64.b64decode(value) for key, value in found["data"].items()}


def put_secret(etcd: Etcd, name: str, data: dict[str, bytes]) -> None:
    encoded = {key: base64.b64encode(value).decode() for key, value in data.items()}
    etcd.cluster.apply(
        {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "data": encoded}, etcd.namespace
    )


def annotate(etcd: Etcd, **annotations: str) -> None:
    named = {f"triad.dev/{key.replace('_', '-')}": value for key, value in annotations.items()}
    etcd.cluster.patch(etcd.api_version, etcd.kind, etcd.namespace, etcd.name, {"metadata": {"annotations": named}})


def await_access(etcd: Etcd, credentials: Any) -> None:
    """Wait until a client is accepted. A busy machine may need several attempts."""
    eventually(lambda: State(has_access(etcd, credentials), "access denied"), 30)


def has_access(etcd: Etcd, credentials: Any) -> bool:
    """Whether a client with these credentials can read a key."""
    target = f"{etcd.address()}:2379"
    options = (("grpc.ssl_target_name_override", f"db-client.{etcd.namespace}.svc"), ("grpc.enable_http_proxy", 0))
    channel = (
        grpc.insecure_channel(target, options=options)
        if credentials is None
        else grpc.secure_channel(target, credentials, options=options)
    )
    with channel:
        try:
            grpc.channel_ready_future(channel).result(timeout=3)
            get = channel.unary_unary(
                "/etcdserverpb.KV/Range",
                request_serializer=rpc.RangeRequest.SerializeToString,
                response_deserializer=rpc.RangeResponse.FromString,
            )
            get(rpc.RangeRequest(key=b"x"), timeout=3)
        except grpc.RpcError, grpc.FutureTimeoutError:
            return False
        return True


def restarted(etcd: Etcd) -> dict[str, str]:
    return {name: pod["metadata"]["uid"] for name, pod in etcd.pods().items()}


def trusted(etcd: Etcd) -> set[str]:
    return {fact.key_id for fact in parse_chain(read_secret(etcd, CLIENT)["ca.crt"])}


def test_clients_need_a_certificate_and_cannot_connect_as_peers(etcd: Etcd) -> None:
    etcd.create(size=3, version=VERSION, storage=STORAGE, tls={})  # TLS is the default
    own = read_secret(etcd, CLIENT)
    ca = read_secret(etcd, "db-ca")
    await_access(etcd, grpc.ssl_channel_credentials(own["ca.crt"], own["tls.key"], own["tls.crt"]))
    assert not has_access(etcd, None)
    assert not has_access(etcd, grpc.ssl_channel_credentials(own["ca.crt"]))
    untrusted = issue_certificate(
        generate_ca("etcd db", time.time()), Subject(common_name="root", client=True), time.time(), 600
    )
    assert not has_access(etcd, grpc.ssl_channel_credentials(own["ca.crt"], untrusted.key, untrusted.certificate))
    mine = issue_certificate(
        KeyPair(ca["tls.crt"], ca["tls.key"]), Subject(common_name="app", client=True), time.time(), 600
    )
    await_access(etcd, grpc.ssl_channel_credentials(own["ca.crt"], mine.key, mine.certificate))
    with etcd.clients(secret=CLIENT):
        etcd.edit(size=5)
        etcd.settle(5)
        etcd.edit(size=3)
        etcd.settle(3)


@pytest.mark.long
def test_certificate_renewal_restarts_no_pod(etcd: Etcd) -> None:
    etcd.create(size=3, version=VERSION, storage=STORAGE, tls={"mode": "Own"})
    before = {name: parse_certificate(read_secret(etcd, name)["tls.crt"]).fingerprint for name in LEAVES}
    pods = restarted(etcd)
    with etcd.clients(secret=CLIENT) as load:
        for name in LEAVES:
            etcd.cluster.delete("v1", "Secret", etcd.namespace, name)

        def made_anew() -> State:
            found = [etcd.cluster.get("v1", "Secret", etcd.namespace, name) for name in LEAVES]
            return State(all(found), "not issued yet")

        eventually(made_anew, 60)
        after = {name: parse_certificate(read_secret(etcd, name)["tls.crt"]).fingerprint for name in LEAVES}
        assert set(after.values()).isdisjoint(before.values())
        time.sleep(75)  # until the kubelet has updated the mounted Secrets
        etcd.settle(3)
    assert restarted(etcd) == pods
    assert not load.metrics.lost_at


@pytest.mark.long
def test_no_request_fails_during_ca_rotation(etcd: Etcd, operator: Installed | LocalOperator) -> None:
    etcd.create(size=3, version=VERSION, storage=STORAGE, tls={"mode": "Own"})
    (old,) = trusted(etcd)
    with etcd.clients(secret=CLIENT) as load:
        annotate(etcd, rotate_authority="once")
        eventually(lambda: State(len(trusted(etcd)) == 2, "only one CA is trusted"), 60)
        operator.kill()

        def rotated() -> State:
            found = etcd.condition("ClientRestartRequired")
            return State(found.get("reason") == "AuthorityRotated", f"{found}; {etcd.condition('Progressing')}")

        eventually(rotated, 400)
        issuers = {name: parse_certificate(read_secret(etcd, name)["tls.crt"]).issuer_key_id for name in LEAVES}
        assert [name for name in LEAVES if issuers[name] == old] == ["db-server-tls"]
        published = etcd.cluster.get("v1", "ConfigMap", etcd.namespace, "db-ca-bundle")
        assert published["data"] == {"ca.crt": read_secret(etcd, CLIENT)["ca.crt"].decode()}
        annotate(etcd, drop_former_authority="once")
        eventually(lambda: State(old not in trusted(etcd), str(etcd.condition("Progressing").get("message"))), 300)
        etcd.settle(3, lambda: not any(_trust(pod) != "3" for pod in etcd.pods().values()))
    print(load.metrics.summary())
    assert not load.metrics.lost_at
    (new,) = trusted(etcd)
    assert new != old


def provide_certificates(etcd: Etcd, *secrets: str) -> None:
    """Put certificates of a new CA into these Secrets."""
    now = time.time()
    ca = generate_ca("corp", now)
    names = (f"*.db.{etcd.namespace}.svc", f"db-client.{etcd.namespace}.svc", "localhost")
    for name in secrets:
        pair = issue_certificate(ca, Subject(common_name="root", names=names, server=True, client=True), now, 86400)
        put_secret(etcd, name, {"tls.crt": pair.certificate, "tls.key": pair.key, "ca.crt": ca.certificate})


@pytest.mark.parametrize("replaced", [LEAVES, LEAVES[:1]], ids=["all", "peer"])
def test_members_come_back_when_the_ca_is_replaced_at_once(etcd: Etcd, replaced: tuple[str, ...]) -> None:
    provide_certificates(etcd, *LEAVES)
    secrets = dict(zip(("peerSecret", "serverSecret", "clientSecret"), LEAVES, strict=True))
    etcd.create(size=3, version=VERSION, storage=STORAGE, tls={"mode": "Secrets", **secrets})
    before = set(restarted(etcd).values())
    provide_certificates(etcd, *replaced)
    etcd.settle(3, lambda: before.isdisjoint(restarted(etcd).values()))
    own = read_secret(etcd, CLIENT)
    await_access(etcd, grpc.ssl_channel_credentials(own["ca.crt"], own["tls.key"], own["tls.crt"]))


def _trust(pod: dict[str, Any]) -> str:
    return str(pod["metadata"]["annotations"]["triad.dev/etcd-trust"])


@pytest.mark.parametrize(
    ("version", "domains"), [("3.5.35", ("svc",)), pytest.param(OLD, WHOLE, marks=pytest.mark.long)]
)
def test_v1beta2_secrets_work_unchanged_and_a_missing_key_is_reported(
    cluster: Any, namespace: str, operator: Any, kubeconfig: str, version: str, domains: tuple[str, ...]
) -> None:
    make_images(kubeconfig, f"etcd-{version}")
    etcd = Etcd(cluster, namespace, V1BETA2)
    now = time.time()
    ca = generate_ca("corp", now)

    def secret(name: str, form: str, subject: Subject) -> None:
        pair = issue_certificate(ca, subject, now, 3600)
        put_secret(
            etcd,
            name,
            {f"{form}.crt": pair.certificate, f"{form}.key": pair.key, f"{form}-ca.crt": ca.certificate},
        )

    names = (*(f"*.db.{namespace}.{domain}" for domain in domains), f"db-client.{namespace}.svc", "localhost")
    secret("peers", "peer", Subject(common_name="peer", names=names, server=True, client=True))
    secret("mine", "etcd-client", Subject(common_name="operator", client=True))
    pair = issue_certificate(ca, Subject(common_name="server", names=names, server=True, client=True), now, 3600)
    put_secret(etcd, "servers", {"server.crt": pair.certificate, "server-ca.crt": ca.certificate})
    tls = {"static": {"member": {"peerSecret": "peers", "serverSecret": "servers"}, "operatorSecret": "mine"}}
    manifest = {"apiVersion": V1BETA2, "kind": etcd.kind, "metadata": {"name": "db"}}
    cluster.apply({**manifest, "spec": {"size": 3, "version": version, "TLS": tls}}, namespace)

    def refused() -> State:
        result = etcd.condition("Accepted")
        return State(result.get("status") == "False" and "servers lacks server.key" in result["message"], str(result))

    eventually(refused, 60)
    assert not etcd.pods()
    put_secret(
        etcd,
        "servers",
        {"server.crt": pair.certificate, "server.key": pair.key, "server-ca.crt": ca.certificate},
    )
    etcd.settle(3)
    own = read_secret(etcd, "mine")
    await_access(
        etcd, grpc.ssl_channel_credentials(own["etcd-client-ca.crt"], own["etcd-client.key"], own["etcd-client.crt"])
    )
    assert not has_access(etcd, None)
