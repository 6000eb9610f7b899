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


def terminating_pvcs_condition(names: Iterable[str]) -> Condition | None:
    """Return the AtRisk condition for PVCs that are being deleted while pods use them, or None if there are none."""
    pvcs = ", ".join(sorted(names))
    if not pvcs:
        return None
    return Condition(
        "AtRisk",
        "True",
        "PVCTerminating",
        f"PVC {pvcs} is being deleted, and its data can be lost as soon as its pod stops. To keep the data: "
        "(1) take a snapshot; (2) set persistentVolumeReclaimPolicy: Retain on its PersistentVolume; "
        "(3) set spec.paused, delete the StatefulSet with --cascade=orphan, and delete the pod; "
        "(4) when the PVC is gone, remove spec.claimRef.uid from the PersistentVolume; "
        "(5) unset spec.paused. The new PVC binds to the same volume.",
    )
