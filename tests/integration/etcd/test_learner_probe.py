"""The probes of a new cluster against real learners, and against a member that is being defragmented."""

import asyncio

import grpc
import pytest
import requests
from aetcd import rpc

from deploy.install.waiting import State, eventually
from etcd_operator.client.channel import BASE_CHANNEL_OPTIONS
from etcd_operator.client.http import http_get
from tests.support.etcd.ensemble import Ensemble
from tests.support.etcd.observations import applied, new
from tests.support.etcd.partitions import RelayedEnsemble
from tests.support.versions import etcd_versions

LEARNER = "127.0.0.2"
KUBELETS = 30  # /readyz runs its checks in random order


@pytest.mark.compiled  # before 3.5.19, a learner passes /readyz
@pytest.mark.parametrize("version", ["3.5.21", "3.6.16"])
async def test_learner_never_passes_enough_probes_to_be_ready(version, tmp_path):
    template = applied(new(version=version), "StatefulSet")["spec"]["template"]
    probe = template["spec"]["containers"][0]["readinessProbe"]
    etcd = RelayedEnsemble(tmp_path, f"etcd-{version}")

    async def passes(path):
        return await http_get(LEARNER, etcd.metrics_port, path, seconds=30, max_bytes=1 << 20) is not None

    async def becomes_ready():
        return all([await passes(probe["httpGet"]["path"]) for _ in range(probe.get("successThreshold", 1))])

    async def until_passes(path):
        async with asyncio.timeout(60):
            while not await passes(path):  # noqa: ASYNC110 - etcd sends no event
                await asyncio.sleep(0.1)

    try:
        etcd.start()
        etcd.stop_replication()
        etcd.start()
        await until_passes("/livez")
        results = asyncio.gather(*(becomes_ready() for _ in range(KUBELETS)))
        await until_passes("/metrics")
        etcd.heal()
        assert not any(await results)
        etcd.ctl("member", "promote", etcd.member_id(LEARNER))
        await until_passes(probe["httpGet"]["path"])
    finally:
        etcd.stop()


@pytest.mark.parametrize("version", etcd_versions("3.5.35", "3.6.16"))
def test_member_stays_live_while_it_is_defragmented(version, tmp_path):
    template = applied(new(version=version), "StatefulSet")["spec"]["template"]
    path = template["spec"]["containers"][0]["livenessProbe"]["httpGet"]["path"]
    etcd = Ensemble(tmp_path, f"etcd-{version}")

    def passes(path):
        with requests.Session() as session:
            session.trust_env = False
            try:
                return session.get(f"http://127.0.0.1:{etcd.metrics_port}{path}", timeout=5).ok
            except requests.Timeout:
                return False

    try:
        etcd.start()
        etcd.ctl("put", "first", "value")
        options = (*BASE_CHANNEL_OPTIONS, ("grpc.http2.bdp_probe", 0))
        with grpc.insecure_channel(f"127.0.0.1:{etcd.port}", options) as channel:
            for key in range(16):
                rpc.KVStub(channel).Put(rpc.PutRequest(key=bytes([key + 1]), value=bytes(1 << 20)), timeout=30)
            maintenance = rpc.MaintenanceStub(channel)
            snapshot = maintenance.Snapshot(rpc.SnapshotRequest())
            next(snapshot)  # the defragmentation cannot finish while the rest is unread
            defragmentation = maintenance.Defragment.future(rpc.DefragmentRequest())
            eventually(lambda: State(not passes("/livez"), "the member still serves reads"), 30)
            assert passes(path)
            assert not defragmentation.done()
    finally:
        etcd.stop()
