"""What counts as a failure in the metrics that prometheus-operator's alerts read."""

from contextlib import suppress

import pytest

from common.control.key import Key
from common.control.metrics import REGISTRY
from common.control.plan import Plan, Reason, refused_plan
from common.kube.errors import Conflict, Forbidden, Gone
from common.kube.resource import POD
from prom_operator.api import v1_snapshot
from prom_operator.observe_metrics import OperatorMetrics
from prom_operator.server.names import SERVER

A, B = (Key(SERVER.kind.key, "default", name) for name in "ab")
REFUSED = refused_plan(Reason("InvalidSpec", "spec.version is wrong"))


def gauges(metrics):
    samples = (sample for family in metrics.collect() for sample in family.samples if sample.value)
    return {" ".join(sample.labels.values()): sample.value for sample in samples}


def reconcile(metrics, key, plan, error=None):
    with suppress(Forbidden, Conflict), metrics.reconcile(key):
        metrics.planned(key, plan)
        if error is not None:
            raise error(0, "", "")


def test_resource_counts_as_failed_until_a_reconcile_succeeds():
    metrics = OperatorMetrics()
    reconcile(metrics, A, Plan(), Forbidden)
    reconcile(metrics, A, Plan(), Conflict)
    metrics.planned(A, Plan())  # the next attempt has begun
    assert gauges(metrics) == {"prometheus failed": 1}
    reconcile(metrics, A, Plan())
    assert gauges(metrics) == {"prometheus ok": 1}


def test_rejections_are_summed_and_last_until_their_server_is_gone():
    metrics = OperatorMetrics()
    for key in (A, B):
        reconcile(metrics, key, Plan(metrics={"Probe/rejected": 2}))
    reconcile(metrics, A, REFUSED)
    assert gauges(metrics) == {"prometheus failed": 1, "prometheus ok": 1, "prometheus Probe rejected": 4}
    reconcile(metrics, A, None)
    assert gauges(metrics) == {"prometheus ok": 1, "prometheus Probe rejected": 2}


def test_failed_snapshot_is_not_a_failed_sync():
    metrics = OperatorMetrics()
    reconcile(metrics, Key(v1_snapshot.KIND.key, "default", "a"), Plan(metrics={"snapshot_size_bytes": 1}), Forbidden)
    assert gauges(metrics) == {}


@pytest.mark.parametrize(("error", "failures"), [(Forbidden, 1), (Gone, 0)])
def test_expired_watch_is_not_a_failure(error, failures):
    def counters():
        names = (f"prometheus_operator_watch_operations{suffix}_total" for suffix in ("", "_failed"))
        return [REGISTRY.get_sample_value(name, {"controller": "prometheus"}) for name in names]

    total, failed = counters()
    with pytest.raises(error), OperatorMetrics().request("watch", POD):
        raise error(0, "", "")
    assert counters() == [total + 1, failed + failures]
