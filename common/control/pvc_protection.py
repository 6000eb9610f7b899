"""Keeping GitOps tools from pruning PVCs, and reporting PVCs that were deleted anyway. Pure."""

from __future__ import annotations

from collections.abc import Iterable

import msgspec

from common.control.plan import Condition
from common.kube.objects import ObjectMeta, StatefulSet

PRUNE_PROTECTION = {
    "argocd.argoproj.io/sync-options": "Prune=false,Delete=false",
    "argocd.argoproj.io/compare-options": "IgnoreExtraneous",
    "kustomize.toolkit.fluxcd.io/prune": "disabled",
}
"""Argo CD, when it tracks by label, takes any ownerless object with its app.kubernetes.io/instance for its own."""


def missing_annotations(meta: ObjectMeta) -> dict[str, str]:
    """The annotations to add to an object. A value that the user has set is kept."""
    return {name: value for name, value in PRUNE_PROTECTION.items() if name not in meta.annotations}


def template_annotations(live: StatefulSet | None) -> dict[str, str]:
    """The annotations for a StatefulSet's claim templates, which are immutable: only a new one can gain them."""
    if live is None:
        return dict(PRUNE_PROTECTION)
    spec = msgspec.json.decode(live.spec) if isinstance(live.spec, msgspec.Raw) else {}
    templates = spec.get("volumeClaimTemplates") or [{}]
    annotations = templates[0].get("metadata", {}).get("annotations") or {}
    return {name: annotations[name] for name in PRUNE_PROTECTION if name in annotations}


def terminating_pvcs_condition(names: Iterable[str]) -> Condition | None:
    """The AtRisk condition for PVCs that are being deleted while pods still use them; None if there are none."""
    claims = ", ".join(sorted(names))
    if not claims:
        return None
    return Condition(
        "AtRisk",
        "True",
        "PVCTerminating",
        f"PVC {claims} is being deleted, and its data can be lost as soon as its pod stops. To keep the data: "
        "(1) take a snapshot; (2) set persistentVolumeReclaimPolicy: Retain on its PersistentVolume; "
        "(3) set spec.paused, delete the StatefulSet with --cascade=orphan, and delete the pod; "
        "(4) when the PVC is gone, remove spec.claimRef.uid from the PersistentVolume; "
        "(5) unset spec.paused. The new PVC binds to the same volume.",
    )
