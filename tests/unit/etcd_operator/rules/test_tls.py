"""Mode Own: when certificates are issued, and that no member ever serves one that is not yet trusted."""

from __future__ import annotations

import msgspec
import pytest

from common.certificates.calls import Certify
from common.certificates.parse import parse_certificate, parse_chain
from common.certificates.rules import CA_OVERLAP_SECONDS
from common.control.plan import Refused
from common.kube.errors import Conflict
from common.kube.resource import SECRET
from etcd_operator.analyze import analyze
from etcd_operator.api.v1 import Storage
from etcd_operator.objects.tls import ROOT
from etcd_operator.rules.tls import await_ca_rotation, can_drop_previous_ca, certificate_steps, validate_certificates
from tests.support.etcd.tls import DAY, TlsHarness, tls_harness

ALL = ("db-peer-tls", "db-server-tls", "db-client-tls")


async def fingerprints(play: TlsHarness) -> dict[str, str]:
    return {name: parse_certificate((await play.secret(name)).data["tls.crt"]).fingerprint for name in ALL}


async def trusted(play: TlsHarness, name: str) -> set[str]:
    return {fact.key_id for fact in parse_chain((await play.secret(name)).data["ca.crt"])}


async def test_first_reconcile_issues_everything_and_the_second_nothing() -> None:
    async with tls_harness(mode="Own") as play:
        assert await play.turn() == ["MakeAuthority", "Certify peer server client"]
        play.start()
        assert await play.turn() == []
        authority = parse_certificate((await play.secret("db-ca")).data["tls.crt"])
        for name in ALL:
            leaf = parse_certificate((await play.secret(name)).data["tls.crt"])
            assert leaf.issuer_key_id == authority.key_id
            assert await trusted(play, name) == {authority.key_id}
        client = parse_certificate((await play.secret("db-client-tls")).data["tls.crt"])
        assert (client.common_name, client.names) == (ROOT, ())
        credentials = (await play.see()).credentials
        assert credentials is not None
        assert credentials.server_name == "db-client.default.svc"


async def test_repeated_calls_change_nothing() -> None:
    async with tls_harness(mode="Own") as play:
        await play.turn()
        before = await fingerprints(play)
        for name in ("db-ca", *ALL):  # the caches do not show the Secrets yet
            play.world.store(SECRET).discard("default", name)
        with pytest.raises(Conflict):
            await play.turn()
        assert await fingerprints(play) == before


async def test_certificate_is_renewed_while_the_spec_is_rejected() -> None:
    """An invalid spec may stay for months, and expired certificates would disconnect the members."""
    async with tls_harness(mode="Own", validity="2160h") as play:
        await play.turn()
        play.start()
        shrunk = msgspec.structs.replace(play.resource.spec, storage=Storage(size="4Gi"))
        for days, calls in ((30, []), (61, [Certify])):
            observed = msgspec.structs.replace(await play.see(), now=play.now + days * DAY, spec=shrunk)
            plan = analyze(observed)
            assert (plan.rejects_spec, plan.reasons[0].code) == (True, "StorageShrinks")
            assert [type(step.action) for step in plan.steps] == calls
            assert plan.requeue_after


async def test_certificate_is_renewed_after_two_thirds_without_a_restart() -> None:
    async with tls_harness(mode="Own", validity="2160h") as play:
        await play.turn()
        play.start()
        template, before = play.template, await fingerprints(play)
        play.now += 59 * DAY
        assert await play.turn() == []
        play.now += 2 * DAY
        assert await play.turn() == ["Certify peer server client"]
        assert set((await fingerprints(play)).values()).isdisjoint(before.values())
        assert play.template == template
        assert await play.turn() == []


async def test_extra_names_reissue_only_the_server_certificate() -> None:
    async with tls_harness(mode="Own") as play:
        await play.turn()
        play.start()
        async with tls_harness(mode="Own", names=["etcd.example.com"]) as other:
            play.resource = other.resource
        assert await play.turn() == ["Certify server"]
        assert "etcd.example.com" in parse_certificate((await play.secret("db-server-tls")).data["tls.crt"]).names


async def test_deleted_certificate_is_reissued() -> None:
    async with tls_harness(mode="Own") as play:
        await play.turn()
        play.start()
        await play.lose("db-client-tls")
        assert await play.turn() == ["Certify client"]


