"""A cluster with two schedules is lost twice, and a client retries throughout each recovery."""

import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from http.client import HTTPException

import pytest

from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from tests.e2e.es.conftest import KIND, NODE, V1
from tests.e2e.es.rest_client import RequestError, RestClient
from tests.e2e.es.test_opensearch import BEFORE, NODES, UserLogin
from tests.e2e.es.test_security import put_secret, secret_value
from tests.e2e.recreation.test_lost_namespace import lose_namespace

DOCUMENTS = 20
PASSWORD = "of-the-shop-8!"
TIMEOUT_SECONDS = 240
ROLE = {"name": "app", "indices": [{"names": ["orders", "customers"], "privileges": ["all"]}]}
AUTH = {"roles": [ROLE], "users": [{"name": "app", "passwordSecret": {"name": "app"}, "roles": ["app"]}]}


def apply(search, bucket, spec):
    bucket.give_access(search.cluster, search.namespace)
    put_secret(search, "app", password=PASSWORD)
    manifest = {"apiVersion": V1, "kind": KIND, "metadata": {"name": search.name}, "spec": spec}
    search.cluster.apply(manifest, search.namespace)


def await_ready(search):
    def ready():
        assert not search.condition("Stalled"), search.cluster.list_(V1, "ElasticsearchRestore", search.namespace)
        found = search.condition("Ready")
        return State(found.get("status") == "True" and search.answers()[1] == 1, str(found))

    eventually(ready, TIMEOUT_SECONDS, "the cluster")


def run_schedule(search, schedule):
    cluster = search.cluster
    cron_job = cluster.get("batch/v1", "CronJob", search.namespace, f"{search.name}-es-snapshot-{schedule}")
    template = cron_job["spec"]["jobTemplate"]
    metadata = template["metadata"] | {"name": schedule}
    cluster.apply({"apiVersion": "batch/v1", "kind": "Job", **template, "metadata": metadata}, search.namespace)

    def succeeded():
        status = cluster.get("batch/v1", "Job", search.namespace, schedule).get("status", {})
        return State(bool(status.get("succeeded")), str(search.condition("SnapshotsSucceed")))

    eventually(succeeded, TIMEOUT_SECONDS, f"schedule {schedule}")


def write(rest, index):
    document = uuid.uuid4().hex
    rest.ask("PUT", f"/{index}/_doc/{document}", {"paid": True})
    return document


def documents(rest, index):
    rest.ask("POST", f"/{index}/_refresh")
    return {hit["_id"] for hit in rest.ask("GET", f"/{index}/_search?size=1000")["hits"]["hits"]}


@contextmanager
def retrying_client(search, orders):
    """Add each acknowledged order. A request may fail to connect, but any response must be complete."""

    def service():
        return State(search.cluster.get("v1", "Service", search.namespace, f"{search.name}-es") is not None, "")

    eventually(service, TIMEOUT_SECONDS, "the Service")
    authorities = secret_value(search, f"{search.name}-es-http-tls", "ca.crt").decode()
    rest = RestClient(search.address(), UserLogin(authorities, PASSWORD, "", "app"))
    stop = threading.Event()
    served = threading.Event()

    def retry():
        while not stop.wait(0.5):
            try:
                orders.add(write(rest, "orders"))
                assert rest.ask("GET", "/customers/_count")["count"] == DOCUMENTS
                served.set()
            except OSError, HTTPException:
                continue

    with ThreadPoolExecutor() as pool:
        client = pool.submit(retry)
        try:
            yield
            assert served.wait(30)
        finally:
            stop.set()
            client.result()


@pytest.mark.long
@pytest.mark.timeout(1500)
@pytest.mark.parametrize(
    ("distribution", "version", "prefix"),
    [("elasticsearch", "8.19.0", "shop"), ("opensearch", BEFORE, None)],
    ids=["elasticsearch", "opensearch"],
)
def test_every_index_survives_two_losses_under_a_client(search, bucket, kubeconfig, distribution, version, prefix):
    if distribution == "opensearch":
        make_images(kubeconfig, f"opensearch-{version}")
    schedule = {"schedule": "@yearly", "destination": bucket.destination(prefix)}
    spec = {
        "distribution": distribution,
        "version": version,
        "nodeSets": [NODE | NODES | {"count": 1}],
        "tls": {"mode": "Own"},
        "auth": AUTH,
        "restoreFrom": {"optional": True},
        "snapshots": [schedule | {"name": "nightly"}, schedule | {"name": "hourly", "indices": ["orders*"]}],
    }
    apply(search, bucket, spec)
    await_ready(search)
    rest = search.rest()
    for index in ("orders", "orders-old", "customers"):
        rest.ask("PUT", f"/{index}", timeout=60)
    orders = {write(rest, "orders") for _ in range(DOCUMENTS)}
    customers = {write(rest, "customers") for _ in range(DOCUMENTS)}
    run_schedule(search, "nightly")
    rest.ask("DELETE", "/orders-old")

    for _ in range(2):
        orders.add(write(rest, "orders"))
        run_schedule(search, "hourly")
        lose_namespace(search)
        apply(search, bucket, spec)
        with retrying_client(search, orders):
            await_ready(search)
        rest = search.rest()
        assert documents(rest, "orders") >= orders
        assert documents(rest, "customers") == customers
        with pytest.raises(RequestError, match="404"):
            rest.ask("GET", "/orders-old")
        hourly, nightly = search.read()["status"]["initialRestore"]["parts"]
        assert hourly.startswith("orders") and "-hourly of" in hourly
        assert nightly.startswith("customers") and "-nightly of" in nightly
        assert search.condition("EarlierBackupsIgnored")["status"] == "False"
    assert len([key for key in bucket.objects() if key.endswith("index.latest")]) == 2
