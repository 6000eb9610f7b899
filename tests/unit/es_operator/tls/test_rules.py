"""Issued and user-provided certificates. No client or node is ever served one that it does not trust."""

from __future__ import annotations

import json

import pytest

from common.control.plan import Refused
from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.parse import parse_certificate, parse_chain
from common.features.certificates.secret_annotations import ISSUING_KEY_ID, PREVIOUS_CAS, SPENT_REMOVAL
from common.features.certificates.spec import KeyPair, Subject
from common.sdk import SECRET, OperationType
from es_operator.analyze import analyze
from es_operator.auth.observe import read_credentials
from es_operator.cluster.validation_security import check_certificates
from es_operator.operations.rules import cluster_gate
from es_operator.tls.rules import (
    await_ca_rotation,
    certificate_steps,
    certificates,
)
from tests.support.actions import action_name
from tests.support.es.observations import node_set, replaced, spec_of
from tests.support.es.security import DAY, Stage, stage

HTTP = "c-es-http-tls"
BETWEEN = "c-es-transport-tls"
AUTHORITY = "c-es-ca"


async def fingerprint(play: Stage, name: str = HTTP) -> str:
    return parse_certificate((await play.secret(name)).data["tls.crt"]).fingerprint


async def trusted(play: Stage, name: str = HTTP) -> set[str]:
    return {fact.key_id for fact in parse_chain((await play.secret(name)).data["ca.crt"])}


def own_pair(now: float, *names: str, life: float = 30 * DAY) -> tuple[KeyPair, KeyPair]:
    authority = generate_ca("company", now)
    return issue_certificate(authority, Subject(common_name="search", names=names, server=True), now, life), authority


async def test_everything_is_issued_in_the_first_reconcile() -> None:
    async with stage() as play:
        assert await play.turn() == [
            "MakeAuthority", "Certify http transport", "WriteUsers elastic triad-operator",
        ]  # fmt: skip
        assert await play.turn() == []
        shown = parse_certificate((await play.secret(HTTP)).data["tls.crt"])
        assert {"c-es", "c-es.ns.svc", "*.c-es-discovery.ns.svc", "localhost"} <= set(shown.names)
        observed = await play.see()
        found = await read_credentials(observed, observed.tls.config, play.world)
        assert found is not None
        assert (found.user, found.server_name) == ("triad-operator", "c-es.ns.svc")
        assert found.password not in repr(found)


async def test_http_certificate_is_not_accepted_as_a_node_certificate() -> None:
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


async def test_certificates_are_renewed_in_time_and_pods_are_refreshed() -> None:
    async with stage() as play:
        await play.start()
        (first,) = {step.action.told.digest for step in (await play.refresh_plan()).steps}
        play.now += 59 * DAY
        assert await play.turn() == []
        play.now += 2 * DAY
        assert await play.turn() == ["Certify http transport"]
        assert await play.turn() == []
        (second,) = {step.action.told.digest for step in (await play.refresh_plan()).steps}
        assert first != second


async def test_certificates_are_renewed_despite_an_invalid_spec() -> None:
    """A spec can stay invalid for months, and the cluster works only until its certificates expire."""
    async with stage() as play:
        await play.start()
        play.edit(spec_of(node_set(roles=["data"])))
        for days, calls in ((30, []), (61, ["Certify"])):
            plan = analyze(replaced(await play.see(), now=play.now + days * DAY))
            assert (plan.refused, plan.reasons[0].code) == (True, "NoMasters")
            assert [action_name(step.action) for step in plan.steps] == calls
            assert plan.requeue_after


async def test_ca_rotation_adds_trust_then_waits_for_clients_and_removes_the_previous_ca_last() -> None:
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
        assert await play.turn() == ["CompleteRotation"]
        assert await play.turn() == [], "clients that load their CAs at startup need time"
        assert await fingerprint(play) == before
        play.now += 61 * DAY
        assert await play.turn() == ["Certify http transport by the former"]
        observed = await play.see()
        assert cluster_gate(observed).find(OperationType.CA_ROTATION) is None
        assert "AuthorityRotated" in {condition.reason for condition in analyze(observed).conditions}
        play.edit(spec_of(), rotate_authority="2026-11", drop_former_authority="2026-11")
        assert await play.turn() == ["Certify http transport"]
        assert parse_certificate((await play.secret(HTTP)).data["tls.crt"]).issuer_key_id != old
        play.unfollowed = {"stale": ("c-es-all-0",)}
        assert not certificates(await play.see()).may_remove_previous_ca, "a node still serves the previous certificate"
        play.unfollowed = {}
        assert certificates(await play.see()).may_remove_previous_ca


async def test_upgrade_during_a_rotation_reissues_no_certificate() -> None:
    """A reissue would restart Kibana, and OpenSearch before 2.19.1."""
    async with stage() as play:
        await play.start()
        play.edit(spec_of(), rotate_authority="a", drop_former_authority="a")
        assert await play.turn() == ["RotateAuthority"]
        assert await play.turn() == ["Certify http transport"]
        stored = play.api.objects["secrets"]["ns", AUTHORITY]
        for name in (PREVIOUS_CAS, ISSUING_KEY_ID, SPENT_REMOVAL):  # the releases did not write them
            del stored["metadata"]["annotations"][name]
        play.world.remember(SECRET, json.dumps(await play.api.put("secrets", stored)).encode())
        play.edit(spec_of(), rotate_authority="a", drop_former_authority="")
        assert [await play.turn() for _ in range(3)] == [["ScheduleOverlap"], ["CompleteRotation"], []]
        play.now += DAY
        assert certificates(await play.see()).may_remove_previous_ca


