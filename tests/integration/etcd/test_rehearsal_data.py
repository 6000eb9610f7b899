"""A rehearsal's fingerprint of real members is the same after an upgrade and after a lease has ended."""

import asyncio

import pytest

from etcd_operator.client.cluster import session
from etcd_operator.rehearsal.observe_data import MemberData, read_member
from tests.support.etcd.ensemble import Ensemble
from tests.support.versions import etcd_versions

REVISION = 6


async def read(ensemble, address, revision=REVISION):
    async with session(address, ensemble.port) as member:
        return await read_member(member, revision)


@pytest.mark.parametrize(
    ("old", "new"), [etcd_versions("3.4.23", "3.5.35"), pytest.param("3.5.35", "3.6.16", marks=pytest.mark.compiled)]
)
def test_fingerprint_survives_an_upgrade(tmp_path, old, new):
    ensemble = Ensemble(tmp_path, f"etcd-{old}")
    try:
        address = ensemble.start()
        lease = ensemble.ctl("lease", "grant", "3600").split()[1]
        for command in ("put a 1", "put b 1", "del b", "compact 4 --physical", "put a 2", f"put c 1 --lease={lease}"):
            ensemble.ctl(*command.split())
        before = asyncio.run(read(ensemble, address))
        assert before.keys == 2
        assert before.hash is not None

        ensemble.upgrade(address, f"etcd-{new}")
        ensemble.ctl("lease", "revoke", lease)
        assert asyncio.run(read(ensemble, address)) == before

        assert asyncio.run(read(ensemble, address, REVISION + 2)) == MemberData()
        ensemble.ctl("compact", str(REVISION + 1))
        assert asyncio.run(read(ensemble, address)) == MemberData()
    finally:
        ensemble.stop()
