from common.control.reconcile.runs import watch_runs
from etcd_operator.api import v1, v1_restore
from etcd_operator.operator import OPERATOR
from tests.support.etcd.resources import Cluster


def test_change_of_a_cluster_wakes_only_its_own_pending_runs():
    there = Cluster()
    woken = []
    there.world.enqueue = woken.append
    watch_runs(OPERATOR, there.world)
    pending = there.add(v1_restore.KIND, "pending", {"clusterName": "db"}, {"phase": "Pending"})
    there.add(v1_restore.KIND, "finished", {"clusterName": "db"}, {"phase": "Succeeded"})
    there.add(v1_restore.KIND, "other", {"clusterName": "other"}, {"phase": "Pending"})
    there.add(v1.KIND, "db", {"version": "3.6.16"})
    assert woken == [pending]


def test_run_wakes_its_cluster_only_when_its_phase_changes():
    there = Cluster()
    cluster = there.add(v1.KIND, "db", {"version": "3.6.16"})
    woken = []
    there.world.enqueue = woken.append
    watch_runs(OPERATOR, there.world)
    for status in ({"phase": "Restoring"}, {"phase": "Restoring", "message": "half"}):
        there.add(v1_restore.KIND, "back", {"clusterName": "db"}, status)
    assert woken == []
    there.add(v1_restore.KIND, "back", {"clusterName": "db"}, {"phase": "Succeeded"})
    assert woken == [cluster]
