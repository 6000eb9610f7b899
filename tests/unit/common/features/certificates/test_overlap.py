"""A client that read `ca.crt` once works until the reported date, unless the user asks to cut it off."""

from __future__ import annotations

import json

import pytest

from common.control import verdict
from common.features.certificates import secret_annotations
from common.features.certificates.parse import parse_certificate
from common.features.certificates.report import CLIENT_RESTART_REQUIRED, DEADLINE_METRIC
from common.features.certificates.signers import client_signer, key_pairs
from common.features.certificates.verify import untrusted_issuer
from common.sdk import SECRET, timestamp
from etcd_operator.analyze import analyze
from etcd_operator.tls.rules import await_ca_rotation, ca_operation
from tests.support.etcd.tls import DAY, tls_harness

YEAR = 365 * DAY


@pytest.fixture
async def db():
    async with tls_harness(mode="Own") as harness:
        await harness.settle()
        yield harness


async def start_client(db):
    return (await db.secret("db-client-tls")).data


async def trusts_server(db, client):
    return not untrusted_issuer((await db.secret("db-server-tls")).data["tls.crt"], client["ca.crt"])


async def is_accepted(db, client):
    return not untrusted_issuer(client["tls.crt"], (await db.secret("db-server-tls")).data["ca.crt"])


async def reported(db):
    plan = analyze(await db.see())
    condition = next((found for found in plan.conditions if found.type == CLIENT_RESTART_REQUIRED), None)
    return condition, plan.metrics.get(DEADLINE_METRIC)


async def advance(db, now):
    db.now = now
    await db.settle()


async def request(db, **annotations):
    db.annotate(**annotations)
    return await db.settle()


async def test_each_client_outlasts_later_rotations_until_its_own_ca_is_about_to_expire(db):
    clients = {}
    for value in "abc":
        clients[(await db.see()).tls.authority.not_after] = await start_client(db)
        await advance(db, db.now + YEAR)
        await request(db, rotate_authority=value)
    for expiry, client in list(clients.items()):
        condition, deadline = await reported(db)
        assert deadline == expiry - 30 * DAY
        assert condition.reason == "AuthorityRotated"
        assert timestamp(deadline) in condition.message
        while db.now < deadline - 1:
            await advance(db, min(db.now + YEAR, deadline - 1))
            assert all([await trusts_server(db, running) for running in clients.values()])
            assert not (await db.see()).tls.expires_soon(db.now)
        await advance(db, deadline)
        assert not await trusts_server(db, clients.pop(expiry))
        assert await is_accepted(db, client)
        assert (await reported(db))[0].reason == "ClientsCutOff"
        await advance(db, expiry - DAY)
        assert not await is_accepted(db, client)


async def test_overlap_is_a_warning_and_no_operation(db):
    await request(db, rotate_authority="a")
    db.trusts["db-1"] = "down"
    observed = await db.see()
    assert (ca_operation(observed), await_ca_rotation(observed)) == (None, None)
    (finding,) = verdict.condition_findings([(await reported(db))[0]])
    assert not finding.error


async def test_renewal_that_is_due_with_the_rotation_comes_from_the_trusted_ca(db):
    client = await start_client(db)
    db.now += 61 * DAY
    db.annotate(rotate_authority="a")
    await db.turn()
    for name in ("db-peer-tls", "db-server-tls", "db-client-tls"):
        assert not untrusted_issuer((await db.secret(name)).data["tls.crt"], client["ca.crt"])


async def test_client_that_restarted_after_the_rotation_survives_the_removal(db):
    await request(db, rotate_authority="a")
    client = await start_client(db)
    assert not client_signer(await db.secret("db-ca"), client["tls.crt"], db.now).reissue
    assert "DropAuthority" in await request(db, rotate_authority="a", drop_former_authority="a")
    assert await trusts_server(db, client)
    assert await is_accepted(db, client)


