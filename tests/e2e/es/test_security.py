"""TLS and passwords on real nodes: access control, and the effect of rotation on clients."""

from __future__ import annotations

import base64
import ssl
import time
from collections.abc import Callable

import pytest
from elasticsearch import ApiError, AuthenticationException, AuthorizationException
from elasticsearch import Elasticsearch as OfficialClient

from common.certificates import secret_annotations
from common.certificates.generate import issue_certificate
from common.certificates.parse import parse_certificate, parse_chain
from common.certificates.spec import KeyPair, Subject
from deploy.install.operators import Installation
from deploy.install.waiting import State, eventually
from tests.e2e.es.conftest import KIND, V1, Search
from tests.e2e.installed import Installed

SPREADS_WITHIN = 60  # seconds for all nodes to load a change; the kubelet's periodic sync alone takes 90
ODD = "a\"b'c\n$x"


def put(search: Search, name: str, **data: str) -> None:
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "stringData": data}
    search.cluster.apply(secret, search.namespace)


def held(search: Search, name: str, key: str) -> bytes:
    found = search.cluster.get("v1", "Secret", search.namespace, name)
    assert found is not None, name
    return base64.b64decode(found["data"][key])


def shown(search: Search) -> str:
    """Return the fingerprint of the certificate that clients see."""
    return parse_certificate(ssl.get_server_certificate((search.address(), 9200)).encode()).fingerprint


def asks(search: Search, user: str, password: str, path: str = "/_cluster/health") -> str:
    """Return the outcome of a request: accepted, unauthenticated or forbidden."""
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
        return "let in"


def becomes(true: Callable[[], bool], what: str) -> None:
    eventually(lambda: State(true(), f"not yet: {what}"), SPREADS_WITHIN)


def trusted(search: Search) -> set[str]:
    return {fact.key_id for fact in parse_chain(held(search, "find-es-http-tls", "ca.crt"))}


def test_no_request_fails_while_passwords_certificates_and_the_ca_rotate(search: Search) -> None:
    put(search, "app", password=ODD)
    role = {"name": "app", "cluster": ["monitor"], "indices": [{"names": ["app-*"], "privileges": ["read", "write"]}]}
    user = {"name": "app", "passwordSecret": {"name": "app"}, "roles": ["app"]}
    search.create({"name": "all", "count": 2}, auth={"roles": [role], "users": [user]})
    pods = {name: pod["metadata"]["uid"] for name, pod in search.pods().items()}
    assert search.condition("Encrypted")["status"] == "True"
    assert asks(search, "app", ODD) == "let in"
    assert asks(search, "app", ODD, "/chaos-e2e/_search") == "forbidden"
    assert asks(search, "app", "wrong") == "unknown"
    former, (old,) = shown(search), trusted(search)

    with search.written_to() as load:
        put(search, "app", password="another")
        becomes(lambda: asks(search, "app", "another") == "let in" and asks(search, "app", ODD) == "unknown", "user")
        search.cluster.delete("v1", "Secret", search.namespace, "find-es-http-tls")
        becomes(lambda: shown(search) != former, "certificate")
        search.cluster.delete("v1", "Secret", search.namespace, "find-es-operator-user")
        note(search, rotate_authority="once")
        becomes(lambda: len(trusted(search)) == 2, "authority")
    assert load.result["failed_and_retried"] == 0, load.result

    with search.written_to("later") as load:  # the client trusts both CAs, as all clients do after a day
        note(search, drop_former_authority="once")
        becomes(lambda: old not in trusted(search), "trust in the new one alone")
        search.settle()
    assert load.result["failed_and_retried"] == 0, load.result

    password = held(search, "find-es-elastic-user", "password").decode()
    search.cluster.delete("v1", "Secret", search.namespace, "find-es-elastic-user")
    becomes(lambda: search.login() is not None and search.answers()[0] == "green", "elastic's new password")
    becomes(lambda: asks(search, "elastic", password) == "unknown", "elastic's old password")
    assert {name: pod["metadata"]["uid"] for name, pod in search.pods().items()} == pods, "no node was restarted"


def expire(search: Search, name: str) -> str:
    """Replace a Secret's certificate with an expired copy from the same CA, and return its fingerprint."""
    authority = KeyPair(held(search, "find-es-ca", "tls.crt"), held(search, "find-es-ca", "tls.key"))
    good = parse_certificate(held(search, name, "tls.crt"))
    subject = Subject(common_name=good.common_name, names=good.names, server=True, client=True)
    pair = issue_certificate(authority, subject, time.time() - 120, 60)
    said = secret_annotations.leaf_annotations(parse_certificate(pair.certificate), "", 0)
    patch = {
        "metadata": {
            "annotations": {
                key: said[key]
                for key in (secret_annotations.NOT_BEFORE, secret_annotations.NOT_AFTER, secret_annotations.FINGERPRINT)
            }
        },
        "stringData": {"tls.crt": pair.certificate.decode(), "tls.key": pair.key.decode()},
    }
    search.cluster.patch("v1", "Secret", search.namespace, name, patch)
    return said[secret_annotations.FINGERPRINT]


@pytest.mark.long
def test_certificates_that_expired_while_the_operator_was_down_are_renewed(
    search: Search, operators: tuple[Installation, ...]
) -> None:
    """The operator cannot reach any node, and a node that restarted meanwhile cannot rejoin."""
    search.create({"name": "all", "count": 2})
    search.rest().ask("PUT", "/kept/_doc/1", {"kept": True}, timeout=120)
    search.settle()
    operator = Installed(next(o for o in operators if o.deployment == "es-operator"), search.cluster)
    operator.take_away()
    try:
        expire(search, "find-es-transport-tls")
        expired = expire(search, "find-es-http-tls")
        eventually(lambda: State(shown(search) == expired, "the good one is still shown"), 2 * SPREADS_WITHIN)
        search.kill("find-es-all-1")
        becomes(lambda: search.pods().get("find-es-all-1", {}).get("status", {}).get("phase") == "Running", "a new pod")
    finally:
        operator.bring_back()
    search.settle()
    assert search.rest().ask("GET", "/kept/_doc/1")["found"]


def note(search: Search, **annotations: str) -> None:
    named = {f"triad.dev/{key.replace('_', '-')}": value for key, value in annotations.items()}
    search.cluster.patch(V1, KIND, search.namespace, search.name, {"metadata": {"annotations": named}})
