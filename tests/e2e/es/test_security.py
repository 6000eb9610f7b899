"""TLS and passwords on real nodes: access control, and the effect of rotation on clients."""

from __future__ import annotations

import base64
import ssl
import time
from collections.abc import Callable

import pytest
from elasticsearch import ApiError, AuthenticationException, AuthorizationException
from elasticsearch import Elasticsearch as OfficialClient

from common.features.certificates import secret_annotations
from common.features.certificates.generate import issue_certificate
from common.features.certificates.parse import parse_certificate, parse_chain
from common.features.certificates.spec import KeyPair, Subject
from common.features.certificates.verify import untrusted_issuer
from deploy.install.operators import Installation
from deploy.install.waiting import State, eventually
from tests.e2e.es.conftest import KIND, V1, Search
from tests.e2e.installed import Installed
from tests.support import certificates

SPREADS_WITHIN = 60  # seconds for all nodes to load a change; the kubelet's periodic sync alone takes 90
ODD = "a\"b'c\n$x"


def put_secret(search: Search, name: str, **data: str) -> None:
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "stringData": data}
    search.cluster.apply(secret, search.namespace)


def secret_value(search: Search, name: str, key: str) -> bytes:
    found = search.cluster.get("v1", "Secret", search.namespace, name)
    assert found is not None, name
    return base64.b64decode(found["data"][key])


def served_fingerprint(search: Search) -> str:
    """Return the fingerprint of the certificate that clients see."""
    return parse_certificate(ssl.get_server_certificate((search.address(), 9200)).encode()).fingerprint


def outcome(search: Search, user: str, password: str, path: str = "/_cluster/health") -> str:
    """Return the outcome of a request: accepted, unknown (not authenticated) or forbidden."""
    me = search.login()
    assert me is not None
    with OfficialClient(f"https://{search.address()}:9200", max_retries=0, **me.options(user, password)) as client:
        try:
            client.perform_request("GET", path, headers={"accept": "application/json"})
        except AuthenticationException:
            return "unknown"
        except AuthorizationException:
            return "forbidden"
        except ApiError as error:
            return str(error.status_code)
        return "accepted"


def wait_for(true: Callable[[], bool], what: str) -> None:
    eventually(lambda: State(true(), f"not yet: {what}"), SPREADS_WITHIN)


def trusted(search: Search) -> set[str]:
    return {fact.key_id for fact in parse_chain(secret_value(search, "find-es-http-tls", "ca.crt"))}


def test_no_request_fails_while_passwords_certificates_and_the_ca_rotate(search: Search) -> None:
    put_secret(search, "app", password=ODD)
    role = {"name": "app", "cluster": ["monitor"], "indices": [{"names": ["app-*"], "privileges": ["read", "write"]}]}
    user = {"name": "app", "passwordSecret": {"name": "app"}, "roles": ["app"]}
    search.create({"name": "all", "count": 2}, auth={"roles": [role], "users": [user]})
    pods = {name: pod["metadata"]["uid"] for name, pod in search.pods().items()}
    assert search.condition("Encrypted")["status"] == "True"
    assert outcome(search, "app", ODD) == "accepted"
    assert outcome(search, "app", ODD, "/chaos-e2e/_search") == "forbidden"
    assert outcome(search, "app", "wrong") == "unknown"
    previous = served_fingerprint(search)
    (old,) = trusted(search)

    with search.written_to() as load:
        put_secret(search, "app", password="another")
        wait_for(
            lambda: outcome(search, "app", "another") == "accepted" and outcome(search, "app", ODD) == "unknown", "user"
        )
        search.cluster.delete("v1", "Secret", search.namespace, "find-es-http-tls")
        wait_for(lambda: served_fingerprint(search) != previous, "certificate")
        search.cluster.delete("v1", "Secret", search.namespace, "find-es-operator-user")
        annotate(search, rotate_authority="once")
        wait_for(lambda: len(trusted(search)) == 2, "the new CA")
        wait_for(lambda: search.condition("ClientRestartRequired").get("reason") == "AuthorityRotated", "rotation")
    assert load.result["failed_and_retried"] == 0, load.result

    with search.written_to("later") as load:  # the client trusts both CAs, because it started after the rotation
        annotate(search, drop_former_authority="once")
        wait_for(lambda: old not in trusted(search), "removal of the previous CA")
        search.settle()
    assert load.result["failed_and_retried"] == 0, load.result

    password = secret_value(search, "find-es-elastic-user", "password").decode()
    search.cluster.delete("v1", "Secret", search.namespace, "find-es-elastic-user")
    wait_for(lambda: search.login() is not None and search.answers()[0] == "green", "elastic's new password")
    wait_for(lambda: outcome(search, "elastic", password) == "unknown", "elastic's old password")
    assert {name: pod["metadata"]["uid"] for name, pod in search.pods().items()} == pods, "no node was restarted"


