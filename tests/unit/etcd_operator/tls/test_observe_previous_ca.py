"""After the issuer has changed its CA, cert-manager is asked for the certificates that it has not renewed yet."""

from contextlib import asynccontextmanager

import pytest
from msgspec.structs import replace

from common.features.users.observation import Accounts
from common.kube.resource import CRD
from common.sdk import Object, ObjectMeta
from etcd_operator.analyze import analyze
from etcd_operator.auth.observation import AuthObservation
from etcd_operator.cluster.act import act
from etcd_operator.cluster.calls import RenewCertificates
from etcd_operator.tls.act_cert_manager import MIN_RENEWAL_INTERVAL_SECONDS
from etcd_operator.tls.observe import CERTIFICATE_CRD
from etcd_operator.tls.observe_previous_ca import with_outdated_user_certificates
from tests.support.etcd.observations import KEY, applied, new, reasons
from tests.support.etcd.tls import tls_harness
from tests.unit.etcd_operator.tls.test_observe_trust import OTHER, OWN, PEER, SERVED, put, self_signed, signed
from tests.unit.etcd_operator.users.test_rules import CART

TLS = {"mode": "CertManager", "issuerRef": {"name": "corp"}}
READY = {"type": "Ready", "status": "True"}
RENEWED = signed(OTHER, OTHER, valid=(-60, 86400))


@asynccontextmanager
async def running():
    async with tls_harness(**TLS) as play:
        play.world.store(CRD).put(Object(metadata=ObjectMeta(name=CERTIFICATE_CRD)))
        play.world.custom[KEY.kind].put(play.resource)
        await put(play, {}, "corp")
        await play.turn()
        play.start()
        yield play


def renewals(observed):
    actions = (step.action for step in analyze(observed).steps)
    return [name for action in actions if isinstance(action, RenewCertificates) for name in action.names]


@pytest.mark.parametrize(("renewed", "others"), [([SERVED], [PEER, OWN]), ([PEER, OWN], [SERVED])])
async def test_older_certificates_are_renewed_before_any_member_restarts(renewed, others):
    async with running() as play:
        await put(play, dict.fromkeys(renewed, RENEWED), "corp")
        observed = await play.see()
        assert [step.action for step in analyze(observed).steps] == [RenewCertificates(tuple(others))]
        assert reasons(observed)[0] == "CertificateUnusable"
        await put(play, dict.fromkeys((PEER, SERVED, OWN), RENEWED), "corp")
        observed = await play.see()
    assert (observed.tls.problems, renewals(observed)) == ((), [])


@pytest.mark.parametrize(
    "instead",
    [
        pytest.param({PEER: RENEWED}, id="working with two CAs"),
        pytest.param({name: self_signed() for name in (PEER, SERVED, OWN)}, id="self-signed"),
        pytest.param({SERVED: signed(OTHER, valid=(-60, 86400))}, id="issuer reports another CA"),
    ],
)
async def test_nothing_is_renewed_if_that_repairs_nothing(instead):
    async with running() as play:
        await put(play, instead, "corp")
        assert renewals(await play.see()) == []


async def test_recreated_cluster_requests_its_certificates_and_waits():
    async with running() as play:
        await put(play, {SERVED: RENEWED}, "corp")
        play.template = ""
        observed = replace(new(tls=TLS), tls=(await play.see()).tls)
    assert reasons(observed) == ["WaitingForCertificates"]
    assert applied(observed, "Certificate", [PEER])
    assert renewals(observed) == [PEER, OWN]


@pytest.mark.parametrize(
    ("members", "user", "is_renewed"),
    [(RENEWED, signed(), True), (RENEWED, RENEWED, False), (signed(), RENEWED, False), (RENEWED, {}, False)],
)
async def test_certificate_of_a_user_follows_the_members(members, user, is_renewed):
    name = "db-user-0123456789abcdef"
    async with running() as play:
        await put(play, dict.fromkeys((PEER, SERVED, OWN), members), "corp")
        await play.put(name, user)
        observed = replace(await play.see(), auth=AuthObservation(accounts=Accounts(admitted=(CART,))))
        observed = await with_outdated_user_certificates(observed, play.world)
    assert renewals(observed) == ([name] if is_renewed else [])


async def create_certificate(play, *conditions, owner="uid-of-db"):
    reference = {"apiVersion": "data.triad.dev/v1", "kind": "EtcdCluster", "name": "db", "uid": owner}
    metadata = {"name": PEER, "namespace": KEY.namespace, "ownerReferences": [reference]}
    await play.api.put("certificates", {"metadata": metadata, "status": {"conditions": list(conditions)}})


async def request_renewal(play):
    """Return the paths that were written."""
    play.api.requests.clear()
    await act(RenewCertificates((OWN, PEER)), KEY, play.world, play.client)
    return [path.partition("?")[0].partition("/certificates/")[2] for verb, path in play.api.requests if verb != "GET"]


async def test_failed_renewal_is_requested_again_only_after_a_while():
    async with running() as play:
        await create_certificate(play, READY)
        for _ in range(2):
            assert await request_renewal(play) == [f"{PEER}/status", PEER]
            certificate = play.api.objects["certificates"][KEY.namespace, PEER]
            ready, issuing = certificate["status"]["conditions"]
            assert (ready, issuing["type"], issuing["status"]) == (READY, "Issuing", "True")
            issuing["status"] = "False"
            await play.api.put("certificates", certificate)
            assert await request_renewal(play) == []
            play.now += MIN_RENEWAL_INTERVAL_SECONDS


async def test_certificate_that_is_being_issued_or_is_not_the_clusters_is_left_alone():
    async with running() as play:
        await create_certificate(play, {"type": "Issuing", "status": "True"})
        assert await request_renewal(play) == []
        await create_certificate(play, READY, owner="another")
        assert await request_renewal(play) == []
