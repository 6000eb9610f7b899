"""An httpSecret with a public certificate, or with a CA and its key."""

from __future__ import annotations

import json
import socket
import ssl
import time

import msgspec
import pytest
from cryptography.hazmat.primitives.asymmetric import rsa

from common.features.certificates.generate import generate_ca
from common.features.certificates.spec import KeyPair
from common.kube.objects import Deployment, RawObject
from common.sdk import SERVICE, Refused
from es_operator.auth.observe import read_credentials
from es_operator.cluster.validation_security import check_certificates
from es_operator.companions.objects import companion_objects
from es_operator.companions.rules import companion_conditions
from es_operator.workload.observe import parse_companion
from tests.support.certificates import ca, certificate
from tests.support.es.observations import replaced, spec_of
from tests.support.es.security import DAY, stage
from tests.support.tls_server import tls_server

TLS = {"mode": "Secrets", "httpSecret": "mine"}
ROOT = ca("root")
OTHER_ROOT = ca("other root")


@pytest.fixture
async def search(tmp_path, monkeypatch):
    (tmp_path / "roots").write_bytes(ROOT.certificate + OTHER_ROOT.certificate)
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "roots"))
    async with stage(spec_of(tls=TLS, kibana={}, exporter={})) as play:
        play.now = time.time()
        yield play


def public(root=ROOT):
    issuing = ca("issuing", root)
    pair = certificate("", issuing, names=["search.example.com"])
    return {"tls.crt": pair.certificate + issuing.certificate, "tls.key": pair.key}


async def mounted(search, part="http"):
    return (await search.secret(f"c-es-{part}-tls")).data


def handshake(served, bundle, name):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(cadata=bundle.decode())
    with (
        tls_server(KeyPair(served["tls.crt"], served["tls.key"])) as port,
        context.wrap_socket(socket.create_connection(("127.0.0.1", port)), server_hostname=name) as connection,
    ):
        return connection.getpeercert()


@pytest.mark.parametrize("empty", [{}, {"ca.crt": b""}])
async def test_public_certificate_is_verified_across_changes_of_its_intermediate_and_root(search, empty):
    await search.put("mine", public() | empty)
    await search.start()
    first = await mounted(search)
    await search.put("mine", public() | empty)
    assert await search.turn() == ["CopyCertificate"]
    assert (await mounted(search))["ca.crt"] == first["ca.crt"] == ROOT.certificate
    await search.put("mine", public(OTHER_ROOT))
    await search.turn()
    observed = await search.see()
    credentials = await read_credentials(observed, observed.tls.config, search.world)
    for served in (first, await mounted(search)):
        assert handshake(served, credentials.ca_bundle, credentials.server_name)


async def test_companions_verify_the_name_of_a_public_certificate(search):
    await search.put("mine", public())
    await search.start()
    service = {"metadata": {"name": "c-es", "namespace": "ns"}, "spec": {"clusterIP": "10.0.0.7"}}
    search.world.store(SERVICE).put(msgspec.json.decode(json.dumps(service), type=RawObject))
    built = companion_objects(await search.see())
    kibana, exporter = (found["spec"]["template"]["spec"] for found in built if found["kind"] == "Deployment")
    for pod in (kibana, exporter):
        assert pod["hostAliases"] == [{"ip": "10.0.0.7", "hostnames": ["search.example.com"]}]
        assert "https://search.example.com:9200" in str(pod)
    assert {"name": "ELASTICSEARCH_SSL_VERIFICATIONMODE", "value": "full"} in kibana["containers"][0]["env"]
    assert "skip-verify" not in str(exporter)


async def exporter_of_private_certificate(search, names, arguments=()):
    """Return the exporter's pod and its condition, given the arguments of its existing Deployment."""
    private = ca("private")
    pair = certificate("search", private, names=names)
    await search.put("mine", {"tls.crt": pair.certificate, "tls.key": pair.key, "ca.crt": private.certificate})
    await search.start()
    service = {"metadata": {"name": "c-es", "namespace": "ns"}, "spec": {"clusterIP": "10.0.0.7"}}
    search.world.store(SERVICE).put(msgspec.json.decode(json.dumps(service), type=RawObject))
    live = {
        "metadata": {"name": "c-es-exporter"},
        "spec": {"replicas": 1, "template": {"spec": {"containers": [{"name": "exporter", "args": arguments}]}}},
        "status": {"readyReplicas": 1},
    }
    existing = parse_companion(msgspec.json.decode(json.dumps(live), type=Deployment))
    observed = replaced(await search.see(), auxiliary_objects=(existing,))
    *_, exporter = (found for found in companion_objects(observed) if found["kind"] == "Deployment")
    *_, condition = companion_conditions(observed)
    return exporter["spec"]["template"]["spec"], condition.reason