async def test_replacement_is_announced_and_removes_every_earlier_ca(db):
    first = await start_client(db)
    await request(db, rotate_authority="a")
    second = await start_client(db)
    db.annotate(rotate_authority="b", drop_former_authority="b")
    assert (await reported(db))[0].reason == "ClientsCutOff"
    assert (await db.settle()).count("DropAuthority") == 1
    assert not await is_accepted(db, first)
    assert not await is_accepted(db, second)
    assert len(key_pairs(await db.secret("db-ca"))) == 1
    assert await reported(db) == (None, None)


@pytest.mark.parametrize("earlier", [{}, {"rotate_authority": "a", "drop_former_authority": "a"}])
async def test_automatic_rotation_is_cut_short_only_by_a_new_request(db, earlier):
    await request(db, **earlier)
    client = await start_client(db)
    await advance(db, db.now + 7 * YEAR)
    assert (await reported(db))[0].reason == "AuthorityRotated"
    assert await trusts_server(db, client)
    await request(db, **{**earlier, "drop_former_authority": "now"})
    assert not await is_accepted(db, client)


@pytest.mark.parametrize("reconciles", [1, 2, 3])
async def test_rotation_of_an_earlier_release_returns_to_the_previous_ca(db, reconciles):
    client = await start_client(db)
    db.annotate(rotate_authority="a", drop_former_authority="a")  # takes the steps that those releases took
    for turn in range(reconciles):
        if turn == 2:
            db.start()
        await db.turn()
    assert await trusts_server(db, client) == (reconciles < 3)
    stored = db.api.objects["secrets"]["default", "db-ca"]
    for name in (secret_annotations.PREVIOUS_CAS, secret_annotations.ISSUING_KEY_ID, secret_annotations.SPENT_REMOVAL):
        del stored["metadata"]["annotations"][name]
    db.world.remember(SECRET, json.dumps(await db.api.put("secrets", stored)).encode())
    template = db.template
    await request(db, rotate_authority="a", drop_former_authority="older")
    await advance(db, db.now + YEAR)
    assert await trusts_server(db, client)
    assert db.template == template, "no member restarts"


async def test_deleted_ca_serves_clients_for_as_long_as_its_last_certificate(db):
    await request(db, rotate_authority="a", drop_former_authority="a")
    client = await start_client(db)
    await db.lose("db-ca")
    await db.settle()
    condition, deadline = await reported(db)
    assert (condition.reason, deadline) == ("AuthorityLost", pytest.approx(db.now + 75 * DAY, abs=300))
    await advance(db, deadline - 1)
    assert await trusts_server(db, client)
    await advance(db, deadline)
    assert not await trusts_server(db, client)
    await advance(db, deadline + 15 * DAY)
    assert not await is_accepted(db, client)


async def test_losing_the_server_certificate_of_a_deleted_ca_is_reported(db):
    for name in ("db-ca", "db-server-tls"):
        await db.lose(name)
        await db.settle()
    condition, deadline = await reported(db)
    assert (condition.reason, deadline) == ("ClientsCutOff", db.now)


async def test_cluster_that_slept_through_the_expiry_of_all_cas_recovers(db):
    await request(db, rotate_authority="a")
    await advance(db, db.now + 20 * YEAR)
    observed = (await db.see()).tls
    assert len(observed.authority.trusted) == 1
    assert observed.metrics["certificate_expiry_timestamp_seconds"] == db.now + 90 * DAY


@pytest.mark.parametrize("rotating", [False, True])
async def test_an_expired_ca_is_replaced_without_waiting_for_the_members(db, rotating):
    expired = (await db.secret("db-ca")).data["tls.crt"]
    created = db.now
    if rotating:
        db.now = created + 8 * YEAR
        assert "RotateAuthority" in await db.turn()
    db.now = created + 11 * YEAR
    db.start("db-0")
    db.trusts["db-1"] = "never loaded"
    for _ in range(5):
        await db.turn()
    client = await start_client(db)
    assert expired not in client["ca.crt"]
    assert parse_certificate(client["tls.crt"]).not_after > db.now
    assert await trusts_server(db, client)
