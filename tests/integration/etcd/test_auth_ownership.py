"""Which users and roles of a real member the operator deletes, after its ConfigMap or the data was replaced."""

from __future__ import annotations

import itertools
import shutil
import subprocess
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

import msgspec
import pytest
from msgspec.structs import replace

from common.control.objects.ownership import write_object
from common.kube.address import ForwardedAddress
from common.resources.decode import decode
from common.sdk import CONFIG_MAP, Plan, RawObject
from etcd_operator.api import v1
from etcd_operator.auth import act as acting
from etcd_operator.auth.login import with_passwords
from etcd_operator.auth.observation import LiveAuth, ManagedAuth, managed_auth_after_restore
from etcd_operator.auth.observe import observe_auth
from etcd_operator.auth.rules import sync_auth
from etcd_operator.client.auth import apply_auth_change, read_auth_state
from etcd_operator.client.cluster import session
from etcd_operator.cluster.calls import AddUser
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.status import build_conditions
from etcd_operator.workload.names import OPERATOR
from etcd_operator.workload.objects import auth_config_map
from tests.support.etcd.ensemble import Ensemble
from tests.support.etcd.observations import KEY, cluster
from tests.support.etcd.tls import TlsHarness, tls_harness
from tests.support.servers import program
from tests.support.versions import ETCD, ETCD_VERSION, etcd_releases

MEMBER = "127.0.0.1"
PASSWORD = "open-sesame"
SECRET = {"name": "password"}
RELEASES = etcd_releases("etcd-3.5.21", "etcd-3.6.16", "etcd-3.7.3")


class Database:
    """One member, with the operator's observation, rule and call for `spec.auth`."""

    def __init__(self, etcd: Ensemble, release: str, kube: TlsHarness) -> None:
        self.etcd = etcd
        self._release = release
        self.kube = kube
        self._address = ForwardedAddress(MEMBER, lambda _: (MEMBER, etcd.port))
        self._credentials = with_passwords(None, str(etcd.folder), [PASSWORD])
        self.spec: dict[str, Any] = {"version": ETCD_VERSION, "tls": {"mode": "Off"}}

    async def apply(self, *names: str, **fields: Any) -> None:
        """Declare a user and a role of each name, and reconcile."""
        users = [{"name": name, "roles": [name], "passwordSecret": SECRET} for name in names]
        roles = [{"name": name} for name in names]
        auth = {"rootPasswordSecret": SECRET, "passwordLogin": True, "users": users, "roles": roles, **fields}
        metadata = {"name": KEY.name, "namespace": KEY.namespace, "uid": "uid-of-db"}
        kube = self.kube
        kube.resource = decode(v1.KIND, {"metadata": metadata, "spec": {**self.spec, "auth": auth}})
        executor = acting.AuthExecutor(KEY, kube.resource, kube.world, kube.client)
        for step in (sync_auth(await self.observe()) or Plan()).steps:
            await executor.execute(step.action, self._address, self._credentials, logs_in=True)
        assert (await self.observe()).auth.settled

    async def observe(self) -> Observation:
        spec = self.kube.resource.spec
        login = spec.auth.root_password_secret
        auth = await observe_auth(KEY, spec, self._address, self._credentials, self.kube.world, login)
        return replace(cluster("abc"), spec=spec, auth=auth)

    async def warning(self) -> str:
        return "".join(c.message for c in build_conditions(await self.observe(), Plan()) if c.type == "AtRisk")

    async def live(self) -> LiveAuth:
        async with session(self._address, credentials=self._credentials) as member:
            return await read_auth_state(member)

    async def logs_in(self, user: str) -> bool:
        async with session(self._address) as member:
            return await member.accepts(user, PASSWORD)

    def add_manually(self, name: str) -> None:
        self.etcd.ctl("user", "add", name, f"--new-user-password={PASSWORD}")
        self.etcd.ctl("role", "add", name)

    async def recreate_resource(self) -> None:
        """The garbage collector deletes the ConfigMap. A recovered cluster and a promoted standby have none either."""
        await self.kube.api.remove("configmaps", KEY.namespace, "db-auth")
        self.kube.world.store(CONFIG_MAP).discard(KEY.namespace, "db-auth")

    async def write_config_map(self, managed: ManagedAuth) -> None:
        manifest = auth_config_map(KEY, cluster("abc").owner, managed, "")
        await write_object(manifest, OPERATOR, self.kube.world, self.kube.client)

    def snapshot(self) -> None:
        self.etcd.ctl("snapshot", "save", str(self.etcd.folder / "snapshot"))

    async def restore(self) -> None:
        await self.write_config_map(managed_auth_after_restore((await self.observe()).auth.managed))
        self.etcd.stop()
        data = self.etcd.folder / MEMBER
        shutil.rmtree(data)
        command = [program(self._release, "etcdutl"), "snapshot", "restore", self.etcd.folder / "snapshot"]
        subprocess.run([*command, f"--data-dir={data}"], check=True, capture_output=True)  # noqa: ASYNC221
        self.etcd.members[MEMBER].start()
        self.etcd.ctl("user", "list")
        self._credentials = with_passwords(None, str(data), [PASSWORD])


