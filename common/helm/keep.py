"""Which live objects belong to a release, and the annotations that keep them when it no longer has them."""

from __future__ import annotations

from collections.abc import Mapping

from common.workload.names import INSTANCE_LABEL, MANAGED_BY_LABEL

RELEASE_ANNOTATION = "meta.helm.sh/release-name"
PRUNE_PROTECTION = {
    "argocd.argoproj.io/sync-options": "Prune=false,Delete=false",
    "argocd.argoproj.io/compare-options": "IgnoreExtraneous",
    "kustomize.toolkit.fluxcd.io/prune": "disabled",
}
"""When Argo CD tracks by label, it treats any ownerless object with its app.kubernetes.io/instance as its own."""
KEEP_ANNOTATIONS = {"helm.sh/resource-policy": "keep", **PRUNE_PROTECTION}
"""`helm upgrade`, Argo CD and Flux read these from the live object. `helm uninstall` reads only its stored manifest."""


def release_of(labels: Mapping[str, str], annotations: Mapping[str, str]) -> str:
    """Return the name of an object's release, or an empty string. Argo CD leaves only the chart's own labels."""
    if RELEASE_ANNOTATION in annotations:
        return annotations[RELEASE_ANNOTATION]
    if "Helm" in (labels.get(MANAGED_BY_LABEL), labels.get("heritage")):
        return labels.get("release") or labels.get(INSTANCE_LABEL, "")
    return ""


def missing_keep_annotations(annotations: Mapping[str, str]) -> dict[str, str]:
    """Return the annotations to patch into an object that has these. Its other Argo CD options stay."""
    desired = {
        key: _with_options(annotations.get(key, ""), value) if key.endswith("-options") else value
        for key, value in KEEP_ANNOTATIONS.items()
    }
    return {key: value for key, value in desired.items() if annotations.get(key) != value}


def _with_options(existing: str, added: str) -> str:
    options = (option.strip() for option in f"{existing},{added}".split(","))
    by_name = {option.partition("=")[0]: option for option in options if option}
    return ",".join(by_name.values())
