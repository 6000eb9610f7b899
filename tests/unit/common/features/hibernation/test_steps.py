"""What hibernation does to the desired objects."""

import msgspec

from common.control.admission import Operation, OperationType
from common.control.key import Key
from common.control.plan import apply_all
from common.features.hibernation.steps import stopped_steps
from common.kube.objects import StatefulSet
from common.operations.gate import Gate

KEY = Key("Database", "ns", "db")


def stopped(*specs):
    manifests = [{"kind": kind, "metadata": {"name": "db"}, "spec": spec} for kind, spec in specs]
    return [step.action.object for step in stopped_steps(apply_all(manifests, ""), KEY, Gate())]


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


def test_only_the_first_stop_confirms_its_admission():
    applies = apply_all([{"kind": kind, "metadata": {}, "spec": {}} for kind in ("Service", "StatefulSet")], "")

    def confirmed(*, started):
        gate = Gate((Operation(OperationType.HIBERNATE, "hibernation", started),))
        return [step.action.object["kind"] for step in stopped_steps(applies, KEY, gate) if step.admission]

    assert confirmed(started=False) == ["StatefulSet"]
    assert confirmed(started=True) == []
