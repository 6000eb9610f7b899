"""What hibernation does to the desired objects."""

import msgspec

from common.control.plan import Apply, Plan, apply_all
from common.kube.objects import StatefulSet
from common.operations.hibernation import Hibernation, resume_operation, stop_blocker, stopped_steps, with_hibernation
from common.workload.pvc import ObservedPVC
from tests.support.readiness import cases


def stopped(*specs):
    manifests = [{"kind": kind, "metadata": {"name": "db"}, "spec": spec} for kind, spec in specs]
    return [step.action.object for step in stopped_steps(apply_all(manifests, "")) if isinstance(step.action, Apply)]


def test_stateful_set_keeps_its_volumes_and_remembers_its_replicas():
    policy = {"whenScaled": "Delete", "whenDeleted": "Delete"}
    (manifest,) = stopped(("StatefulSet", {"replicas": 3, "persistentVolumeClaimRetentionPolicy": policy}))
    assert manifest["spec"]["persistentVolumeClaimRetentionPolicy"] == {"whenScaled": "Retain", "whenDeleted": "Delete"}
    live = msgspec.json.decode(msgspec.json.encode(manifest), type=StatefulSet)
    assert (live.replicas, live.resumed_replicas) == (0, 3)


def test_nothing_else_runs():
    found = stopped(("CronJob", {"suspend": False}), ("Job", {}), ("Deployment", {"replicas": 1}), ("Service", {}))
    assert [(m["kind"], m["spec"]) for m in found] == [
        ("CronJob", {"suspend": True}),
        ("Deployment", {"replicas": 0}),
        ("Service", {}),
    ]


def test_pods_keep_running_while_their_data_would_go_with_them():
    pvc = ObservedPVC(name="data-db-0", uid="1", terminating=True)
    assert stop_blocker([], persistent=False).code == "HibernationRefused"
    assert "data-db-0" in stop_blocker([pvc], persistent=True).message
    assert stop_blocker([], persistent=True) is None


def test_a_hibernated_cluster_that_lost_a_pvc_is_not_ready():
    def verdict(*missing):
        plan = with_hibernation(Plan(), Hibernation(requested=True, stopped=True), (), missing)
        return cases()["ready"].stored.reported(plan).verdict

    assert verdict() == "True Hibernated"
    assert verdict("data-db-0") == "False VolumesMissing Stalled"


def test_a_resume_lasts_until_the_cluster_serves_or_is_stopped_again():
    interrupted = Hibernation(requested=True, resuming=True)
    assert resume_operation(interrupted, serving=False)
    assert not resume_operation(interrupted, serving=True)
    assert not resume_operation(Hibernation(requested=True, stopped=True), serving=False)
