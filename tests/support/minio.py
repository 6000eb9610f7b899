"""A real MinIO server with STS, Object Lock, versioning, server-side encryption and virtual hosts.

    with MinIO(folder, jwks=key.jwks) as minio:
        minio.create_bucket("backups", lock="COMPLIANCE")

A client assumes `minio.role_arn` at `minio.url`, which is also the STS endpoint.
"""

from __future__ import annotations

import base64
import hashlib
import os
import time
from collections.abc import Mapping, Sequence
from contextlib import ExitStack, closing
from pathlib import Path
from typing import Any, Literal, Self

import boto3
from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.config import Config
from botocore.credentials import Credentials
from botocore.exceptions import BotoCoreError, ClientError
from botocore.httpsession import URLLib3Session
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.spec import Subject
from deploy.install.waiting import State, eventually
from deploy.local.tools import tool
from tests.support.oidc import AUDIENCE, Discovery, base64url
from tests.support.ports import free_port
from tests.support.servers import ACCESS, READY_TIMEOUT_SECONDS, SECRET, Process

KMS_KEY = "backups"
"""The only key of MinIO's built-in KMS."""
DOMAIN = "s3.test"
"""MinIO takes the bucket from a host name `<bucket>.s3.test`. No DNS server knows these names."""
REGION = "us-east-1"


def role_arn(audience: str) -> str:
    """Return the ARN that MinIO derives from an OpenID client ID. Source: internal/config/identity/openid/openid.go."""
    return f"arn:minio:iam:::role/{base64url(hashlib.sha1(audience.encode(), usedforsecurity=False).digest())}"


def _admin_payload(body: bytes, secret_key: str) -> bytes:
    """Encrypt a short body for the admin API. Source: minio/madmin-go, EncryptData, with PBKDF2 and AES-GCM."""
    salt = os.urandom(32)
    nonce = os.urandom(8)
    cipher = AESGCM(hashlib.pbkdf2_hmac("sha256", secret_key.encode(), salt, 8192))
    last_fragment = b"\x80" + cipher.encrypt(nonce + bytes(4), b"", None)
    return salt + b"\x02" + nonce + cipher.encrypt(nonce + (1).to_bytes(4, "little"), body, last_fragment)


