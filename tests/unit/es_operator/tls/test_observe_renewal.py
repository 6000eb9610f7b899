"""The certificates of a cluster that was taken over: their renewal, and the loss of the source's Secrets."""

from __future__ import annotations

import json
import ssl
import time

import msgspec
import pytest
from cryptography.hazmat.primitives.asymmetric import rsa
from msgspec.structs import replace

from common.features.certificates.generate import generate_ca
from common.features.certificates.parse import parse_certificate
from common.features.certificates.report import report_certificates
from common.kube.objects import RawObject
from common.sdk import CONFIG_MAP, SECRET, Apply, Refused
from es_operator.analyze import analyze
from es_operator.auth.observe import read_credentials
from es_operator.cluster.validation_security import check_certificates, check_tls_spec
from es_operator.takeover.observation import ECK_CLUSTER_LABEL, ECK_OWNER_LABELS
from es_operator.tls.conditions import certificate_problems
from es_operator.tls.rules import await_ca_rotation, certificates
from tests.support.certificates import ca, certificate, secret_data
from tests.support.es.observations import replaced, spec_of
from tests.support.es.security import DAY, stage
from tests.unit.es_operator.tls.test_observe_sources import handshake, mounted

PROVIDED = "c-es-http-certs-internal"
ISSUER = "c-es-http-ca-internal"
PUBLIC = "c-es-http-certs-public"
NAMES = ("c-es-http.ns.es.local", "search.example.com")
CA_KEY = rsa.generate_private_key(65537, 2048)


def spec(**tls):
    return spec_of(
        tls={"mode": "Secrets", "httpSecret": PROVIDED, **tls},
        auth={"elasticPasswordSecret": {"name": "login"}},
        takeover={"transportSecret": "nodes"},
    )


@pytest.fixture
async def search(monkeypatch):
    async with stage(spec(issuerSecret=ISSUER)) as play:
        monkeypatch.setattr("es_operator.tls.act.observe", lambda *_: play.see())  # the stage has no nodes to ask
        yield play


async def provide(search, days_ago=0, labels=(ECK_CLUSTER_LABEL,)):
    """Create the source's Secrets at a time when its CA has 100 days left, and return that CA."""
    search.now = time.time() - days_ago * DAY
    valid = (-(265 + days_ago) * DAY, (100 - days_ago) * DAY)
    root = certificate("c-http", is_ca=True, key=CA_KEY, valid=valid)
    data = secret_data(certificate(NAMES[0], root, names=NAMES, valid=valid), root, root)
    await search.put(PROVIDED, data)
    await search.put(ISSUER, {"tls.crt": root.certificate, "tls.key": root.key})
    await search.put(PUBLIC, {"tls.crt": data["tls.crt"], "ca.crt": root.certificate})
    patch = {"metadata": {"labels": dict.fromkeys(labels, "c")}}
    search.world.remember(SECRET, await search.client.merge_patch(SECRET, "ns", PUBLIC, patch))
    transport = generate_ca("c-transport", search.now)
    await search.put("nodes", secret_data(certificate("node", transport), transport))
    await search.put("login", {"password": b"unchanged"})
    return root


def commit(search):
    store = search.world.store(CONFIG_MAP)
    record = json.loads(msgspec.json.encode(store.get("ns", "c-es-config")))
    record["data"]["takeover"] = '{"committed":true}'
    store.discard("ns", "c-es-config")
    store.put(msgspec.json.decode(json.dumps(record), type=RawObject))


async def settle(search):
    turns = [await search.turn() for _ in range(5)]
    assert turns[-1] == []
    return [call for turn in turns for call in turn]


async def take_over(search):
    await search.start()
    commit(search)
    await settle(search)


async def client_reasons(search):
    return [condition.reason for condition in report_certificates(certificates(await search.see())).conditions]


async def test_commit_renews_the_certificate_for_clients_of_either_ca_certificate(search):
    root = await provide(search)
    before = [await search.secret(name) for name in (PROVIDED, ISSUER, PUBLIC)]
    await search.start()
    assert (await mounted(search))["tls.crt"] == before[0].data["tls.crt"]
    assert await search.secret(PUBLIC) == before[2]

    commit(search)
    await settle(search)
    served = await mounted(search)
    assert served["tls.crt"] != before[0].data["tls.crt"]
    assert parse_certificate(served["tls.crt"]).names == NAMES
    assert served["tls.crt"].endswith(root.certificate), "for clients that pin its fingerprint"
    for bundle in (root.certificate, *(await search.secret(PUBLIC)).data.values()):
        assert handshake(served, bundle, NAMES[1])
        assert handshake(before[0].data, bundle, NAMES[1]), "a node that has not reloaded yet"
    assert [await search.secret(name) for name in (PROVIDED, ISSUER)] == before[:2]
    assert await client_reasons(search) == ["AuthorityRenewed"]

    search.edit(spec(issuerSecret=ISSUER), renewed_ca_loaded="true")
    await settle(search)
    assert (await mounted(search))["tls.crt"].endswith(served["ca.crt"])
    assert await client_reasons(search) == []


async def test_what_the_commit_published_outlasts_the_original_ca_and_the_provided_secret(search):
    root = await provide(search, days_ago=200)
    await take_over(search)
    published = (await search.secret(PUBLIC)).data
    await search.lose(PROVIDED)
    for _ in range(10):
        search.now += 20 * DAY
        await settle(search)
        assert certificate_problems(await search.see()) is None
    served = await mounted(search)
    assert served["ca.crt"] == published["ca.crt"]
    assert all(handshake(served, bundle, NAMES[1]) for bundle in published.values())
    with pytest.raises(ssl.SSLCertVerificationError):
        handshake(served, root.certificate, NAMES[1])
    assert await client_reasons(search) == ["ClientsCutOff"]


