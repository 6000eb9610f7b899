"""Which accounts a cluster gets, given what the caches know."""

from common.features.users.accounts import observe_accounts
from common.features.users.identity import is_generated
from common.resources.decode import decode
from common.sdk import World
from tests.integration.control.safe_operator import OPERATOR, POLICY, SAFE


def world_with(**users):
    """Return caches with this many users in each namespace."""
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
    for namespace, count in users.items():
        for index in range(count):
            add_user(world, namespace, f"app-{index:03}")
    return world


def add_user(world, namespace, name, **status):
    metadata = {"namespace": namespace, "name": name, "uid": f"{namespace}-{name}"}
    spec = {"clusterName": "db", "clusterNamespace": "owner"}
    world.custom[POLICY.kind.key].put(decode(POLICY.kind, {"metadata": metadata, "spec": spec, "status": status}))


async def accounts(world, *allowed):
    spec = {"allowed": [{"name": name} for name in allowed]}
    safe = decode(SAFE, {"metadata": {"namespace": "owner", "name": "db"}, "spec": spec})
    return await observe_accounts(POLICY, safe, world)


async def test_only_the_own_namespace_is_allowed_by_default():
    found = await accounts(world_with(owner=1, shop=1))
    assert [account.key.namespace for account in found.admitted] == ["owner"]


async def test_one_namespace_cannot_use_up_the_room_of_another():
    found = await accounts(world_with(denied=250, greedy=250, shop=1), "greedy", "shop")
    assert [account.key.namespace for account in found.admitted] == ["greedy"] * 50 + ["shop"]


async def test_newly_allowed_users_do_not_displace_one_that_has_a_secret():
    world = world_with(a=50, b=50, c=50, d=50)
    add_user(world, "shop", "cart", binding={"name": "cart-safe"})
    found = await accounts(world, "a", "b", "c", "d", "shop")
    assert len(found.admitted) == 200
    assert found.admitted[-1].key.name == "cart"


async def test_accounts_of_an_unreadable_namespace_stay_until_it_is_no_longer_allowed():
    (account,) = (await accounts(world_with(shop=1), "shop")).admitted
    hidden, unwatched, without_rbac = (world_with() for _ in range(3))
    hidden.inaccessible.add("shop")
    unwatched.namespaces = frozenset({"owner"})
    without_rbac.custom[POLICY.kind.key].forbidden.add(None)
    for world in (hidden, unwatched, without_rbac):
        found = await accounts(world, "shop")
        assert found.is_unknown(account.username)
        assert account.username in found.warning([account.username]).message
        assert found.warning(["root", "shop.manual"]) is None
        assert not (await accounts(world)).is_unknown(account.username)


async def test_long_names_with_one_identity_give_distinct_common_names():
    namespaces = ["n" * 62 + last for last in "ab"]
    world = world_with()
    for namespace in namespaces:
        add_user(world, namespace, "u" * 63, identity="copied")
    names = {account.username for account in (await accounts(world, *namespaces)).admitted}
    assert [len(name) for name in names if is_generated(name)] == [64, 64]
