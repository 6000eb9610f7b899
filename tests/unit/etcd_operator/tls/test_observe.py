"""Modes Secrets and CertManager: provided certificates are read and checked, but never changed."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import msgspec
import pytest

from common.control.plan import Apply, Refused
from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.spec import KeyPair, Subject
from etcd_operator.analyze import analyze
from etcd_operator.backup.jobs.source import SnapshotClient
from etcd_operator.backup.objects import observed_source
from etcd_operator.tls.objects import member_volumes
from etcd_operator.tls.observation import TLS_OFF, TlsConfig, TlsSwitch
from etcd_operator.tls.observe import peer_credentials
from etcd_operator.tls.rules import await_certificates, validate_certificates
from tests.support.etcd.observations import KEY, accepting, applied, new
from tests.support.etcd.tls import DAY, TlsHarness, tls_harness

SECRETS = {"mode": "Secrets", "peerSecret": "peers", "serverSecret": "servers", "clientSecret": "mine"}
NAMES = ("*.db.default.svc", "db-client.default.svc")
STANDARD = ("tls.crt", "tls.key", "ca.crt")


def made(
    authority: KeyPair, play: TlsHarness, names: tuple[str, ...] = NAMES, under: tuple[str, ...] = STANDARD, **kw: Any
):
    subject = Subject(common_name="root", names=names, server=True, client=True)
    pair = issue_certificate(authority, subject, play.now, kw.get("life", 365 * DAY))
    values = (pair.certificate, kw.get("key", pair.key), kw.get("authorities", authority.certificate))
    return dict(zip(under, values, strict=True))


async def given(play: TlsHarness, authority: KeyPair | None = None, **instead: dict[str, bytes]) -> None:
    authority = authority or generate_ca("corp", play.now)
    for name in ("peers", "servers", "mine"):
        await play.put(name, instead.get(name) or made(authority, play))


async def refusal(play: TlsHarness) -> str:
    with pytest.raises(Refused) as raised:
        validate_certificates(await play.see())
    return str(raised.value)


async def test_valid_secrets_are_used_and_never_written() -> None:
    async with tls_harness(**SECRETS) as play:
        await given(play)
        observed = await play.see()
        validate_certificates(observed)
        assert await play.turn() == []
        assert not [r for r in play.api.requests if r[0] != "GET"]
        assert observed.credentials is not None
        assert observed.credentials.server_name == "db-client.default.svc"
        assert observed.tls.expires == pytest.approx(play.now + 365 * DAY, abs=2)


async def test_each_generation_of_file_names_is_understood() -> None:
    async with tls_harness(**SECRETS) as play:
        authority = generate_ca("corp", play.now)
        await play.put("peers", made(authority, play, under=("peer.crt", "peer.key", "peer-ca.crt")))
        await play.put(
            "servers", made(authority, play, under=("client-crt.pem", "client-key.pem", "client-ca-crt.pem"))
        )
        await play.put(
            "mine", made(authority, play, under=("etcd-client.crt", "etcd-client.key", "etcd-client-ca.crt"))
        )
        observed = await play.see()
        validate_certificates(observed)
        peer, server = member_volumes(observed.tls)
        assert peer["secret"]["items"][0] == {"key": "peer.crt", "path": "tls.crt"}
        assert server["secret"]["items"][2] == {"key": "client-ca-crt.pem", "path": "ca.crt"}
        assert observed.tls.keys_of("client").all == ("etcd-client.crt", "etcd-client.key", "etcd-client-ca.crt")
        job = observed_source(observed)
        assert (job.tls_secret, job.tls_keys) == ("mine", ()), "the Job mounts every key under its own name"
        assert job.endpoints == ("https://db-client.default.svc:2379",)


async def test_peer_port_is_read_with_the_peer_certificate_and_in_plaintext_only_without_peer_tls() -> None:
    async with tls_harness(**SECRETS) as play:
        authority = generate_ca("corp", play.now)
        peers = made(authority, play, under=("peer.crt", "peer.key", "peer-ca.crt"))
        await given(play, authority, peers=peers)
        observed = (await play.see()).tls

        async def with_config(config):
            found = msgspec.structs.replace(observed, config=config)
            return await peer_credentials(KEY, play.resource.spec, found, play.world)

        (secured,) = await with_config(play.config)
        assert (secured.certificate, secured.server_name) == (peers["peer.crt"], "db-0.db.default.svc")
        assert await with_config(TLS_OFF) == (None,)
        assert await with_config(TlsConfig(switch=TlsSwitch("Advertising", play.config))) == (secured, None)
        await play.lose("peers")
        assert await with_config(play.config) == ()


async def test_missing_secret_or_key_is_named() -> None:
    async with tls_harness(**SECRETS) as play:
        await given(play)
        await play.lose("servers")
        assert "Secret servers for the server certificate does not exist" in await refusal(play)
        authority = generate_ca("corp", play.now)
        await play.put(
            "servers", {"server.crt": made(authority, play)["tls.crt"], "server-ca.crt": authority.certificate}
        )
        assert "Secret servers lacks server.key for the server certificate" in await refusal(play)
        assert (await play.see()).credentials is None


@pytest.mark.parametrize(
    ("secret", "wrong", "expected"),
    [
        ("peers", {"names": ("db-client.default.svc",)}, r"not valid for \*.db.default.svc"),
        ("servers", {"names": ("other.default.svc",)}, "not valid for db-client.default.svc"),
        ("mine", {"key": b"s3cret"}, "the key cannot be read"),
        ("mine", {"authorities": b"s3cret"}, "a PEM certificate is missing or malformed"),
    ],
)
async def test_unusable_certificate_is_rejected(secret: str, wrong: dict[str, Any], expected: str) -> None:
    async with tls_harness(**SECRETS) as play:
        authority = generate_ca("corp", play.now)
        await given(play, authority, **{secret: made(authority, play, **wrong)})
        with pytest.raises(Refused, match=expected) as raised:
            validate_certificates(await play.see())
        assert "s3cret" not in str(raised.value)
        assert secret in str(raised.value)


async def test_before_3_4_peer_certificate_needs_the_cluster_domain() -> None:
    async with tls_harness(**SECRETS) as play:
        play.resource.spec = msgspec.structs.replace(play.resource.spec, version="3.2.13")
        await given(play)
        assert "not valid for *.db.default.svc.cluster.local" in await refusal(play)
        authority = generate_ca("corp", play.now)
        await given(play, authority, peers=made(authority, play, names=(*NAMES, "*.db.default.svc.cluster.local")))
        validate_certificates(await play.see())


async def test_new_ca_restarts_members_but_a_renewal_does_not() -> None:
    async with tls_harness(**SECRETS) as play:
        authority = generate_ca("corp", play.now)
        for name in ("peers", "servers", "mine"):
            await play.put(name, made(authority, play))
        before = (await play.see()).tls.trust
        for name in ("peers", "servers", "mine"):
            await play.put(name, made(authority, play))
        assert (await play.see()).tls.trust == before
        await play.put("servers", made(authority, play, authorities=generate_ca("corp", play.now).certificate))
        assert (await play.see()).tls.trust != before


async def test_client_authentication_can_be_disabled() -> None:
    async with tls_harness(mode="Secrets", serverSecret="servers", clientAuthentication=False) as play:
        await given(play)
        observed = await play.see()
        validate_certificates(observed)
        assert observed.credentials is not None
        assert (observed.credentials.certificate, observed.credentials.key) == (b"", b"")
        assert observed_source(observed).tls_keys == ("ca.crt",), "a Job needs no key of a member"


async def test_snapshots_are_taken_by_a_name_that_the_certificate_has() -> None:
    """Legacy certificates are valid only for names with the cluster domain."""
    async with tls_harness(**SECRETS) as play:
        authority = generate_ca("corp", play.now)
        whole = "db-client.default.svc.cluster.local"
        await given(play, authority, servers=made(authority, play, names=(whole,)))
        observed = await play.see()
        validate_certificates(observed)
        assert observed_source(observed).server_name == whole


async def test_snapshots_need_no_certificate_where_members_ask_for_none(tmp_path: Path) -> None:
    async with tls_harness(mode="Secrets", serverSecret="servers", clientAuthentication=False) as play:
        authority = generate_ca("corp", play.now)
        await given(play, servers=made(authority, play, under=("server.crt", "server.key", "server-ca.crt")))
        job = observed_source(await play.see())
        assert (job.tls_secret, job.tls_keys) == ("servers", ("server-ca.crt",)), "a Job needs no key of a member"
        (tmp_path / "server-ca.crt").write_bytes(authority.certificate)
        SnapshotClient(job.endpoints, str(tmp_path), job.server_name)


ISSUER = {"mode": "CertManager", "issuerRef": {"name": "corp", "kind": "ClusterIssuer"}}


async def test_cert_manager_certificates_are_requested_and_awaited() -> None:
    async with tls_harness(**ISSUER) as play:
        observed = msgspec.structs.replace(await play.see(), stateful_set=None)
        with pytest.raises(Refused, match="install cert-manager"):
            validate_certificates(observed)
        observed = msgspec.structs.replace(
            accepting(new(tls=ISSUER), "SharedIssuer"),
            tls=msgspec.structs.replace(observed.tls, cert_manager_installed=True),
        )
        waits = await_certificates(observed)
        assert waits is not None
        assert waits.reasons[0].code == "WaitingForCertificates"
        kinds = [s.action.object["kind"] for s in analyze(observed).steps if isinstance(s.action, Apply)]
        assert kinds.count("Certificate") == 3
        assert "StatefulSet" not in kinds
        wanted = applied(observed, "Certificate", ["db-server-tls"])["spec"]
        assert "*.db.default.svc" in wanted["dnsNames"]
        assert wanted["ipAddresses"] == ["127.0.0.1", "::1"]
        assert wanted["issuerRef"] == {"name": "corp", "kind": "ClusterIssuer", "group": "cert-manager.io"}
        assert (wanted["duration"], wanted["renewBefore"]) == ("7776000s", "2592000s")


async def test_certificates_issued_by_cert_manager_are_used() -> None:
    async with tls_harness(**ISSUER) as play:
        authority = generate_ca("corp", play.now)
        for name in ("db-peer-tls", "db-server-tls", "db-client-tls"):
            await play.put(name, made(authority, play))
        observed = await play.see()
        assert observed.tls.pending == ()
        assert observed.credentials is not None
