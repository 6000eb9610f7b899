"""Authorities and what they certify, judged by OpenSSL as a client and a server would."""

from __future__ import annotations

import ssl
import time
from pathlib import Path

import pytest

from common.certificates.generate import CA_LIFETIME_SECONDS, generate_ca, issue_certificate
from common.certificates.parse import (
    InvalidCertificate,
    bundle_digest,
    check_key_pair,
    merge_bundles,
    parse_certificate,
    parse_chain,
)
from common.certificates.spec import KeyPair, Subject, renewal_time

NOW = time.time()
DAY = 86400.0
SERVER = Subject(common_name="db", names=("db-client.default.svc", "*.db.default.svc", "127.0.0.1", "::1"), server=True)
CLIENT = Subject(common_name="root", client=True)


@pytest.fixture(scope="module")
def authority() -> KeyPair:
    return generate_ca("db authority", NOW)


def shake_hands(
    folder: Path, server: KeyPair, client: KeyPair, name: str, trusted: bytes, *, trusted_by_server: bytes | None = None
) -> None:
    """A whole handshake in memory, each side checking the other. Raises ssl.SSLError where one refuses."""
    for role, pair in (("server", server), ("client", client)):
        (folder / f"{role}.crt").write_bytes(pair.certificate)
        (folder / f"{role}.key").write_bytes(pair.key)
    asked = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    asked.verify_mode = ssl.CERT_REQUIRED
    asked.load_verify_locations(cadata=(trusted_by_server or trusted).decode())
    asked.load_cert_chain(folder / "server.crt", folder / "server.key")
    asking = ssl.create_default_context(cadata=trusted.decode())
    asking.load_cert_chain(folder / "client.crt", folder / "client.key")
    to_server, to_client = ssl.MemoryBIO(), ssl.MemoryBIO()
    ends = [
        asking.wrap_bio(to_client, to_server, server_hostname=name),
        asked.wrap_bio(to_server, to_client, server_side=True),
    ]
    pending = list(ends)
    for _ in range(6):
        for end in list(pending):
            try:
                end.do_handshake()
                pending.remove(end)
            except ssl.SSLWantReadError:
                pass
    assert not pending


@pytest.mark.parametrize("name", ["db-client.default.svc", "db-0.db.default.svc", "127.0.0.1", "::1"])
def test_both_sides_accept_each_other(authority: KeyPair, tmp_path: Path, name: str) -> None:
    server, client = issue_certificate(authority, SERVER, NOW, DAY), issue_certificate(authority, CLIENT, NOW, DAY)
    shake_hands(tmp_path, server, client, name, authority.certificate)


@pytest.mark.parametrize("name", ["db.default.svc", "a.db-0.db.default.svc", "other.default.svc", "127.0.0.2"])
def test_no_other_name_is_accepted(authority: KeyPair, tmp_path: Path, name: str) -> None:
    server, client = issue_certificate(authority, SERVER, NOW, DAY), issue_certificate(authority, CLIENT, NOW, DAY)
    with pytest.raises(ssl.SSLError, match="mismatch"):
        shake_hands(tmp_path, server, client, name, authority.certificate)


def test_a_client_cannot_pass_for_a_server_nor_a_stranger_for_a_client(authority: KeyPair, tmp_path: Path) -> None:
    server, client = issue_certificate(authority, SERVER, NOW, DAY), issue_certificate(authority, CLIENT, NOW, DAY)
    with pytest.raises(ssl.SSLError, match="unsuitable certificate purpose"):
        shake_hands(
            tmp_path,
            issue_certificate(authority, Subject(common_name="x", names=("x",), client=True), NOW, DAY),
            client,
            "x",
            authority.certificate,
        )
    stranger = generate_ca("db authority", NOW)
    with pytest.raises(ssl.SSLError):
        shake_hands(
            tmp_path, server, issue_certificate(stranger, CLIENT, NOW, DAY), SERVER.names[0], authority.certificate
        )


def test_under_a_bundle_of_both_authorities_old_and_new_certificates_are_good(
    authority: KeyPair, tmp_path: Path
) -> None:
    newer = generate_ca("db authority", NOW)
    both = merge_bundles([authority.certificate, newer.certificate])
    for one, other in ((authority, newer), (newer, authority)):
        server, client = issue_certificate(one, SERVER, NOW, DAY), issue_certificate(other, CLIENT, NOW, DAY)
        shake_hands(tmp_path, server, client, SERVER.names[0], both)


def test_a_certificate_says_what_decisions_rest_on(authority: KeyPair) -> None:
    said = parse_certificate(issue_certificate(authority, SERVER, NOW, DAY).certificate)
    assert (said.common_name, said.names, said.certifies) == ("db", SERVER.names, False)
    assert said.issuer_key_id == parse_certificate(authority.certificate).key_id != ""
    assert said.not_before < NOW < said.not_after
    assert abs(said.not_after - NOW - DAY) < 2
    root = parse_certificate(authority.certificate)
    assert root.certifies
    assert abs(root.not_after - NOW - CA_LIFETIME_SECONDS) < 2


def test_no_certificate_outlives_its_authority(authority: KeyPair) -> None:
    short = generate_ca("short", NOW, lifetime=DAY)
    assert (
        parse_certificate(issue_certificate(short, SERVER, NOW, 90 * DAY).certificate).not_after
        <= parse_certificate(short.certificate).not_after
    )


def test_a_bundle_holds_each_once_and_its_digest_knows_no_order(authority: KeyPair) -> None:
    one, other = authority.certificate, generate_ca("b", NOW).certificate
    assert len(parse_chain(merge_bundles([one, other, one]))) == 2
    assert bundle_digest(one + other) == bundle_digest(b"# both\n" + other + b"\n" + one) != bundle_digest(one)


def test_what_is_no_certificate_or_no_pair_is_told_without_showing_it(authority: KeyPair) -> None:
    leaf = issue_certificate(authority, CLIENT, NOW, DAY)
    check_key_pair(leaf.certificate, leaf.key)
    with pytest.raises(InvalidCertificate, match="not that of the certificate"):
        check_key_pair(leaf.certificate, authority.key)
    for nonsense in (b"", b"s3cret", leaf.key):
        with pytest.raises(InvalidCertificate) as told:
            parse_certificate(nonsense)
        assert "s3cret" not in str(told.value)
    with pytest.raises(InvalidCertificate, match="without a password"):
        check_key_pair(leaf.certificate, b"s3cret")


def test_no_key_shows_in_a_representation(authority: KeyPair) -> None:
    assert "PRIVATE" in authority.key.decode()
    assert "PRIVATE" not in repr(authority) + str(authority)


def test_renewal_is_due_after_two_thirds() -> None:
    assert renewal_time(0.0, 90 * DAY) == 60 * DAY


def test_another_subject_has_another_digest() -> None:
    assert SERVER.digest == Subject(common_name="db", names=SERVER.names, server=True).digest
    assert SERVER.digest != Subject(common_name="db", names=SERVER.names, server=True, client=True).digest
