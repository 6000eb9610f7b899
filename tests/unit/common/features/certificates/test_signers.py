"""A client's certificate comes from a CA that every server trusts, and follows that CA."""

from __future__ import annotations

import pytest

from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.parse import load_certificates
from common.features.certificates.secret_annotations import ISSUING_KEY_ID
from common.features.certificates.signers import ClientSigner, client_signer, key_pairs
from common.features.certificates.spec import Subject
from common.sdk import ObjectMeta, Secret

NOW = 1_800_000_000.0
DAY = 86400.0
OLD = generate_ca("db", NOW, 100 * DAY)
NEW = generate_ca("db", NOW)
FORMER = {"former.crt": OLD.certificate, "former.key": OLD.key}


def rotated(former=FORMER, annotations=None):
    data = {"tls.crt": NEW.certificate, "tls.key": NEW.key, "ca.crt": OLD.certificate + NEW.certificate, **former}
    return Secret(metadata=ObjectMeta(name="db-ca", annotations=annotations or {}), data=data)


def issued(ca, days=90):
    return issue_certificate(ca, Subject(common_name="", organization="app", client=True), NOW, days * DAY).certificate


@pytest.mark.parametrize(
    ("current", "day", "reissue"),
    [
        pytest.param(b"", 0, True, id="missing"),
        pytest.param(issued(OLD), 59, False, id="current"),
        pytest.param(issued(OLD), 61, True, id="due"),
        pytest.param(issued(OLD, 200), 99, False, id="expires with its CA"),
        pytest.param(issued(generate_ca("db", NOW)), 0, True, id="from a removed CA"),
    ],
)
def test_previous_ca_signs_until_every_server_trusts_the_new_one(current, day, reissue):
    assert client_signer(rotated(), current, NOW + day * DAY) == ClientSigner(OLD, reissue)


def test_certificate_moves_to_the_new_ca_once_every_server_trusts_it():
    secret = rotated(annotations={ISSUING_KEY_ID: list(key_pairs(rotated()))[-1]})
    assert client_signer(secret, issued(OLD), NOW) == ClientSigner(NEW, reissue=True)
    assert not client_signer(secret, issued(NEW), NOW).reissue


def test_certificate_of_a_deleted_ca_is_kept_until_every_server_trusts_the_new_one():
    assert client_signer(rotated(former={}), issued(OLD), NOW) == ClientSigner(NEW, reissue=False)


def test_subject_can_have_only_an_organization():
    assert load_certificates(issued(NEW))[0].subject.rfc4514_string() == "O=app"


def test_stored_subject_digests_stay_valid():
    assert Subject(common_name="root", client=True).digest == "6e7fa7f0922d3320"
