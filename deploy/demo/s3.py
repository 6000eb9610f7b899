"""An S3 server in the cluster for the demo's snapshots."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from deploy.install.cluster import Cluster, manifests_of
from deploy.install.images import make_images, with_image
from deploy.install.kubeconfig import ROOT
from deploy.install.waiting import State
from deploy.local.images.prebuilt import MINIO

SERVER = ROOT / "deploy/local/manifests/s3.yaml"
BUCKETS = ROOT / "deploy/demo/manifests/buckets.yaml"
JOB = "create-buckets"


@dataclass(frozen=True)
class S3Server:
    """The server, its Secret and its buckets in one namespace."""

    cluster: Cluster
    namespace: str

    @property
    def destination(self) -> dict[str, Any]:
        """The snapshot destination for resources in the server's namespace."""
        endpoint = f"http://s3.{self.namespace}.svc:7070"
        return {"bucket": "triad", "endpoint": endpoint, "region": "us-east-1", "pathStyle": True, "secretName": "s3"}

    @property
    def flags(self) -> list[str]:
        """The same destination for `triad backup`."""
        to = self.destination
        where = ["--to", f"s3://{to['bucket']}", "--endpoint", to["endpoint"], "--region", to["region"]]
        return [*where, "--path-style", "--secret", to["secretName"]]

    def start(self, *, minio: bool = False) -> None:
        """Create the server and the Job that creates its buckets, unless they exist. MinIO needs no compiling."""
        if self.cluster.get("apps/v1", "Deployment", self.namespace, "s3") is None:
            make_images(self.cluster.kubeconfig, "minio" if minio else "versitygw")
            for manifest in manifests_of(SERVER):
                manifest["metadata"]["namespace"] = self.namespace
                if minio and manifest["kind"] == "Deployment":
                    _run_minio(manifest["spec"]["template"]["spec"]["containers"][0])
                self.cluster.apply(manifest)
        if self._job() is None:
            (job,) = manifests_of(BUCKETS)
            self.cluster.apply(with_image(job), self.namespace)

    def state(self) -> State:
        """Ready once the buckets exist."""
        created = (self._job() or {}).get("status", {}).get("succeeded", 0) > 0
        return State(created, "buckets created" if created else "creating buckets")

    def _job(self) -> dict[str, Any] | None:
        return self.cluster.get("batch/v1", "Job", self.namespace, JOB)


def _run_minio(container: dict[str, Any]) -> None:
    container |= {"image": MINIO, "args": ["server", "--address", ":7070", "/data"]}
    container["readinessProbe"]["httpGet"]["path"] = "/minio/health/ready"
    settings = {
        "MINIO_ROOT_USER": "$(ROOT_ACCESS_KEY)",
        "MINIO_ROOT_PASSWORD": "$(ROOT_SECRET_KEY)",
        "MINIO_BROWSER": "off",
        "MINIO_UPDATE": "off",
    }
    container["env"] += [{"name": name, "value": value} for name, value in settings.items()]
