"""Users, roles and passwords from Secrets, and changes to them."""

from __future__ import annotations

import base64
import queue
import subprocess
import sys
import time
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

import grpc
import pytest
from aetcd import rpc
from aetcd.rpc import rpc_pb2_grpc

from common.features.certificates.generate import issue_certificate
from common.features.certificates.spec import KeyPair, Subject
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import Bucket
from tests.e2e.etcd.conftest import Etcd, LocalOperator
from tests.e2e.etcd.etcdctl import Etcdctl
from tests.e2e.etcd.test_restore import ask, schedules
from tests.e2e.etcd.test_tls import read_secret
from tests.e2e.installed import Installed
from tests.support.servers import program

FIRST = "open-sesame-1"
SECOND = "open-sesame-2"
TIMEOUT_SECONDS = 30  # seconds: password hashing is deliberately slow, more so on a busy machine


def put_password(etcd: Etcd, name: str, password: str) -> None:
    data = {"password": base64.b64encode(password.encode()).decode()}
    etcd.cluster.apply({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "data": data}, etcd.namespace)


class User:
    """A client whose certificate is signed by the cluster's CA but names no etcd user."""

    def __init__(self, etcd: Etcd, common_name: str = "") -> None:
        own = read_secret(etcd, "db-client-tls")
        ca = read_secret(etcd, "db-ca")
        subject = Subject(common_name=common_name or "nobody", client=True)
        mine = issue_certificate(KeyPair(ca["tls.crt"], ca["tls.key"]), subject, time.time(), 600)
        options = (("grpc.ssl_target_name_override", f"db-client.{etcd.namespace}.svc"), ("grpc.enable_http_proxy", 0))
        credentials = grpc.ssl_channel_credentials(own["ca.crt"], mine.key, mine.certificate)
        self._channel = grpc.secure_channel(f"{etcd.address()}:2379", credentials, options=options)
        self._kv = rpc_pb2_grpc.KVStub(self._channel)
        self._token: tuple[tuple[str, str], ...] = ()

    def __enter__(self) -> User:
        return self

    def __exit__(self, *_: Any) -> None:
        self._channel.close()

    def log_in(self, name: str, password: str) -> bool:
        try:
            result = rpc_pb2_grpc.AuthStub(self._channel).Authenticate(
                rpc.AuthenticateRequest(name=name, password=password), timeout=TIMEOUT_SECONDS
            )
        except grpc.RpcError as error:
            assert "authentication failed" in error.details(), error.details()
            return False
        self._token = (("token", result.token),)
        return True

    def users(self) -> list[str]:
        """Return the user names."""
        stub = rpc_pb2_grpc.AuthStub(self._channel)
        return sorted(stub.UserList(rpc.AuthUserListRequest(), timeout=5, metadata=self._token).users)

    def watch(self, key: str) -> Iterator[Any]:
        """Open a watch, and return its later responses."""
        requests: queue.Queue[Any] = queue.Queue()
        requests.put(rpc.WatchRequest(create_request={"key": key.encode()}))
        stub = rpc_pb2_grpc.WatchStub(self._channel)
        responses = stub.Watch(iter(requests.get, None), timeout=300, metadata=self._token)
        responses.add_done_callback(lambda _: requests.put(None))
        assert not next(responses).canceled
        return responses

    def put(self, key: str) -> str:
        """Write a key. Return etcd's error, or an empty string on success."""
        try:
            self._kv.Put(rpc.PutRequest(key=key.encode(), value=b"x"), timeout=5, metadata=self._token)
        except grpc.RpcError as error:
            return str(error.details())
        return ""


def settled(etcd: Etcd) -> None:
    """Wait until users and roles match the current spec."""

    def result() -> State:
        found = etcd.cluster.get("v1", "ConfigMap", etcd.namespace, "db-auth")
        return State(bool(found and found["data"].get("settled")), str(etcd.condition("Progressing")))

    eventually(result, 60)
    etcd.settle(3)


