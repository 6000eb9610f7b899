"""Install each operator from its deployment.yaml."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from typing import Any

from deploy.install.cluster import Cluster, manifests_of, pod_is_ready, why_not_ready
from deploy.install.images import with_image
from deploy.install.kubeconfig import ROOT
from deploy.install.waiting import State, eventually

NAMESPACE = "triad-system"
TIMEOUT_SECONDS = 180  # includes the image pull


@dataclass(frozen=True)
class Installation:
    """One operator's manifest and Deployment."""

    manifest: Path
    namespace: str
    deployment: str
    selector: str

    def apply(self, cluster: Cluster) -> None:
        """Apply the manifest, with $IMAGE as the image if it is set."""
        for manifest in manifests_of(self.manifest):
            cluster.apply(with_image(manifest))

    def state(self, cluster: Cluster) -> State:
        """Check that the latest generation of the Deployment is rolled out and Available."""
        found = cluster.get("apps/v1", "Deployment", self.namespace, self.deployment)
        if found is None:
            return State(False, "no Deployment")
        status = found.get("status", {})
        generation = found["metadata"]["generation"]
        available = any(c["type"] == "Available" and c["status"] == "True" for c in status.get("conditions", []))
        updated = status.get("updatedReplicas", 0) == found["spec"]["replicas"] == status.get("replicas", 0)
        if available and updated and status.get("observedGeneration") == generation:
            return State(True, "available")
        waiting = [why_not_ready(p) for p in self.pods(cluster) if not pod_is_ready(p)]
        return State(False, "; ".join(waiting) or "starting")

    def pods(self, cluster: Cluster) -> list[dict[str, Any]]:
        """List the operator's pods."""
        return cluster.pods(self.namespace, self.selector)

    def wait(self, cluster: Cluster) -> None:
        """Wait until the operator is available. Raises WaitTimeout on timeout."""
        eventually(lambda: self.state(cluster), TIMEOUT_SECONDS, f"Deployment {self.deployment}")

    def delete_deployment(self, cluster: Cluster) -> bool:
        """Delete the Deployment, and leave the operator's other objects in place."""
        return cluster.delete("apps/v1", "Deployment", self.namespace, self.deployment)


def _installation(application: str) -> Installation:
    manifest = ROOT / "deploy" / application / "deployment.yaml"
    deployment = next(m for m in manifests_of(manifest) if m["kind"] == "Deployment")
    labels = deployment["spec"]["selector"]["matchLabels"]
    return Installation(
        manifest=manifest,
        namespace=deployment["metadata"]["namespace"],
        deployment=deployment["metadata"]["name"],
        selector=",".join(f"{key}={value}" for key, value in sorted(labels.items())),
    )


def operators() -> tuple[Installation, ...]:
    """Return the installations of the etcd, Elasticsearch and Prometheus operators."""
    return tuple(_installation(application) for application in ("etcd", "elasticsearch", "prometheus"))
