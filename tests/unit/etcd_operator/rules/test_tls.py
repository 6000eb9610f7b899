"""Mode Own: what is made when, and that nobody is ever shown a certificate that he does not trust."""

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


async def test_at_first_all_is_made_in_one_look_and_nothing_at_the_second() -> None:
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


async def test_made_again_it_changes_nothing() -> None:
    async with tls_harness(mode="Own") as play:
        await play.turn()
        before = await fingerprints(play)
        for name in ("db-ca", *ALL):  # the caches know of none yet
            play.world.store(SECRET).discard("default", name)
        with pytest.raises(Conflict):
            await play.turn()
        assert await fingerprints(play) == before


async def test_a_certificate_is_renewed_also_while_a_mistake_keeps_the_resource_from_being_acted_on() -> None:
    """It may stay there for months: the cluster serves, until its members no longer let each other in."""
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


async def test_a_certificate_is_renewed_after_two_thirds_and_no_pod_restarts_for_it() -> None:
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


async def test_further_names_make_a_new_certificate_for_clients_alone() -> None:
    async with tls_harness(mode="Own") as play:
        await play.turn()
        play.start()
        async with tls_harness(mode="Own", names=["etcd.example.com"]) as other:
            play.resource = other.resource
        assert await play.turn() == ["Certify server"]
        assert "etcd.example.com" in parse_certificate((await play.secret("db-server-tls")).data["tls.crt"]).names


async def test_a_lost_certificate_is_made_again() -> None:
    async with tls_harness(mode="Own") as play:
        await play.turn()
        play.start()
        await play.lose("db-client-tls")
        assert await play.turn() == ["Certify client"]


async def test_trust_comes_first_and_goes_last_when_an_authority_is_changed() -> None:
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
        assert await fingerprints(play) == first, "nobody may show a new certificate before all trust it"
        assert await_ca_rotation(await play.see())

        play.start("db-0", "db-1")
        assert await play.turn() == []
        play.start("db-2")
        assert await play.turn() == ["Certify peer server client"]
        for name in ALL:
            assert parse_certificate((await play.secret(name)).data["tls.crt"]).issuer_key_id == new

        play.annotate(rotate_authority="once", drop_former_authority="once")
        play.stale = ("db-1",)
        assert await play.turn() == [], "db-1 still shows a certificate of the former authority"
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
    """Until all members trust the new authority and show its certificates."""
    await play.turn()
    play.start()
    play.annotate(rotate_authority="once")
    for _ in range(3):
        await play.turn()
        play.start()


async def test_the_former_authority_is_trusted_for_a_day_where_nobody_says_otherwise() -> None:
    async with tls_harness(mode="Own") as play:
        await rotate(play)
        assert await play.turn() == []
        play.now += CA_OVERLAP_SECONDS - 600
        assert await play.turn() == []
        play.now += 600
        assert await play.turn() == ["DropAuthority"]


async def test_no_authority_is_dropped_while_no_quorum_answers() -> None:
    """It would be refused, and all that comes after it with it: nothing could bring the quorum back."""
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


async def test_a_certificate_that_is_needed_meanwhile_is_the_former_authoritys() -> None:
    async with tls_harness(mode="Own") as play:
        await play.turn()
        play.start()
        old = parse_certificate((await play.secret("db-ca")).data["tls.crt"]).key_id
        play.annotate(rotate_authority="once")
        await play.turn()
        await play.lose("db-server-tls")
        assert await play.turn() == ["Certify server by the former", "Trust peer client"]
        assert parse_certificate((await play.secret("db-server-tls")).data["tls.crt"]).issuer_key_id == old


async def test_an_authority_is_changed_by_itself_long_before_it_ends() -> None:
    async with tls_harness(mode="Own", validity="60000h") as play:
        await play.turn()
        play.start()
        play.now += 6 * 365 * DAY
        await play.turn()
        assert await play.turn() == []
        play.now += 365 * DAY
        assert "RotateAuthority" in await play.turn()


async def test_while_members_are_down_no_authority_is_changed() -> None:
    async with tls_harness(mode="Own") as play:
        await play.turn()
        play.start()
        play.start()
        play.trusts["db-1"] = "0"
        play.annotate(rotate_authority="once")
        assert await play.turn() == []


async def test_a_deleted_authority_is_taken_over_from() -> None:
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


async def test_a_secret_of_somebody_else_is_not_touched() -> None:
    async with tls_harness(mode="Own") as play:
        await play.put("db-ca", {"tls.crt": b"mine"})
        observed = await play.see()
        assert observed.tls.taken == ("db-ca",)
        with pytest.raises(Refused, match="db-ca is needed for certificates and not the operator's"):
            validate_certificates(observed)
