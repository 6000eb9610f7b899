"""A reconcile does not wait for the answer of a member whose pod is gone."""

import asyncio
from dataclasses import replace

import pytest

from common.control.reconcile.planner import compute_plan
from common.kube.objects import ObjectMeta, Pod
from common.kube.resource import POD
from common.kube.revisions import REVISION_LABEL
from common.workload.names import INSTANCE_LABEL, KIND_LABEL
from etcd_operator.api import v1
from etcd_operator.operator import OPERATOR
from tests.support.etcd.resources import CLUSTER, Cluster


def pod(name, uid="first", version=1):
    cluster, _, suffix = name.partition("-")
    labels = {KIND_LABEL: v1.KIND.key, INSTANCE_LABEL: cluster} | ({REVISION_LABEL: "r"} if suffix.isdigit() else {})
    meta = ObjectMeta(namespace="default", name=name, uid=f"{name}/{uid}", resource_version=str(version), labels=labels)
    return Pod(metadata=meta)


async def observations(change):
    """Return what became of each observation, if the pods change during every one."""
    there = Cluster()
    key = there.add(v1.KIND, "db", CLUSTER)
    pods = there.world.store(POD)
    for name in ("db-0", "db-job", "other-0"):
        pods.put(pod(name))
    outcomes = []

    async def observe(*arguments):
        outcomes.append("abandoned")
        change(pods, len(outcomes) + 1)
        await asyncio.sleep(0.01)
        outcomes[-1] = "finished"
        return await OPERATOR.observe(*arguments)

    await compute_plan(replace(OPERATOR, observe=observe), key, there.world.resource(key), there.world)
    assert pods.on_change == []
    return outcomes


@pytest.mark.parametrize(
    "change",
    [lambda pods, _: pods.discard("default", "db-0"), lambda pods, n: pods.put(pod("db-0", f"successor-{n}", n))],
    ids=["deleted", "replaced again and again"],
)
async def test_observation_starts_over_once_when_a_member_pod_is_gone(change):
    assert await observations(change) == ["abandoned", "finished"]


@pytest.mark.parametrize(("name", "uid"), [("db-0", "first"), ("db-job", "successor"), ("other-0", "successor")])
async def test_other_changes_of_pods_do_not_interrupt_it(name, uid):
    assert await observations(lambda pods, version: pods.put(pod(name, uid, version))) == ["finished"]


async def test_timeout_of_the_observation_itself_is_not_retried():
    def time_out(*_):
        raise TimeoutError

    with pytest.raises(TimeoutError):
        await observations(time_out)