class MinIO:
    """A single-drive server that runs inside a `with` block.

    Tokens for `audience` get the role `role_arn` with full access, if they are signed by a key in `jwks` or by the
    issuer at `discovery_url`. `roles` maps further audiences to built-in policies, such as `writeonly`. With `tls`, the
    server's certificate is valid for `address` and `names`, and its CA is in the file `ca`.
    """

    def __init__(
        self,
        folder: Path,
        *,
        address: str = "127.0.0.1",
        jwks: Mapping[str, Any] | None = None,
        discovery_url: str = "",
        audience: str = AUDIENCE,
        roles: Mapping[str, str] | None = None,
        tls: bool = False,
        names: Sequence[str] = (),
    ) -> None:
        self.address = address
        self.port = free_port()
        self.url = f"{'https' if tls else 'http'}://{address}:{self.port}"
        self.role_arn = role_arn(audience)
        self.ca = folder / "ca.crt" if tls else None
        self.keys = folder / "minio-keys"
        """A directory like the mounted Secret, with the root user's keys and the CA."""
        self._folder = folder
        self._jwks = jwks
        self._discovery_url = discovery_url
        self._roles = {audience: "readwrite", **(roles or {})}
        self._exit = ExitStack()
        self.keys.mkdir(parents=True)
        (self.keys / "access-key").write_text(ACCESS)
        (self.keys / "secret-key").write_text(SECRET)
        (folder / "certs").mkdir()
        if tls:
            self._issue_certificate((address, *names))

    def _issue_certificate(self, names: tuple[str, ...]) -> None:
        ca = generate_ca("minio", time.time())
        leaf = issue_certificate(ca, Subject(common_name="minio", names=names, server=True), time.time(), 86400)
        (self._folder / "certs" / "public.crt").write_bytes(leaf.certificate)
        (self._folder / "certs" / "private.key").write_bytes(leaf.key)
        for folder in (self._folder, self.keys):
            (folder / "ca.crt").write_bytes(ca.certificate)

    def __enter__(self) -> Self:
        with ExitStack() as stack:
            discovery = self._discovery_url
            if self._jwks is not None:
                discovery = stack.enter_context(closing(Discovery(self._jwks))).url
            words = [str(tool("minio")), "server", "--quiet", f"--address={self.address}:{self.port}"]
            words += [f"--certs-dir={self._folder / 'certs'}", str(self._folder / "minio")]
            log = self._folder / "minio.log"
            process = Process(words, self.port, log, self._environment(discovery), address=self.address)
            stack.callback(process.stop)
            process.start()
            self.client = stack.enter_context(closing(self._root_client()))
            """A boto3 client with the root user's keys."""
            eventually(self._is_ready, READY_TIMEOUT_SECONDS, f"MinIO ready (see {log})")
            self._exit = stack.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        self._exit.close()

    def _environment(self, discovery_url: str) -> dict[str, str]:
        environment = {
            "MINIO_ROOT_USER": ACCESS,
            "MINIO_ROOT_PASSWORD": SECRET,
            "MINIO_UPDATE": "off",
            "MINIO_CALLHOME_ENABLE": "off",
            "MINIO_BROWSER": "off",
            "MINIO_DOMAIN": DOMAIN,
            "MINIO_KMS_SECRET_KEY": f"{KMS_KEY}:{base64.b64encode(os.urandom(32)).decode()}",
        }
        for number, (audience, policy) in enumerate(self._roles.items() if discovery_url else ()):
            provider = {"CONFIG_URL": discovery_url, "CLIENT_ID": audience, "ROLE_POLICY": policy}
            environment |= {f"MINIO_IDENTITY_OPENID_{name}_ROLE{number}": value for name, value in provider.items()}
        return environment

    def _root_client(self) -> Any:
        config = Config(s3={"addressing_style": "path"}, retries={"total_max_attempts": 1})
        verify = str(self.ca) if self.ca else None
        return boto3.Session(ACCESS, SECRET).client("s3", REGION, endpoint_url=self.url, verify=verify, config=config)

    def _is_ready(self) -> State:
        try:
            self.client.list_buckets()
        except (BotoCoreError, ClientError) as error:
            return State(False, str(error))
        return State(True, "ready")

    def create_bucket(
        self, name: str, *, versioned: bool = False, lock: Literal["GOVERNANCE", "COMPLIANCE", "ENABLED"] | None = None
    ) -> None:
        """Create a bucket. A lock mode retains every new version for a day; ENABLED sets no default retention."""
        self.client.create_bucket(Bucket=name, ObjectLockEnabledForBucket=lock is not None)
        if versioned:
            self.client.put_bucket_versioning(Bucket=name, VersioningConfiguration={"Status": "Enabled"})
        if lock in ("GOVERNANCE", "COMPLIANCE"):
            rule = {"ObjectLockEnabled": "Enabled", "Rule": {"DefaultRetention": {"Mode": lock, "Days": 1}}}
            self.client.put_object_lock_configuration(Bucket=name, ObjectLockConfiguration=rule)

    def add_access_key(self, access_key: str, secret_key: str, session_token: str = "") -> int:
        """Ask for a new access key of the caller, as `mc admin accesskey create` does. Return the HTTP status."""
        url = f"{self.url}/minio/admin/v3/add-service-account"
        request = AWSRequest("PUT", url, data=_admin_payload(b"{}", secret_key))
        S3SigV4Auth(Credentials(access_key, secret_key, session_token), "s3", REGION).add_auth(request)
        with closing(URLLib3Session(verify=str(self.ca) if self.ca else True)) as session:
            return int(session.send(request.prepare()).status_code)

    def files(self, bucket: str) -> list[str]:
        """Return the keys of a bucket's current objects."""
        pages = self.client.get_paginator("list_objects_v2").paginate(Bucket=bucket)
        return [stored["Key"] for page in pages for stored in page.get("Contents", ())]

    def versions(self, bucket: str) -> tuple[list[str], list[str]]:
        """Return the key of each version in a bucket, and the key of each delete marker."""
        pages = list(self.client.get_paginator("list_object_versions").paginate(Bucket=bucket))
        versions, markers = ([v["Key"] for p in pages for v in p.get(of, ())] for of in ("Versions", "DeleteMarkers"))
        return versions, markers
