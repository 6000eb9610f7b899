"""A real member that starts from the data of another cluster takes its own passwords, and none of the other's."""

import pytest

from tests.support.etcd.users import database

TLS = {
    "with TLS": {},
    "without client certificates": {"clientAuthentication": False},
    "without TLS": {"mode": "Disabled"},
}


async def declare_users(db, tls, name, *users):
    """Every password has the name of the cluster in it. With client certificates, that of root is generated."""
    for user in ("root", *users):
        await db.kube.put(user, {"password": f"{user}-of-{name}".encode()})
    auth = {"users": [{"name": user, "roles": ["root"], "passwordSecret": {"name": user}} for user in users]}
    db.edit(auth | ({"rootPasswordSecret": {"name": "root"}, "passwordLogin": True} if tls else {}))


async def passwords(db, tls, *users):
    secrets = {"root": "root" if tls else "db-root"} | {user: user for user in users}
    return {(user, (await db.kube.secret(name)).data["password"]) for user, name in secrets.items()}


async def client(db, user, password):
    transport = (await db.observe()).credentials
    files = {"ca.crt": transport.ca_bundle, "tls.crt": transport.certificate, "tls.key": transport.key}
    binding = {name: body for name, body in files.items() if body}
    return db.client(binding | {"host": b"localhost", "username": user, "password": password})


async def accepted(db, logins):
    return {login for login in logins if (await client(db, *login)).can_write("/key")}


@pytest.mark.parametrize("tls", TLS.values(), ids=TLS)
async def test_a_clone_and_its_refresh_have_only_their_own_users(tmp_path, tls):
    for folder in ("source", "clone"):
        (tmp_path / folder).mkdir()
    async with database(tmp_path / "source", **tls) as source:
        await declare_users(source, tls, "source", "app", "billing")
        await source.reconcile()
        theirs = await passwords(source, tls, "app", "billing")
        assert await accepted(source, theirs) == theirs
        root = await client(source, *max(theirs))
        assert root.can_write("/key")
        snapshot = await source.snapshot(root)

    async with database(tmp_path / "clone", **tls) as clone:
        await declare_users(clone, tls, "clone", "app", "tester")
        for _ in ("the first start", "a refresh"):
            await clone.restore(snapshot)
            assert not await accepted(clone, theirs)
            await clone.reconcile()
            own = await passwords(clone, tls, "app", "tester")
            assert await accepted(clone, own | theirs) == own
