"""A real node with the Secrets that a committed takeover leaves, and a client that trusts only the source's CA."""

import base64
import ssl

from cryptography.hazmat.primitives.asymmetric import rsa

from common.keys import user_keys
from deploy.install.elastic import Login
from es_operator.takeover.observation import ECK_CLUSTER_LABEL
from tests.e2e.es.conftest import KIND, V1, Search
from tests.support.certificates import YEAR_SECONDS, certificate, secret_data
from tests.support.es.sources import PASSWORD, secret

HOST = "find-es-http"
PROVIDED = "find-es-http-certs-internal"
ISSUER = "find-es-http-ca-internal"
PUBLIC = "find-es-http-certs-public"


class ClientOfSource(Search):
    trusted = b""

    def login(self):
        return Login(self.trusted.decode(), PASSWORD, HOST)

    def served(self):
        return ssl.get_server_certificate((self.address(), 9200), timeout=30).encode()

    def published(self, key):
        return base64.b64decode(self.cluster.get("v1", "Secret", self.namespace, PUBLIC)["data"][key])

    def containers(self):
        return {
            found.get("containerID")
            for pod in self.pods().values()
            for found in pod["status"].get("containerStatuses", ())
        }

    def await_renewal(self, previous):
        self.settle(lambda: self.served() != previous and self.published("tls.crt").startswith(self.served()))


def test_the_node_returns_without_the_secrets_of_the_source_and_its_certificate_is_renewed(cluster, namespace, kubectl):
    valid = (-YEAR_SECONDS / 2, YEAR_SECONDS / 2)
    root = certificate("find-http", is_ca=True, key=rsa.generate_private_key(65537, 2048), valid=valid)
    leaf = certificate(HOST, root, names=[HOST], key=rsa.generate_private_key(65537, 2048), valid=valid)
    secrets = {
        PROVIDED: secret_data(leaf, root, root),
        ISSUER: {"tls.crt": root.certificate, "tls.key": root.key},
        PUBLIC: {"tls.crt": leaf.certificate, "ca.crt": root.certificate},
        "login": {"password": PASSWORD},
    }
    for name, data in secrets.items():
        cluster.apply(secret(name, {ECK_CLUSTER_LABEL: "find"}, data), namespace)
    search = ClientOfSource(cluster, namespace)
    search.trusted = root.certificate
    search.create(
        {"name": "all", "count": 1, "storage": {"size": "256Mi", "whenDeleted": "Retain"}},
        tls={"mode": "Secrets", "httpSecret": PROVIDED},
        auth={"elasticPasswordSecret": {"name": "login"}},
    )
    search.rest().ask("PUT", "/kept", {"settings": {"number_of_replicas": 0}}, timeout=60)
    search.rest().ask("PUT", "/kept/_doc/1", {"number": 1}, timeout=60)

    first = search.containers()
    kubectl("delete", "-n", namespace, "secret", PROVIDED, "login")
    kubectl("delete", "-n", namespace, "--wait=false", "service/find-es", "statefulset/find-es-all")
    search.settle(lambda: first.isdisjoint(search.containers()))
    assert search.served() == leaf.certificate
    assert search.condition("CertificatesAsAsked")["reason"] == "CertificateUnusable"
    assert search.condition("UsersAsAsked")["reason"] == "PasswordMissing"

    running = search.containers()
    search.edit(tls={"issuerSecret": ISSUER})
    search.await_renewal(leaf.certificate)
    assert search.condition("ClientRestartRequired")["reason"] == "AuthorityRenewed"
    assert not search.condition("CertificatesAsAsked")

    renewed = search.served()
    cluster.patch(
        V1, KIND, namespace, search.name, {"metadata": {"annotations": {user_keys.RENEWED_CA_LOADED: "true"}}}
    )
    search.await_renewal(renewed)
    assert not search.condition("ClientRestartRequired")
    search.trusted = search.published("ca.crt")
    assert search.trusted != root.certificate
    assert search.rest().ask("GET", "/kept/_doc/1")["found"]
    assert search.containers() == running
