"""`triad history` finds an accident, and `triad restore` undoes it while the cluster serves."""

import base64
import json
import shlex
import threading
from contextlib import contextmanager
from itertools import batched

import grpc
import pytest
from aetcd import rpc

from deploy.install.waiting import State, eventually
from tests.e2e.bucket import ENDPOINT, SECRET
from tests.e2e.etcd.api_server import api_server
from tests.e2e.etcd.conftest import CLIENT_PORT, V1, Etcd
from tests.e2e.etcd.test_point_in_time import await_streamed
from tests.e2e.etcd.test_restore import PLAIN, VERSION, schedules

KEYS = {b"/shop/%d/%05d" % divmod(number, 10_000): b"value-%d" % number for number in range(100_000)}
ODD_KEY = b"/odd/\xff\x1b[2J$(HOME)$$"
ODD_TEXT = r"/odd/\xff\x1b[2J$(HOME)$$"


@pytest.fixture
def etcd(cluster, namespace):
    return Etcd(cluster, namespace)


@contextmanager
def connected(etcd, secret=""):
    options = [("grpc.max_receive_message_length", -1)]
    if secret:
        dial = etcd.dial(secret)
        channel = grpc.secure_channel(dial.targets[0], dial.credentials(), [*dial.options, *options])
    else:
        channel = grpc.insecure_channel(f"{etcd.address()}:{CLIENT_PORT}", options)
    with channel:
        yield rpc.KVStub(channel)


def values(kv):
    return {one.key: one.value for one in kv.Range(rpc.RangeRequest(key=b"\0", range_end=b"\0"), timeout=120).kvs}


def put(kv, key, value):
    return kv.Put(rpc.PutRequest(key=key, value=value), timeout=30).header.revision


@contextmanager
def writing(kv):
    """Write new keys and keys of the accident without a retry, and yield what was acknowledged."""
    acknowledged = {}
    failures = []
    done = threading.Event()

    def write():
        while not done.wait(0.05):
            number = len(acknowledged)
            key = b"/shop/3/%05d" % (number * 7919 % 10_000) if number % 2 else b"/later/%d" % number
            try:
                put(kv, key, b"later")
                acknowledged[key] = b"later"
            except grpc.RpcError as error:
                failures.append(error)

    writer = threading.Thread(target=write)
    writer.start()
    try:
        yield acknowledged
    finally:
        done.set()
        writer.join()
    assert failures == []


def suggested_command(triad, *flags):
    shown = triad("history", "db", *flags).stdout
    print(shown)
    return shlex.split(shown.rpartition("To undo the largest: triad ")[2])


def member_starts(etcd):
    return {
        (pod["metadata"]["uid"], pod["status"]["containerStatuses"][0]["restartCount"]) for pod in etcd.pods().values()
    }


@pytest.mark.long
def test_two_commands_undo_a_compacted_deletion_under_a_writing_client(etcd, bucket, triad):
    etcd.create(
        size=3,
        version=VERSION,
        storage={"size": "1Gi"},
        tls={"mode": "Own"},
        snapshots=schedules(bucket, continuous=True),
    )
    await_streamed(etcd)
    with connected(etcd, "db-client-tls") as kv:
        for batch in batched(KEYS.items(), 125, strict=True):
            puts = [rpc.RequestOp(request_put={"key": key, "value": value}) for key, value in batch]
            filled = kv.Txn(rpc.TxnRequest(success=puts), timeout=60).header.revision
        await_streamed(etcd, filled)
        starts = member_starts(etcd)
        accident = kv.DeleteRange(rpc.DeleteRangeRequest(key=b"/shop/3/", range_end=b"/shop/30"), timeout=60)
        with writing(kv) as later:
            await_streamed(etcd, accident.header.revision + 5)
            kv.Compact(rpc.CompactionRequest(revision=accident.header.revision + 5), timeout=60)

            code, shown = triad.answering(lambda: None, "db", *suggested_command(triad))

        print(shown, f"{len(later)} later writes")
        assert (code, accident.deleted) == (0, 10_000)
        assert "would be recreated" in shown
        assert values(kv) == KEYS | later
    assert member_starts(etcd) == starts
    (restore,) = etcd.cluster.list_(V1, "EtcdRestore", etcd.namespace)
    assert "value-" not in json.dumps([restore, etcd.cluster.list_("v1", "Event", etcd.namespace)])


