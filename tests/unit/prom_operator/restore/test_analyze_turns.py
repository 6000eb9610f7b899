"""A restore waits for its turn."""

from common.sdk import timestamp
from tests.support.prom.observations import prometheus
from tests.unit.prom_operator.restore.test_analyze import TEMPLATE, reconcile, restore, world


def test_two_restores_do_not_write_to_the_same_volumes():
    cluster = world()
    for name, age in (("r", 1), ("z", 2)):
        request = restore()
        request["metadata"] |= {"name": name, "creationTimestamp": timestamp(cluster.time - age)}
        cluster.put(request)
    assert (reconcile(cluster).steps, reconcile(cluster).reasons[0].code) == ((), "OperationWaits")
    assert cluster.plan("z", kind="PrometheusRestore").steps


def test_the_initial_restore_of_a_paused_prometheus_waits():
    request = restore()
    owner = {"apiVersion": "monitoring.coreos.com/v1", "kind": "Prometheus", "name": "q", "uid": "uid-q"}
    request["metadata"]["ownerReferences"] = [owner | {"controller": True}]
    cluster = world(request, prometheus("q", **TEMPLATE))
    (admission,) = {step.admission for step in reconcile(cluster).steps}
    cluster.put(prometheus("q", **TEMPLATE, paused=True))
    assert cluster.operator.blocker(admission, cluster.world).type == "Pause"
    assert reconcile(cluster).steps == ()
