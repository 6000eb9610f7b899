"""A restore from a PVC that the members could not mount stops none of them."""

import pytest
from msgspec.structs import replace

from common.snapshot.api import BackupVolume, Destination
from etcd_operator.observation.restore import RestoreSource
from etcd_operator.rules.restore import restore
from tests.support.etcd.observations import cluster
from tests.unit.etcd_operator.rules.test_restore import REQUEST, asked, chosen


@pytest.mark.parametrize(("state", "starts"), [("shared", True), ("exclusive", False), ("missing", False)])
def test_three_members_need_a_shared_pvc(state, starts):
    source = RestoreSource(destination=Destination(volume=BackupVolume(claim_name="backups")), prefix="default/db")
    observed = asked(cluster(voters="abc"), chosen())
    restores = replace(observed.restores, requests=(replace(REQUEST, source=source),), volumes={"backups": state})
    assert (restore(replace(observed, restores=restores)) is not None) is starts
