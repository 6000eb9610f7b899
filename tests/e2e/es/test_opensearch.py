"""Real OpenSearch clusters: without its security plugin, and through their life cycle with it."""

from __future__ import annotations

import base64
import ssl
from dataclasses import astuple, dataclass
from pathlib import Path

import pytest

from deploy.install.elastic import Login
from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import Bucket
from tests.e2e.es.conftest import Search
from tests.e2e.es.rest_client import RequestError, RestClient
from tests.e2e.es.test_security import ODD, annotate, put_secret, secret_value, served_fingerprint, trusted, wait_for
from tests.e2e.es.test_snapshots import await_phase
from tests.e2e.es.test_upgrade import versions

BEFORE = "2.19.4"
NEWEST = "3.4.0"
NODES = {
    "name": "all",
    "javaOptions": "-XX:TieredStopAtLevel=1",  # halves the CPU time of a start
    "resources": {"requests": {"memory": "512Mi", "cpu": "50m"}, "limits": {"memory": "1Gi"}},
}
ROLE = {"name": "app", "cluster": ["monitor"], "indices": [{"names": ["app-*"], "privileges": ["all"]}]}
AUTH = {"roles": [ROLE], "users": [{"name": "app", "passwordSecret": {"name": "app"}, "roles": ["app"]}]}
USERS_API = "/_plugins/_security/api/internalusers"
API_PASSWORD = "made-with-the-API-8!"


class AnonymousLogin(Login):
    """A client that trusts the CA, and sends no credentials."""

    @property
    def headers(self) -> dict[str, str]:
        return {}


@dataclass(frozen=True, repr=False)
class UserLogin(Login):
    """The login of a user other than elastic."""

    user: str

    @property
    def headers(self) -> dict[str, str]:
        return {"Authorization": f"Basic {base64.b64encode(f'{self.user}:{self.password}'.encode()).decode()}"}


def status(search: Search, user: str, password: str, request: str = "GET /_cluster/health") -> int:
    """Return the HTTP status of a user's request, with 200 for any success."""
    me = search.login()
    assert me is not None
    try:
        RestClient(search.address(), UserLogin(me.ca_bundle, password, me.server_name, user)).ask(*request.split(" "))
    except RequestError as error:
        return error.status
    return 200


def admin_client(search: Search, folder: Path) -> RestClient:
    """Return a client that presents the admin certificate."""
    rest = search.rest()
    pair = folder / "admin.pem"
    pair.write_bytes(b"".join(secret_value(search, "find-es-admin-tls", key) for key in ("tls.crt", "tls.key")))
    assert isinstance(rest.trusted, ssl.SSLContext)
    rest.trusted.load_cert_chain(pair)
    return rest


def check_users(search: Search) -> None:
    """Only the cluster's own users exist, with the privileges of their roles, and passwords can be changed."""
    assert set(search.rest().ask("GET", USERS_API)) == {"app", "elastic", "triad-operator"}
    assert status(search, "admin", "admin") == 401
    assert status(search, "app", ODD, "PUT /app-1") == 200
    assert status(search, "app", ODD, "PUT /other") == 403
    search.rest().ask("PUT", f"{USERS_API}/own", {"password": API_PASSWORD, "opendistro_security_roles": ["app"]})

    previous = secret_value(search, "find-es-operator-user", "password").decode()
    assert status(search, "triad-operator", previous, "GET /app-1/_search") == 403
    search.cluster.delete("v1", "Secret", search.namespace, "find-es-operator-user")
    put_secret(search, "app", password="another")
    wait_for(lambda: status(search, "app", "another") == 200, "the new password")
    wait_for(lambda: status(search, "triad-operator", previous) == 401, "the operator's new password")
    assert (status(search, "app", ODD), status(search, "own", API_PASSWORD)) == (401, 200)


def check_ca_rotation(search: Search) -> None:
    """The nodes and the operator change to a new CA without a restart."""
    pods = {pod["metadata"]["uid"] for pod in search.pods().values()}
    previous = served_fingerprint(search)
    (old,) = trusted(search)
    annotate(search, rotate_authority="once", drop_former_authority="once")
    eventually(lambda: State(old not in trusted(search), str(search.condition("Progressing"))), 180, "the rotation")
    search.settle()
    assert served_fingerprint(search) != previous
    assert {pod["metadata"]["uid"] for pod in search.pods().values()} == pods


