"""A user's CA is checked before use, and an unusable one never stops an etcd cluster."""

from __future__ import annotations

import time

import pytest
from cryptography.hazmat.primitives.asymmetric import ed25519
from msgspec.structs import replace

from common.features.certificates.company_ca import read_company_ca
from common.features.certificates.generate import generate_ca
from common.features.certificates.parse import InvalidCertificate
from common.features.certificates.verify import untrusted_issuer
from common.sdk import ObjectMeta, Secret
from etcd_operator.analyze import analyze
from tests.support.certificates import CLIENT, ca, certificate
from tests.support.etcd.tls import DAY, tls_harness

EXPIRED = certificate("old", is_ca=True, valid=(-2 * DAY, -DAY))


def files(*chain):
    return {"ca.crt": b"".join(pair.certificate for pair in chain), "ca.key": chain[0].key}


@pytest.mark.parametrize(
    ("data", "message"),
    [
        ({"ca.crt": ca("a").certificate}, "ca.key is missing"),
        ({**files(ca("a")), "ca.key": ca("a").key}, "matches no certificate"),
        ({**files(ca("a")), "ca.key": b"text"}, "the key cannot be read"),
        (files(certificate("server")), "may not sign"),
        (files(ca("issuing", EXPIRED), EXPIRED), "CN=old.*expired"),
        (files(certificate("a", is_ca=True, usages=[CLIENT])), "server auth"),
        (files(certificate("a", is_ca=True, key=ed25519.Ed25519PrivateKey.generate())), "RSA or ECDSA"),
        (files(generate_ca("a", time.time())), "path length 0"),
    ],
)
def test_ca_whose_certificates_would_be_rejected_is_unusable(data, message):
    with pytest.raises(InvalidCertificate, match=message):
        read_company_ca(Secret(ObjectMeta(name="company"), data), time.time(), signs_ca=True)


async def leads_to(db, company):
    return not untrusted_issuer((await db.secret("db-server-tls")).data["tls.crt"], company.certificate)


async def test_etcd_follows_the_company_ca_without_a_restart():
    async with tls_harness(mode="Own", issuerSecret="company") as db:
        db.now = time.time()
        await db.settle()
        for company in (certificate("first", is_ca=True, valid=(-365 * DAY, DAY)), ca("second")):
            await db.put("company", files(company))
            assert await db.settle() == ["Certify server"]
            assert await leads_to(db, company)
        db.resource.spec = replace(db.resource.spec, tls=replace(db.resource.spec.tls, issuer_secret=None))
        assert await db.settle() == ["Certify server"]
        assert not await leads_to(db, company)


async def test_etcd_reports_an_expiring_company_ca_and_keeps_renewing():
    async with tls_harness(mode="Own", issuerSecret="company") as db:
        db.now = time.time()
        await db.put("company", files(certificate("company", is_ca=True, valid=(-365 * DAY, DAY))))
        await db.settle()
        assert (await db.see()).tls.expires_soon(db.now)
        db.now += 2 * DAY
        assert await db.settle() == []
        plan = analyze(await db.see())
        assert not plan.rejects_spec
        assert any("spec.tls.issuerSecret" in found.message for found in plan.conditions if found.type == "AtRisk")
        db.now += 60 * DAY
        assert await db.settle() == ["Certify peer server client"]
