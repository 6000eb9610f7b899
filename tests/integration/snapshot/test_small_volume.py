"""A real etcd with the operator's flags, on a tmpfs of the size of its volume."""

import os

import grpc
import pytest
from aetcd import rpc

from tests.support.etcd.observations import applied, new
from tests.support.servers import Etcd

SPACE_FLAGS = ("--quota-backend-bytes=", "--max-wals=", "--snapshot-count=")
ON_TMPFS = 'mount -t tmpfs -o size="$1" tmpfs "$2" && shift 2 && exec "$@"'


@pytest.fixture
def etcd(tmp_path):
    container = applied(new(storage={"size": "400Mi"}), "StatefulSet")["spec"]["template"]["spec"]["containers"][0]
    flags = [word for word in container.get("args") or container["command"] if word.startswith(SPACE_FLAGS)]
    (tmp_path / "data").mkdir()
    server = Etcd(tmp_path)
    words = [word for word in server._words if not word.startswith(SPACE_FLAGS)]
    server._words = ["unshare", "--mount", "sh", "-c", ON_TMPFS, "sh", "400m", str(tmp_path / "data"), *words, *flags]
    server.start()
    yield server
    server.stop()


@pytest.mark.parametrize("value_bytes", [10_000, 1_000_000])
def test_the_quota_stops_writes_before_the_volume_is_full(etcd, value_bytes):
    with grpc.insecure_channel(etcd.url.removeprefix("http://")) as channel, pytest.raises(grpc.RpcError) as stopped:
        stub = rpc.KVStub(channel)
        for number in range(400 * 2**20 // value_bytes):
            stub.Put(rpc.PutRequest(key=b"key-%d" % number, value=os.urandom(value_bytes)), timeout=30)
    assert "database space exceeded" in stopped.value.details()
    etcd.ctl("defrag", "--command-timeout=50s")
    assert etcd.ctl("get", "key-0", "--keys-only").split() == ["key-0"]
