"""What the Secret of an EtcdUser lets a client do in a real member, before and after changes and restores."""

import queue
from contextlib import contextmanager, suppress

import grpc
import pytest
import requests
from aetcd import rpc
from msgspec.structs import replace

from common.control.objects.closed_service import ServiceState
from common.kube.lookup import Lookup
from common.sdk import SECRET, Conflict, Plan, Refused
from etcd_operator.analyze import analyze
from etcd_operator.api import v1_user
from etcd_operator.auth import act as acting
from etcd_operator.auth.observe_watches import with_revoked_watches
from etcd_operator.auth.opening import awaits_revocation
from etcd_operator.auth.update import MAX_ACCOUNTS_PER_CALL
from etcd_operator.client.auth import apply_auth_change
from etcd_operator.client.channel import is_denial
from etcd_operator.cluster.calls import DeleteUser
from etcd_operator.cluster.status import build_conditions
from tests.support.certificates import write_secret
from tests.support.etcd.observations import KEY, cluster, new
from tests.support.etcd.users import POD_UID, database
from tests.support.versions import ETCD_VERSION, etcd_versions

every_release = pytest.mark.parametrize("db", etcd_versions("3.5.21", "3.6.16", "3.7.3"), indirect=True)
needs_enforced_permissions = pytest.mark.compiled  # Debian's etcd does not fully enforce them
SHOP = {"allowedNamespaces": [{"name": "shop", "permissions": [{"key": "/cart/", "prefix": True}]}]}
ROTATE = {"triad.dev/rotate-credentials": "once"}


@pytest.fixture
async def db(request, tmp_path):
    async with database(tmp_path, getattr(request, "param", ETCD_VERSION)) as running:
        running.edit({})
        yield running


async def messages(db, type_):
    return "".join(c.message for c in build_conditions(await db.observe(), Plan()) if c.type == type_)


def logs_in_at_gateway(db, binding):
    folder = db.folder / "binding"
    folder.mkdir(exist_ok=True)
    write_secret(folder, binding)
    with requests.Session() as session:
        session.trust_env = False
        session.verify = f"{folder}/ca.crt"
        session.cert = (f"{folder}/tls.crt", f"{folder}/tls.key")
        login = {"name": binding["username"].decode(), "password": binding["password"].decode()}
        return session.post(f"https://127.0.0.1:{db.port}/v3/auth/authenticate", json=login, timeout=10).ok


@every_release
async def test_users_come_and_go_without_ending_the_sessions_of_others(db):
    stayer = db.client(await db.provision("stayer", login="Password"))
    assert logs_in_at_gateway(db, stayer.binding)
    assert stayer.can_write("/stayer/key")
    for login in ("Certificate", "Password"):
        client = db.client(await db.provision("app", login=login))
        assert client.can_write("/app/key")
        assert not client.can_write("/stayer/key")
        rotated = db.client(await db.provision("app", login=login, annotations=ROTATE))
        assert rotated.can_write("/app/key")
        assert not client.can_write("/app/key")
        assert not db.client(client.binding).can_write("/app/key")
        await db.delete("app")
        await db.reconcile()
        assert not rotated.can_write("/app/key")
    assert stayer.can_write("/stayer/key")


@every_release
async def test_restored_member_never_accepts_revoked_credentials(db):
    root = await db.root()
    assert root.can_write("/data")
    before_auth = await db.snapshot()
    leaver = await db.provision("leaver")
    leaked = await db.provision("app", login="Password")
    root.call(rpc.AuthStub, "UserAdd", rpc.AuthUserAddRequest(name="manual", password="manual"))
    with_users = await db.snapshot()
    await db.delete("leaver")
    current = await db.provision("app", login="Password", annotations=ROTATE)
    as_root = current | {"username": b"root"} | (await db.kube.secret("db-root")).data

    for snapshot in (with_users, before_auth):
        await db.restore(snapshot)
        assert not db.client(leaver).can_write("/leaver/key")
        assert not db.client(leaked).can_write("/app/key")
        assert not db.client(as_root | {"password": b""}).can_write("/key")
        await db.reconcile()
        assert not db.client(leaver).can_write("/leaver/key")
        assert db.client(current).can_write("/app/key")
        assert db.client(as_root).can_write("/key")
        root = await db.root()
        assert root.call(rpc.KVStub, "Range", rpc.RangeRequest(key=b"/data")).count == 1
        users = root.call(rpc.AuthStub, "UserList", rpc.AuthUserListRequest()).users
        assert ("manual" in users) == (snapshot is with_users)


