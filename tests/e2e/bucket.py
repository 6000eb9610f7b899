"""A per-test bucket in the local cluster's S3 server, and the Secrets that give access to it."""

from __future__ import annotations

import base64
import json
from typing import Any

import boto3
from botocore.exceptions import ClientError

from deploy.install.cluster import Cluster
from deploy.install.waiting import State, eventually

ENDPOINT = "http://s3.kube-system.svc:7070"
SECRET = "s3"
AWS_SECRET = "aws"
DELETION_TIMEOUT_SECONDS = 60.0


class Bucket:
    """Direct access to a bucket, independent of the operator."""

    def __init__(self, cluster: Cluster, name: str) -> None:
        self.name = name
        service = cluster.get("v1", "Service", "kube-system", "s3")
        secret = cluster.get("v1", "Secret", "kube-system", "s3")
        assert service is not None and secret is not None, (
            "the cluster has no S3 server (deploy/local/manifests/s3.yaml)"
        )
        self.keys = [base64.b64decode(secret["data"][k]).decode() for k in ("access-key", "secret-key")]
        self.endpoint = f"http://{service['spec']['clusterIP']}:7070"
        self._client: Any = boto3.client(
            "s3", endpoint_url=self.endpoint, region_name="us-east-1",
            aws_access_key_id=self.keys[0], aws_secret_access_key=self.keys[1],
        )  # fmt: skip

    def create(self) -> None:
        self._client.create_bucket(Bucket=self.name)

    def remove(self) -> None:
        """Delete the bucket and its contents, including what a running snapshot still uploads."""
        eventually(self._removed, DELETION_TIMEOUT_SECONDS, f"the deletion of bucket {self.name}")

    def _removed(self) -> State:
        try:
            for key in self.objects():
                self._client.delete_object(Bucket=self.name, Key=key)
            self._client.delete_bucket(Bucket=self.name)
        except ClientError as error:
            code = str(error.response["Error"]["Code"])
            return State(code == "NoSuchBucket", code)
        return State(True, "removed")

    def destination(self, prefix: str | None = None) -> dict[str, Any]:
        spec = {"bucket": self.name, "endpoint": ENDPOINT, "pathStyle": True, "secretName": SECRET}
        return spec if prefix is None else {**spec, "prefix": prefix}

    def in_thanos_words(self) -> str:
        """Return the destination in the format of a Thanos `objectStorageConfig`."""
        access, secret = self.keys
        config = {
            "bucket": self.name, "endpoint": ENDPOINT.removeprefix("http://"), "insecure": True,
            "region": "us-east-1", "access_key": access, "secret_key": secret, "bucket_lookup_type": "path",
        }  # fmt: skip
        return json.dumps({"type": "S3", "config": config})

    def give_access(self, cluster: Cluster, namespace: str, secret_key: str = "") -> None:
        """Create the credentials Secrets in the current and the legacy format."""
        access, right = self.keys
        secret = secret_key or right
        files = f"[default]\naws_access_key_id = {access}\naws_secret_access_key = {secret}\n"
        for name, data in (
            (SECRET, {"access-key": access, "secret-key": secret}),
            (AWS_SECRET, {"credentials": files, "config": "[default]\nregion = us-east-1\n"}),
        ):
            manifest = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "stringData": data}
            cluster.apply(manifest, namespace)

    def objects(self, prefix: str = "") -> list[str]:
        return sorted(self.versions(prefix))

    def versions(self, prefix: str = "") -> dict[str, str]:
        """Return the ETag and the modification time of each object."""
        pages = self._client.get_paginator("list_objects_v2").paginate(Bucket=self.name, Prefix=prefix)
        return {o["Key"]: f"{o['ETag']} {o['LastModified']}" for page in pages for o in page.get("Contents", ())}

    def read(self, key: str) -> bytes:
        found: bytes = self._client.get_object(Bucket=self.name, Key=key)["Body"].read()
        return found

    def write(self, key: str, body: bytes) -> None:
        self._client.put_object(Bucket=self.name, Key=key, Body=body)

    def damage(self, key: str, *, cut: bool = False) -> None:
        """Corrupt an object by changing one byte in the middle or, with `cut`, by truncating it to half."""
        body = bytearray(self.read(key))
        middle = len(body) // 2
        body[middle] ^= 0xFF
        self.write(key, bytes(body[:middle] if cut else body))

    def manifests(self, prefix: str = "") -> list[dict[str, Any]]:
        """Return the snapshot manifests, oldest first."""
        found = [json.loads(self.read(k)) for k in self.objects(prefix) if k.endswith(".json") and ".owner" not in k]
        return sorted(found, key=lambda m: str(m["time"]))
