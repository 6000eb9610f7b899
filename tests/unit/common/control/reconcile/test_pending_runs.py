from common.control.reconcile.pending_runs import wake_pending_runs
from etcd_operator.api import v1, v1_restore
from etcd_operator.operator import OPERATOR
from tests.support.etcd.resources import Cluster


def test_change_of_a_cluster_wakes_only_its_own_pending_runs():
    there = Cluster()
    woken = []
    there.world.enqueue = woken.append
    wake_pending_runs(OPERATOR, there.world)
    pending = there.add(v1_restore.KIND, "pending", {"clusterName": "db"}, {"phase": "Pending"})
    there.add(v1_restore.KIND, "finished", {"clusterName": "db"}, {"phase": "Succeeded"})
    there.add(v1_restore.KIND, "other", {"clusterName": "other"}, {"phase": "Pending"})
    there.add(v1.KIND, "db", {"version": "3.6.16"})
    assert woken == [pending]
