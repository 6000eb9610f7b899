"""The snapshot Jobs of a restored cluster learn its former identity once its resource is recreated."""

import json

import msgspec
import pytest
from msgspec.structs import replace

from common.sdk import CONFIG_MAP, RawObject
from etcd_operator.analyze import analyze
from etcd_operator.api import v1, v1_snapshot
from etcd_operator.restore.recovery import RecoveryState, encode_recovery_state
from tests.support.etcd.observations import cluster
from tests.support.etcd.resources import CLUSTER, Cluster, made
from tests.unit.etcd_operator.restore.test_stages import under_way, written_by

ORIGINAL = cluster("abc").meta.uid


def restored(uid, old_cluster=0xA1, controller=""):
    observed = under_way(cluster("abc"), "Restoring", served_since=1.0)
    state = observed.recovery_state
    state = replace(state, restoring=replace(state.restoring, old_cluster=old_cluster))
    finished = written_by(analyze(replace(observed, record=replace(observed.record, recovery=state)))).finished
    owner = {"apiVersion": "data.triad.dev/v1", "kind": "EtcdCluster", "name": "db", "controller": True}
    metadata = {"name": "db-members", "namespace": "default", "ownerReferences": [owner | {"uid": controller or uid}]}
    members = {"metadata": metadata, "data": {"recovery": encode_recovery_state(RecoveryState(finished=finished))}}
    there = Cluster()
    there.world.store(CONFIG_MAP).put(msgspec.json.decode(json.dumps(members), type=RawObject))
    return there, there.add(v1.KIND, "db", CLUSTER, uid=uid), there.add(v1_snapshot.KIND, "one", {"clusterName": "db"})


def former_owners(job):
    arguments = job["spec"]["template"]["spec"]["containers"][0]["args"]
    return [one.partition("=")[2] for one in arguments if one.startswith("--former-owner=")]


@pytest.mark.parametrize(
    ("uid", "old_cluster", "expected"),
    [("recreated", 0xA1, [f"{ORIGINAL}/a1"]), ("recreated", 0, [f"{ORIGINAL}/"]), (ORIGINAL, 0xA1, [])],
)
async def test_scheduled_and_on_demand_jobs_name_the_former_owner(uid, old_cluster, expected):
    there, db, snapshot = restored(uid, old_cluster)
    assert former_owners(made(await there.plan(db), "CronJob")["spec"]["jobTemplate"]) == expected
    assert former_owners(made(await there.plan(snapshot), "Job")) == expected


async def test_record_of_a_deleted_cluster_is_ignored():
    there, _, snapshot = restored("new", controller=ORIGINAL)
    assert former_owners(made(await there.plan(snapshot), "Job")) == []