def test_users_roles_and_passwords_follow_the_spec(etcd: Etcd) -> None:
    put_password(etcd, "app", FIRST)
    role = {"name": "app", "permissions": [{"key": "/app/", "prefix": True}]}
    auth = {
        "users": [{"name": "app", "passwordSecret": {"name": "app"}, "roles": ["app"]}, {"name": "seer"}],
        "roles": [role],
    }
    etcd.create(size=3, version="3.6.16", storage={"size": "1Gi"}, tls={"mode": "Own"}, auth=auth)
    settled(etcd)

    with User(etcd) as app:
        assert app.put("/app/x"), "anonymous requests must be denied"
        assert not app.log_in("app", "wrong")
        assert app.log_in("app", FIRST)
        assert app.put("/app/x") == ""
        assert "permission denied" in app.put("/other")
    with User(etcd, "seer") as seer:
        assert "permission denied" in seer.put("/app/x")
    with User(etcd) as root:
        assert root.log_in("root", read_secret(etcd, "db-root")["password"].decode())
        assert root.put("/anything") == ""

    put_password(etcd, "app", SECOND)

    def changed() -> State:
        with User(etcd) as app:
            return State(app.log_in("app", SECOND), "the password is the old one")

    eventually(changed, 60)
    with User(etcd) as app:
        assert not app.log_in("app", FIRST)

    role["permissions"] = [{"key": "/app/", "prefix": True, "access": "Read"}, {"key": "/other"}]
    etcd.edit(auth={"users": [{"name": "app", "passwordSecret": {"name": "app"}, "roles": ["app"]}], "roles": [role]})

    def followed() -> State:
        with User(etcd) as app, User(etcd, "root") as root:
            app.log_in("app", SECOND)
            result = (app.put("/other"), app.put("/app/x"), root.users())
            return State(
                result[0] == "" and "permission denied" in result[1] and result[2] == ["app", "root"], str(result)
            )

    eventually(followed, 60)
    with etcd.clients(secret="db-client-tls"):  # membership changes still work
        etcd.edit(size=5)
        etcd.settle(5)
        etcd.edit(size=3)
        etcd.settle(3)

    etcd.cluster.patch(etcd.api_version, etcd.kind, etcd.namespace, etcd.name, {"spec": {"auth": None}})

    def open_again() -> State:
        with User(etcd) as anybody:
            result = anybody.put("/anything")
            return State(result == "", result)

    eventually(open_again, 60)
    events = etcd.cluster.list_("events.k8s.io/v1", "Event", etcd.namespace)
    reported = str(events) + str(etcd.read())
    assert FIRST not in reported
    assert SECOND not in reported


def test_operator_logs_in_and_follows_the_root_password(etcd: Etcd, bucket: Bucket) -> None:
    put_password(etcd, "root", FIRST)
    auth = {"rootPasswordSecret": {"name": "root"}, "passwordLogin": True}
    etcd.create(size=3, version="3.6.16", storage={"size": "1Gi"}, auth=auth, snapshots=schedules(bucket))
    settled(etcd)
    anybody = Etcdctl(f"http://{etcd.address()}:2379")
    first, second = (replace(anybody, user=f"root:{password}") for password in (FIRST, SECOND))
    assert "user name is empty" in anybody.attempt("put", "key", "0").text
    first("put", "key", "1")
    taken = ask(etcd, "EtcdSnapshot", "first", clusterName=etcd.name)

    put_password(etcd, "root", SECOND)
    second("put", "key", "2")
    restored = ask(etcd, "EtcdRestore", "back", clusterName=etcd.name, source={"key": taken["key"]})
    assert restored["safetySnapshotKey"] in bucket.objects()
    assert second("get", "key", "--print-value-only") == "1", "the snapshot's password is changed again"
    etcd.settle(3)

    second("user", "passwd", "root", "--interactive=false", stdin="manual")
    eventually(lambda: State("rejects the root password" in str(etcd.read()["status"]), "not reported"), 120)
    put_password(etcd, "root", "manual")
    etcd.settle(3, lambda: etcd.condition("Available")["status"] == "True")
    connect = ["-m", "common.cli", "connect", f"etcd/{etcd.name}", "-n", etcd.namespace, "--"]
    command = [sys.executable, *connect, str(program("etcd-3.6.16", "etcdctl")), "user", "list"]
    assert subprocess.run(command, capture_output=True, text=True, timeout=120, check=True).stdout == "root\n"

    etcd.edit(auth=None)
    anybody("put", "key", "3")