async def test_user_can_skip_both_waiting_periods() -> None:
    async with stage() as play:
        await play.start()
        play.edit(spec_of(), rotate_authority="x", drop_former_authority="x")
        assert await play.turn() == ["RotateAuthority"]
        assert await play.turn() == ["Certify http transport"]
        assert certificates(await play.see()).may_remove_previous_ca


async def test_previous_ca_is_not_removed_while_the_cluster_is_unreachable() -> None:
    """The step would fail and block all later steps, including those that could recover the cluster."""
    async with stage() as play:
        await play.start()
        play.edit(spec_of(), rotate_authority="x", drop_former_authority="x")
        await play.turn()
        await play.turn()
        observed = await play.see()
        assert len(certificate_steps(observed)) == 1
        assert certificate_steps(replaced(observed, cluster=None)) == ()


async def test_user_certificate_is_copied_whenever_it_changes() -> None:
    async with stage() as play:
        await play.start()
        pair, authority = own_pair(play.now, "search.example.com")
        data = {"tls.crt": pair.certificate, "tls.key": pair.key, "ca.crt": authority.certificate}
        await play.put("mine", data)
        play.edit(spec_of(tls={"mode": "Secrets", "httpSecret": "mine"}))
        assert await play.turn() == ["CopyCertificate"]
        assert await play.turn() == []
        assert await fingerprint(play) == parse_certificate(pair.certificate).fingerprint
        observed = await play.see()
        found = await read_credentials(observed, observed.tls.config, play.world)
        assert found is not None
        assert found.server_name == "search.example.com"
        another = issue_certificate(authority, Subject(common_name="search", server=True), play.now, DAY)
        await play.put("mine", {**data, "tls.crt": another.certificate, "tls.key": another.key})
        assert await play.turn() == ["CopyCertificate"]
        play.edit(spec_of())
        assert await play.turn() == ["Certify http"], (
            "without the Secret the operator issues a certificate again, and no node restarts"
        )


@pytest.mark.parametrize(
    ("changed", "message"),
    [
        ({"tls.key": b""}, "the key cannot be read"),
        ({"tls.crt": b"nonsense"}, "a PEM certificate is missing or malformed"),
        ({"ca.crt": None}, "lacks ca.crt"),
        (None, "does not exist"),
        ("expired", "an expired certificate"),
    ],
)
async def test_unusable_certificate_is_refused_for_a_new_cluster_and_ignored_later(
    changed: object, message: str
) -> None:
    async with stage(spec_of(tls={"mode": "Secrets", "httpSecret": "mine"})) as play:
        pair, authority = own_pair(play.now - 2 * DAY, "x.example.com", life=DAY if changed == "expired" else 9 * DAY)
        data = {"tls.crt": pair.certificate, "tls.key": pair.key, "ca.crt": authority.certificate}
        if isinstance(changed, dict):
            data = {k: v for k, v in {**data, **changed}.items() if v is not None}
        if changed is not None:
            await play.put("mine", data)
        with pytest.raises(Refused, match=message):
            check_certificates(await play.see())
        play.runs = True
        check_certificates(await play.see())
        assert "CopyCertificate" not in await play.turn()


async def test_user_provided_legacy_secret_is_used() -> None:
    old = {
        "client-node-replicas": 1, "master-node-replicas": 3, "data-node-replicas": 3,
        "elastic-search-image": "docker.elastic.co/elasticsearch/elasticsearch:8.19.0",
    }  # fmt: skip
    async with stage(old, "2017") as play:
        assert "Certify http transport known" in await play.turn()
        secret = await play.secret("es-certs-c")
        assert secret.data["ca.pem"] == secret.data["ca.crt"], "the layout that legacy clients mount"
    async with stage(old, "2017") as play:
        pair, authority = own_pair(play.now, "elasticsearch-c")
        theirs = {"node.pem": pair.certificate, "node-key.pkcs8.pem": pair.key, "ca.pem": authority.certificate}
        await play.put("es-certs-c", theirs)
        assert {"Certify transport", "CopyCertificate"} <= set(await play.turn())
        assert await fingerprint(play, "es-http-certs-c") == parse_certificate(pair.certificate).fingerprint


@pytest.mark.parametrize("keep", [True, None, False])
async def test_secrets_outlive_the_cluster_unless_declined(keep) -> None:
    old = {
        "master-node-replicas": 1, "data-node-replicas": 1,
        **({} if keep is None else {"keep-secrets-on-delete": keep}),
        "elastic-search-image": "elasticsearch:8.19.0",
    }  # fmt: skip
    async with stage(old, "2017") as play:
        await play.turn()
        owners = [secret["metadata"].get("ownerReferences") for secret in play.api.objects["secrets"].values()]
        assert {bool(owner) for owner in owners} == {keep is False}
