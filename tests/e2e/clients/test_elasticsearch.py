"""The official Elasticsearch client, with only the Secret of an ElasticsearchUser; and such a user on OpenSearch."""

import itertools
import socket
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import pytest
from elastic_transport import TransportError
from elasticsearch import ApiError, AuthenticationException, AuthorizationException

from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from tests.e2e.clients import page
from tests.e2e.clients.users import User
from tests.e2e.es.conftest import Search
from tests.e2e.es.rest_client import RequestError, RestClient
from tests.e2e.es.test_config import IMAGE
from tests.e2e.es.test_opensearch import BEFORE, NODES, USERS_API, UserLogin
from tests.e2e.es.test_security import annotate, served_fingerprint, wait_for
from tests.e2e.es.test_snapshots import await_phase

SECTION = "Elasticsearch and OpenSearch"
INDEX = "shop-orders"


@pytest.fixture
def search(cluster, namespace, monkeypatch):
    """The test runs outside the cluster's DNS, so it resolves the name of the Service itself."""
    search = Search(cluster, namespace, page.manifest(SECTION, "ElasticsearchCluster")["metadata"]["name"])
    resolve = socket.getaddrinfo

    def resolve_service(host, *arguments, **options):
        if isinstance(host, str) and ".svc" in host:
            assert host == f"{search.name}-es.{namespace}.svc"
            host = search.address()
        return resolve(host, *arguments, **options)

    monkeypatch.setattr(socket, "getaddrinfo", resolve_service)
    return search


def allowing(namespace):
    (entry,) = page.manifest(SECTION, "ElasticsearchCluster")["spec"]["auth"]["allowedNamespaces"]
    return {"allowedNamespaces": [entry | {"name": namespace}]}


def declare_user(search, namespace):
    manifest = page.manifest(SECTION, "ElasticsearchUser")
    return User(search.cluster, namespace, manifest, clusterNamespace=search.namespace)


def run_example(user, root, monkeypatch):
    """Run the page's code, and return its client."""
    user.mount(root / "search")
    monkeypatch.setenv("SERVICE_BINDING_ROOT", str(root))
    (code,) = page.blocks(SECTION, "python")
    variables = {}
    exec(code, variables)
    return variables["client"]


def rotate(user):
    user.rotate("once")
    wait_for(lambda: user.read()["status"].get("rotation") == "once", "the rotation")


def pod_uids(search):
    return {pod["metadata"]["uid"] for pod in search.pods().values()}


def is_refused(client):
    """Each request opens a connection, so that the Service spreads them over the nodes."""
    for _ in range(15):
        try:
            client.options(headers={"connection": "close"}).security.authenticate()
        except AuthenticationException:
            continue
        return False
    return True


class Orders:
    """Writes through one client. Some requests close their connection, so that new certificates are verified."""

    def __init__(self, client):
        self._client = client
        self.acknowledged = []
        self.errors = []

    @contextmanager
    def writing(self):
        stop = threading.Event()
        with ThreadPoolExecutor(1) as pool:
            writer = pool.submit(self._write, stop)
            try:
                yield
            finally:
                stop.set()
                writer.result()

    def _write(self, stop):
        for number in itertools.count(1):
            if stop.wait(0.2):
                return
            client = self._client if number % 3 else self._client.options(headers={"connection": "close"})
            try:
                client.index(index=INDEX, id=str(number), document={"number": number})
                self.acknowledged.append(number)
            except (ApiError, TransportError) as error:
                self.errors.append(repr(error))

    def await_more(self):
        goal = len(self.acknowledged) + 20
        eventually(lambda: State(len(self.acknowledged) >= goal, str(self.errors[-3:])), 60, "more writes")


def check_stays_connected(search, client):
    orders = Orders(client)
    pods = pod_uids(search)
    with orders.writing():
        previous = served_fingerprint(search)
        search.cluster.delete("v1", "Secret", search.namespace, f"{search.name}-es-http-tls")
        wait_for(lambda: served_fingerprint(search) != previous, "the renewed certificate")
        orders.await_more()

        def rotated():
            condition = search.condition("ClientRestartRequired")
            return State(condition.get("reason") == "AuthorityRotated", str(condition))

        annotate(search, rotate_authority="once")
        eventually(rotated, 150, "the CA rotation")
        orders.await_more()

        search.edit(restartedAt="once")
        search.settle(lambda: pods.isdisjoint(pod_uids(search)))
        orders.await_more()
    print(f"{len(orders.acknowledged)} writes were acknowledged, and {len(orders.errors)} failed")
    assert orders.errors == []
    assert search.rest().documents(INDEX) == {0, *orders.acknowledged}


