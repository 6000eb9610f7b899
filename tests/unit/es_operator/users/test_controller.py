"""The Secret and the status of an ElasticsearchUser, for each kind of cluster."""

import pytest

from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.spec import Subject
from tests.support.es.users import binding, reconcile_user, shared_cluster

NAME = "kubernetes.io/metadata.name"


def reasons(plan):
    return {condition.reason for condition in plan.conditions}


async def test_secret_is_complete_but_not_synced_before_a_node_accepts_it():
    async with shared_cluster() as play:
        assert "Provisioning" in reasons(await reconcile_user(play))
        secret = await binding(play)
        assert secret["uri"] == "https://c-es.ns.svc:9200"
        assert secret["ca.crt"].encode() == (await play.secret("c-es-http-tls")).data["ca.crt"]
        await play.turn()
        assert "ClusterNotReady" in reasons(await reconcile_user(play))


async def test_many_new_users_retry_their_logins_less_often():
    async with shared_cluster() as play:
        delays = [(await reconcile_user(play, f"app-{number}")).requeue_after for number in range(30)]
    assert delays[0] == 1
    assert delays[-1] == 3


async def test_plain_http_needs_no_ca():
    async with shared_cluster(tls={"plainHTTP": True}) as play:
        await reconcile_user(play)
        secret = await binding(play)
        assert secret["uri"] == "http://c-es.ns.svc:9200"
        assert "ca.crt" not in secret


async def test_cluster_without_passwords_gives_no_secret():
    async with shared_cluster(tls={"mode": "Disabled"}, auth=None) as play:
        assert "AuthNotPossible" in reasons(await reconcile_user(play, namespace="ns"))
        assert await binding(play, namespace="ns") is None


@pytest.mark.parametrize(
    ("name", "host"), [("*.ns.svc.cluster.local", "c-es.ns.svc.cluster.local"), ("c-es", None), ("a.example", None)]
)
async def test_host_is_in_the_provided_certificate_and_resolves_in_the_namespace(name, host):
    ca = generate_ca("company", 1_800_000_000.0)
    pair = issue_certificate(ca, Subject(common_name="search", names=(name,), server=True), 1_800_000_000.0, 86400)
    provided = {"mine": {"tls.crt": pair.certificate, "tls.key": pair.key, "ca.crt": ca.certificate}}
    async with shared_cluster(provided, tls={"mode": "Secrets", "httpSecret": "mine"}) as play:
        assert ("ServiceNotInCertificate" in reasons(await reconcile_user(play))) == (host is None)
        secret = await binding(play)
        assert (secret and secret["host"]) == host


@pytest.mark.parametrize(("host", "uri"), [("a.example.com", "https://a.example.com:443"), ("a.example.org", None)])
async def test_declared_address_is_used_if_the_certificate_has_it(host, uri):
    ca = generate_ca("public", 1_800_000_000.0)
    subject = Subject(common_name="search", names=("*.example.com",), server=True)
    pair = issue_certificate(ca, subject, 1_800_000_000.0, 86400)
    provided = {"mine": {"tls.crt": pair.certificate, "tls.key": pair.key, "ca.crt": ca.certificate}}
    auth = {"clientAddress": {"host": host, "port": 443}}
    async with shared_cluster(provided, tls={"mode": "Secrets", "httpSecret": "mine"}, auth=auth) as play:
        assert ("ServiceNotInCertificate" in reasons(await reconcile_user(play, namespace="ns"))) == (uri is None)
        secret = await binding(play, namespace="ns")
        assert (secret and secret["uri"]) == uri


@pytest.mark.parametrize(
    ("selector", "warns"),
    [
        (None, True),
        ({}, False),
        ({"matchLabels": {NAME: "shop"}}, False),
        ({"matchLabels": {"team": "shop"}}, True),
        ({"matchExpressions": [{"key": NAME, "operator": "In", "values": ["shop"]}]}, False),
        ({"matchExpressions": [{"key": NAME, "operator": "NotIn", "values": ["shop"]}]}, True),
    ],
)
async def test_network_policy_that_may_exclude_the_namespace_is_reported(selector, warns):
    policy = {} if selector is None else {"http": [{"namespaceSelector": selector}]}
    async with shared_cluster(networkPolicy=policy) as play:
        assert ("NamespaceNotInPolicy" in reasons(await reconcile_user(play))) == warns