def test_removed_users_lose_access_after_a_recreation_and_a_recovery(etcd: Etcd, bucket: Bucket) -> None:
    def create(*names: str, **fields: Any) -> None:
        auth = {"users": [{"name": name, "passwordSecret": {"name": "app"}} for name in names]}
        etcd.create(size=1, version="3.6.16", tls={"mode": "Own"}, auth=auth, snapshots=schedules(bucket), **fields)
        eventually(lambda: State(etcd.condition("Ready").get("status") == "True", str(etcd.condition("Ready"))), 180)
        with User(etcd, "root") as root:
            assert root.users() == [*names, "root"]

    def delete(*kinds: str) -> None:
        etcd.cluster.delete(etcd.api_version, etcd.kind, etcd.namespace, etcd.name)
        eventually(
            lambda: State(
                not any(etcd.cluster.list_("v1", k, etcd.namespace, "etcd_cluster=db") for k in kinds), str(kinds)
            ),
            120,
        )

    put_password(etcd, "app", FIRST)
    create("app", "early", "leaver", storage={"size": "1Gi"})
    taken = ask(etcd, "EtcdSnapshot", "first", clusterName=etcd.name)

    delete("Pod", "ConfigMap")
    create("app", "leaver", storage={"size": "1Gi", "whenDeleted": "Delete"})

    delete("Pod", "ConfigMap", "PersistentVolumeClaim")
    create("app", storage={"size": "1Gi"}, restoreFrom={"destination": bucket.destination(), "key": taken["key"]})
    with User(etcd) as user:
        assert [user.log_in(name, FIRST) for name in ("leaver", "app")] == [False, True]


def test_watch_of_a_deleted_user_ends_with_the_restart_of_one_member(etcd: Etcd) -> None:
    role = {"name": "app", "permissions": [{"key": "/app/", "prefix": True}]}
    auth = {"users": [{"name": "app", "roles": ["app"]}], "roles": [role]}
    etcd.create(size=3, version="3.6.16", storage={"size": "1Gi"}, tls={"mode": "Own"}, auth=auth)
    settled(etcd)
    before = {pod["metadata"]["uid"] for pod in etcd.pods().values()}
    with User(etcd, "app") as app:
        responses = app.watch("/app/x")
        etcd.edit(auth={"users": []})
        with pytest.raises(grpc.RpcError) as ended:
            next(responses)
    assert ended.value.code() is not grpc.StatusCode.DEADLINE_EXCEEDED
    etcd.settle(3, lambda: etcd.condition("AtRisk").get("reason") != "RevocationPending")
    assert len(before - {pod["metadata"]["uid"] for pod in etcd.pods().values()}) == 1


def test_user_that_is_removed_during_hibernation_never_gets_through(etcd: Etcd) -> None:
    auth = {"users": [{"name": "leaver", "roles": ["root"]}]}
    etcd.create(size=1, version="3.6.16", storage={"size": "1Gi"}, tls={"mode": "Own"}, auth=auth)
    etcd.settle(1, lambda: etcd.condition("Ready").get("status") == "True")
    etcd.edit(hibernated=True)
    eventually(lambda: State(etcd.condition("Hibernated").get("status") == "True", "still running"), 120)
    etcd.edit(hibernated=False, auth={"users": []})

    def is_denied() -> State:
        with User(etcd, "leaver") as leaver:
            error = leaver.put("key")
        assert error, "the removed user wrote a key"
        return State("permission denied" in error, error)

    eventually(is_denied, 180)


def test_quorum_is_rebuilt_although_nobody_can_log_in(etcd: Etcd, operator: Installed | LocalOperator) -> None:
    put_password(etcd, "root", FIRST)
    etcd.create(
        size=3,
        version="3.6.16",
        storage={"size": "1Gi"},
        auth={"rootPasswordSecret": {"name": "root"}, "passwordLogin": True},
    )
    settled(etcd)
    root = Etcdctl(f"http://{etcd.address()}:2379", f"root:{FIRST}")
    root("put", "key", "kept")
    etcd.lose_volume("db-0")
    etcd.lose_volume("db-2")
    eventually(
        lambda: State(etcd.condition("QuorumLost").get("status") == "True", str(etcd.condition("Progressing"))), 300
    )
    operator.kill()  # it forgets its token
    etcd.edit(recovery={"quorumLoss": "Rebuild"})
    etcd.settle(3)
    assert root("get", "key", "--print-value-only") == "kept"
    assert etcd.read()["status"]["recovery"]["revisionBefore"] == 2


def test_users_and_roles_are_rejected_without_tls(etcd: Etcd) -> None:
    spec = {"size": 1, "version": "3.6.16", "tls": {"mode": "Off"}, "auth": {}}
    etcd.cluster.apply(
        {"apiVersion": etcd.api_version, "kind": etcd.kind, "metadata": {"name": "db"}, "spec": spec}, etcd.namespace
    )

    def refused() -> State:
        result = etcd.condition("Accepted")
        return State("requires TLS" in result.get("message", ""), str(result))

    eventually(refused, 60)
    assert not etcd.pods()