@pytest.mark.parametrize("labels", [(), (ECK_CLUSTER_LABEL, *ECK_OWNER_LABELS)])
async def test_public_secret_of_the_user_or_of_eck_is_left_alone(search, labels):
    await provide(search, labels=labels)
    before = await search.secret(PUBLIC)
    await take_over(search)
    assert await search.secret(PUBLIC) == before


@pytest.mark.parametrize("name", ["company", PROVIDED])
async def test_ca_of_the_user_can_be_added_later_and_is_never_extended(search, name):
    root = await provide(search)
    data = (await search.secret(PROVIDED)).data if name == PROVIDED else {}
    await search.put(name, {**data, "ca.crt": root.certificate, "ca.key": root.key})
    search.edit(spec())
    await take_over(search)
    search.edit(spec(issuerSecret=name, names=["new.example.com"]))
    await settle(search)
    assert handshake(await mounted(search), root.certificate, "new.example.com")
    for days in (61, 38):
        search.now += days * DAY
        await settle(search)
    assert (await mounted(search))["ca.crt"] == root.certificate
    assert f"Secret {name}" in certificate_problems(await search.see()).message


async def test_another_ca_is_refused_before_the_takeover(search):
    await provide(search)
    other = ca("c-http")
    await search.put(ISSUER, {"tls.crt": other.certificate, "tls.key": other.key})
    with pytest.raises(Refused, match="lacks the CA of the certificate"):
        check_certificates(await search.see())


async def test_issuer_without_a_certificate_is_refused(search):
    search.edit(spec_of(tls={"issuerSecret": ISSUER}))
    with pytest.raises(Refused, match="issuerSecret"):
        check_tls_spec(await search.see())


async def test_renewed_certificate_stays_when_the_ca_is_deleted(search):
    await provide(search)
    await take_over(search)
    await search.lose(ISSUER)
    assert await search.turn() == []
    assert "nothing is renewed" in certificate_problems(await search.see()).message


async def test_remedy_for_a_certificate_without_a_key_works(search):
    root = await provide(search)
    search.edit(spec())
    await take_over(search)
    condition = certificate_problems(await search.see())
    assert condition.reason == "NotRenewed"
    assert "tls.crt of Secret c-es-ca" in condition.message
    bundle = root.certificate + (await search.secret("c-es-ca")).data["tls.crt"]
    search.edit({**spec(), "tls": {"mode": "Own", "names": list(NAMES)}})
    assert await settle(search) == ["Certify http"]
    assert handshake(await mounted(search), bundle, NAMES[1])
    assert certificate_problems(await search.see()) is None


async def test_transport_moves_at_the_commit_without_the_secret_of_the_source(search):
    await provide(search)
    source_ca = (await search.secret("nodes")).data["ca.crt"]
    search.edit(spec())
    await search.start()
    search.now += 7 * DAY
    assert await search.turn() == []
    commit(search)
    await search.lose("nodes")
    assert await settle(search) == ["Certify transport", "CompleteRotation"]
    assert await_ca_rotation(await search.see()) is None
    assert await client_reasons(search) == []
    search.now += DAY
    assert await settle(search) == ["DropAuthority", "Trust transport"]
    assert source_ca not in (await mounted(search, "transport"))["ca.crt"]


async def test_uninstalled_cluster_is_recreated_from_the_copies(search):
    await provide(search)
    search.edit({**spec(), "kibana": {}, "exporter": {}})
    await take_over(search)
    users = (await search.secret("c-es-users")).data["users"].split()
    for name in (PROVIDED, "nodes", "login"):
        await search.lose(name)
    await settle(search)
    assert (
        next(line for line in users if line.startswith(b"elastic:"))
        in (await search.secret("c-es-users")).data["users"]
    )

    search.runs = False
    plan = analyze(await search.see())
    applied = [step.action.object for step in plan.steps if isinstance(step.action, Apply)]
    assert {"StatefulSet", "Service", "Deployment"} <= {found["kind"] for found in applied}
    specs = str([found.get("spec") for found in applied])
    assert PROVIDED not in specs
    assert "'login'" not in specs
    messages = {condition.reason: condition.message for condition in plan.conditions}
    assert "the copy in Secret c-es-http-tls" in messages["CertificateUnusable"]
    assert "create it with the key password" in messages["PasswordMissing"]

    await search.put(PROVIDED, await mounted(search))
    assert (await search.see()).tls.problems == ()
    search.edit(spec(httpSecret="c-es-http-tls"))
    assert "CopyCertificate" not in await settle(search)


async def test_source_with_a_public_certificate_is_verified(search, tmp_path, monkeypatch):
    root = await provide(search)
    (tmp_path / "roots").write_bytes(root.certificate)
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "roots"))
    leaf = certificate("", root, names=NAMES)
    served = {"tls.crt": leaf.certificate, "tls.key": leaf.key}
    await search.put(PROVIDED, served)
    search.runs = True
    observed = await search.see()
    observed = replaced(observed, pods=tuple(replace(pod, adopted=True) for pod in observed.pods))
    credentials = await read_credentials(observed, observed.tls.config, search.world)
    assert handshake(served, credentials.ca_bundle, credentials.server_name)