@pytest.mark.parametrize("login", ["Certificate", "Password"])
async def test_deleting_a_secret_revokes_its_credentials(db, login):
    user = await db.declare("app", login=login)

    async def settled_client():
        for _ in range(3):
            await db.reconcile()
            reason = await db.reconcile_user(user)
        assert reason == "LoginVerified"
        return db.client(await db.binding(user))

    leaked = await settled_client()
    assert leaked.can_write("/app/key")
    await db.kube.lose("app-etcd")
    current = await settled_client()
    assert current.can_write("/app/key")
    assert not leaked.can_write("/app/key")
    assert (current.binding["username"] == leaked.binding["username"]) == (login == "Password")


async def test_a_secret_that_only_the_cache_lacks_revokes_nothing(db):
    user = await db.declare("app", login="Certificate")
    for _ in range(3):
        await db.reconcile()
        await db.reconcile_user(user)
    client = db.client(await db.binding(user))
    identity = user.status["identity"]
    db.world.lookup = Lookup(db.kube.client)
    db.world.store(SECRET).discard(user.metadata.namespace, "app-etcd")
    with suppress(Conflict):  # it tries to create the Secret
        await db.reconcile_user(user)
    db.world.lookup = None
    await db.reconcile()
    assert user.status["identity"] == identity
    assert client.can_write("/app/key")


async def test_cluster_opens_without_the_password_of_a_user_whose_secret_is_missing(db):
    stayer = await db.provision("stayer", login="Password")
    revoked = await db.provision("app", login="Password")
    db.client_service = ServiceState.CLOSED
    await db.kube.lose("app-etcd")
    assert awaits_revocation(await db.observe())
    await db.reconcile()
    assert not awaits_revocation(await db.observe())
    assert not db.client(revoked).can_write("/app/key")
    assert db.client(stayer).can_write("/stayer/key")

    db.client_service = ServiceState.OPEN
    assert db.client(await db.provision("app", login="Password")).can_write("/app/key")


async def test_restored_passwords_stay_invalid_until_their_secret_is_back(db):
    await db.kube.put("shared", {"password": b"leaked"})
    source = {"name": "shared"}
    role = {"name": "app", "permissions": [{"key": "/key"}]}
    users = [{"name": "app", "roles": ["app"], "passwordSecret": source}]
    db.edit({"rootPasswordSecret": source, "roles": [role], "users": users})
    binding = await db.provision("other", login="Password")

    def admitted(password):
        logins = [binding | {"username": name, "password": password} for name in (b"root", b"app")]
        return [db.client(login).can_write("/key") for login in logins]

    assert admitted(b"leaked") == [True, True]
    await db.kube.lose("shared")
    await db.restore(await db.snapshot())
    assert admitted(b"leaked") == [False, False]
    await db.kube.put("shared", {"password": b"current"})
    await db.reconcile()
    assert admitted(b"current") == [True, True]


async def test_authentication_that_a_restore_enabled_can_be_disabled(db):
    await db.restore(await db.snapshot())
    await db.reconcile()
    assert await messages(db, "AtRisk") == ""
    db.edit({"enabled": False})
    await db.reconcile()
    assert not (await db.observe()).auth.live.enabled


async def test_no_secret_is_written_unless_authentication_is_on(db):
    user = await db.declare("app")
    assert await db.reconcile_user(user) == "Provisioning"
    await db.reconcile()
    (await db.root()).call(rpc.AuthStub, "AuthDisable", rpc.AuthDisableRequest())
    assert await db.reconcile_user(user) == "AuthenticationDisabled"
    db.process.stop()
    assert await db.reconcile_user(user) == "ClusterUnreachable"
    assert await db.binding(user) is None


async def test_certificate_is_renewed_while_no_member_runs(db):
    before = await db.provision("app")
    db.process.stop()
    db.kube.now += 61 * 86400
    user = await db.declare("app")
    await db.reconcile_user(user)
    assert (await db.binding(user))["tls.crt"] != before["tls.crt"]


@needs_enforced_permissions
@pytest.mark.parametrize("off", [None, {"enabled": False}])
async def test_authentication_stays_on_until_the_owner_accepts_full_access(db, off):
    db.edit(SHOP)
    client = db.client(await db.provision("cart", namespace="shop"))
    db.edit(off)
    await db.reconcile()
    assert not client.can_write("/cart/key")
    assert "triad.dev/allow-full-access=true" in await messages(db, "FieldsNotActedOn")
    db.edit(off, {"triad.dev/allow-full-access": "true"})
    await db.reconcile()
    assert client.can_write("/any")
    assert await messages(db, "FieldsNotActedOn") == ""


