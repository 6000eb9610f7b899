"""Generated CAs and certificates, verified by OpenSSL as a client and as a server."""

from __future__ import annotations

import ssl
import time
from pathlib import Path

import pytest

from common.features.certificates.generate import CA_LIFETIME_SECONDS, generate_ca, issue_certificate
from common.features.certificates.parse import (
    InvalidCertificate,
    bundle_digest,
    check_key_pair,
    merge_bundles,
    parse_certificate,
    parse_chain,
)
from common.features.certificates.spec import KeyPair, Subject, renewal_time

NOW = time.time()
DAY = 86400.0
SERVER = Subject(common_name="db", names=("db-client.default.svc", "*.db.default.svc", "127.0.0.1", "::1"), server=True)
CLIENT = Subject(common_name="root", client=True)


@pytest.fixture(scope="module")
def ca() -> KeyPair:
    return generate_ca("db CA", NOW)


def shake_hands(
    folder: Path, server: KeyPair, client: KeyPair, name: str, trusted: bytes, *, trusted_by_server: bytes | None = None
) -> None:
    """Run a mutual TLS handshake in memory. Raises ssl.SSLError if either side rejects the other."""
    for role, pair in (("server", server), ("client", client)):
        (folder / f"{role}.crt").write_bytes(pair.certificate)
        (folder / f"{role}.key").write_bytes(pair.key)
    asked = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    asked.verify_mode = ssl.CERT_REQUIRED
    asked.load_verify_locations(cadata=(trusted_by_server or trusted).decode())
    asked.load_cert_chain(folder / "server.crt", folder / "server.key")
    asking = ssl.create_default_context(cadata=trusted.decode())
    asking.load_cert_chain(folder / "client.crt", folder / "client.key")
    to_server = ssl.MemoryBIO()
    to_client = ssl.MemoryBIO()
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
def test_both_sides_accept_each_other(ca: KeyPair, tmp_path: Path, name: str) -> None:
    server = issue_certificate(ca, SERVER, NOW, DAY)
    client = issue_certificate(ca, CLIENT, NOW, DAY)
    shake_hands(tmp_path, server, client, name, ca.certificate)


@pytest.mark.parametrize("name", ["db.default.svc", "a.db-0.db.default.svc", "other.default.svc", "127.0.0.2"])
def test_no_other_name_is_accepted(ca: KeyPair, tmp_path: Path, name: str) -> None:
    server = issue_certificate(ca, SERVER, NOW, DAY)
    client = issue_certificate(ca, CLIENT, NOW, DAY)
    with pytest.raises(ssl.SSLError, match="mismatch"):
        shake_hands(tmp_path, server, client, name, ca.certificate)


def test_wrong_usage_and_unknown_ca_are_rejected(ca: KeyPair, tmp_path: Path) -> None:
    server = issue_certificate(ca, SERVER, NOW, DAY)
    client = issue_certificate(ca, CLIENT, NOW, DAY)
    with pytest.raises(ssl.SSLError, match="unsuitable certificate purpose"):
        shake_hands(
            tmp_path,
            issue_certificate(ca, Subject(common_name="x", names=("x",), client=True), NOW, DAY),
            client,
            "x",
            ca.certificate,
        )
    untrusted = generate_ca("db CA", NOW)
    with pytest.raises(ssl.SSLError):
        shake_hands(tmp_path, server, issue_certificate(untrusted, CLIENT, NOW, DAY), SERVER.names[0], ca.certificate)


def test_bundle_of_both_cas_accepts_old_and_new_certificates(ca: KeyPair, tmp_path: Path) -> None:
    newer = generate_ca("db CA", NOW)
    both = merge_bundles([ca.certificate, newer.certificate])
    for one, other in ((ca, newer), (newer, ca)):
        server = issue_certificate(one, SERVER, NOW, DAY)
        client = issue_certificate(other, CLIENT, NOW, DAY)
        shake_hands(tmp_path, server, client, SERVER.names[0], both)


def test_parsed_fields_match_the_issued_certificate(ca: KeyPair) -> None:
    info = parse_certificate(issue_certificate(ca, SERVER, NOW, DAY).certificate)
    assert (info.common_name, info.names, info.is_ca) == ("db", SERVER.names, False)
    assert info.issuer_key_id == parse_certificate(ca.certificate).key_id != ""
    assert info.not_before < NOW < info.not_after
    assert abs(info.not_after - NOW - DAY) < 2
    root = parse_certificate(ca.certificate)
    assert root.is_ca
    assert abs(root.not_after - NOW - CA_LIFETIME_SECONDS) < 2


def test_certificate_never_outlives_its_ca(ca: KeyPair) -> None:
    short = generate_ca("short", NOW, lifetime=DAY)
    assert (
        parse_certificate(issue_certificate(short, SERVER, NOW, 90 * DAY).certificate).not_after
        <= parse_certificate(short.certificate).not_after
    )


def test_bundle_has_no_duplicates_and_its_digest_ignores_order(ca: KeyPair) -> None:
    one = ca.certificate
    other = generate_ca("b", NOW).certificate
    assert len(parse_chain(merge_bundles([one, other, one]))) == 2
    assert bundle_digest(one + other) == bundle_digest(b"# both\n" + other + b"\n" + one) != bundle_digest(one)


def test_invalid_certificate_or_key_is_reported_but_not_quoted(ca: KeyPair) -> None:
    leaf = issue_certificate(ca, CLIENT, NOW, DAY)
    check_key_pair(leaf.certificate, leaf.key)
    with pytest.raises(InvalidCertificate, match="does not match the certificate"):
        check_key_pair(leaf.certificate, ca.key)
    for nonsense in (b"", b"s3cret", leaf.key):
        with pytest.raises(InvalidCertificate) as raised:
            parse_certificate(nonsense)
        assert "s3cret" not in str(raised.value)
    with pytest.raises(InvalidCertificate, match="in PEM format and unencrypted"):
        check_key_pair(leaf.certificate, b"s3cret")


def test_repr_hides_the_key(ca: KeyPair) -> None:
    assert "PRIVATE" in ca.key.decode()
    assert "PRIVATE" not in repr(ca) + str(ca)


def test_renewal_is_due_after_two_thirds() -> None:
    assert renewal_time(0.0, 90 * DAY) == 60 * DAY


def test_different_subjects_have_different_digests() -> None:
    assert SERVER.digest == Subject(common_name="db", names=SERVER.names, server=True).digest
    assert SERVER.digest != Subject(common_name="db", names=SERVER.names, server=True, client=True).digest
