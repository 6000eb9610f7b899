"""A restore from a PVC that the members could not mount stops none of them."""

import pytest
from msgspec.structs import replace

from common.features.backups.api import BackupVolume, Destination
from common.kube.lookup import Lookup
from etcd_operator.api import v1, v1_restore
from etcd_operator.cluster.observe import observe
from etcd_operator.restore.observation import RestoreSource
from etcd_operator.restore.stages import restore
from tests.support.etcd.observations import cluster
from tests.support.etcd.resources import HOURLY, Cluster
from tests.unit.etcd_operator.restore.test_stages import REQUEST, asked, chosen


@pytest.mark.parametrize(("state", "starts"), [("shared", True), ("exclusive", False), ("missing", False)])
def test_three_members_need_a_shared_pvc(state, starts):
    source = RestoreSource(destination=Destination(volume=BackupVolume(claim_name="backups")), prefix="default/db")
    observed = asked(cluster(voters="abc"), chosen())
    restores = replace(observed.restores, requests=(replace(REQUEST, source=source),))
    snapshots = replace(observed.snapshots, volumes={"backups": state})
    assert (restore(replace(observed, restores=restores, snapshots=snapshots)) is not None) is starts


async def test_the_pvcs_of_schedules_and_of_restore_sources_are_observed():
    class NoObjects:
        async def get_as(self, *_):
            return None

    there = Cluster()
    there.world.lookup = Lookup(NoObjects())
    schedule = HOURLY | {"destination": {"volume": {"claimName": "current"}}}
    key = there.add(v1.KIND, "db", {"version": "3.6.16", "snapshots": [schedule]})
    source = {"destination": {"volume": {"claimName": "archive"}}}
    there.add(v1_restore.KIND, "back", {"clusterName": "db", "source": source}, status={"phase": "Verifying"})
    observed = await observe(key, there.world.resource(key), there.world)
    assert observed.snapshots.volumes == {"current": "missing", "archive": "missing"}
