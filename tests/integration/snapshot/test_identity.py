"""Access without static keys, through MinIO's STS behind a private CA."""

from __future__ import annotations

import json
import os
import shutil
import socket
import time
from collections.abc import Iterator
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from typing import Any

import boto3
import pytest
from botocore.exceptions import ClientError

from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage.store import claim_prefix
from common.storage.backends import s3 as s3_module
from common.storage.backends.s3 import Bucket
from common.storage.failure import Failure
from common.storage.transfer.multipart import upload
from common.storage.transfer.storage import BucketConfig
from deploy.install.waiting import TIMEOUT_FACTOR
from tests.integration.snapshot.conftest import Snapshots
from tests.integration.snapshot.test_restore import choose
from tests.support.minio import REGION, MinIO, role_arn
from tests.support.oidc import SigningKey
from tests.support.ports import free_port
from tests.support.s3_fixtures import MinIOBucket
from tests.support.servers import ACCESS, SECRET, Etcd

SIGNER = SigningKey()
PART = 5 << 20


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[MinIO]:
    with MinIO(tmp_path_factory.mktemp("minio"), jwks=SIGNER.jwks, tls=True, roles={"writer": "writeonly"}) as minio:
        yield minio


class Pod:
    """The token, the environment and the Secret of a Job's pod. The Secret has only ca.crt."""

    def __init__(self, server: MinIO, folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        self.s3 = MinIOBucket(server, lock="COMPLIANCE")
        self.s3.keys = self.secret = folder / "secret"
        self.secret.mkdir()
        shutil.copy(server.ca, self.secret)
        self.token = folder / "token"
        self.token.write_text(SIGNER.token())
        self.setenv = monkeypatch.setenv
        self.setenv("AWS_WEB_IDENTITY_TOKEN_FILE", str(self.token))
        self.setenv("AWS_ROLE_ARN", server.role_arn)
        self.setenv("AWS_SHARED_CREDENTIALS_FILE", os.devnull)  # Bucket sets it, and it must not outlast the test
        self.setenv("AWS_ENDPOINT_URL_STS", server.url)

    def bucket(self, *, web_identity: bool = True) -> Bucket:
        return Bucket(
            BucketConfig(
                bucket=self.s3.bucket, endpoint=self.s3.url, credentials=str(self.secret), web_identity=web_identity
            )
        )

    def failure(self, **options: bool) -> Failure:
        with pytest.raises(Failure) as raised:
            claim_prefix(self.bucket(**options), "db", Owner(uid="u"))
        assert self.s3.files() == []
        return raised.value


@pytest.fixture
def pod(server: MinIO, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Pod:
    return Pod(server, tmp_path, monkeypatch)


def test_etcd_is_snapshotted_to_a_locked_bucket_and_an_expired_token_changes_nothing(
    pod: Pod, etcd: Etcd, tmp_path: Path
) -> None:
    snapshots = Snapshots(tmp_path, etcd, pod.s3)
    key = snapshots.take(web_identity=True)["taken"][0]
    assert choose(snapshots, tmp_path, "--prefix=default/db", "--web-identity")["chosen"]["key"] == key
    before = pod.s3.server.versions(pod.s3.bucket)
    pod.token.write_text(SIGNER.token(lifetime=-60))
    run = snapshots.begin(web_identity=True, keep=1, max_age=0)
    result = run.end()
    assert (result["reason"], result["exit"]) == ("TokenExpired", 1)
    assert "check the node's clock" in result["message"]
    assert pod.token.read_text().encode() not in run.log
    assert pod.s3.server.versions(pod.s3.bucket) == before


@pytest.mark.parametrize("web_identity", [True, False], ids=["webIdentity", "injected by a webhook"])
def test_prefix_ownership_is_checked_without_keys(pod: Pod, web_identity: bool) -> None:
    bucket = pod.bucket(web_identity=web_identity)
    claim_prefix(bucket, "db", Owner(uid="u"))
    with pytest.raises(Failure, match="PrefixTaken"):
        claim_prefix(bucket, "db", Owner(uid="other"))


def test_credentials_are_renewed_during_an_upload(pod: Pod) -> None:
    """MinIO's credentials expire with the token, so the last parts need both a new token and new credentials."""
    lifetime = round(4 * TIMEOUT_FACTOR)

    def chunks() -> Iterator[bytes]:
        yield bytes(PART)
        (new := pod.token.with_name("new")).write_text(SIGNER.token())
        new.replace(pod.token)
        time.sleep(max(0.0, expired - time.time()))
        yield bytes(PART + 1)

    bucket = pod.bucket()
    pod.token.write_text(SIGNER.token(lifetime=lifetime))
    expired = time.time() + lifetime + 1
    assert upload(bucket, "long", chunks(), PART) == bucket.size("long") == 2 * PART + 1


@pytest.mark.parametrize(
    ("token", "role"),
    [(SIGNER.token("other"), None), (SigningKey().token(), None), ("not a token", None), (None, role_arn("unknown"))],
    ids=["audience", "issuer", "malformed", "role"],
)
def test_a_rejected_identity_names_the_role_and_what_to_check(pod: Pod, token: str | None, role: str | None) -> None:
    pod.token.write_text(token or SIGNER.token())
    pod.setenv("AWS_ROLE_ARN", role or pod.s3.server.role_arn)
    failed = pod.failure()
    assert failed.reason == "IdentityRejected"
    assert f"STS at {pod.s3.url} did not grant {os.environ['AWS_ROLE_ARN']}" in failed.message
    assert "trusts the cluster's OIDC issuer" in failed.message


def test_a_role_without_permissions_is_not_blamed_on_the_secret(pod: Pod) -> None:
    pod.token.write_text(SIGNER.token("writer"))
    pod.setenv("AWS_ROLE_ARN", role_arn("writer"))
    failed = pod.failure()
    assert failed.reason == "AccessDenied"
    assert failed.message.endswith("check the permissions of the pod's role, and the bucket policy")


def test_a_missing_token_file_is_named(pod: Pod) -> None:
    pod.token.unlink()
    failed = pod.failure()
    assert (failed.reason, str(pod.token) in failed.message) == ("CredentialsMissing", True)


def test_web_identity_never_falls_back_to_other_credentials(pod: Pod, monkeypatch: pytest.MonkeyPatch) -> None:
    shutil.copytree(pod.s3.server.keys, pod.secret, dirs_exist_ok=True)
    failed = pod.failure()
    assert (failed.reason, "access-key in its Secret" in failed.message) == ("CredentialsConflict", True)
    pod.token.unlink()
    assert pod.bucket(web_identity=False).list_("") == [], "keys still win over a role that a webhook injects"
    for name in ("access-key", "secret-key"):
        (pod.secret / name).unlink()
    monkeypatch.delenv("AWS_WEB_IDENTITY_TOKEN_FILE")
    assert "AWS_WEB_IDENTITY_TOKEN_FILE is not set" in pod.failure().message


def test_the_aws_files_of_a_secret_win_over_an_injected_role(pod: Pod) -> None:
    (pod.secret / "credentials").write_text(f"[default]\naws_access_key_id={ACCESS}\naws_secret_access_key={SECRET}\n")
    pod.setenv("AWS_ROLE_ARN", role_arn("unknown"))
    assert pod.bucket(web_identity=False).list_("") == []


def test_unreachable_sts_is_told_from_an_unreachable_bucket(pod: Pod) -> None:
    pod.setenv("AWS_ENDPOINT_URL_STS", url := f"http://127.0.0.1:{free_port()}")
    failed = pod.failure()
    assert failed.reason == "EndpointUnreachable"
    assert failed.message.startswith(f"Cannot reach STS at {url}")


def test_the_read_timeout_applies_to_sts(pod: Pod, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(s3_module, "READ_SECONDS", 0.1)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        pod.setenv("AWS_ENDPOINT_URL_STS", f"http://127.0.0.1:{silent.getsockname()[1]}")
        assert "Read timeout" in pod.failure().message


def test_a_missing_ca_is_named(pod: Pod) -> None:
    (pod.secret / "ca.crt").unlink()
    assert "add the server's CA to the destination's Secret as ca.crt" in pod.failure().message


@pytest.fixture
def agent(pod: Pod, server: MinIO, monkeypatch: pytest.MonkeyPatch) -> Iterator[ThreadingHTTPServer]:
    """A stand-in for the EKS Pod Identity agent, which needs AWS. MinIO verifies the tokens and issues the keys."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            try:
                keys = sts.assume_role_with_web_identity(
                    RoleArn=server.role_arn, RoleSessionName="pod", WebIdentityToken=self.headers["Authorization"]
                )["Credentials"]
                status, body = 200, json.dumps({"Token": keys.pop("SessionToken"), **keys}, default=str)
            except ClientError as error:
                status, body = 400, error.response["Error"]["Message"]
            self.send_response(status)
            self.end_headers()
            self.wfile.write(body.encode())

        def log_message(self, *_: Any) -> None:
            pass

    sts = boto3.Session().client("sts", REGION, endpoint_url=server.url, verify=str(server.ca))
    with closing(sts), ThreadingHTTPServer(("127.0.0.1", 0), Handler) as listener:
        Thread(target=listener.serve_forever, args=(0.05,), daemon=True).start()
        monkeypatch.delenv("AWS_WEB_IDENTITY_TOKEN_FILE")
        monkeypatch.delenv("AWS_ROLE_ARN")
        pod.setenv("AWS_CONTAINER_CREDENTIALS_FULL_URI", f"http://127.0.0.1:{listener.server_port}/v1/credentials")
        pod.setenv("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE", str(pod.token))
        monkeypatch.setattr("botocore.utils.ContainerMetadataFetcher.SLEEP_TIME", 0)
        yield listener
        listener.shutdown()


@pytest.mark.usefixtures("agent")
def test_pod_identity_reads_the_token_again_for_each_renewal(pod: Pod) -> None:
    lifetime = round(4 * TIMEOUT_FACTOR)
    pod.token.write_text(SIGNER.token(lifetime=lifetime))
    expired = time.time() + lifetime + 1
    bucket = pod.bucket(web_identity=False)
    claim_prefix(bucket, "db", Owner(uid="u"))
    pod.token.write_text(SIGNER.token())
    time.sleep(max(0, expired - time.time()))  # the first token has expired, and so have its credentials
    assert [stored.key for stored in bucket.list_("")] == ["db/.owner.json"]


@pytest.mark.parametrize("web_identity", [True, False], ids=["webIdentity", "Pod Identity"])
def test_a_token_that_expires_with_its_credentials_is_reported(pod: Pod, web_identity: bool, request) -> None:
    if not web_identity:
        request.getfixturevalue("agent")
    lifetime = round(4 * TIMEOUT_FACTOR)
    pod.token.write_text(SIGNER.token(lifetime=lifetime))
    bucket = pod.bucket(web_identity=web_identity)
    claim_prefix(bucket, "db", Owner(uid="u"))
    pod.token.write_text(SIGNER.token(lifetime=-60))
    time.sleep(lifetime + 1)
    with pytest.raises(Failure, match="TokenExpired"):
        bucket.list_("")


@pytest.mark.usefixtures("agent")
def test_pod_identity_failures_have_their_own_remedies(pod: Pod) -> None:
    pod.token.write_text(SIGNER.token("other"))
    failed = pod.failure(web_identity=False)
    assert (failed.reason, "Pod Identity association" in failed.message) == ("IdentityRejected", True)
    pod.setenv("AWS_CONTAINER_CREDENTIALS_FULL_URI", f"http://127.0.0.1:{free_port()}/v1/credentials")
    failed = pod.failure(web_identity=False)
    assert (failed.reason, "Pod Identity agent runs" in failed.message) == ("EndpointUnreachable", True)
    pod.token.unlink()
    assert pod.failure(web_identity=False).reason == "CredentialsMissing"
