"""`whenDeleted: Retain` takes effect in the middle of a move or an import."""

import pytest

from common.kube.resource import PVC, STATEFUL_SET
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import is_terminating, name_of
from tests.conformance.etcd.adapter import Etcd


def pvcs(api):
    return {name_of(pvc): pvc["metadata"]["uid"] for pvc in api.all(PVC) if not is_terminating(pvc)}


@pytest.mark.parametrize("paused", [False, True])
@pytest.mark.parametrize("policy", ["Retain", "Delete"])
@pytest.mark.parametrize(("action", "count"), [("move", 4), ("import", 2)])
def test_policy_decides_whether_the_pvcs_outlive_the_resource(action, count, policy, paused):
    with open_scenario(Etcd) as scenario:
        user = scenario.user
        api = scenario.kubernetes.api
        user.edit({"spec": {"storage": {"whenDeleted": "Delete"}}})
        if action == "move":
            user.submit()
            scenario.settle()
        scenario.request(action)
        assert scenario.wait(900, lambda: len(pvcs(api)) == count)
        user.edit({"spec": {"paused": paused, "storage": {"whenDeleted": policy}}})
        scenario.wait(4)
        assert {"VolumeMove", "Import"} & {one["type"] for one in user.cluster["status"]["operations"]}
        before = pvcs(api)

        api.delete(user.resource, user.name)
        scenario.kubernetes.loop.advance(1)
        assert api.get(STATEFUL_SET, user.name) is None
        assert pvcs(api) == (before if policy == "Retain" else {})