@pytest.mark.parametrize("arguments", [[], ["--es.ca=/etc/exporter/tls/ca.crt", "--es.ssl-skip-verify"]])
async def test_exporter_verifies_a_private_certificate_that_names_no_service(search, arguments):
    pod, reason = await exporter_of_private_certificate(search, ["*.example.com"], arguments)
    args = ["--es.uri=https://any.example.com:9200", "--es.all", "--es.ca=/etc/exporter/tls/ca.crt"]
    assert (pod["containers"][0]["args"], reason) == (args, "PodsReady")
    assert pod["hostAliases"] == [{"ip": "10.0.0.7", "hostnames": ["any.example.com"]}]
    served = await mounted(search)
    assert handshake(served, served["ca.crt"], "any.example.com")


async def test_exporter_reports_a_certificate_without_a_dns_name(search):
    pod, reason = await exporter_of_private_certificate(search, ["192.0.2.1"])
    assert "skip-verify" not in str(pod)
    assert reason == "CertificateUnverifiable"


async def test_exporter_of_an_earlier_release_is_not_restarted(search):
    args = ["--es.uri=https://c-es:9200", "--es.all", "--es.ssl-skip-verify"]
    pod, reason = await exporter_of_private_certificate(search, ["search.example.com"], args)
    assert (pod["containers"][0]["args"], reason) == (args, "PodsReady")
    assert "hostAliases" not in pod


@pytest.mark.parametrize(
    ("field", "data", "message"),
    [
        ("httpSecret", public(ca("root")), "does not lead to a public root"),
        ("transportSecret", public(), "lacks ca.crt"),
        ("transportSecret", {"ca.crt": ROOT.certificate, "ca.key": ROOT.key}, "use it as httpSecret"),
    ],
)
async def test_unknown_root_and_transport_use_are_refused(search, field, data, message):
    search.edit(spec_of(tls={"mode": "Secrets", field: "mine"}))
    await search.put("mine", data)
    with pytest.raises(Refused, match=message):
        check_certificates(await search.see())


async def test_replacement_of_a_deleted_ca_does_not_let_a_public_root_admit_nodes(search):
    await search.put("mine", public())
    await search.start()
    await search.lose("c-es-ca")
    search.edit(spec_of())
    assert "MakeAuthority" in await search.turn()
    assert ROOT.certificate not in (await search.secret("c-es-ca")).data["ca.crt"]


async def test_company_ca_issues_and_renews_the_http_certificate_until_it_is_replaced(search):
    key = rsa.generate_private_key(65537, 2048)
    issuing = certificate("issuing", ROOT, is_ca=True, key=key, valid=(-DAY, 120 * DAY))
    await search.put("mine", {"ca.crt": ROOT.certificate + issuing.certificate, "ca.key": issuing.key})
    provided = await search.secret("mine")
    check_certificates(await search.see())
    await search.start()
    assert handshake(await mounted(search), ROOT.certificate, "c-es.ns.svc")
    assert (await mounted(search)).keys() == {"tls.crt", "tls.key", "ca.crt"}
    assert ROOT.certificate not in (await mounted(search, "transport"))["ca.crt"]

    search.edit(spec_of(tls={**TLS, "names": ["search.example.com"]}))
    await search.turn()
    assert handshake(await mounted(search), ROOT.certificate, "search.example.com")
    search.now += 61 * DAY
    assert "CopyCertificate" in await search.turn()
    search.now += 55 * DAY
    assert await search.turn() == [], "the certificate already lasts as long as its CA"
    assert (await search.see()).tls.expires_soon(search.now)
    assert await search.secret("mine") == provided

    successor = generate_ca("successor", search.now)
    await search.put("mine", {"ca.crt": ROOT.certificate + successor.certificate, "ca.key": successor.key})
    assert await search.turn() == ["CopyCertificate"]
    assert not (await search.see()).tls.expires_soon(search.now)