async def test_empty_successor_does_not_give_earlier_users_full_access(db):
    def successor(**fields):
        secrets = tuple(secret.metadata for secret in db.world.owned(KEY, SECRET))
        return analyze(replace(new(tls={"mode": "Own"}, **fields), secrets=secrets))

    db.edit({})
    await db.reconcile()
    assert successor().steps
    await db.provision("app")
    with pytest.raises(Refused, match="Secret db-ca has the CA of an earlier cluster"):
        successor()
    assert successor(auth={}).steps


@pytest.mark.parametrize("tls", [{"mode": "Off"}, {"clientAuthentication": False}])
async def test_cluster_without_client_certificates_takes_only_passwords(tmp_path, tls):
    async with database(tmp_path, **tls) as db:
        await db.kube.put("admin", {"password": b"open-sesame"})
        db.edit({"rootPasswordSecret": {"name": "admin"}, "passwordLogin": True})
        binding = await db.provision("app", login="Password")
        assert "tls.key" not in binding
        assert db.client(binding).can_write("/app/key")
        assert await db.reconcile_user(await db.declare("other")) == "CertificateNotPossible"


@pytest.mark.parametrize("db", etcd_versions("3.5.21"), indirect=True)
async def test_other_namespace_gets_no_secret_from_a_release_that_does_not_enforce_permissions(db):
    db.edit(SHOP)
    user = await db.declare("cart", "shop")
    await db.reconcile()
    assert await db.reconcile_user(user) == "PermissionsNotEnforced"
    assert await db.binding(user) is None


async def test_bad_resources_hold_up_none_of_many_users(db):
    db.edit(SHOP)
    invalid = await db.declare("invalid", permissions=[{"key": "b", "rangeEnd": "a"}])
    greedy = await db.declare("greedy", "shop")
    await db.declare("has-no-secret", login="Password")
    for number in range(MAX_ACCOUNTS_PER_CALL):
        await db.declare(f"app-{number}")
    assert db.client(await db.provision("last")).can_write("/last/key")
    assert await db.reconcile_user(invalid) == "InvalidPermission"
    assert await db.reconcile_user(greedy) == "PermissionsNotAllowed"


@needs_enforced_permissions
async def test_account_stays_while_only_the_cache_lacks_its_resource(db):
    db.edit(SHOP)
    stayer = db.client(await db.provision("cart", namespace="shop"))
    leaver = db.client(await db.provision("leaver"))
    db.world.custom[v1_user.KIND.key].discard("shop", "cart")
    await db.delete("leaver")
    with pytest.raises(Conflict):
        await db.reconcile()
    assert stayer.can_write("/cart/key")
    assert not leaver.can_write("/leaver/key")


async def test_write_access_is_revoked_where_two_ranges_start_at_one_key(db):
    ranges = [{"key": "/app"}, {"key": "/app", "prefix": True}]
    client = db.client(await db.provision("app", permissions=ranges))
    await db.provision("app", permissions=[entry | {"access": "Read"} for entry in ranges])
    assert not client.can_write("/app/key")


@needs_enforced_permissions
async def test_what_a_deleted_user_can_still_do_is_as_documented(db):
    client = db.client(await db.provision("app"))
    outgoing = queue.Queue()
    watch = rpc.WatchRequest(create_request={"key": b"/app/key"})
    outgoing.put(watch)
    events = client.call(rpc.WatchStub, "Watch", iter(outgoing.get, None))
    assert not next(events).canceled
    with pytest.raises(grpc.RpcError, match="permission denied"):
        client.call(rpc.KVStub, "Compact", rpc.CompactionRequest(revision=1))
    await db.delete("app")
    await db.reconcile()

    assert (await db.root()).can_write("/app/key")
    assert next(events).events[0].kv.key == b"/app/key"
    outgoing.put(watch)
    outgoing.put(None)
    assert "permission denied" in next(events).cancel_reason
    assert client.call(rpc.ClusterStub, "MemberList", rpc.MemberListRequest()).members
    assert client.call(rpc.MaintenanceStub, "Status", rpc.StatusRequest()).version
    assert client.call(rpc.LeaseStub, "LeaseGrant", rpc.LeaseGrantRequest(TTL=60)).ID