@pytest.fixture
async def db(request: pytest.FixtureRequest, tmp_path: Path) -> AsyncIterator[Database]:
    release = getattr(request, "param", ETCD)
    etcd = Ensemble(tmp_path, release)
    try:
        etcd.start()
        etcd.ctl("user", "list")
        etcd.password = PASSWORD
        async with tls_harness() as kube:
            kube.world.store(CONFIG_MAP).decode = msgspec.json.Decoder(RawObject).decode
            await kube.put(SECRET["name"], {"password": PASSWORD.encode()})
            yield Database(etcd, release, kube)
    finally:
        etcd.stop()


@pytest.mark.parametrize("secret", [{"name": "absent"}, SECRET | {"key": "absent"}])
async def test_revocation_needs_no_password_and_no_valid_role(db: Database, secret: dict[str, str]) -> None:
    await db.apply("app", "leaver")
    await db.kube.put("password", {"password": PASSWORD.encode(), "unused": b"a new version"})
    users = [{"name": name, "roles": ["leaver"], "passwordSecret": secret} for name in ("app", "joiner")]
    roles = [{"name": "app", "permissions": [{"key": "b", "rangeEnd": "a"}]}]
    await db.apply(users=users, roles=roles, rootPasswordSecret=secret)
    assert (await db.live()).users == {"root": {"root"}, "app": set()}
    assert await db.logs_in("app")
    await db.apply("app", "joiner")
    assert await db.logs_in("joiner")


@pytest.mark.parametrize("db", RELEASES, indirect=True)
async def test_user_is_revoked_after_a_recreation(db: Database) -> None:
    await db.apply("app", "leaver")
    db.add_manually("theirs")
    await db.recreate_resource()
    await db.apply("app", "leaver")
    await db.apply("app")
    assert [await db.logs_in(user) for user in ("app", "leaver", "theirs")] == [True, False, True]
    assert (await db.live()).roles.keys() & {"app", "leaver", "theirs"} == {"app", "theirs"}
    assert await db.warning() == ""


async def test_user_removed_while_the_resource_does_not_exist_is_revoked(db: Database) -> None:
    await db.apply("app", "leaver")
    await db.recreate_resource()
    await db.apply("app")
    assert not await db.logs_in("leaver")


@pytest.mark.parametrize("in_place", [True, False])
async def test_user_and_role_that_a_restore_brings_back_are_deleted_again(db: Database, in_place: bool) -> None:
    await db.apply("app", "leaver")
    db.snapshot()
    await db.apply("app")
    await db.restore()
    if not in_place:
        await db.recreate_resource()
    await db.apply("app")
    assert not await db.logs_in("leaver")
    assert "leaver" not in (await db.live()).roles


async def test_restored_user_is_kept_although_the_operator_later_created_a_namesake(db: Database) -> None:
    await db.apply()
    db.add_manually("ann")
    db.snapshot()
    db.etcd.ctl("user", "delete", "ann")
    await db.apply("ann")
    await db.restore()
    await db.apply()
    assert await db.logs_in("ann")


async def test_name_of_a_deleted_user_can_be_reused_manually(db: Database) -> None:
    await db.apply("ann")
    await db.apply()
    db.add_manually("ann")
    await db.recreate_resource()
    await db.apply()
    assert await db.logs_in("ann")


async def test_password_is_removed_and_added_after_a_recreation(db: Database) -> None:
    await db.apply(users=[{"name": "a", "passwordSecret": SECRET}, {"name": "b"}])
    await db.recreate_resource()
    await db.apply(users=[{"name": "a"}, {"name": "b", "passwordSecret": SECRET}])
    assert not await db.logs_in("a")
    assert await db.logs_in("b")


