"""The API server's certificate is verified as kubectl verifies it, on every Python version."""

import asyncio
from contextlib import closing
from datetime import UTC, datetime, timedelta

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from urllib3.exceptions import HTTPError

from common.features.certificates.spec import KeyPair
from common.kube.client import Client
from common.kube.config import ClientConfig
from common.kube.errors import Unreachable
from common.kube.kubeconfig import ConfigError
from common.kube.resource import CONFIG_MAP
from deploy.install.cluster import Cluster
from tests.support.kube.api_server import until
from tests.support.kube.authentication import CA, SecureApi, kopf_watching
from tests.unit.common.control.reconcile.test_controller import box

USER = {"token": "first"}


def legacy_certificate(name, issuer=None, *, ca):
    """A certificate without key identifiers."""
    key = ec.generate_private_key(ec.SECP256R1())
    now = datetime.now(UTC)
    pem = serialization.Encoding.PEM
    subject = x509.Name.from_rfc4514_string(f"CN={name}")
    certificate = (
        x509.CertificateBuilder()
        .subject_name(subject)
        .issuer_name(x509.load_pem_x509_certificate(issuer.certificate).subject if issuer else subject)
        .public_key(key.public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - timedelta(days=1))
        .not_valid_after(now + timedelta(days=1))
        .add_extension(x509.BasicConstraints(ca=ca, path_length=None), critical=True)
        .add_extension(x509.SubjectAlternativeName([x509.DNSName(name)]), critical=False)
        .sign(serialization.load_pem_private_key(issuer.key, None) if issuer else key, hashes.SHA256())
    )
    private = key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    return KeyPair(certificate.public_bytes(pem), private)


@pytest.fixture(params=[None, CA], ids=["root", "intermediate"])
async def api(request, tmp_path):
    ca = legacy_certificate("kubernetes", request.param, ca=True)
    bundle = "# Zürich\n".encode() + ca.certificate
    async with SecureApi(tmp_path).serving(legacy_certificate("api.test", ca, ca=False), bundle) as server:
        yield server


async def test_the_client_accepts_a_legacy_ca(api):
    async with Client(api.access(USER)) as client:
        await client.get(CONFIG_MAP, "a", "x")
    assert api.identities == ["first"]


async def test_kopf_accepts_a_legacy_ca(api):
    await api.put("boxes", box())
    async with kopf_watching(api, api.access(USER)) as (keys, task):
        await until(lambda: keys or task.done(), 60)
    assert len(keys) == 1


@pytest.mark.parametrize("cluster", [{"tls-server-name": "other.test"}, {"certificate-authority": "other.crt"}])
async def test_a_wrong_name_or_ca_is_rejected(api, tmp_path, cluster):
    (tmp_path / "other.crt").write_bytes(legacy_certificate("kubernetes", ca=True).certificate)
    async with Client(api.access(USER, **cluster)) as client:
        with pytest.raises(Unreachable, match="CERTIFICATE_VERIFY_FAILED"):
            await client.get(CONFIG_MAP, "a", "x")


def test_a_ca_that_is_not_pem_is_explained():
    with pytest.raises(ConfigError, match=r"certificate-authority .* PEM"):
        ClientConfig(server="https://127.0.0.1", ca_data=b"\xff").ssl_context()


@pytest.mark.filterwarnings("ignore::urllib3.exceptions.InsecureRequestWarning")
@pytest.mark.parametrize("insecure", [False, True])
async def test_make_install_accepts_a_legacy_ca(api, tmp_path, insecure):
    api.access(USER, **{"insecure-skip-tls-verify": insecure})
    with closing(Cluster(str(tmp_path / "config"))) as cluster:
        assert b"v1" in await asyncio.to_thread(cluster.request, "GET", "/api")


async def test_make_install_rejects_a_wrong_name(api, tmp_path):
    api.access(USER, **{"tls-server-name": "other.test"})
    with closing(Cluster(str(tmp_path / "config"))) as cluster, pytest.raises(HTTPError, match="mismatch"):
        await asyncio.to_thread(cluster.request, "GET", "/api")
