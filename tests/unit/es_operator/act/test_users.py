"""The accounts of user resources in the realm Secret."""

import pytest

from es_operator.api.v1_user import KIND
from es_operator.objects.auth import parse_users_file
from es_operator.objects.security_config import password_hashes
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
