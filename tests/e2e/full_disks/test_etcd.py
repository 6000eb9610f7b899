"""etcd on full volumes."""

import grpc
import pytest
from aetcd import rpc

from tests.e2e.etcd.conftest import CLIENT_PORT, V1, Etcd
from tests.e2e.full_disks import scenario
from tests.support.clients.watcher import prefix_end

VALUE = bytes(200_000)  # large, so that the database soon needs new blocks


class EtcdApplication(scenario.Application):
    api_version = V1
    kind = "EtcdCluster"
    name = "db"
    errors = (grpc.RpcError,)

    def __init__(self, cluster, namespace):
        super().__init__(cluster, namespace)
        self.pvcs = {f"db-{ordinal}": f"data-db-{ordinal}" for ordinal in range(3)}
        self.etcd = Etcd(cluster, namespace)
        self.etcd.create(size=3, version="3.6.16", storage={"size": "512Mi"})

    def call(self, method, request):
        with grpc.insecure_channel(f"{self.etcd.address()}:{CLIENT_PORT}") as channel:
            return getattr(rpc.KVStub(channel), method)(request, timeout=5)

    def write(self, number):
        self.call("Put", rpc.PutRequest(key=b"/%d" % number, value=VALUE))

    def stored(self):
        found = self.call("Range", rpc.RangeRequest(key=b"/", range_end=prefix_end(b"/"), keys_only=True))
        return {int(one.key[1:]) for one in found.kvs}

    def expand(self):
        self.etcd.edit(storage={"size": scenario.LARGER})


@pytest.fixture
def application(cluster, namespace):
    return EtcdApplication(cluster, namespace)


def test_one_etcd_member(application):
    scenario.one_volume_fills_until_a_file_is_deleted(application, "db-1")


def test_all_etcd_members(application):
    scenario.all_volumes_fill_until_they_are_expanded(application)
