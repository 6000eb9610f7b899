"""The figures of `triad report` agree with a real loss of etcd, and with the recovery from it."""

import time

import pytest

from common.text import epoch
from deploy.demo.tour import EtcdTour
from deploy.install.waiting import State, eventually
from tests.e2e.recreation.test_lost_namespace import lose_namespace
from tests.support.cli import Triad

TIMEOUT_SECONDS = 240
RESTORE_SECONDS = 300
MAX_LOSS_SECONDS = 20
OBJECTIVES = {"maxDataLoss": f"{MAX_LOSS_SECONDS}s", "maxRestoreTime": f"{RESTORE_SECONDS}s", "maxProofAge": "1h"}


def await_proof(etcd, report):
    """Wait until the report has a drill, and check its duration against that of the Job."""

    def has_drill():
        proof = report()["proof"]
        for job in etcd.cluster.list_("batch/v1", "Job", etcd.namespace) if proof else ():
            if "drill" in job["metadata"]["name"] and job["status"].get("completionTime") == proof["time"]:
                assert proof["durationSeconds"] == epoch(proof["time"]) - epoch(job["metadata"]["creationTimestamp"])
                return State(not proof["unchecked"], str(proof))
        return State(False, str(proof))

    eventually(has_drill, TIMEOUT_SECONDS, "a drill in the report")


def write_for(etcd, seconds):
    """Write a key every second, and return when each was acknowledged."""
    acknowledged = {}
    for number in range(seconds):
        etcd.put(f"late/{number}", "1")
        acknowledged[f"late/{number}"] = time.time()
        time.sleep(1)
    return acknowledged


@pytest.mark.parametrize("continuous", [False, True], ids=["snapshots", "continuous"])
def test_a_loss_costs_what_was_reported(cluster, namespace, kubeconfig, bucket, continuous):
    triad = Triad(kubeconfig)

    def report(code=None):
        (entry,) = triad.json("report", "-n", namespace, code=code)["clusters"]
        return entry

    tour = EtcdTour(cluster, namespace)
    etcd = tour.application
    schedule = {"name": "yearly", "schedule": "@yearly", "destination": bucket.destination(), "continuous": continuous}
    tour.create(size=1, snapshots=[schedule | {"drill": "@every 30s"}], recoveryObjectives=OBJECTIVES)
    tour.write()
    tour.snapshot(schedule["destination"])
    await_proof(etcd, report)
    acknowledged = write_for(etcd, MAX_LOSS_SECONDS + 5)

    def has_condition():
        found = [c for c in etcd.resource()["status"]["conditions"] if c["type"] == "ObjectivesMet"]
        return State([c["reason"] for c in found] == ["Met" if continuous else "DataLossTooHigh"], str(found))

    eventually(has_condition, TIMEOUT_SECONDS, "the condition")
    before = report(code=0 if continuous else 3)
    assert [verdict["result"] for verdict in before["objectives"]] == ["Met" if continuous else "Missed", "Met", "Met"]

    spec = etcd.resource()["spec"] | {"snapshots": [schedule], "restoreFrom": {"optional": True}}
    lose_namespace(etcd)
    bucket.give_access(cluster, namespace)
    started = time.monotonic()
    cluster.apply(
        {"apiVersion": etcd.api_version, "kind": etcd.kind, "metadata": {"name": etcd.name}, "spec": spec}, namespace
    )
    eventually(etcd.state, RESTORE_SECONDS, "the recovery within the objective that was reported as met")
    tour.verify(etcd)
    recovery_seconds = time.monotonic() - started

    lost = acknowledged.keys() - etcd.keys("late/")
    at_risk = {key for key, moment in acknowledged.items() if moment > epoch(before["loss"]["recoveryPoint"])}
    assert lost <= at_risk if continuous else lost == at_risk == acknowledged.keys()
    proof = before["proof"]
    assert proof["recoverySeconds"] > proof["durationSeconds"]
    print(f"Reported: a loss of {before['loss']['seconds']} s, a recovery in about {proof['recoverySeconds']} s.")
    print(f"Measured: {len(lost)} writes lost, at one a second, and a recovery in {recovery_seconds:.0f} s.")
