"""Where a history's snapshots go, with access that is independent of the operator."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from pyrage import x25519

from deploy.install.cluster import Cluster
from tests.e2e.bucket import Bucket
from tests.e2e.recreation.destinations import manifest

BACKUP_PVC = "backups"
KEY_SECRET = "backup-keys"


class Destination:
    """A bucket in the local cluster's S3 server, or a PVC."""

    def __init__(self, cluster: Cluster, namespace: str, options: tuple[str, ...]) -> None:
        self._cluster = cluster
        self._namespace = namespace
        self._bucket = None if "volume" in options else Bucket(cluster, namespace)
        self._key = str(x25519.Identity.generate())
        self.spec: dict[str, Any] = (
            self._bucket.destination() if self._bucket else {"volume": {"claimName": BACKUP_PVC}}
        )
        if "encryption" in options:
            self.spec["clientEncryption"] = {"secretName": KEY_SECRET}

    def create(self) -> None:
        if self._bucket:
            self._bucket.create()
        else:
            spec = {"accessModes": ["ReadWriteMany"], "resources": {"requests": {"storage": "2Gi"}}}
            claim = manifest("PersistentVolumeClaim", BACKUP_PVC, spec=spec)
            claim["metadata"]["annotations"] = {"triad.dev/accept-reclaim-policy": "true"}
            self._cluster.apply(claim, self._namespace)
        self.give_access()

    def give_access(self) -> None:
        """Create the Secrets, which the user keeps outside the namespace."""
        self._cluster.apply(manifest("Secret", KEY_SECRET, stringData={"key.txt": self._key}), self._namespace)
        if self._bucket:
            self._bucket.give_access(self._cluster, self._namespace)

    def under(self, folder: str) -> dict[str, Any]:
        """Return the destination with a prefix. A cluster's default one has its name as the folder."""
        return {**self.spec, "prefix": f"{self._namespace}/{folder}"}

    def remove(self) -> None:
        if self._bucket:
            self._bucket.remove()

    def objects(self) -> list[str]:
        if self._bucket:
            return self._bucket.objects()
        folder = self._folder()
        return [str(path.relative_to(folder)) for path in folder.rglob("*")]

    def read(self, key: str) -> bytes:
        return self._bucket.read(key) if self._bucket else (self._folder() / key).read_bytes()

    def _folder(self) -> Path:
        pvc = self._cluster.get("v1", "PersistentVolumeClaim", self._namespace, BACKUP_PVC)
        volume = self._cluster.get("v1", "PersistentVolume", None, pvc["spec"]["volumeName"])
        return Path(volume["spec"]["local"]["path"])