def test_odd_keys_undo_permissions_and_a_deleted_cluster(etcd, bucket, triad, triad_as, kubectl):
    etcd.create(
        size=1, version=VERSION, storage={"size": "512Mi"}, tls=PLAIN, snapshots=schedules(bucket, continuous=True)
    )
    await_streamed(etcd)
    with connected(etcd) as kv:
        good = put(kv, ODD_KEY, b"\x00\x9b31mgood")
        await_streamed(etcd, put(kv, ODD_KEY, b"bad"))
        restore = ("restore", "db", "--to", good, "--key", ODD_TEXT, "--overwrite")

        assert f"Overwrite {ODD_TEXT}\n" in triad(*restore, "--dry-run").stdout
        code, shown = triad.answering(lambda: put(kv, ODD_KEY, b"fixed meanwhile"), "db", *restore)
        assert (code, values(kv)) == (0, {ODD_KEY: b"fixed meanwhile"}), shown
        done = triad(*restore, "--yes").stdout
        assert values(kv) == {ODD_KEY: b"\x00\x9b31mgood"}
        triad(*shlex.split(done.rpartition(": triad ")[2]), "--yes")
        assert values(kv) == {ODD_KEY: b"fixed meanwhile"}
    table = kubectl("-n", etcd.namespace, "get", "etcdrestores.data.triad.dev", "--no-headers")
    assert {row.split()[1] for row in table.splitlines()} == {"db"}
    assert "permission to restore" in triad_as("view")("history", "db", code=1).stderr

    etcd.cluster.delete(V1, etcd.kind, etcd.namespace, etcd.name)
    eventually(lambda: State(not etcd.pods(), "pods remain"), 120)
    flags = (
        "etcd/db",
        "--destination",
        f"s3://{bucket.name}",
        "--endpoint",
        ENDPOINT,
        "--path-style",
        "--secret",
        SECRET,
    )
    listed = triad("history", *flags).stdout
    assert listed.count(ODD_TEXT) >= 2 and "good" not in listed and "\x1b" not in listed
    assert r"\x00\x9b31mgood" in triad("history", *flags, "--at", good, "--values").stdout
    (row,) = triad.json("history", *flags, "--diff", "--since", good, "--until", good + 1, "--values")["keys"]
    exact = (row["keyBase64"], row["before"]["valueBase64"], row["after"]["valueBase64"])
    assert list(map(base64.b64decode, exact)) == [ODD_KEY, b"\x00\x9b31mgood", b"bad"]


@pytest.mark.long
def test_api_server_gets_the_config_maps_of_a_deleted_namespace_back(etcd, bucket, triad, tmp_path):
    etcd.create(
        size=1, version=VERSION, storage={"size": "512Mi"}, tls=PLAIN, snapshots=schedules(bucket, continuous=True)
    )
    await_streamed(etcd)
    path = "/api/v1/namespaces/shop/configmaps"
    with api_server(tmp_path, f"http://{etcd.address()}:{CLIENT_PORT}") as server, connected(etcd) as kv:

        def call(method, path, **options):
            response = server.request(method, path, **options)
            response.raise_for_status()
            return response.json()

        def contents(objects):
            return {one["metadata"]["name"]: (one["metadata"]["uid"], one["data"]) for one in objects}

        call("POST", "/api/v1/namespaces", json={"metadata": {"name": "shop"}})
        created = [call("POST", path, json={"metadata": {"name": f"c{n}"}, "data": {"n": str(n)}}) for n in range(40)]
        # What the namespace controller does
        terminating = call("DELETE", "/api/v1/namespaces/shop")
        call("DELETE", path, timeout=120)
        call("PUT", "/api/v1/namespaces/shop/finalize", json=terminating | {"spec": {}})
        assert server.request("GET", "/api/v1/namespaces/shop").status_code == 404
        empty = call("GET", path)
        await_streamed(etcd, put(kv, b"marker", b""))
        query = {"watch": "1", "resourceVersion": empty["metadata"]["resourceVersion"]}

        with server.request("GET", path, params=query, stream=True, timeout=300) as watch:
            call("POST", "/api/v1/namespaces", json={"metadata": {"name": "shop"}})
            print(triad(*suggested_command(triad, "--prefix", "/registry/configmaps/shop/"), "--yes").stdout)
            lines = watch.iter_lines(chunk_size=None)
            events = [json.loads(next(lines)) for _ in created]

        assert {event["type"] for event in events} == {"ADDED"}
        assert (
            contents(event["object"] for event in events) == contents(call("GET", path)["items"]) == contents(created)
        )
        call("PUT", f"{path}/c1", json=call("GET", f"{path}/c1") | {"data": {"n": "edited"}})