async def test_ca_rotation_adds_trust_first_and_removes_it_last() -> None:
    async with tls_harness(mode="Own") as play:
        await play.turn()
        play.start()
        old = parse_certificate((await play.secret("db-ca")).data["tls.crt"]).key_id
        first = await fingerprints(play)
        play.annotate(rotate_authority="once")

        assert await play.turn() == ["RotateAuthority"]
        assert await play.turn() == ["Trust peer server client"]
        new = parse_certificate((await play.secret("db-ca")).data["tls.crt"]).key_id
        assert new != old
        for name in ALL:
            assert await trusted(play, name) == {old, new}
        assert await fingerprints(play) == first, "no new certificate may be served until all members trust its CA"
        assert await_ca_rotation(await play.see())

        play.start("db-0", "db-1")
        assert await play.turn() == []
        play.start("db-2")
        assert await play.turn() == ["Certify peer server client"]
        for name in ALL:
            assert parse_certificate((await play.secret(name)).data["tls.crt"]).issuer_key_id == new

        play.annotate(rotate_authority="once", drop_former_authority="once")
        play.stale = ("db-1",)
        assert await play.turn() == [], "db-1 still serves a certificate of the previous CA"
        play.stale = ()
        assert can_drop_previous_ca(await play.see())
        assert await play.turn() == ["DropAuthority"]
        assert await play.turn() == ["Trust peer server client"]
        for name in ALL:
            assert await trusted(play, name) == {new}
        play.start()
        assert await play.turn() == []
        assert not (await play.see()).tls.rotating


async def rotate(play: TlsHarness) -> None:
    """Reconcile until all members trust the new CA and serve its certificates."""
    await play.turn()
    play.start()
    play.annotate(rotate_authority="once")
    for _ in range(3):
        await play.turn()
        play.start()


async def test_previous_ca_is_trusted_for_a_day_by_default() -> None:
    async with tls_harness(mode="Own") as play:
        await rotate(play)
        assert await play.turn() == []
        play.now += CA_OVERLAP_SECONDS - 600
        assert await play.turn() == []
        play.now += 600
        assert await play.turn() == ["DropAuthority"]


async def test_previous_ca_is_not_removed_without_quorum() -> None:
    """The call would fail and block the steps after it, including those that restore the quorum."""
    async with tls_harness(mode="Own") as play:
        await rotate(play)
        play.now += CA_OVERLAP_SECONDS
        observed = await play.see()
        made = observed.stateful_set
        assert made is not None
        stopped = msgspec.structs.replace(made, replicas=0)
        assert len(certificate_steps(observed)) == 1
        silent = msgspec.structs.replace(observed, members=())
        assert certificate_steps(silent) == ()
        for there in (stopped, None):
            assert certificate_steps(msgspec.structs.replace(silent, pods=(), stateful_set=there)) == ()


async def test_certificate_needed_during_rotation_is_issued_by_the_previous_ca() -> None:
    async with tls_harness(mode="Own") as play:
        await play.turn()
        play.start()
        old = parse_certificate((await play.secret("db-ca")).data["tls.crt"]).key_id
        play.annotate(rotate_authority="once")
        await play.turn()
        await play.lose("db-server-tls")
        assert await play.turn() == ["Certify server by the previous CA", "Trust peer client"]
        assert parse_certificate((await play.secret("db-server-tls")).data["tls.crt"]).issuer_key_id == old


async def test_ca_is_rotated_automatically_long_before_it_expires() -> None:
    async with tls_harness(mode="Own", validity="60000h") as play:
        await play.turn()
        play.start()
        play.now += 6 * 365 * DAY
        await play.turn()
        assert await play.turn() == []
        play.now += 365 * DAY
        assert "RotateAuthority" in await play.turn()


async def test_ca_is_not_rotated_while_members_are_down() -> None:
    async with tls_harness(mode="Own") as play:
        await play.turn()
        play.start()
        play.start()
        play.trusts["db-1"] = "0"
        play.annotate(rotate_authority="once")
        assert await play.turn() == []


async def test_deleted_ca_is_replaced() -> None:
    async with tls_harness(mode="Own") as play:
        await play.turn()
        play.start()
        old = parse_certificate((await play.secret("db-ca")).data["tls.crt"]).key_id
        await play.lose("db-ca")
        assert await play.turn() == ["MakeAuthority"]
        assert play.template == "2"
        assert await play.turn() == ["Trust peer server client"]
        new = parse_certificate((await play.secret("db-ca")).data["tls.crt"]).key_id
        assert await trusted(play, "db-server-tls") == {old, new}
        play.start()
        assert await play.turn() == ["Certify peer server client"]


async def test_unmanaged_secret_is_not_modified() -> None:
    async with tls_harness(mode="Own") as play:
        await play.put("db-ca", {"tls.crt": b"mine"})
        observed = await play.see()
        assert observed.tls.taken == ("db-ca",)
        with pytest.raises(Refused, match="db-ca is needed for certificates but is not managed by the operator"):
            validate_certificates(observed)
