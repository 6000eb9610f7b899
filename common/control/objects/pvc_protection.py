"""Protects PVCs from pruning by GitOps tools, and reports PVCs that are being deleted anyway. Pure."""

from __future__ import annotations

from collections.abc import Iterable

from common.control.plan import Condition
from common.helm.keep import PRUNE_PROTECTION
from common.json_types import JsonDict
from common.kube.objects import ObjectMeta, StatefulSet
from common.workload.payload import decode_spec


def missing_annotations(meta: ObjectMeta) -> dict[str, str]:
    """Return the annotations to add to an object, keeping any value that the user has set."""
    return {name: value for name, value in PRUNE_PROTECTION.items() if name not in meta.annotations}


def template_annotations(live: StatefulSet | None) -> dict[str, str]:
    """Return the annotations for volumeClaimTemplates. These are immutable, so only a new StatefulSet gains them."""
    if live is None:
        return dict(PRUNE_PROTECTION)
    templates = decode_spec(live, JsonDict).get("volumeClaimTemplates") or [{}]
    return dict(templates[0].get("metadata", {}).get("annotations") or {})


def terminating_pvcs_condition(names: Iterable[str], *, can_snapshot: bool = True) -> Condition | None:
    """Return the AtRisk condition for PVCs that are being deleted while pods use them, or None if there are none.

    `can_snapshot` is False if there are no snapshots, or if their Job mounts the PVC, which no new pod can do now.
    """
    pvcs = ", ".join(sorted(names))
    if not pvcs:
        return None
    steps = (
        "set persistentVolumeReclaimPolicy: Retain on its PersistentVolume",
        *(["take a snapshot"] if can_snapshot else []),
        "set spec.paused, delete the StatefulSet with --cascade=orphan, and delete the pod",
        "when the PVC is gone, remove spec.claimRef.uid from the PersistentVolume",
        "unset spec.paused",
    )
    remedy = "; ".join(f"({number}) {step}" for number, step in enumerate(steps, start=1))
    message = (
        f"PVC {pvcs} is being deleted, and its data can be lost as soon as its pod stops. To keep the data: {remedy}. "
        "The new PVC binds to the same volume."
    )
    return Condition("AtRisk", "True", "PVCTerminating", message)