def check_revocation(search, user, client, bucket):
    """The owner's key shows that the security index is restored, and that the operator leaves other keys alone."""
    admin = search.rest()
    by_key = client.options(api_key=client.security.create_api_key(name="own")["encoded"])
    owners_key = admin.ask("POST", "/_security/api_key", {"name": "owner"}, timeout=60)
    by_owners_key = client.options(api_key=owners_key["encoded"])
    search.apply("ElasticsearchSnapshot", "one", {"clusterName": search.name, "destination": bucket.destination()})
    await_phase(search, "ElasticsearchSnapshot", "one", "Succeeded")
    assert by_key.get(index=INDEX, id="0")["found"]

    user.delete()
    wait_for(lambda: is_refused(client) and is_refused(by_key), "the revocation")
    assert not is_refused(by_owners_key)

    admin.ask("DELETE", "/_security/api_key", {"ids": [owners_key["id"]]}, timeout=60)
    admin.ask("DELETE", f"/{INDEX}", timeout=60)
    state = {"includeGlobalState": True, "featureStates": ["security"], "skipSafetySnapshot": True}
    search.apply(
        "ElasticsearchRestore", "back", {"clusterName": search.name, "source": {"snapshotName": "one"}, **state}
    )
    await_phase(search, "ElasticsearchRestore", "back", "Succeeded")
    search.settle()  # the Service is closed until the restored key is invalidated
    assert is_refused(client)
    assert is_refused(by_key)
    assert not is_refused(by_owners_key)


def test_official_client_works_until_its_user_is_deleted(
    search, app_namespace, bucket, kubeconfig, tmp_path, monkeypatch
):
    make_images(kubeconfig, "elasticsearch-8.19.0-modules")  # API keys need the security index
    search.create(NODES | {"count": 3}, image=IMAGE.format("8.19.0"))
    pods = pod_uids(search)
    user = declare_user(search, app_namespace)
    assert user.wait("Accepted", "False")["reason"] == "NamespaceNotAllowed"
    assert search.cluster.list_("v1", "Secret", app_namespace) == []

    search.edit(auth=allowing(app_namespace))
    user.wait()
    with run_example(user, tmp_path / "first", monkeypatch) as client:
        with pytest.raises(AuthorizationException):
            client.index(index="shop-other", document={})
        user.edit(cluster=["monitor", "manage_own_api_key"])
        user.wait()
        by_key = client.options(api_key=client.security.create_api_key(name="leaked")["encoded"])
        rotate(user)
        assert is_refused(client)
        wait_for(lambda: is_refused(by_key), "the revocation of the key from the previous password")
    assert pod_uids(search) == pods

    with run_example(user, tmp_path / "rotated", monkeypatch) as client:
        check_stays_connected(search, client)
        user.wait()
        check_revocation(search, user, client, bucket)
    wait_for(lambda: not search.cluster.list_("v1", "Secret", app_namespace), "the deletion of the Secret")


def write_status(binding, index=INDEX):
    login = UserLogin(binding["ca.crt"], binding["password"], binding["host"], binding["username"])
    rest = RestClient(binding["host"], login)
    rest.trusted.check_hostname = True
    try:
        rest.ask("PUT", f"/{index}/_doc/0", {"number": 0}, timeout=60)
    except RequestError as error:
        return error.status
    return 200


def test_opensearch_user_is_created_limited_rotated_and_deleted(search, app_namespace, kubeconfig):
    make_images(kubeconfig, f"opensearch-{BEFORE}")
    search.create(NODES | {"count": 1}, distribution="opensearch", version=BEFORE, auth=allowing(app_namespace))
    pods = pod_uids(search)
    user = declare_user(search, app_namespace)
    user.wait()
    first = user.binding()
    assert write_status(first) == 200
    assert write_status(first, "shop-other") == 403

    user.edit(indices=[{"names": ["*"], "privileges": ["all"]}])
    assert user.wait("Accepted", "False")["reason"] == "PermissionsNotAllowed"
    assert write_status(first, "shop-other") == 403
    user.edit(indices=[{"names": ["shop-other"], "privileges": ["all"]}])
    user.wait()
    assert write_status(first, "shop-other") == 200
    assert write_status(first) == 403

    rotate(user)
    second = user.binding()
    assert write_status(first, "shop-other") == 401
    assert write_status(second, "shop-other") == 200

    user.delete()
    wait_for(lambda: write_status(second, "shop-other") == 401, "the revocation")
    assert set(search.rest().ask("GET", USERS_API)) == {"elastic", "triad-operator"}
    assert pod_uids(search) == pods