@contextmanager
def watching(client, key):
    assert client.can_write(key)  # this logs in
    outgoing = queue.Queue()
    outgoing.put(rpc.WatchRequest(create_request={"key": key.encode()}))
    events = rpc.WatchStub(client.channel).Watch(iter(outgoing.get, None), metadata=client.metadata, timeout=60)
    try:
        assert not next(events).canceled
        yield events
    finally:
        outgoing.put(None)
        events.cancel()


def restarts(db):
    """The pods that would restart if the member were the first of three."""
    observed = cluster()
    observed = replace(observed, pods=(replace(observed.pods[0], uid=POD_UID), *observed.pods[1:]))
    return [pod.name for pod in with_revoked_watches(observed, db.world).pods if pod.outdated]


async def delete(db):
    await db.delete("app")
    await db.reconcile()


async def rotate(db):
    await db.provision("app", login="Password", annotations=ROTATE)


async def restrict(db):
    await db.provision("app", login="Password", permissions=[{"key": "/app/", "prefix": True, "access": "Write"}])


@pytest.mark.parametrize("db", etcd_versions("3.5.35", "3.6.16"), indirect=True)
@pytest.mark.parametrize("revoke", [delete, rotate, restrict])
async def test_watch_outlasts_a_revocation_until_the_marked_member_restarts(db, revoke):
    client = db.client(await db.provision("app", login="Password"))
    with watching(client, "/app/key") as events:
        await revoke(db)
        assert (await db.root()).can_write("/app/key")
        assert next(events).events[0].kv.key == b"/app/key"
        assert restarts(db) == ["db-0"]
        db.process.stop()
        db.process.start()
        with pytest.raises(grpc.RpcError, match="UNAVAILABLE"):
            next(events)
    request = rpc.WatchRequest(create_request={"key": b"/app/key"})
    stub = rpc.WatchStub(client.channel)
    assert next(stub.Watch(iter([request]), metadata=client.metadata, timeout=60, wait_for_ready=True)).canceled


async def test_member_without_a_watch_needs_no_restart(db):
    await db.provision("app")
    await delete(db)
    with watching(await db.root(), "/later"):
        await db.provision("next")
        assert not restarts(db)


async def test_setting_the_same_password_needs_no_restart(db):
    await db.kube.put("password", {"password": b"same"})
    db.edit({"rootPasswordSecret": {"name": "password"}})
    await db.reconcile()
    with watching(await db.root(), "/key"):
        for password, expected in ((b"same", []), (b"other", ["db-0"])):
            before = (await db.observe()).auth.managed.passwords
            await db.kube.put("password", {"password": password, "unrelated": b"edit"})
            await db.reconcile()
            assert (await db.observe()).auth.managed.passwords != before
            assert restarts(db) == expected


async def test_interrupted_revocation_still_ends_the_watch(db, monkeypatch):
    async def interrupted(member, change, password_of):
        await apply_auth_change(member, change, password_of)
        if isinstance(change, DeleteUser):
            raise InterruptedError

    with watching(db.client(await db.provision("app")), "/app/key"):
        with monkeypatch.context() as patched, pytest.raises(InterruptedError):
            patched.setattr(acting, "apply_auth_change", interrupted)
            await delete(db)
        assert not restarts(db)
        await db.reconcile()
        assert restarts(db)


@pytest.mark.compiled
@pytest.mark.parametrize(
    ("db", "is_renewed"), [("3.5.16", True), ("3.5.35", False), ("3.6.16", False)], indirect=["db"]
)
@pytest.mark.parametrize("login", ["Certificate", "Password"])
async def test_lease_of_a_deleted_user_is_renewed_only_by_old_releases(db, is_renewed, login):
    client = db.client(await db.provision("app", login=login))
    assert client.can_write("/app/key")
    lease = client.call(rpc.LeaseStub, "LeaseGrant", rpc.LeaseGrantRequest(TTL=60)).ID
    client.call(rpc.KVStub, "Put", rpc.PutRequest(key=b"/app/lock", lease=lease))
    outgoing = queue.Queue()
    renewals = client.call(rpc.LeaseStub, "LeaseKeepAlive", iter(outgoing.get, None))

    def renews():
        outgoing.put(rpc.LeaseKeepAliveRequest(ID=lease))
        try:
            return next(renewals).TTL > 0
        except grpc.RpcError as error:
            assert is_denial(error.details()), error
            return False

    assert renews()
    await delete(db)
    assert renews() is is_renewed
    outgoing.put(None)
