"""What the API server denies appears in the status of each operator's resource, until it is allowed."""

from tests.integration.chart.applications import NODE_SET, Applications
from tests.support.denials import denying_each_write, is_green

TEMPLATE = {"podTemplate": {"metadata": {"annotations": {"edited": "yes"}}}}
EDITS = {
    "db": {"snapshots": [], **TEMPLATE},
    "logs": {"snapshots": [], "nodeSets": [NODE_SET | TEMPLATE]},
    "main": {"podMetadata": {"annotations": {"edited": "yes"}}, "externalLabels": {"edited": "yes"}},
}
EVERY_OPERATOR = {"CREATE ConfigMap", "CREATE Secret", "CREATE Service", "CREATE StatefulSet", "UPDATE StatefulSet"}
SCHEDULES = {"CREATE CronJob", "CREATE Job", "DELETE CronJob", "DELETE Job"}
WRITES = {
    "etcd-operator": EVERY_OPERATOR | SCHEDULES,
    "es-operator": EVERY_OPERATOR | SCHEDULES,
    "prom-operator": EVERY_OPERATOR | {"UPDATE Prometheus", "UPDATE Secret", "UPDATE PersistentVolumeClaim"},
}
"""Those that need no running pod. tests/e2e/denials has the others."""


def test_each_denied_write_is_reported(release):
    applications = Applications(release)
    with denying_each_write(release.cluster, applications.namespace) as denials:
        applications.apply(start=False)
        applications.eventually(
            lambda: all("CREATE Job" in denials.of(name) for name in ("etcd-operator", "es-operator"))
        )
        applications.eventually(lambda: len(release.cluster.list_("batch/v1", "Job", applications.namespace)) == 2)
        applications.apply()
        applications.await_recovery()
        applications.apply(**EDITS)
        applications.eventually(lambda: all(denials.of(name) >= writes for name, writes in WRITES.items()))
        applications.await_recovery()
        applications.eventually(lambda: not denials.unreported)
    assert not denials.green


def test_quota_is_reported_for_objects_and_then_for_pods(release):
    applications = Applications(release)
    applications.restrict("ResourceQuota", hard={"services": "0", "pods": "0"})
    applications.apply()

    applications.await_failure(
        "Cannot write Service", "exceeded quota: team, requested: services=1", "Raise the ResourceQuota"
    )
    assert {(c["status"], c["reason"]) for c in applications.conditions("Accepted").values()} == {
        ("False", "Forbidden")
    }
    assert not any(map(is_green, applications.resources().values()))
    applications.eventually(lambda: applications.events("Forbidden").keys() == {"db", "logs", "main"})

    applications.restrict("ResourceQuota", hard={"pods": "0"})
    applications.await_failure("StatefulSet", "cannot create a pod", "exceeded quota: team, requested: pods=1")
    applications.eventually(
        lambda: {c["reason"] for c in applications.conditions("Accepted").values()} == {"FailedCreate"}
    )
