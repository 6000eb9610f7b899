"""Mode Own: when certificates are issued, and that no member ever serves one that is not yet trusted."""

from __future__ import annotations

import msgspec
import pytest

from common.control.plan import Refused
from common.features.certificates.calls import IssueCertificates
from common.features.certificates.generate import CA_LIFETIME_SECONDS
from common.features.certificates.parse import parse_certificate, parse_chain
from common.kube.errors import Conflict
from common.kube.resource import SECRET
from etcd_operator.analyze import analyze
from etcd_operator.api.v1 import Storage
from etcd_operator.auth.observation import ROOT
from etcd_operator.tls.rules import (
    await_ca_rotation,
    certificate_steps,
    certificates,
    validate_certificates,
    validate_tls_spec,
)
from tests.support.etcd.tls import DAY, TlsHarness, tls_harness

ALL = ("db-peer-tls", "db-server-tls", "db-client-tls")


async def fingerprints(harness: TlsHarness) -> dict[str, str]:
    return {name: parse_certificate((await harness.secret(name)).data["tls.crt"]).fingerprint for name in ALL}


async def trusted(harness: TlsHarness, name: str) -> set[str]:
    return {fact.key_id for fact in parse_chain((await harness.secret(name)).data["ca.crt"])}


async def test_first_reconcile_issues_everything_and_the_second_nothing() -> None:
    async with tls_harness(mode="Own") as harness:
        assert await harness.turn() == ["MakeAuthority", "Certify peer server client"]
        harness.start()
        assert await harness.turn() == []
        authority = parse_certificate((await harness.secret("db-ca")).data["tls.crt"])
        for name in ALL:
            leaf = parse_certificate((await harness.secret(name)).data["tls.crt"])
            assert leaf.issuer_key_id == authority.key_id
            assert await trusted(harness, name) == {authority.key_id}
        client = parse_certificate((await harness.secret("db-client-tls")).data["tls.crt"])
        assert (client.common_name, client.names) == (ROOT, ())
        credentials = (await harness.see()).credentials
        assert credentials is not None
        assert credentials.server_name == "db-client.default.svc"


async def test_repeated_calls_change_nothing() -> None:
    async with tls_harness(mode="Own") as harness:
        await harness.turn()
        before = await fingerprints(harness)
        for name in ("db-ca", *ALL):  # the caches do not show the Secrets yet
            harness.world.store(SECRET).discard("default", name)
        with pytest.raises(Conflict):
            await harness.turn()
        assert await fingerprints(harness) == before


async def test_certificate_is_renewed_while_the_spec_is_rejected() -> None:
    """An invalid spec may stay for months, and expired certificates would disconnect the members."""
    async with tls_harness(mode="Own", validity="2160h") as harness:
        await harness.turn()
        harness.start()
        shrunk = msgspec.structs.replace(harness.resource.spec, storage=Storage(size="4Gi"))
        for days, calls in ((30, []), (61, [IssueCertificates])):
            observed = msgspec.structs.replace(
                await harness.see(), now=harness.now + days * DAY, spec=shrunk, shrinking_refused=True
            )
            plan = analyze(observed)
            assert (plan.rejects_spec, plan.reasons[0].code) == (True, "StorageShrinks")
            assert [type(step.action) for step in plan.steps] == calls
            assert plan.requeue_after


async def test_certificate_is_renewed_after_two_thirds_without_a_restart() -> None:
    async with tls_harness(mode="Own", validity="2160h") as harness:
        await harness.turn()
        harness.start()
        template = harness.template
        before = await fingerprints(harness)
        harness.now += 59 * DAY
        assert await harness.turn() == []
        harness.now += 2 * DAY
        assert await harness.turn() == ["Certify peer server client"]
        assert set((await fingerprints(harness)).values()).isdisjoint(before.values())
        assert harness.template == template
        assert await harness.turn() == []


async def test_extra_names_reissue_only_the_server_certificate() -> None:
    async with tls_harness(mode="Own") as harness:
        await harness.turn()
        harness.start()
        async with tls_harness(mode="Own", names=["etcd.example.com"]) as other:
            harness.resource = other.resource
        assert await harness.turn() == ["Certify server"]
        assert "etcd.example.com" in parse_certificate((await harness.secret("db-server-tls")).data["tls.crt"]).names


async def test_deleted_certificate_is_reissued() -> None:
    async with tls_harness(mode="Own") as harness:
        await harness.turn()
        harness.start()
        await harness.lose("db-client-tls")
        assert await harness.turn() == ["Certify client"]


