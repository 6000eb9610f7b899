"""Which provided certificates lead to a trusted CA, and which usages they allow."""

from __future__ import annotations

import pytest
from cryptography.hazmat.primitives.asymmetric import ed25519, rsa
from cryptography.x509.oid import ExtendedKeyUsageOID

from common.features.certificates.spec import KeyPair
from common.features.certificates.verify import missing_usage, untrusted_issuer
from tests.support.certificates import CLIENT, SERVER, ca, certificate

ROOT = ca("root")
UPPER = ca("upper", ROOT)
LOWER = ca("lower", UPPER)
LEAF = certificate("db", LOWER)
SELF_SIGNED = certificate("db")
RSA_ROOT = certificate("root", is_ca=True, key=rsa.generate_private_key(65537, 2048))
ED25519_ROOT = certificate("root", is_ca=True, key=ed25519.Ed25519PrivateKey.generate())


def pem(*pairs: KeyPair) -> bytes:
    return b"".join(pair.certificate for pair in pairs)


@pytest.mark.parametrize(
    ("chain", "bundle"),
    [
        pytest.param((LEAF, LOWER, UPPER), (ROOT,), id="full chain"),
        pytest.param((LEAF, UPPER, LOWER, ROOT), (ROOT,), id="unordered chain"),
        pytest.param((LEAF,), (ROOT, UPPER, LOWER), id="intermediates in the bundle"),
        pytest.param((LEAF, LOWER), (UPPER,), id="intermediate as the anchor"),
        pytest.param((LEAF, LOWER, UPPER), (ca("root"), RSA_ROOT, ROOT), id="several CAs with one name"),
        pytest.param((SELF_SIGNED,), (SELF_SIGNED,), id="pinned"),
        pytest.param((certificate("db", RSA_ROOT),), (RSA_ROOT,), id="RSA"),
        pytest.param((certificate("db", ED25519_ROOT),), (ED25519_ROOT,), id="Ed25519"),
    ],
)
def test_certificate_leads_to_a_trusted_ca(chain, bundle):
    assert untrusted_issuer(pem(*chain), pem(*bundle)) == ""


@pytest.mark.parametrize(
    ("chain", "bundle", "expected"),
    [
        ((SELF_SIGNED,), (certificate("db"),), "it is self-signed"),
        ((LEAF, LOWER), (ROOT,), "its chain ends at the issuer 'CN=upper'"),
        ((LEAF, LOWER, UPPER, ROOT), (ca("root"),), "its chain ends at the issuer 'CN=root'"),
        ((UPPER,), (RSA_ROOT, ED25519_ROOT), "its chain ends at the issuer 'CN=root'"),
    ],
)
def test_untrusted_issuer_is_described(chain, bundle, expected):
    assert untrusted_issuer(pem(*chain), pem(*bundle)) == expected


@pytest.mark.parametrize(
    ("usages", "missing"),
    [
        ((), None),
        ((SERVER, CLIENT), None),
        ((ExtendedKeyUsageOID.ANY_EXTENDED_KEY_USAGE,), None),
        ((SERVER,), "client auth"),
        ((CLIENT,), "server auth"),
    ],
)
def test_only_listed_usages_restrict_a_certificate(usages, missing):
    assert missing_usage(pem(certificate("db", ROOT, usages=usages)), "server auth", "client auth") == missing
