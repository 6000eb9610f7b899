"""Certificates: what is made when, a user's own, and that nobody is ever shown one that he does not trust."""

from __future__ import annotations

import pytest

from common.certificates.generate import generate_ca, issue_certificate
from common.certificates.parse import parse_certificate, parse_chain
from common.certificates.rules import CA_OVERLAP_SECONDS
from common.certificates.spec import KeyPair, Subject
from common.control.plan import Refused
from es_operator.analyze import analyze
from es_operator.observe.auth import read_credentials
from es_operator.rules.tls import (
    CLIENT_TRUST_DELAY_SECONDS,
    await_ca_rotation,
    can_remove_previous_ca,
    certificate_steps,
)
from es_operator.rules.validation_security import check_certificates
from tests.support.es.observations import node_set, replaced, spec_of
from tests.support.es.security import DAY, Stage, stage

HTTP, BETWEEN, AUTHORITY = "c-es-http-tls", "c-es-transport-tls", "c-es-ca"


async def fingerprint(play: Stage, name: str = HTTP) -> str:
    return parse_certificate((await play.secret(name)).data["tls.crt"]).fingerprint


async def trusted(play: Stage, name: str = HTTP) -> set[str]:
    return {fact.key_id for fact in parse_chain((await play.secret(name)).data["ca.crt"])}


def own_pair(now: float, *names: str, life: float = 30 * DAY) -> tuple[KeyPair, KeyPair]:
    authority = generate_ca("company", now)
    return issue_certificate(authority, Subject(common_name="search", names=names, server=True), now, life), authority


async def test_at_first_all_is_made_in_one_look_and_nothing_at_the_second() -> None:
    async with stage() as play:
        assert await play.turn() == [
            "MakeAuthority", "Certify http transport", "WriteUsers elastic triad-operator",
        ]  # fmt: skip
        assert await play.turn() == []
        shown = parse_certificate((await play.secret(HTTP)).data["tls.crt"])
        assert {"c-es", "c-es.ns.svc", "*.c-es-discovery.ns.svc", "localhost"} <= set(shown.names)
        found = await read_credentials(play.key, (await play.see()).layout, play.world)
        assert found is not None
        assert (found.user, found.server_name) == ("triad-operator", "c-es.ns.svc")
        assert found.password not in repr(found)


async def test_who_shows_the_certificate_for_clients_is_admitted_as_no_node() -> None:
    from cryptography import x509
    from cryptography.x509.oid import ExtendedKeyUsageOID

    async with stage() as play:
        await play.turn()
        uses = {}
        for name in (HTTP, BETWEEN):
            certificate = x509.load_pem_x509_certificate((await play.secret(name)).data["tls.crt"])
            uses[name] = set(certificate.extensions.get_extension_for_class(x509.ExtendedKeyUsage).value)
        assert ExtendedKeyUsageOID.CLIENT_AUTH not in uses[HTTP]
        assert ExtendedKeyUsageOID.CLIENT_AUTH in uses[BETWEEN]


async def test_certificates_are_renewed_in_time_and_nodes_are_told() -> None:
    async with stage() as play:
        await play.start()
        (first,) = {step.action.told.digest for step in (await play.told()).steps}
        play.now += 59 * DAY
        assert await play.turn() == []
        play.now += 2 * DAY
        assert await play.turn() == ["Certify http transport"]
        assert await play.turn() == []
        (second,) = {step.action.told.digest for step in (await play.told()).steps}
        assert first != second


async def test_they_are_renewed_also_while_a_mistake_holds_all_else() -> None:
    """It may stay there for months: the cluster serves, until its nodes no longer let each other in."""
    async with stage() as play:
        await play.start()
        play.edit(spec_of(node_set(roles=["data"])))
        for days, calls in ((30, []), (61, ["Certify"])):
            plan = analyze(replaced(await play.see(), now=play.now + days * DAY))
            assert (plan.refused, plan.reasons[0].code) == (True, "NoMasters")
            assert [type(step.action).__name__ for step in plan.steps] == calls
            assert plan.requeue_after


async def test_trust_comes_first_clients_have_a_day_and_the_former_goes_last() -> None:
    async with stage() as play:
        await play.start()
        (old,) = await trusted(play)
        before = await fingerprint(play)
        play.edit(spec_of(), rotate_authority="2026-11")
        assert await play.turn() == ["RotateAuthority"]
        play.unfollowed = {"untrusting_pods": ("c-es-all-0",)}
        assert await play.turn() == ["Trust http transport"]
        assert len(await trusted(play)) == 2
        held = await_ca_rotation(await play.see())
        assert held is not None
        assert held.reasons[0].code == "RotatingAuthority"
        play.unfollowed = {}
        assert await play.turn() == [], "clients that read whom they trust when they start have yet to follow"
        assert await fingerprint(play) == before
        play.now += CLIENT_TRUST_DELAY_SECONDS + 1
        assert await play.turn() == ["Certify http transport"]
        assert parse_certificate((await play.secret(HTTP)).data["tls.crt"]).issuer_key_id != old
        play.unfollowed = {"stale": ("c-es-all-0",)}
        play.now += CA_OVERLAP_SECONDS + 301
        assert not can_remove_previous_ca(await play.see()), "a node still shows the former certificate"
        play.unfollowed = {}
        assert can_remove_previous_ca(await play.see())


