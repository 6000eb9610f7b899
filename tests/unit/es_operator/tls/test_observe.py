"""Secrets in the forms that cert-manager issues."""

from __future__ import annotations

import pytest
from cryptography.hazmat.primitives.asymmetric import ed25519, rsa

from common.control.plan import Refused
from common.features.certificates.parse import check_key_pair
from es_operator.cluster.validation_security import check_certificates
from tests.support.certificates import CLIENT, SERVER, ca, certificate, secret_data
from tests.support.es.observations import spec_of
from tests.support.es.security import stage

ROOT = ca("root")
ISSUING = ca("issuing", ROOT)
SELF_SIGNED = certificate("search")
NAMELESS = certificate("", names=["search"])


@pytest.mark.parametrize(
    "data",
    [
        pytest.param(
            secret_data(certificate("search", ROOT, key=rsa.generate_private_key(65537, 2048)), ROOT), id="RSA"
        ),
        pytest.param(secret_data(certificate("", ISSUING, names=["search"]), ROOT, ISSUING), id="chain"),
        pytest.param(secret_data(certificate("search", ISSUING), ISSUING, ISSUING), id="intermediate as ca.crt"),
        pytest.param(secret_data(SELF_SIGNED, SELF_SIGNED), id="self-signed"),
    ],
)
async def test_secret_is_copied_with_its_chain_and_a_pkcs8_key(data):
    async with stage(spec_of(tls={"mode": "Secrets", "httpSecret": "mine", "transportSecret": "mine"})) as play:
        await play.put("mine", data)
        check_certificates(await play.see())
        await play.start()
        for name in ("c-es-http-tls", "c-es-transport-tls"):
            copy = (await play.secret(name)).data
            assert (copy["tls.crt"], copy["ca.crt"]) == (data["tls.crt"], data["ca.crt"])
            assert copy["tls.key"].startswith(b"-----BEGIN PRIVATE KEY-----")
            check_key_pair(copy["tls.crt"], copy["tls.key"])


@pytest.mark.parametrize(
    ("field", "data", "expected"),
    [
        ("httpSecret", secret_data(certificate("search", ISSUING), ROOT), "not lead to a CA in its ca.crt.*CN=issuing"),
        ("transportSecret", secret_data(SELF_SIGNED, ROOT), "transport certificate does not lead.*self-signed"),
        ("httpSecret", secret_data(certificate("search", ROOT, usages=[CLIENT]), ROOT), "usage 'server auth'"),
        ("transportSecret", secret_data(certificate("search", ROOT, usages=[SERVER]), ROOT), "usage 'client auth'"),
        ("httpSecret", secret_data(NAMELESS, NAMELESS), "empty issuer name"),
        (
            "httpSecret",
            secret_data(certificate("search", ROOT, key=ed25519.Ed25519PrivateKey.generate()), ROOT),
            "use RSA or ECDSA",
        ),
    ],
)
async def test_secret_that_would_stop_the_nodes_is_never_copied(field, data, expected):
    async with stage(spec_of(tls={"mode": "Secrets", field: "mine"})) as play:
        await play.put("mine", data)
        with pytest.raises(Refused, match=f"Secret mine for the .*{expected}"):
            check_certificates(await play.see())
        assert "CopyCertificate" not in await play.turn()
