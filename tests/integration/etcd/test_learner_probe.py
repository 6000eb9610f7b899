"""The readiness probe of a new cluster against real learners."""

import asyncio

import pytest

from etcd_operator.client.http import http_get
from tests.support.etcd.observations import applied, new
from tests.support.etcd.partitions import RelayedEnsemble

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