async def test_authentication_is_disabled_after_a_recreation(db: Database) -> None:
    await db.apply()
    await db.recreate_resource()
    await db.apply(enabled=False)
    assert not (await db.live()).enabled


async def test_users_that_only_the_config_map_lists_stay_managed(db: Database) -> None:
    db.etcd.enable_auth(PASSWORD)
    db.add_manually("leaver")
    db.add_manually("theirs")
    names = frozenset({"root", "leaver"})
    await db.write_config_map(ManagedAuth(users=names, roles=names, passwords=dict.fromkeys(names, "1"), enabled=True))
    await db.apply("leaver")
    await db.recreate_resource()
    await db.apply()
    assert [await db.logs_in(user) for user in ("leaver", "theirs")] == [False, True]
    assert await db.warning() == ""


async def test_users_of_unknown_origin_are_kept_and_reported_until_they_are_dealt_with(db: Database) -> None:
    db.etcd.enable_auth(PASSWORD)
    db.add_manually("ann")
    await db.apply()
    await db.recreate_resource()
    await db.apply()
    assert "user ann, role ann" in await db.warning()
    db.etcd.ctl("role", "delete", "ann")
    db.etcd.ctl("role", "revoke-permission", "triad.dev/managed", "triad.dev/unknown-user/ann")
    await db.apply()
    assert await db.warning() == ""
    assert await db.logs_in("ann")


async def test_edits_without_effect_on_what_the_operator_did_not_create_are_reported(db: Database) -> None:
    await db.apply(enabled=False)
    db.add_manually("ann")
    await db.apply("ann", enabled=False)
    assert await db.warning() == ""
    db.etcd.ctl("auth", "enable")
    await db.apply(users=[{"name": "ann"}], enabled=False)
    assert "password of ann still works" in await db.warning()
    assert "Authentication stays enabled" in await db.warning()
    await db.apply()
    assert "user ann" in await db.warning()
    assert await db.logs_in("ann")


async def test_cluster_is_not_settled_while_its_users_cannot_be_checked(db: Database) -> None:
    await db.apply("app")
    await db.recreate_resource()
    db.etcd.stop()
    plan = sync_auth(await db.observe()) or Plan()
    assert [reason.code for reason in plan.reasons] == ["Authenticating"]


async def test_import_does_not_invalidate_tokens(db: Database) -> None:
    db.etcd.enable_auth(PASSWORD)
    db.add_manually("theirs")
    before = await db.live()
    db.spec["importFrom"] = {"endpoints": [db.etcd.url(MEMBER)]}
    await db.apply()
    assert await db.live() == before
    assert await db.warning() == ""


async def test_no_interruption_loses_track_of_a_user(db: Database, monkeypatch: pytest.MonkeyPatch) -> None:
    async def interrupted(*arguments: Any) -> None:
        await apply_auth_change(*arguments)
        if next(remaining) == 0:
            raise InterruptedError

    await db.apply("old")
    for writes in itertools.count():
        remaining = itertools.count(writes, -1)
        with monkeypatch.context() as patched:
            patched.setattr(acting, "apply_auth_change", interrupted)
            try:
                await db.apply("new")
                break
            except InterruptedError:
                await db.recreate_resource()
        await db.apply("old")
        live = await db.live()
        assert "new" not in (*live.users, *live.roles), f"after write {writes}"
        assert await db.logs_in("old")


@pytest.fixture
def rare_commits(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("ETCD_BACKEND_BATCH_INTERVAL", "1h")


@pytest.mark.parametrize("db", etcd_releases("etcd-3.5.35", "etcd-3.6.16"), indirect=True)
async def test_commit_before_root_has_its_role_does_not_lock_the_operator_out(
    rare_commits: None, db: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    """etcd 3.5 can read a user from a buffer that it has already committed."""

    async def with_commit(member: Any, change: Any, password_of: Any) -> None:
        await apply_auth_change(member, change, password_of)
        if change == AddUser("root"):
            db.snapshot()  # this commits

    monkeypatch.setattr(acting, "apply_auth_change", with_commit)
    await db.apply("old")
    await db.apply("new", "old")
    assert await db.logs_in("new")
