"""The annotations that an immutable volume claim template keeps, and the advice for a PVC that is being deleted."""

from __future__ import annotations

import msgspec

from common.control.objects.pvc_protection import template_annotations, terminating_pvcs_condition
from common.helm.keep import PRUNE_PROTECTION
from common.kube.objects import StatefulSet


def test_the_operators_annotations_of_a_live_template_are_kept() -> None:
    annotations = {**PRUNE_PROTECTION, "triad.dev/default-memory": "true"}
    spec = {"volumeClaimTemplates": [{"metadata": {"annotations": annotations}}]}
    live = msgspec.json.decode(msgspec.json.encode({"metadata": {"name": "db"}, "spec": spec}), type=StatefulSet)
    assert template_annotations(live) == annotations


def test_the_volume_is_retained_before_a_snapshot_takes_its_time() -> None:
    message = terminating_pvcs_condition(["data-db-0"]).message
    assert "(1) set persistentVolumeReclaimPolicy: Retain on its PersistentVolume; (2) take a snapshot; (3)" in message