@pytest.mark.long
def test_nodes_serve_a_certificate_from_a_company_ca(search: Search) -> None:
    root = certificates.ca("company")
    issuing = certificates.ca("issuing", root)
    bundle = (issuing.certificate + root.certificate).decode()
    put_secret(search, "company", **{"ca.crt": bundle, "ca.key": issuing.key.decode()})
    search.create({"name": "all", "count": 1}, tls={"mode": "Secrets", "httpSecret": "company"})
    chain = secret_value(search, "find-es-http-tls", "tls.crt")
    assert served_fingerprint(search) == parse_certificate(chain).fingerprint
    assert not untrusted_issuer(chain, root.certificate)


def expire(search: Search, name: str) -> str:
    """Replace a Secret's certificate with an expired copy from the same CA, and return its fingerprint."""
    ca = KeyPair(secret_value(search, "find-es-ca", "tls.crt"), secret_value(search, "find-es-ca", "tls.key"))
    good = parse_certificate(secret_value(search, name, "tls.crt"))
    subject = Subject(common_name=good.common_name, names=good.names, server=True, client=True)
    pair = issue_certificate(ca, subject, time.time() - 120, 60)
    updated = secret_annotations.leaf_annotations(parse_certificate(pair.certificate), "", 0)
    patch = {
        "metadata": {
            "annotations": {
                key: updated[key]
                for key in (secret_annotations.NOT_BEFORE, secret_annotations.NOT_AFTER, secret_annotations.FINGERPRINT)
            }
        },
        "stringData": {"tls.crt": pair.certificate.decode(), "tls.key": pair.key.decode()},
    }
    search.cluster.patch("v1", "Secret", search.namespace, name, patch)
    return updated[secret_annotations.FINGERPRINT]


@pytest.mark.long
def test_certificates_that_expired_while_the_operator_was_down_are_renewed(
    search: Search, operators: tuple[Installation, ...]
) -> None:
    """The operator cannot reach any node, and a node that restarted meanwhile cannot rejoin."""
    search.create({"name": "all", "count": 2})
    search.rest().ask("PUT", "/kept/_doc/1", {"kept": True}, timeout=120)
    search.settle()
    operator = Installed(next(o for o in operators if o.deployment == "es-operator"), search.cluster)
    operator.uninstall()
    try:
        expire(search, "find-es-transport-tls")
        expired = expire(search, "find-es-http-tls")
        eventually(
            lambda: State(served_fingerprint(search) == expired, "the valid certificate is still served"),
            2 * SPREADS_WITHIN,
        )
        search.kill("find-es-all-1")
        wait_for(
            lambda: search.pods().get("find-es-all-1", {}).get("status", {}).get("phase") == "Running", "a new pod"
        )
    finally:
        operator.reinstall()
    search.settle()
    assert search.rest().ask("GET", "/kept/_doc/1")["found"]


def annotate(search: Search, **annotations: str) -> None:
    named = {f"triad.dev/{key.replace('_', '-')}": value for key, value in annotations.items()}
    search.cluster.patch(V1, KIND, search.namespace, search.name, {"metadata": {"annotations": named}})