async def test_ca_rotation_adds_trust_first_and_removes_it_last() -> None:
    async with tls_harness(mode="Own") as harness:
        await harness.turn()
        harness.start()
        old = parse_certificate((await harness.secret("db-ca")).data["tls.crt"]).key_id
        first = await fingerprints(harness)
        harness.annotate(rotate_authority="once")

        assert await harness.turn() == ["RotateAuthority"]
        assert await harness.turn() == ["Trust peer server client"]
        new = parse_certificate((await harness.secret("db-ca")).data["tls.crt"]).key_id
        assert new != old
        for name in ALL:
            assert await trusted(harness, name) == {old, new}
        assert await fingerprints(harness) == first, "no new certificate may be served until all members trust its CA"
        assert await_ca_rotation(await harness.see())

        harness.start("db-0", "db-1")
        assert await harness.turn() == []
        harness.start("db-2")
        assert await harness.turn() == ["Certify peer client"]
        assert await harness.turn() == ["CompleteRotation"]

        harness.annotate(rotate_authority="once", drop_former_authority="once")
        assert await harness.turn() == ["Certify server"]
        for name in ALL:
            assert parse_certificate((await harness.secret(name)).data["tls.crt"]).issuer_key_id == new
        harness.stale = ("db-1",)
        assert await harness.turn() == [], "db-1 still serves a certificate of the previous CA"
        harness.stale = ()
        assert certificates(await harness.see()).may_remove_previous_ca
        assert await harness.turn() == ["DropAuthority"]
        assert await harness.turn() == ["Trust peer server client"]
        for name in ALL:
            assert await trusted(harness, name) == {new}
        harness.start()
        assert await harness.turn() == []
        assert not (await harness.see()).tls.rotating


async def rotate(harness: TlsHarness) -> None:
    """Reconcile until all members trust the new CA."""
    await harness.turn()
    harness.start()
    harness.annotate(rotate_authority="once")
    for _ in range(4):
        await harness.turn()
        harness.start()


async def test_previous_ca_is_trusted_until_the_day_before_it_expires() -> None:
    async with tls_harness(mode="Own") as harness:
        await rotate(harness)
        assert await harness.turn() == []
        harness.now += CA_LIFETIME_SECONDS - DAY - 600
        for _ in range(5):  # the second CA is due for rotation by now
            assert "DropAuthority" not in await harness.turn()
            harness.start()
        assert await harness.turn() == []
        harness.now += 600
        assert await harness.turn() == ["DropAuthority"]


async def test_previous_ca_is_not_removed_without_quorum() -> None:
    """The call would fail and block the steps after it, including those that restore the quorum."""
    async with tls_harness(mode="Own") as harness:
        await rotate(harness)
        harness.annotate(rotate_authority="once", drop_former_authority="once")
        await harness.turn()
        observed = await harness.see()
        made = observed.stateful_set
        assert made is not None
        stopped = msgspec.structs.replace(made, replicas=0)
        assert len(certificate_steps(observed)) == 1
        silent = msgspec.structs.replace(observed, members=())
        assert certificate_steps(silent) == ()
        for there in (stopped, None):
            assert certificate_steps(msgspec.structs.replace(silent, pods=(), stateful_set=there)) == ()


async def test_certificate_needed_during_rotation_is_issued_by_the_previous_ca() -> None:
    async with tls_harness(mode="Own") as harness:
        await harness.turn()
        harness.start()
        old = parse_certificate((await harness.secret("db-ca")).data["tls.crt"]).key_id
        harness.annotate(rotate_authority="once")
        await harness.turn()
        await harness.lose("db-server-tls")
        assert await harness.turn() == ["Certify server by the previous CA", "Trust peer client"]
        assert parse_certificate((await harness.secret("db-server-tls")).data["tls.crt"]).issuer_key_id == old


async def test_ca_is_rotated_automatically_long_before_it_expires() -> None:
    async with tls_harness(mode="Own", validity="60000h") as harness:
        await harness.turn()
        harness.start()
        harness.now += 6 * 365 * DAY
        await harness.turn()
        assert await harness.turn() == []
        harness.now += 365 * DAY
        assert "RotateAuthority" in await harness.turn()


async def test_ca_is_not_rotated_while_members_are_down() -> None:
    async with tls_harness(mode="Own") as harness:
        await harness.turn()
        harness.start()
        harness.start()
        harness.trusts["db-1"] = "0"
        harness.annotate(rotate_authority="once")
        assert await harness.turn() == []


async def test_deleted_ca_is_replaced() -> None:
    async with tls_harness(mode="Own") as harness:
        await harness.turn()
        harness.start()
        old = parse_certificate((await harness.secret("db-ca")).data["tls.crt"]).key_id
        await harness.lose("db-ca")
        assert await harness.turn() == ["MakeAuthority"]
        assert harness.template == "2"
        assert await harness.turn() == ["Trust peer server client"]
        new = parse_certificate((await harness.secret("db-ca")).data["tls.crt"]).key_id
        assert await trusted(harness, "db-server-tls") == {old, new}
        harness.start()
        assert await harness.turn() == ["Certify peer client"]


async def test_unmanaged_secret_is_not_modified() -> None:
    async with tls_harness(mode="Own") as harness:
        await harness.put("db-ca", {"tls.crt": b"mine"})
        observed = await harness.see()
        assert observed.tls.taken == ("db-ca",)
        with pytest.raises(Refused, match="db-ca is needed for certificates but is not managed by the operator"):
            validate_certificates(observed)


async def test_old_version_recommends_a_mode_that_yaml_reads_as_text() -> None:
    async with tls_harness(mode="Own") as harness:
        observed = await harness.see()
    old = msgspec.structs.replace(observed, spec=msgspec.structs.replace(observed.spec, version="3.3.27"))
    with pytest.raises(Refused, match="mode Secrets or Disabled"):
        validate_tls_spec(old)
