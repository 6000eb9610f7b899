"""The provisioner's decisions."""

from pathlib import Path
from typing import Any

import pytest

from deploy.local.volumes import (
    PROVISIONED_BY,
    PROVISIONER,
    STORAGE_PROVISIONER,
    requested_expansion,
    scheduler_missed_binding,
    should_reclaim,
    volume_for,
)


def claim(
    requested: str = "1Gi", capacity: str | None = None, provisioner: str = PROVISIONER, **spec: Any
) -> dict[str, Any]:
    meta = {"name": "data-0", "namespace": "shop", "uid": "u1", "annotations": {STORAGE_PROVISIONER: provisioner}}
    wants = {"resources": {"requests": {"storage": requested}}, "accessModes": ["ReadWriteOnce"]}
    status = {"capacity": {"storage": capacity}} if capacity else {}
    return {"metadata": meta, "spec": {**wants, "storageClassName": "standard", **spec}, "status": status}


def test_pvc_gets_a_local_volume_on_the_node() -> None:
    volume = volume_for(claim(), "Delete", Path("/volumes"), "node-1")
    assert volume
    spec = volume["spec"]
    assert spec["local"]["path"] == "/volumes/pvc-u1"
    assert spec["capacity"] == {"storage": "1Gi"}
    assert (spec["claimRef"]["namespace"], spec["claimRef"]["name"], spec["claimRef"]["uid"]) == (
        "shop",
        "data-0",
        "u1",
    )
    term = spec["nodeAffinity"]["required"]["nodeSelectorTerms"][0]["matchExpressions"][0]
    assert term["values"] == ["node-1"]
    assert spec["persistentVolumeReclaimPolicy"] == "Delete"


def test_foreign_and_bound_pvcs_are_skipped() -> None:
    assert volume_for(claim(provisioner="ebs.csi.aws.com"), "Delete", Path("/v"), "n") is None
    assert volume_for(claim(volumeName="pvc-u1"), "Delete", Path("/v"), "n") is None


@pytest.mark.parametrize(
    ("requested", "capacity", "expected"),
    [("2Gi", "1Gi", "2Gi"), ("1Gi", "1Gi", None), ("1024Mi", "1Gi", None), ("1Gi", "2Gi", None), ("1Gi", None, None)],
)
def test_bound_pvc_expands_but_never_shrinks(requested: str, capacity: str | None, expected: str | None) -> None:
    assert requested_expansion(claim(requested, capacity)) == expected


def volume(**changes: Any) -> dict[str, Any]:
    values = {"by": PROVISIONER, "policy": "Delete", "phase": "Released"} | changes
    return {
        "metadata": {"name": "pvc-u1", "annotations": {PROVISIONED_BY: values["by"]}},
        "spec": {"persistentVolumeReclaimPolicy": values["policy"]},
        "status": {"phase": values["phase"]},
    }


def test_only_own_released_volumes_are_reclaimed() -> None:
    assert should_reclaim(volume())
    assert not should_reclaim(volume(by="other"))
    assert not should_reclaim(volume(policy="Retain"))
    assert not should_reclaim(volume(phase="Bound"))


def pod(message: str, claim: str = "data-0", reason: str = "Unschedulable") -> dict[str, Any]:
    return {
        "spec": {"volumes": [{"name": "settings"}, {"name": "data", "persistentVolumeClaim": {"claimName": claim}}]},
        "status": {"conditions": [{"type": "PodScheduled", "reason": reason, "message": message}]},
    }


def test_missed_binding_is_detected() -> None:
    unbound = "0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found"
    assert scheduler_missed_binding(claim(), [pod("", "data-1"), pod(unbound)])
    assert not scheduler_missed_binding(claim(), [pod(unbound, "data-1")])
    assert not scheduler_missed_binding(claim(), [pod("0/1 nodes are available: 1 Insufficient cpu.")])
    assert not scheduler_missed_binding(claim(), [{"spec": {}}])