@pytest.mark.long
@pytest.mark.timeout(1500)
def test_lifecycle_with_tls_and_users(search: Search, bucket: Bucket, kubeconfig: str, tmp_path: Path) -> None:
    make_images(kubeconfig, *(f"opensearch-{version}" for version in (BEFORE, NEWEST)))
    put_secret(search, "app", password=ODD)
    nightly = {"name": "nightly", "schedule": "0 3 1 1 *", "destination": bucket.destination()}
    search.create(NODES | {"count": 3}, distribution="opensearch", version=BEFORE, snapshots=[nightly], auth=AUTH)
    assert search.condition("Encrypted")["status"] == "True"
    check_users(search)
    check_ca_rotation(search)

    with search.watched("made-by-2"):
        search.apply("ElasticsearchSnapshot", "one", {"clusterName": search.name})
        taken = await_phase(search, "ElasticsearchSnapshot", "one", "Succeeded")
        assert taken["version"] == BEFORE
        search.edit(version=NEWEST)
        search.settle(lambda: versions(search) == {NEWEST})
        search.edit(NODES | {"count": 2})
        search.settle()
    assert (status(search, "app", "another"), status(search, "own", API_PASSWORD)) == (200, 200)

    # The index is lost, so only the operator's certificate can deliver the next password.
    admin_client(search, tmp_path).ask("DELETE", "/.opendistro_security")
    put_secret(search, "app", password="third")
    eventually(lambda: State(status(search, "app", "third") == 200, str(search.condition("Progressing"))), 120, "users")

    kept = search.rest().documents("made-by-2")
    search.rest().ask("DELETE", "/made-by-2,app-1")
    search.apply("ElasticsearchRestore", "back", {"clusterName": search.name, "source": {"snapshotName": "one"}})
    assert await_phase(search, "ElasticsearchRestore", "back", "Succeeded")["key"] == taken["key"]
    assert set() < search.rest().documents("made-by-2") < kept
    assert status(search, "app", "third", "GET /app-1/_search") == 200
    assert search.rest().ask("GET", "/_cluster/settings?flat_settings=true") == {"persistent": {}, "transient": {}}


def test_shortest_manifest_answers_no_anonymous_client(search: Search, kubeconfig: str) -> None:
    make_images(kubeconfig, f"opensearch-{BEFORE}")
    search.create(NODES | {"count": 1}, distribution="opensearch", version=BEFORE)
    assert search.condition("Encrypted")["status"] == "True"
    assert search.rest().ask("GET", "/_cluster/health")["number_of_nodes"] == 1
    with pytest.raises(RequestError) as rejected:
        RestClient(search.address(), AnonymousLogin(*astuple(search.login()))).ask("GET", "/_cluster/health")
    assert rejected.value.status == 401


def test_cluster_that_opts_out_serves_plain_http(search: Search, kubeconfig: str) -> None:
    make_images(kubeconfig, f"opensearch-{BEFORE}")
    search.create(NODES | {"count": 1}, distribution="opensearch", version=BEFORE, tls={"mode": "Disabled"})
    assert search.login() is None
    assert "opensearch-security" in [row["component"] for row in search.rest().ask("GET", "/_cat/plugins?format=json")]


@pytest.mark.long
def test_new_cluster_gets_the_global_state_despite_the_security_plugin(
    search: Search, bucket: Bucket, kubeconfig: str
) -> None:
    make_images(kubeconfig, f"opensearch-{BEFORE}")
    secured = {"distribution": "opensearch", "version": BEFORE, "tls": {"mode": "Own"}}
    nightly = {"name": "nightly", "schedule": "0 3 1 1 *", "destination": bucket.destination()}
    search.create(NODES | {"count": 1}, snapshots=[nightly], **secured)
    settings = {"number_of_replicas": 0, "default_pipeline": "shop"}
    template = {"index_patterns": ["shop"], "data_stream": {}, "template": {"settings": settings}}
    search.rest().ask("PUT", "/_ingest/pipeline/shop", {"processors": []})
    search.rest().ask("PUT", "/_index_template/shop", template)
    search.rest().ask("POST", "/shop/_doc", {"@timestamp": 1}, timeout=60)
    search.apply("ElasticsearchSnapshot", "one", {"clusterName": search.name})
    await_phase(search, "ElasticsearchSnapshot", "one", "Succeeded")

    second = Search(search.cluster, search.namespace, "again")
    second.create(NODES | {"count": 1}, restoreFrom={"snapshotName": "one"}, **secured)
    second.rest().ask("POST", "/shop/_rollover", timeout=60)
    second.rest().ask("POST", "/shop/_doc?refresh=true", {"@timestamp": 2}, timeout=60)
    assert second.rest().ask("GET", "/shop/_count")["count"] == 2