async def test_a_person_may_end_both_days() -> None:
    async with stage() as play:
        await play.start()
        play.edit(spec_of(), rotate_authority="x", drop_former_authority="x")
        assert await play.turn() == ["RotateAuthority"]
        assert await play.turn() == ["Certify http transport"]
        assert can_remove_previous_ca(await play.see())


async def test_no_authority_is_dropped_while_the_cluster_does_not_answer() -> None:
    """It would be refused, and all that comes after it with it: nothing could bring the cluster back."""
    async with stage() as play:
        await play.start()
        play.edit(spec_of(), rotate_authority="x", drop_former_authority="x")
        await play.turn()
        await play.turn()
        observed = await play.see()
        assert len(certificate_steps(observed)) == 1
        assert certificate_steps(replaced(observed, cluster=None)) == ()


async def test_a_users_certificate_is_copied_whenever_it_changes() -> None:
    async with stage() as play:
        await play.start()
        pair, authority = own_pair(play.now, "search.example.com")
        data = {"tls.crt": pair.certificate, "tls.key": pair.key, "ca.crt": authority.certificate}
        await play.put("mine", data)
        play.edit(spec_of(tls={"mode": "Secrets", "httpSecret": "mine"}))
        assert await play.turn() == ["CopyCertificate"]
        assert await play.turn() == []
        assert await fingerprint(play) == parse_certificate(pair.certificate).fingerprint
        found = await read_credentials(play.key, (await play.see()).layout, play.world)
        assert found is not None
        assert found.server_name == "search.example.com"
        another, _ = own_pair(play.now, "search.example.com")
        await play.put("mine", {**data, "tls.crt": another.certificate, "tls.key": another.key})
        assert await play.turn() == ["CopyCertificate"]
        play.edit(spec_of())
        assert await play.turn() == ["Certify http"], "taken out, the operator makes one again, and no node restarts"


@pytest.mark.parametrize(
    ("changed", "said"),
    [
        ({"tls.key": b""}, "the key cannot be read"),
        ({"tls.crt": b"nonsense"}, "a PEM certificate is missing or malformed"),
        ({"ca.crt": None}, "lacks ca.crt"),
        (None, "is not there"),
        ("expired", "has expired"),
    ],
)
async def test_one_that_cannot_be_used_is_refused_at_first_and_left_alone_later(changed: object, said: str) -> None:
    async with stage(spec_of(tls={"mode": "Secrets", "httpSecret": "mine"})) as play:
        pair, authority = own_pair(play.now - 2 * DAY, "x.example.com", life=DAY if changed == "expired" else 9 * DAY)
        data = {"tls.crt": pair.certificate, "tls.key": pair.key, "ca.crt": authority.certificate}
        if isinstance(changed, dict):
            data = {k: v for k, v in {**data, **changed}.items() if v is not None}
        if changed is not None:
            await play.put("mine", data)
        with pytest.raises(Refused, match=said):
            check_certificates(await play.see())
        play.runs = True
        check_certificates(await play.see())
        assert "CopyCertificate" not in await play.turn()


async def test_the_secret_of_2017_that_a_user_brings_is_used() -> None:
    old = {
        "client-node-replicas": 1, "master-node-replicas": 3, "data-node-replicas": 3,
        "elastic-search-image": "docker.elastic.co/elasticsearch/elasticsearch:8.19.0",
    }  # fmt: skip
    async with stage(old, "2017") as play:
        assert "Certify http transport known" in await play.turn()
        made = await play.secret("es-certs-c")
        assert made.data["ca.pem"] == made.data["ca.crt"], "as its users mounted it"
    async with stage(old, "2017") as play:
        pair, authority = own_pair(play.now, "elasticsearch-c")
        theirs = {"node.pem": pair.certificate, "node-key.pkcs8.pem": pair.key, "ca.pem": authority.certificate}
        await play.put("es-certs-c", theirs)
        assert {"Certify transport", "CopyCertificate"} <= set(await play.turn())
        assert await fingerprint(play, "es-http-certs-c") == parse_certificate(pair.certificate).fingerprint


async def test_secrets_outlive_the_cluster_where_that_is_asked_for() -> None:
    old = {
        "master-node-replicas": 1, "data-node-replicas": 1, "keep-secrets-on-delete": True,
        "elastic-search-image": "elasticsearch:8.19.0",
    }  # fmt: skip
    async with stage(old, "2017") as play:
        await play.turn()
        owners = [secret["metadata"].get("ownerReferences") for secret in play.api.objects["secrets"].values()]
        assert owners
        assert not any(owners)
