"""The accounts of user resources in the realm Secret."""

import pytest
from msgspec.structs import replace

from es_operator.api.v1_user import KIND
from es_operator.auth.objects import parse_users_file
from es_operator.auth.security_config import password_hashes
from tests.support.es.observations import spec_of
from tests.support.es.users import apply_user, delete_user, grant, shared_cluster

OPENSEARCH = {"distribution": "opensearch", "version": "2.19.4", "tls": {"mode": "Own"}}


async def hashes(play):
    data = (await play.secret("c-es-users")).data
    return parse_users_file(data["users"]) if "users" in data else password_hashes(data)


async def test_cluster_without_user_resources_keeps_its_files_and_digest():
    async with shared_cluster() as play:
        realm = await play.secret("c-es-users")
        assert realm.data.keys() == {"users", "users_roles", "roles.yml"}
        assert (await play.see()).auth.files_digest == realm.metadata.annotations["triad.dev/users"]


@pytest.mark.parametrize("spec", [{}, OPENSEARCH])
async def test_one_user_changes_no_other_hash(spec):
    async with shared_cluster(**spec) as play:
        await apply_user(play)
        before = await hashes(play)
        digest = (await play.see()).auth.files_digest
        other = await apply_user(play, "other")
        assert (await hashes(play)).keys() == {*before, other}
        assert (await play.see()).auth.files_digest != digest
        await delete_user(play, "other")
        await apply_user(play, indices=[grant("shop-a")])
        assert await hashes(play) == before
        assert await play.turn() == []

        await play.lose("c-es-elastic-user")
        await play.turn()
        assert [name for name, text in (await hashes(play)).items() if text != before[name]] == ["elastic"]


async def test_account_that_only_the_cache_lacks_stays_and_blocks_no_other_revocation():
    async with shared_cluster() as play:
        missed = await apply_user(play)
        await apply_user(play, "local", "ns")
        play.world.custom[KIND.key].discard("shop", "app")
        await delete_user(play, "local", "ns")
        await play.turn()
        assert (await hashes(play)).keys() == {missed, "elastic", "triad-operator"}


async def test_account_in_an_unreadable_namespace_stays():
    async with shared_cluster() as play:
        name = await apply_user(play)
        play.world.inaccessible.add("shop")
        await apply_user(play, "local", "ns")
        assert name in await hashes(play)


async def test_deleted_realm_secret_is_rebuilt_with_the_accounts():
    async with shared_cluster() as play:
        name = await apply_user(play)
        await play.lose("c-es-users")
        await play.turn()
        assert name in await hashes(play)


def auth(roles=("app",), **role):
    user = {"name": "app", "passwordSecret": {"name": "app"}, "roles": list(roles)}
    return {"users": [user], "roles": [{"name": "app", "indices": [grant("/logs-[ab]/"), grant("shop-a")], **role}]}


async def revoked(play):
    await play.turn()
    return set((await play.see()).auth.resources.ledger.revoked)


@pytest.mark.parametrize("spec", [{}, OPENSEARCH])
async def test_only_another_password_is_a_rotation(spec):
    async with shared_cluster({"app": {"password": b"first"}}, auth=auth(), **spec) as play:
        await play.put("app", {"password": b"first", "note": b"edited"})
        assert await revoked(play) == set()
        await play.lose("app")
        assert await revoked(play) == set()
        await play.put("app", {"password": b"first"})
        assert await revoked(play) == set()
        await play.put("app", {"password": b"second"})
        assert await revoked(play) == {"app"}
        await play.lose("c-es-elastic-user")
        assert await revoked(play) == {"app", "elastic"}


async def test_password_that_is_deleted_together_with_its_hash_is_rotated():
    async with shared_cluster() as play:
        play.resource = replace(play.resource, status={"clusterUUID": "formed"})
        await play.lose("c-es-users")
        await play.lose("c-es-elastic-user")
        assert await revoked(play) == {"elastic"}


@pytest.mark.parametrize(
    ("before", "after", "is_revoked"),
    [
        (auth(), {}, True),
        (auth(["app", "viewer"]), auth(), True),
        (auth(cluster=["monitor"]), auth(), True),
        (auth(runAs=["other"]), auth(), True),
        (auth(), auth(indices=[grant("shop-a")]), True),
        (auth(), auth(["app", "viewer"], cluster=["monitor"]), False),
        (auth(), auth(indices=[grant("/logs-[ab]/"), grant("shop-*", "all")]), False),
        (auth(), auth(["superuser"]), False),
    ],
)
async def test_user_in_the_spec_is_revoked_when_it_loses_a_permission(before, after, is_revoked):
    async with shared_cluster({"app": {"password": b"first"}}, auth=before) as play:
        play.edit(spec_of(auth=after))
        assert await revoked(play) == ({"app"} if is_revoked else set())


async def test_user_resource_is_revoked_when_its_role_loses_a_permission():
    async with shared_cluster(auth={"roles": auth()["roles"]}) as play:
        name = await apply_user(play, "local", "ns", roles=["app"])
        play.edit(spec_of(auth={"roles": [{"name": "app"}]}))
        assert await revoked(play) == {name}


async def test_operator_of_an_old_version_can_find_restored_keys():
    async with shared_cluster(version="6.8.23") as play:
        assert b".security*" in (await play.secret("c-es-users")).data["roles.yml"]
